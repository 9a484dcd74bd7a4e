/** How redis-cli reads a line, and how it writes a text in quotes. */

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };

/** The words of a line, quotes and escapes undone; null: a quote is not closed, or something follows it at once. */
export function wordsOf(line: string): string[] | null {
  const words: string[] = [];
  let at = 0;
  for (;;) {
    while (/\s/.test(line[at] ?? '')) at++;
    if (at >= line.length) return words;
    let word = '';
    while (at < line.length && !/\s/.test(line[at]!)) {
      const quote = line[at]!;
      if (quote !== '"' && quote !== "'") {
        word += line[at++];
        continue;
      }
      const end = closing(line, at, quote);
      if (end < 0 || /\S/.test(line[end + 1] ?? ' ')) return null;
      const inside = line.slice(at + 1, end);
      word += quote === '"' ? unescaped(inside) : inside.replaceAll("\\'", "'");
      at = end + 1;
    }
    words.push(word);
  }
}

function closing(line: string, open: number, quote: string): number {
  for (let at = open + 1; at < line.length; at++) {
    if (line[at] === '\\') at++;
    else if (line[at] === quote) return at;
  }
  return -1;
}

function unescaped(text: string): string {
  return text.replace(/\\(?:x([0-9a-fA-F]{2})|(.))/gs, (_, code?: string, letter?: string) =>
    code === undefined ? (ESCAPES[letter!] ?? letter!) : String.fromCharCode(Number.parseInt(code, 16)),
  );
}

/** In quotes, as `"a\"b"`; bytes that cannot be printed as `\x00`. */
export function quotedText(text: string): string {
  let quoted = '"';
  for (const byte of new TextEncoder().encode(text)) quoted += quotedByte(byte);
  return `${quoted}"`;
}

const LETTERS = new Map(Object.entries(ESCAPES).map(([letter, text]) => [text.charCodeAt(0), `\\${letter}`]));

function quotedByte(byte: number): string {
  if (byte === 0x22 || byte === 0x5c) return `\\${String.fromCharCode(byte)}`;
  const letter = LETTERS.get(byte);
  if (letter !== undefined) return letter;
  return byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : `\\x${byte.toString(16).padStart(2, '0')}`;
}
