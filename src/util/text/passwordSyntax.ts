/** Where passwords stand in config files, YAML, environment variables, URLs, commands, replies and logs. */

/** Between two words of a config line, a command, a YAML or JSON list, or a redis-cli reply. */
const GAP = String.raw`\\?["']?(?:[^\S\n]{1,40}|,\s{0,40}|\r?\n {0,40}(?:- |\d+\) )?)`;
/** Like `GAP`, but only a list may continue on the next line. */
const NEAR_GAP = String.raw`\\?["']?(?:[^\S\n]{1,40}|,\s{0,40}|\r?\n {0,40}(?:- |\d+\) ))`;
const WORD = String.raw`["']?[^\s"',]{1,200}`;
const NEXT = `${NEAR_GAP}["']?`;
const ASSIGN = String.raw`\\?["']?[ \t]{0,20}(?::-|=>|[=:])[ \t]{0,20}`;

/** Also matches common misspellings, because a diagnostic quotes such a line. */
const DIRECTIVE =
  '(?:req[a-z]{2,6}[-_]?pas{1,3}(?:word)?|(?:master|primary)[-_]?(?:auth?|pass(?:word)?)|sentinel-pass|tls-(?:client-)?key-file-pass)';
const AUTH_PASS = 'auth[-_]?pass?(?:word)?';
/** The end of the name of a variable, key or option that holds a password. */
const VARIABLE = `(?:passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd?|secret|token)|_auth|${DIRECTIVE}|${AUTH_PASS})`;
const URL_USER = String.raw`(?:\b[a-z][a-z+-]{1,20}://[^\s:/@]{0,200}:|\b(?:redis|valkey)s?://)`;
const CLI = String.raw`(?:\b(?:redis|valkey)-(?:cli|benchmark)|\$\{?\w{0,40}cli\}?)\b(?:[^\n|;&]|\\\n){0,300}?`;
const ACL_USER = String.raw`(?:\bsetuser${NEAR_GAP}|\buser(?:${NEAR_GAP}|=|: )${WORD}${NEXT}(?=(?:on|off|reset|allkeys|allcommands)\b|[>~+#&]))`;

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
  "(?:user declaration|applying operation) '[><]([^']{1,1000})'",
  `${VARIABLE}(?:=|:-)${VALUE}`,
  `${VARIABLE}${ASSIGN}${LAST_VALUE}`,
].map((source) => new RegExp(source, 'gim'));

const ACL_LINE = new RegExp(`${ACL_USER}.*`, 'gi');
const ACL_SECRET = /["'][><]([^"']+)["']|[\s,][><](?![>&])([^\s"']+)|[#!]([0-9a-f]{64})\b/g;

const KEYWORD = /pas|auth|pw|secret|token|user|operation|rename-|:\/\/|-a\b/i;

/** Whether a text has any of the words that announce a password. Much faster than a search. */
export const mayHavePassword = (text: string) => KEYWORD.test(text);

/** A text with a stray `%` is returned unchanged. */
export function percentDecoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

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

/** Looser than the patterns above, because it is asked only about a text that is known to be a password. */
const AFTER_LEAD = new RegExp(
  `(?<=(?:${[
    `${DIRECTIVE}${GAP}`,
    String.raw`(?:\bauth2?|${AUTH_PASS})${NEAR_GAP}(?:${WORD}${NEAR_GAP})?`,
    String.raw`(?:[\s"']-a|-pass|[-.]password)${NEAR_GAP}`,
    URL_USER,
    'password is:? ',
    `rename-command (?:${WORD} ){1,2}`,
    `${VARIABLE}${ASSIGN}`,
    String.raw`${ACL_USER}[^\n]{0,500}[><]`,
  ].join('|')})(?:\\\\?["'“‘])?(?:\\$\\{\\w{1,80}:?-)?)`,
  'iy',
);

/** Whether a password belongs at this offset of the text. */
export function isPasswordPosition(text: string, offset: number): boolean {
  AFTER_LEAD.lastIndex = offset;
  return AFTER_LEAD.test(text);
}
