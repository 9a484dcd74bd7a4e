/** The `html` template tag. Interpolated values are escaped unless they are `Markup` themselves. */
import { escapeTerminal } from '../text/escapes.ts';

export interface Markup {
  readonly markup: string;
}

export type HtmlContent = Markup | string | number | null | readonly HtmlContent[];

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

const escapeHtml = (text: string) => escapeTerminal(text).replace(/[&<>"']/g, (char) => ENTITIES[char]!);

function render(content: HtmlContent): string {
  if (content === null) return '';
  if (typeof content === 'string') return escapeHtml(content);
  if (typeof content === 'number') return String(content);
  return 'markup' in content ? content.markup : content.map(render).join('');
}

export function html(strings: TemplateStringsArray, ...values: readonly HtmlContent[]): Markup {
  return { markup: String.raw({ raw: strings }, ...values.map(render)) };
}

/** A longer name may break, because it could be wider than a phone. */
const MAX_UNBROKEN_LENGTH = 28;

/**
 * Marks up prose so that lines do not break between a number and its unit, an option and its value, or within
 * a directive name. Do not use it for shell commands: it inserts no-break spaces.
 */
export function prose(text: string): Markup {
  const joined = text
    .replace(/(\d) (?=(?:ms|s|min|h|%|×)(?!\w))/g, '$1\u00a0')
    .replace(/([±<×]) (?=\d)/g, '$1\u00a0');
  const parts = joined.split(/(--[a-z][\w-]*(?: \d+)?|[a-z]+(?:-[a-z]+)+)/);
  return html`${parts.map((part, index) => {
    if (index % 2 === 0 || part.length > MAX_UNBROKEN_LENGTH) return part;
    return html`<span class="${part.startsWith('--') ? 'whole' : 'word'}">${part}</span>`;
  })}`;
}
