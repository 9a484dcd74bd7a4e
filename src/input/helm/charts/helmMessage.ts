/** Helm's errors quote values and lines of templates, so only the parts that we recognise are repeated. */

import { maskPasswordWords } from '../../../domain/secrets/quotedLine.ts';
import { MASK } from '../../../util/text/shownWords.ts';

const MAX_LENGTH = 300;
/** Those of the errors of Helm, Go's templates and its YAML parser. */
const ERROR_WORDS = new Set(
  `a action alias allowed an anchor and any apiversion are args argument arguments array associated at bad be block bool
  but call calling can can't cannot character chart chart.metadata.name chart.metadata.version chart.yaml charts
  command comparison compatible context converting could decoding defined definition dependencies did directory
  document duplicate else empty end eof error escape evaluate evaluating executing execution expected failed field
  file find float64 for found function go got hexdecimal if in include incompatible indentation index indicator int
  int64 installable interface into invalid is iterate json key kubernetes kubeversion larger length library line
  load map mapping match maximum missing multiple must name nested nil no node not number of on operand or out over
  parse parsing pointer quoted range reading reference referenced release rendering required requires scanning
  sequence size slice start stream string such syntax tab template than that the this to token too tpl type types
  unable unclosed undefined unexpected unknown unmarshal unmarshaling unterminated untyped validation value values
  variable version violates want which while with wrong yaml map[string]interface []interface {} - . $`.split(
    /\s+/,
  ),
);
/** Fixed messages of Helm and Go. Their words are repeated only if the error has the message, because one alone may be a password. */
const FIXED_MESSAGES = [
  /release name check failed|must match regex \S+ and the length must not be longer than \d+/,
  /chart\.metadata\.\w+|must be application or library|unsupported chart version|invalid (?:semantic|kube) version/,
  /has disallowed characters in the alias|more than one dependency|\w+ must not contain empty or null nodes/,
  /double-star \(\*\*\) syntax is not supported|error unpacking subchart|does not appear to be a \w+ archive/,
  /maximum file size \d+|maximum size \d+|is not a method but has arguments|is not a field of struct/,
  /error calling \w+|wrong number of args for \w+: want (?:at least )?\d+ got \d+|with template "gotpl"/,
  /runtime error|integer divide by zero|bounds out of range|invalid memory address or nil pointer dereference/,
  /bad character U\+00[2-7]\w '\W'|unexpected "\W{1,2}" in|comment ends before closing delimiter|expected integer/,
  /unexpected end of JSON input|into Go (?:struct field [\w.]+|value) of type \S+|unexpected \{\{(?:end|else)\}\}/,
  /(?:expected|got|type) (?:\[\]|\*|map\[string\])+[\w.]+|non-function|could not find expected '\W'|',' or '\W'/,
].map(({ source }) => new RegExp(source, 'gi'));
const VERSION = /^(?:[<>=~^]*v?\d+\.[\dx]+(?:\.[\dxy]+)?(?:-0)?|[<>=|]{1,2})$/;
/** Helm's own errors about versions. In any other, a number may be a password. */
const ABOUT_VERSIONS =
  /^(?:chart requires kubeVersion|invalid kube version|validation:|unsupported chart version)/;
/** A path of values or fields, such as `.Values.auth.password`. */
const FIELD_PATH = /^(?:\$\w*|\{\})?(?:\.[A-Za-z_]\w*)+$/;

/** The words that a template uses as a name. One that stands alone between the braces may be a value. */
function isNameIn(templates: string, word: string, previous = ''): boolean {
  if (FIELD_PATH.test(word)) return templates.includes(word.replace('{}', ''));
  if (previous === 'field') return templates.includes(`.${word}`);
  if (previous === 'variable') return /^\$\w+$/.test(word) && templates.includes(word);
  const uses = [`include "${word}"`, `template "${word}"`];
  if (/^[a-z][A-Za-z\d]*$/.test(word) && /^(?:function|at)$/.test(previous))
    uses.push(`| ${word} `, `|${word} `, `${word} .`, `${word} $`, `{{ ${word} "`);
  return uses.some((use) => templates.includes(use));
}

/**
 * `templates` is their text. It holds the messages of `required` and `fail`, without the values that are put in.
 * `names` are those that Helm was given: of the release, the chart and the files.
 */
export function quotedHelmMessage(message: string, templates: string, names: readonly string[] = []): string {
  const isAuthored = message.startsWith('execution error at');
  const line = message
    .replace(/^(?:template: |execution error at )?\(?\S+\/templates\/\S+\s|executing "[^"]*" /g, '')
    .replace(/ (?:on|at|parse) \(?\S*\/\S+:(?=\s)/, (place) => (place.startsWith(' parse') ? ' parse:' : ':'))
    .replace(/template: \S+\/templates\/\S+\s/g, '')
    .trim()
    .replace(/\s+/g, ' ');
  const tokens = line.split(' ');
  const wordOf = (token: string): string => token.replace(/^["'<(]+(?:\{\{)?|["'>),:;]*(?:\}\}>:)?$/g, '');
  const fixed = (isAuthored ? [] : FIXED_MESSAGES)
    .flatMap((each) => line.match(each) ?? [])
    .flatMap((each) => each.split(' '));
  const known = new Set([...fixed, ...names].map(wordOf));
  const written = templates.replace(/\\n|\s+/g, ' ').replaceAll('\\"', '"');
  const isWritten = (token: string, index: number): boolean =>
    [`${tokens[index - 1]} ${token}`, `${token} ${tokens[index + 1]}`, `${token} %`, `fail "${token}"`].some(
      (pair) => written.includes(pair),
    );
  const shown = tokens.map((token, index) => {
    const word = wordOf(token);
    if (ERROR_WORDS.has(word.toLowerCase()) || known.has(word)) return token;
    if (isAuthored && isWritten(token, index)) return token;
    if (tokens[index - 1] === 'line' && /^\d+$/.test(word)) return token;
    if (VERSION.test(word) && ABOUT_VERSIONS.test(line)) return token;
    return isNameIn(written, word, tokens[index - 1]) ? token : MASK;
  });
  const text = shown.filter((token, index) => token !== MASK || shown[index - 1] !== MASK).join(' ');
  return `${maskPasswordWords(text)} `.slice(0, MAX_LENGTH).replace(/ ?\S*$/, '');
}
