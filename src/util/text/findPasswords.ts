/** Finds the passwords in a text of unknown format. */

import {
  ACL_USER,
  ARGUMENTS,
  ASSIGN,
  AUTH_PASS,
  DIRECTIVE,
  mayHavePassword,
  NEAR_GAP,
  NEXT,
  OTHER_PROGRAM,
  URL_USER,
  VARIABLE,
  WORD,
} from './passwordSyntax.ts';
import { percentDecoded } from './percentDecoded.ts';

const CLI = String.raw`(?:\b(?:redis|valkey)-(?:cli|benchmark)|\$\{?\w{0,40}cli\}?)\b${ARGUMENTS}`;
const QUOTED = String.raw`"(?:\\.|[^"\\\n]){0,1000}"|'[^'\n]{0,1000}'`;
const VALUE = String.raw`(${QUOTED}|\S{1,1000})`;
/** The value ends its line, list or quotation, so that it is not a word in a sentence. */
const LAST_VALUE = String.raw`(${QUOTED}|[^\s,]{1,1000}(?=[ \t]*(?:$|[,#|;&]|[\]}](?!\w)|>>? ))|[^\s"'\x60]{1,1000}(?=["'\x60]))`;
/** A position at which a directive or command can begin, unlike the middle of a sentence. */
const START = String.raw`(?:^[^\w\n]{0,40}|["'\x60[]|["'\w], ?|> |\\n|\b(?:echo|sentinel) )`;

/** In each pattern, the first group is a password. */
const PASSWORD_PATTERNS = [
  `${START}${DIRECTIVE}${NEAR_GAP}${LAST_VALUE}`,
  String.raw`(?:--|\bconfig${NEXT}set${NEXT}(?:${WORD}${NEAR_GAP}${WORD}${NEXT}){0,8}?)${DIRECTIVE}${NEAR_GAP}${VALUE}`,
  String.raw`^${DIRECTIVE}\r?\n(\S{1,1000})$`,
  String.raw`\bsentinel${NEXT}${AUTH_PASS}${NEAR_GAP}${WORD}${NEAR_GAP}${LAST_VALUE}`,
  `--sentinel${NEXT}auth-pass${NEAR_GAP}${WORD}${NEAR_GAP}${VALUE}`,
  String.raw`(?:\+|\bsentinel${NEXT})set${NEAR_GAP}(?:${WORD}${NEXT}){1,16}?auth-pass${NEAR_GAP}${VALUE}`,
  `(?:${START}|${CLI} )auth${NEAR_GAP}(?:${WORD}${NEAR_GAP})??${LAST_VALUE}`,
  String.raw`\b(?:hello${NEXT}\d${NEXT}auth|auth2)${NEAR_GAP}${WORD}${NEAR_GAP}${VALUE}`,
  String.raw`${CLI}[\s"']-a${NEAR_GAP}${VALUE}`,
  String.raw`(?<![\w-])--?[\w.-]{0,40}pass(?:word)?(?<!-auth-pass|--ask-?pass)${NEAR_GAP}(?!-)${VALUE}`,
  String.raw`${URL_USER}([^\s/]{1,1000})@`,
  `${OTHER_PROGRAM}${VALUE}`,
  "(?:user declaration|applying operation|setuser modifier) '[><]([^']{1,1000})'",
  `${VARIABLE}(?:=|:[-=])${VALUE}`,
  `${VARIABLE}${ASSIGN}${LAST_VALUE}`,
].map((source) => new RegExp(source, 'gim'));

const ACL_LINE = new RegExp(`${ACL_USER}.*`, 'gi');
const ACL_SECRET = /["'][><]([^"']+)["']|[\s,][><](?![>&])([^\s"']+)|[#!]([0-9a-f]{64})\b/g;

/** The format of the text is unknown, so punctuation after a value may or may not be part of it. */
function readingsOf(value: string): string[] {
  const inside = /^(["'])(.*)\1$/.exec(value)?.[2];
  if (inside !== undefined) return [inside, inside.replace(/\\(.)/g, '$1')];
  const bare = value.replace(/^\\?["'`]/, '').replace(/(?:\\n|[\\"'`,;\]})]){1,8}$/, '');
  return [bare, percentDecoded(bare)];
}

/** The texts that stand where a password belongs. They include references such as `$PASSWORD`. */
export function findPasswords(text: string): string[] {
  if (!mayHavePassword(text)) return [];
  const values = PASSWORD_PATTERNS.flatMap((pattern) =>
    [...text.matchAll(pattern)].map((match) => match[1]!),
  );
  const aclValues = [...text.matchAll(ACL_LINE)].flatMap(([line]) =>
    [...line.matchAll(ACL_SECRET)].map(([, quoted, bare, digest]) => (quoted ?? bare ?? digest)!),
  );
  return [...values, ...aclValues].flatMap(readingsOf);
}

const CONF_LINE = new RegExp(
  String.raw`^\W*(?:(?:sentinel\s+)?${DIRECTIVE}|(?:sentinel\s+)?${AUTH_PASS}(?:\s+\S+(?=\s+[^\s#]))?)[\s=:]+(.+)`,
  'i',
);

/** The password of a config line, even if the line is invalid: with unbalanced quotes, or with several words. */
export function findPasswordsInConfLine(line: string): string[] {
  if (!mayHavePassword(line)) return [];
  const rest = CONF_LINE.exec(line)?.[1]?.split(/\s#/)[0]?.trim();
  if (rest === undefined) return findPasswords(line);
  return /^["']/.test(rest) ? readingsOf(rest) : [rest];
}
