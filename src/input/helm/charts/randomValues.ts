/** Gives fixed stand-ins to the values that a chart draws anew each time, which a second rendering lacks. */

import { sha256 } from '../../../../models/acl/sha256.ts';

const WORD = /[A-Za-z\d]+/g;
const DIGEST = /\b[\da-f]{64}\b/g;
const BASE64_VALUE = /(?<=: +["']?|: *[|>]-?\n +)[A-Za-z\d+/]{4,}={0,2}(?=["']?(?: *[,}]| *$))/gm;
const PEM_BODY = /(?<=-----BEGIN [A-Z ]+-----(?:\s|\\n)+)[A-Za-z\d][^-]*?(?=(?:\s|\\n)+-----END)/g;
/** As `now` prints it, or in the form of ISO 8601. */
const TIME = /\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(?:\.\d+)?(?: \S+ \S+ m=\+[\d.]+)?/g;
/** Such a number may be a setting, whose range a stand-in would leave. */
const SHORT_NUMBER = /^\d{1,7}$/;
/** Private-use characters enclose the values that were base64. */
const DECODED = /\uE000([^\uE001]*)\uE001/g;
/** Two random texts can share a shorter word. */
const MIN_SHARED_LENGTH = 5;

const documentsOf = (text: string): string[] => text.split(/^(?=---$)/m);

function decodeSecrets(document: string, other: string): string {
  if (!/^kind: *["']?Secret/m.test(document)) return document;
  return document.replace(/^data:.*(?:\n(?:[ #].*)?)*/m, (data) =>
    data.replace(BASE64_VALUE, (value) =>
      other.includes(value) ? value : `\uE000${Buffer.from(value, 'base64').toString('latin1')}\uE001`,
    ),
  );
}

function decoded(text: string, other: string): string {
  const all = documentsOf(text).map((document) => decodeSecrets(document, other));
  return all
    .join('')
    .replace(PEM_BODY, (body) => (other.includes(body) ? body : 'AAAA'))
    .replace(TIME, (time) => (other.includes(time) ? time : '2000-01-01T00:00:00'));
}

/** A stand-in depends only on the key of its first use, so that an edit elsewhere in the chart does not change it. */
function standInsOf(text: string, known: ReadonlySet<string>): Map<string, string> {
  const isShared = (word: string): boolean => word.length >= MIN_SHARED_LENGTH && known.has(word);
  const whole = [...text.matchAll(DECODED)].filter(([, value]) => !value!.match(WORD)?.some(isShared));
  const rest = whole.reduce((each, [, value]) => each.replaceAll(value!, '*'.repeat(value!.length)), text);
  const words = [...rest.matchAll(WORD)].filter(([word]) => !known.has(word) && !word.match(DIGEST));
  const standIns = new Map<string, string>();
  const uses = new Map<string, number>();
  for (const { 0: word, 1: value = word, index } of [...whole, ...words]) {
    if (standIns.has(value)) continue;
    const isWholeValue = /^[\s"'=]{2}$/.test(rest.charAt(index - 1) + rest.charAt(index + word.length));
    if (isWholeValue && SHORT_NUMBER.test(word)) continue;
    const before = rest.slice(rest.lastIndexOf('\n', index) + 1, index).match(WORD) ?? [];
    const key = before.filter((each) => known.has(each)).join();
    uses.set(key, (uses.get(key) ?? 0) + 1);
    standIns.set(value, 'r'.padEnd(value.length, sha256(`${key} ${uses.get(key)}`)));
  }
  return standIns;
}

/** Equal values get equal stand-ins, also in base64 and as the digest of an ACL rule. */
export function withFixedValues(
  rendered: string,
  renderedAgain: string,
): { readonly text: string; readonly standIns: readonly string[] } {
  if (rendered === renderedAgain) return { text: rendered, standIns: [] };
  let text = decoded(rendered, renderedAgain);
  const known = new Set(decoded(renderedAgain, rendered).match(WORD));
  const isRandom = documentsOf(text).map((document) => !renderedAgain.includes(document));
  const standIns = standInsOf(text, known);
  for (const [value, standIn] of standIns) {
    const pattern = new RegExp(`(?<![A-Za-z\\d])${value.replace(/\W/g, '\\$&')}(?![A-Za-z\\d])`, 'g');
    text = text.replace(pattern, standIn).replaceAll(sha256(value), sha256(standIn));
    known.add(sha256(standIn));
  }
  // Any other digest is the checksum by which a change of a Secret or ConfigMap restarts the pods.
  const data = documentsOf(text).filter((each, index) => isRandom[index] && /^(?:d|stringD)ata:/m.test(each));
  const checksum = sha256(data.join('').replace(DIGEST, ''));
  text = text
    .replace(DIGEST, (digest) => (known.has(digest) ? digest : checksum))
    .replace(DECODED, (_, value: string) => Buffer.from(value, 'latin1').toString('base64'));
  return { text, standIns: [...standIns.values()] };
}
