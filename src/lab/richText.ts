/** Formatted text as plain data, so that the page needs no Markdown parser and never inserts HTML. */
export const TAGS = ['p', 'b', 'em', 'code', 'pre', 'ul', 'ol', 'li', 'a', 'blockquote'] as const;

export interface RichElement {
  readonly tag: (typeof TAGS)[number];
  readonly content: RichText;
  readonly href?: string;
  readonly start?: number;
}

export type RichText = string | RichElement | readonly RichText[];

/** Such as `{down-after}`. */
export const PLACEHOLDER = /\{([\w-]+)\}/g;

export function plainTextOf(text: RichText): string {
  if (typeof text === 'string') return text;
  return 'tag' in text ? plainTextOf(text.content) : text.map(plainTextOf).join('');
}
