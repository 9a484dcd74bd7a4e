/**
 * Control characters other than tab and line feed, the other line separators, the characters that reorder
 * bidirectional text, and halves of surrogate pairs.
 */
const CONTROL = /(?![\t\n])[\p{Cc}\p{Cs}\p{Bidi_Control}\u2028\u2029\ufffe\uffff]/gu;

/** The first character of what a CI runner takes for a command: `::error::`, `##[error]` or `##vso[task]`. */
const CI_COMMAND = /:(?<=^\s*:)(?=:[a-z][^\n]*::)|#(?=#(?:vso)?\[)/gim;

/** `\u001b`: visible, harmless, and the same character again if the text is a JSON string. */
const unicodeEscape = (char: string) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;

export const hasControlCharacters = (text: string) => /[\t\n]/.test(text) || text.search(CONTROL) >= 0;

/** Makes control characters and CI commands visible. Lines and tabs stay, and JSON keeps its meaning. */
export function escapeControls(text: string): string {
  return text.replace(CONTROL, unicodeEscape).replace(CI_COMMAND, unicodeEscape);
}

/** Escapes lines of text for a terminal or a CI log. */
export function escapeTerminal(text: string): string {
  return escapeControls(text.replaceAll('\r\n', '\n'));
}

/** Escapes a name or path that must stay on its line. */
export function escapeLine(text: string): string {
  return escapeControls(text.replaceAll('\n', '\\n'));
}

const XML_ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};

const characterReference = (char: string) => `&#${char.charCodeAt(0)};`;

/** XML 1.0 cannot hold the others, not even as a reference. */
const isXmlCharacter = (char: string) => /[\r\x7f-\ud7ff]/.test(char);

/** Escapes the content of an element. A character that XML cannot hold is written as `\u001b`. */
export function escapeXml(text: string): string {
  return text
    .replace(/[&<>"]/g, (char) => XML_ENTITIES[char]!)
    .replace(CI_COMMAND, characterReference)
    .replace(CONTROL, (char) => (isXmlCharacter(char) ? characterReference(char) : unicodeEscape(char)));
}

/** A parser turns the tabs and line feeds of an attribute into spaces, unless they are references. */
export function escapeXmlAttribute(text: string): string {
  return escapeXml(text).replace(/[\t\n]/g, characterReference);
}

/** Apostrophes count as part of the prefix, so that a reader can always remove exactly one. */
const FORMULA = /^'*(?:\s*[=+\-@＝＋－＠]|[\t\r\n])/;

/** Formats a CSV cell. A text that a spreadsheet would take for a formula gets a leading apostrophe. */
export function csvCell(value: string | number | null): string {
  if (typeof value !== 'string') return String(value ?? '');
  const text = escapeControls(value.replace(FORMULA, "'$&"));
  return /[",;\t\r\n]|^\s|\s$/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Markup within a line. An underscore inside a word is none, nor is a `<` or `&` before a space. */
const INLINE_MARKUP = /[\\`*[\]|~$]|<(?![\s\d=])|&(?=#?\w+;)|(?<![\p{L}\d])_|_(?![\p{L}\d])/gu;
/** The punctuation that would begin a heading, quotation, list or rule. */
const BLOCK_MARKUP = /^[#>+=-]|(?<=^\d+)[.)](?= |$)/;

/** GitHub notifies the account or team of this name, unless it is in a code span. A backslash does not help. */
const MENTION = /(?<![a-z\d])((?:@[a-z\d][\w/-]*)+)/i;

/** Escapes a text for one line or table cell of Markdown. */
export function escapeMarkdown(text: string): string {
  return escapeLine(text)
    .trim()
    .split(MENTION)
    .map((part, index) => (index % 2 === 1 ? `\`${part}\`` : part.replace(INLINE_MARKUP, '\\$&')))
    .join('')
    .replace(BLOCK_MARKUP, '\\$&');
}

/** Formats a text as a Markdown code span, with more backticks around it than it contains in a row. */
export function markdownCode(text: string): string {
  const line = escapeLine(text);
  const longest = Math.max(0, ...(line.match(/`+/g) ?? []).map((run) => run.length));
  const fence = '`'.repeat(longest + 1);
  return longest === 0 ? fence + line + fence : `${fence} ${line} ${fence}`;
}

/** Escapes the message or a property value of a workflow command. */
function escapeWorkflowText(text: string, isProperty: boolean): string {
  const message = escapeControls(text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A'));
  return isProperty ? message.replaceAll(':', '%3A').replaceAll(',', '%2C') : message;
}

/** Formats a GitHub Actions annotation: `::error file=a.yml,line=1,title=...::text`. */
export function formatGitHubAnnotation(
  level: 'error' | 'warning' | 'notice',
  properties: Readonly<Record<string, string | number>>,
  text: string,
): string {
  const pairs = Object.entries(properties).map(
    ([name, value]) => `${name}=${escapeWorkflowText(String(value), true)}`,
  );
  return `::${level} ${pairs.join(',')}::${escapeWorkflowText(text, false)}`;
}

/** Formats a path as a relative URI reference, in which `#`, `?` and `:` would have a meaning. */
export function pathToUri(path: string, separator: string): string {
  const wellFormed = path.replace(/\p{Cs}/gu, '\ufffd');
  return wellFormed.split(separator).map(encodeURIComponent).join('/');
}
