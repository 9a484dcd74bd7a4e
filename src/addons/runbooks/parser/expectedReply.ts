/** Recognises the reply that a comment, a sentence or a line of sample output expects. */

/** A reply as redis-cli prints it on a terminal. */
const PRINTED_REPLY =
  /^(?:OK|PONG|QUEUED|\(nil\)|\(empty (?:array|list or set)\)|\(integer\) -?\d+|"[^"]*"|\(error\) [A-Z]+\b.*)$/;

const NOUN = '(?:output|result|reply|response|answer|value)';
const VERB = '(?:return|print|show|output|say|give|answer|reply|replie|respond)';
/** The words that introduce an expected reply. */
const MARKER = new RegExp(
  `(?:^[-=]+>|^→|^${NOUN}:|^${VERB}s\\b|\\bexpect(?:ed|s|ing)?(?: ${NOUN})?(?: is)?\\b|\\b(?:should|must)(?: now| still)? (?:${VERB}|be|see|get)\\b)(?: with)?[\\s:=*]*`,
  'i',
);
const CONDITION = /\b(?:if|unless|not|never|otherwise|e\.g|example)\b/i;
/** What may follow the reply, as in `1 (the key exists)`. */
const REMARK =
  /\s+(?:\((?!nil|integer|empty|error)|[-–—#]\s).*$|[,;]\s(?!or\b).*$|[.!)]$(?<!\((?:nil|empty [a-z ]+)\))/;
const NO_VALUE = /^(?:\(nil\)|nil|null|nothing|empty|\(empty .*\))$/i;
const ERROR_CODE = /^(?:\(error\) ([A-Z]+)|(READONLY|NOAUTH|WRONGPASS|NOREPLICAS|NOQUORUM|NOPERM))\b/;

export const isPrintedReply = (text: string): boolean => PRINTED_REPLY.test(text.trim());

/** True if the text is only about a reply, and does not describe a command. */
export const startsWithExpectation = (text: string): boolean =>
  isPrintedReply(text) || MARKER.exec(text)?.index === 0;

/** A reply without its type and quotes: empty for nil, and only the code of an error. */
export function replyValueOf(text: string): string {
  const reply = text.trim().replace(/^\d+\) /, '');
  const [, printedCode, code = printedCode] = ERROR_CODE.exec(reply) ?? [];
  if (code !== undefined) return code;
  return NO_VALUE.test(reply) ? '' : reply.replace(/^\(integer\) /, '').replace(/^(["'])(.*)\1$/, '$2');
}

const isLiteral = (text: string): boolean =>
  isPrintedReply(text) ||
  NO_VALUE.test(text) ||
  ERROR_CODE.test(text) ||
  /^(?:-?\d+|'[^']*'|yes|no|master|slave)$/.test(text);

/**
 * The replies of which the text expects one, as written. Empty if it names none. `isValue` tells whether another
 * word is data, unlike the last word of `should be fine`.
 */
export function expectedRepliesIn(text: string, isValue: (word: string) => boolean): string[] {
  if (isPrintedReply(text)) return [text];
  const marker = MARKER.exec(text);
  if (marker === null || CONDITION.test(text.slice(0, marker.index))) return [];
  const rest = text
    .slice(marker.index + marker[0].length)
    .replace(/`|\*\*/g, '')
    .trim();
  const replies = isPrintedReply(rest) ? [rest] : rest.replace(REMARK, '').split(/,? or /);
  return replies.every((reply) => isLiteral(reply) || isValue(reply)) ? replies : [];
}
