/** Turns an error of the YAML parser into the place of the mistake and what to change there. */
import type { YAMLError } from 'yaml';

export interface YamlMistake {
  readonly offset: number;
  readonly message: string;
  /** It never quotes the file, where a value may be a password. */
  readonly hint: string;
  /** The text that may hold an invisible cause. */
  readonly found: string;
}

const QUOTE_VALUE = "put the value in single quotes, as in key: '...'";
const ALIGN = 'indent this line by as many spaces as the other entries of its list or mapping';
const NO_TABS = 'indent with spaces instead of tabs';

const HINTS: Partial<Record<YAMLError['code'], string>> = {
  TAB_AS_INDENT: NO_TABS,
  BAD_INDENT: ALIGN,
  BAD_SCALAR_START: QUOTE_VALUE,
  BAD_DQ_ESCAPE: 'use single quotes, or write each backslash twice',
  BAD_ALIAS: `write a name after * or &, or ${QUOTE_VALUE}`,
  BAD_DIRECTIVE: 'remove the line that starts with %',
  BLOCK_IN_FLOW: 'separate the entries inside [ ] or { } with commas, and quote values that contain ": "',
  KEY_OVER_1024_CHARS: QUOTE_VALUE,
};

/** Hints by the parser's message, for codes that cover several mistakes. */
const HINTS_BY_MESSAGE: readonly (readonly [RegExp, string])[] = [
  [/Missing , /, 'add the comma, or quote the value if it contains brackets or quotes'],
  [/Unexpected , /, 'remove the extra comma'],
  [/Comments must be separated/, 'put a space before the #'],
  [/same line with key/, 'start the list on the next line, or quote the value'],
  [
    /Implicit (?:map )?keys/,
    'write the line as key: value with a space after the colon, or start it with "- " or "#"',
  ],
  [/without - indicator|implicit map key|same column/, ALIGN],
  [/Block scalar header|Not a YAML token/, `start the text on the line after | or >, or ${QUOTE_VALUE}`],
];

/** Lines that explain any error near them. */
const TELLTALE_LINES: readonly (readonly [line: RegExp, hint: string])[] = [
  [/^(?:<{7} |={7}$|>{7} )/, 'resolve the merge conflict, and remove its marker lines'],
  [/^```/, 'remove the Markdown fence lines (```)'],
  [/^ *(?:\{\{|\{%)/, 'render the template first, and pass the result'],
  [/^ *\t[ \t]*[^\s#]/, NO_TABS],
  [/^ *(?:- )?[^\S \t]|^ *(?:-|(?:- )?[\w.-]+:)[^\S \t]|^ *\p{Cf}/u, ''],
];

interface YamlLine {
  readonly start: number;
  readonly text: string;
}

function lineAt(text: string, offset: number): YamlLine {
  const start = offset <= 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
  const end = text.indexOf('\n', start);
  return { start, text: text.slice(start, end < 0 ? text.length : end).replace(/\r$/, '') };
}

const indentOf = ({ text }: YamlLine) => Math.max(0, text.search(/[^ ]/));

type YamlHint = Pick<YamlMistake, 'offset' | 'hint'>;

/** The parser reports a missing closer where the text ends, which may be far from the opener. */
function adviseOnUnclosed({ message, pos }: YAMLError, text: string): YamlHint | null {
  const quote = /Missing closing (["'])/.exec(message)?.[1];
  if (quote !== undefined) {
    const opener = text.lastIndexOf(quote, pos[0] - 1);
    return { offset: opener < 0 ? pos[0] : opener, hint: `add the closing ${quote}` };
  }
  const closer = /end with a ([\]}])/.exec(message)?.[1];
  if (closer === undefined) return null;
  const hint = `add the closing ${closer}, or indent the lines that continue the value`;
  let open = 0;
  for (let offset = pos[0] - 1; offset >= 0; offset--) {
    if (text[offset] === closer) open++;
    else if (text[offset] === (closer === ']' ? '[' : '{') && open-- === 0) return { offset, hint };
  }
  return { offset: pos[0], hint };
}

/** A value that runs into a colon: either it contains one, or the next line is indented too far. */
function adviseOnNestedMapping(offset: number, line: YamlLine, next: YamlLine): YamlHint {
  if (/:(?:\s|$)/.test(line.text.slice(offset - line.start))) {
    return { offset, hint: `${QUOTE_VALUE} (it contains a colon), or start the second key on its own line` };
  }
  return { offset: next.start + indentOf(next), hint: ALIGN };
}

function advise(error: YAMLError, text: string, line: YamlLine, next: YamlLine): YamlHint {
  const [offset] = error.pos;
  if (error.message.startsWith('Nested mappings')) return adviseOnNestedMapping(offset, line, next);
  const isLineStart = offset <= line.start + indentOf(line);
  const fallback = isLineStart ? ALIGN : `check the quotes and brackets on this line, or ${QUOTE_VALUE}`;
  const byMessage = HINTS_BY_MESSAGE.find(([pattern]) => pattern.test(error.message))?.[1];
  return adviseOnUnclosed(error, text) ?? { offset, hint: byMessage ?? HINTS[error.code] ?? fallback };
}

export function describeYamlError(error: YAMLError, text: string): YamlMistake {
  // The parser quotes unexpected text, which may be a password.
  const summary = error.message
    .split('\n')[0]!
    .replace(
      /(token in YAML \w+|extra characters|YAML token|tag(?=:)|escape sequence|aren't resolved)[:, ].*/,
      '$1',
    )
    .replace(/^The \S+ tag/, 'The tag');
  const message = `invalid YAML: ${summary}`;
  const line = lineAt(text, error.pos[0]);
  const lineEnd = text.indexOf('\n', line.start);
  const next = lineEnd < 0 ? line : lineAt(text, lineEnd + 1);
  for (const near of [line, next, lineAt(text, line.start - 1)]) {
    const hint = TELLTALE_LINES.find(([pattern]) => pattern.test(near.text))?.[1];
    if (hint !== undefined) return { offset: near.start + indentOf(near), message, hint, found: near.text };
  }
  const advice = advise(error, text, line, next);
  return { ...advice, message, found: lineAt(text, advice.offset).text.replace(/(?:^| )#.*/, '') };
}
