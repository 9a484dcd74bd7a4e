/** Where passwords stand in config files, YAML, environment variables, URLs, commands, replies and logs. */

/** Between two words of a config line, a command, a YAML or JSON list, or a redis-cli reply. */
const GAP = String.raw`\\?["']?(?:[^\S\n]{1,40}|,\s{0,40}|\r?\n {0,40}(?:- |\d+\) )?)`;
/** Like `GAP`, but only a list may continue on the next line. */
export const NEAR_GAP = String.raw`\\?["']?(?:[^\S\n]{1,40}|,\s{0,40}|\r?\n {0,40}(?:- |\d+\) ))`;
export const WORD = String.raw`["']?[^\s"',]{1,200}`;
export const NEXT = `${NEAR_GAP}["']?`;
export const ASSIGN = String.raw`\\?["']?[ \t]{0,20}(?::[-=]|=>|=|:(?![-=])(?<!\$\{\w{1,80}:))[ \t]{0,20}`;

/** Also matches common misspellings, because a diagnostic quotes such a line. */
export const DIRECTIVE =
  '(?:req[a-z]{2,6}[-_]?pas{1,3}(?:word)?|(?:master|primary)[-_]?(?:auth?|pass(?:word)?)|sentinel-pass|tls-(?:client-)?key-file-pass)';
export const AUTH_PASS = 'auth[-_]?pass?(?:word)?';
/** A name with one of these words anywhere in it holds a secret. */
export const SECRET_NAME = /passw(?:or)?d|secret/i;
/** A key such as `secretName` or `existingSecretPasswordKey` refers to a Secret of Kubernetes. */
const REST_OF_NAME = String.raw`(?!(?:s|name|namespace|key|passwordkey)"?:)\w{0,60}`;
/** The end of the name of a variable, key or option that holds a password. */
export const VARIABLE = `(?:(?:${SECRET_NAME.source})${REST_OF_NAME}|passphrase|(?<![a-z])(?:pass|pwd?|secret|token)|_auth|${DIRECTIVE}|${AUTH_PASS})`;
export const URL_USER = String.raw`(?:\b[a-z][a-z+-]{1,20}://[^\s:/@]{0,200}:|\b(?:redis|valkey)s?://)`;
export const ACL_USER = String.raw`(?:\bsetuser${NEAR_GAP}|\buser(?:${NEAR_GAP}|=|: )${WORD}${NEXT}(?=(?:on|off|reset|allkeys|allcommands)\b|[>~+#&]))`;

/** The arguments of one command, up to the option that follows. */
export const ARGUMENTS = String.raw`(?:[^\n|;&]|\\\n){0,300}?`;
/** What precedes a password in the commands of other programs that runbooks often have. */
export const OTHER_PROGRAM = `(?:${[
  String.raw`\b(?:mysql|mariadb)[\w-]{0,20}\b${ARGUMENTS}[\s"']-p(?!\s)`,
  String.raw`\b(?:sshpass|mongo[a-z]{0,10}|(?:docker|podman|registry|oc|az) login)\b${ARGUMENTS}[\s"']-p ?`,
  String.raw`\b(?:curl|etcdctl)\b${ARGUMENTS}\s(?:-[a-z]{0,8}u ?|--(?:proxy-)?user[ =])["']?[^\s:"']{0,200}:`,
  String.raw`\b(?:authorization: ?(?:basic|bearer|token) |(?:api-?key|-token): ?)`,
].join('|')})`;

const KEYWORD =
  /pas|auth|pw|secret|token|user|operation|rename-|:\/\/|-a\b|\s["']?-p|acl|set (?:- )?'|curl|etcdctl|api-?key/i;

/** Whether a text has any of the words that announce a password. Much faster than a search. */
export const mayHavePassword = (text: string) => KEYWORD.test(text);

/** Looser than `findPasswords`, because it is asked only about a text that is known to be a password. */
const AFTER_LEAD = new RegExp(
  `(?<=(?:${[
    `${DIRECTIVE}${GAP}`,
    String.raw`(?:\bauth2?|${AUTH_PASS})${NEAR_GAP}(?:${WORD}${NEAR_GAP})?`,
    String.raw`(?:[\s"']-a|-pass|[-.]password)${NEAR_GAP}`,
    URL_USER,
    OTHER_PROGRAM,
    // The further words of a malformed command, and the errors that quote one.
    String.raw`\bset${NEXT}(?:${WORD}${NEXT}){0,4}(?:${DIRECTIVE}|${AUTH_PASS})${NEXT}(?:${WORD}${NEXT}){1,4}`,
    String.raw`\bacl${NEXT}(?:${WORD}${NEXT}){2}(?:(?:on|off|(?:reset|all)\w*|[-+~&%><#][^\s"',]*)${NEXT}){0,20}[><]?`,
    "(?:modifier|sentinel set|config set -) '[><]?",
    'password is:? ',
    `rename-command (?:${WORD} ){1,2}`,
    `${VARIABLE}${ASSIGN}`,
    String.raw`${ACL_USER}[^\n]{0,500}[><]`,
  ].join('|')})(?:\\\\?["'“‘])?(?:\\$\\{\\w{1,80}:?[-=])?)`,
  'iy',
);

/** Whether a password belongs at this offset of the text. */
export function isPasswordPosition(text: string, offset: number): boolean {
  AFTER_LEAD.lastIndex = offset;
  return AFTER_LEAD.test(text);
}

/** A stand-in where a stored file has a password. A user's own `secret_2024` or `secret-007-Bond` is none. */
export const STORED_PASSWORD =
  /(?<![A-Za-z\d][-_]?)secret(?:-0*\d{1,3}|_0*\d{1,2})(?![-_]?(?!secret)[A-Za-z\d])/;
