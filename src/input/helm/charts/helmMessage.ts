/** Helm's errors quote values and lines of templates, so only the parts that we recognise are repeated. */

import { maskPasswordWords } from '../../../domain/secrets/quotedLine.ts';
import { MASK } from '../../../util/text/knownPasswords.ts';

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
  variable version violates want which while with wrong yaml map[string]interface []interface {} -`.split(
    /\s+/,
  ),
);
/** A path of values or fields, such as `.Values.auth.password`. */
const FIELD_PATH = /^(?:\$\w*|\{\})?(?:\.[A-Za-z_]\w*)+$/;

/** `templates` is their text. It holds the messages of `required` and `fail`, without the values that are put in. */
export function quotedHelmMessage(message: string, templates: string): string {
  const isAuthored = message.startsWith('execution error at');
  const tokens = message
    .replace(/^(?:template: |execution error at )?\(?\S+\/templates\/\S+\s|executing "[^"]*" /g, '')
    .replace(/ (?:on|at|parse) \(?\S*\/\S+:(?=\s)/, (place) => (place.startsWith(' parse') ? ' parse:' : ':'))
    .trim()
    .split(/\s+/);
  const written = templates.replace(/\\n|\s+/g, ' ').replaceAll('\\"', '"');
  const isWritten = (token: string, index: number): boolean =>
    [`${tokens[index - 1]} ${token}`, `${token} ${tokens[index + 1]}`, `${token} %`, `fail "${token}"`].some(
      (pair) => written.includes(pair),
    );
  const shown = tokens.map((token, index) => {
    const word = token.replace(/^["'<(]+|["'>),:;]+$/g, '');
    if (ERROR_WORDS.has(word.toLowerCase()) || (isAuthored && isWritten(token, index))) return token;
    if (tokens[index - 1] === 'line' && /^\d+$/.test(word)) return token;
    const isName = FIELD_PATH.test(word) && written.includes(word.replace('{}', ''));
    return isName || written.includes(`include "${word}"`) ? token : MASK;
  });
  const text = shown.filter((token, index) => token !== MASK || shown[index - 1] !== MASK).join(' ');
  return `${maskPasswordWords(text)} `.slice(0, MAX_LENGTH).replace(/ ?\S*$/, '');
}
