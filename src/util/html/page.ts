/** The page that every report is: question, answer, evidence, proof. One file, which loads nothing, and runs nothing but the lab within. */
import { html, type Markup, type Piece, prose } from './markup.ts';
import { STYLE } from './style.ts';

export interface Page {
  /** One line above the question: what was looked at. */
  readonly about: string;
  readonly question: string;
  /** The first sentence says what to do. */
  readonly answer: readonly string[];
  /** What the answer hangs on, in a sentence or two; null: nothing. */
  readonly condition: Piece;
  readonly sections: readonly Piece[];
  readonly foot: Piece;
  /** See `labWithin`; left out: there is no script at all. */
  readonly lab?: Markup | null;
}

export interface Section {
  readonly title: string;
  readonly about?: Piece;
  readonly id?: string;
}

export function section({ title, about = null, id }: Section, ...content: readonly Piece[]): Markup {
  const anchor = id === undefined ? null : html` id="${id}"`;
  const text = typeof about === 'string' ? prose(about) : about;
  return html`
<section${anchor}>
<h2>${prose(title)}</h2>
${text === null ? null : html`<p>${text}</p>`}
${content}
</section>`;
}

/** Questions about several things are set in smaller type. */
const LONG = 60;

/** Browsers are told as well that nothing may be loaded. */
const POLICY = "default-src 'none'; style-src 'unsafe-inline'";
/** The lab is a script that starts itself as a worker. */
const LAB_POLICY = `${POLICY}; script-src 'unsafe-inline' 'unsafe-eval' blob:`;

export function page({ about, question, answer, condition, sections, foot, lab = null }: Page): string {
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
<h1${question.length > LONG ? html` class="long"` : null}>${prose(question)}</h1>
<p class="answer"><b>${prose(first)}</b> ${prose(others.join(' '))}</p>
${condition === null ? null : html`<p>${condition}</p>`}
${sections}
<footer class="small">${foot}</footer>
</main>
${lab}</body>
</html>
`.markup;
}
