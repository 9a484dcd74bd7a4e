/** HTML made of data: what is put in is text, and escaped, unless it is markup itself. */

export interface Markup {
  readonly markup: string;
}

export type Piece = Markup | string | number | null | readonly Piece[];

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

function written(piece: Piece): string {
  if (piece === null) return '';
  if (typeof piece === 'string') return piece.replace(/[&<>"']/g, (sign) => ENTITIES[sign]!);
  if (typeof piece === 'number') return String(piece);
  return 'markup' in piece ? piece.markup : piece.map(written).join('');
}

export function html(strings: TemplateStringsArray, ...pieces: readonly Piece[]): Markup {
  return { markup: String.raw({ raw: strings }, ...pieces.map(written)) };
}

/** Text as it is read: a number stays with its unit, an option with its value, the name of a directive in one piece. What is copied into a shell is no prose. */
export function prose(text: string): Markup {
  const whole = text
    .replace(/(\d) (?=(?:ms|s|min|h|%|×)(?!\w))/g, '$1\u00a0')
    .replace(/([±<×]) (?=\d)/g, '$1\u00a0');
  const parts = whole.split(/(--[a-z][\w-]*(?: \d+)?|[a-z]+(?:-[a-z]+)+)/);
  return html`${parts.map((part, place) => {
    if (place % 2 === 0) return part;
    return html`<span class="${part.startsWith('--') ? 'whole' : 'word'}">${part}</span>`;
  })}`;
}
