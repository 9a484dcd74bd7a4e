/**
 * The layout of every HTML report: question, answer, sections and footer. A report is one file that loads
 * nothing and has no script except the embedded lab.
 */
import { type HtmlContent, html, type Markup, prose } from './markup.ts';
import { STYLE } from './style.ts';

export interface ReportPage {
  /** One line above the question that says what was analysed. */
  readonly about: string;
  readonly question: string;
  /** Sentences of the answer. The first, set in bold, is the recommendation. */
  readonly answer: readonly string[];
  /** The assumptions behind the answer, in a sentence or two. Null if there are none. */
  readonly condition: HtmlContent;
  readonly sections: readonly HtmlContent[];
  readonly foot: HtmlContent;
  /** The embedded lab, from `embedLab`. Without it the page has no script. */
  readonly lab?: Markup | null;
}

export interface SectionHeading {
  readonly title: string;
  readonly about?: HtmlContent;
  readonly id?: string;
}

export function renderSection(
  { title, about = null, id }: SectionHeading,
  ...content: readonly HtmlContent[]
): Markup {
  const anchor = id === undefined ? null : html` id="${id}"`;
  const text = typeof about === 'string' ? prose(about) : about;
  return html`
<section${anchor}>
<h2>${prose(title)}</h2>
${text === null ? null : html`<p>${text}</p>`}
${content}
</section>`;
}

/** A section of short paragraphs. Null if there are none. */
export function renderNotes(title: string, notes: readonly Markup[]): Markup | null {
  if (notes.length === 0) return null;
  return renderSection(
    { title },
    notes.map((note) => html`<p class="note">${note}</p> `),
  );
}

/** Questions with more characters than this are set in smaller type. */
const LONG_QUESTION_LENGTH = 60;

/** Content Security Policy that forbids loading any resource. */
const POLICY = "default-src 'none'; style-src 'unsafe-inline'";
/** The embedded lab is an inline script that also starts itself as a worker, from a blob. */
const LAB_POLICY = `${POLICY}; script-src 'unsafe-inline' 'unsafe-eval' blob:`;

export function renderReportPage({
  about,
  question,
  answer,
  condition,
  sections,
  foot,
  lab = null,
}: ReportPage): string {
  const [first = '', ...others] = answer;
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${{ markup: lab === null ? POLICY : LAB_POLICY }}">
<title>${question} · sentinelsim</title>
<style>${{ markup: STYLE }}</style>
</head>
<body>
<main>
<p class="small">${prose(about)}</p>
<h1${question.length > LONG_QUESTION_LENGTH ? html` class="long"` : null}>${prose(question)}</h1>
<p class="answer"><b>${prose(first)}</b> ${prose(others.join(' '))}</p>
${condition === null ? null : html`<p>${condition}</p>`}
${sections}
<footer class="small">${foot}</footer>
</main>
${lab}</body>
</html>
`.markup;
}
