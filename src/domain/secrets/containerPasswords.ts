/** Gives the passwords in containers the stand-ins that they have in the nodes' settings, so that scripts still log in. */
import { sha256 } from '../../../models/acl/sha256.ts';
import {
  isName,
  isOrdinary,
  knownPasswords,
  likelyPasswordsIn,
  passwordReplacer,
} from '../../util/text/knownPasswords.ts';
import { isPasswordPosition, SECRET_NAME } from '../../util/text/passwordSyntax.ts';
import {
  ASSIGNMENT,
  assignmentsIn,
  type ContainerText,
  isCode,
  isShellScript,
  unquoted,
  withoutComments,
} from './containerTexts.ts';
import { lowerWordsOf } from './publicWords.ts';
import {
  controlValuesIn,
  EMBEDDED,
  namedPasswordsIn,
  passwordsInScripts,
  spellingPattern,
} from './scriptPasswords.ts';
import type { StandIns } from './standIns.ts';

/** Names such as `REDIS_AUTH` or `DB_PASS_FILE`. */
const MAY_HOLD_PASSWORD = /(?:pass(?:word)?|pwd?|auth|secret|token)[^/]*$/i;
/** Names such as `REDIS_PASSWORD` or `/run/secrets/password.txt`. */
const HOLDS_PASSWORD = /(?:pass(?:word)?|secret|token)(?:\.txt)?$/i;
/** Values such as `/run/secrets/redis` or `user=app`. */
const PATH_OR_OPTIONS = /^\/|\w=[^=]/;
/** Excludes the patterns and formats with which scripts write a password, such as `.*` or `%s`. */
const LITERAL = /^[^\s$`*\\%{}()[\]|<>/"';&]{4,}$/;
/** `$PASS` or `${PASS}`, and `$(cat /run/secrets/redis)`. Captures the variable or the file name. */
const VARIABLE_OR_FILE = /\$\{?(\w+)|(?:\$\(|`)(?:cat|<) *[\w./-]*?([\w.-]+)[)`]/g;
/** Code that ends with `$A`, `${A}` or `"$(…)"`. */
const ENDS_WITH_EXPANSION = /(?:\$\w+|[})])"?$/;
/** Captures the first folder. */
const ENDS_WITH_PATH = /(?:^|[\s=<>])["']?(\/[\w.-]+)[\w./-]*$/;
const IMAGE_FOLDERS = ['/bitnami', '/dev', '/etc', '/opt', '/proc', '/run', '/usr', '/var'];
const MIN_PART_LENGTH = 6;

function offsetsOf(part: string, text: string): number[] {
  const offsets: number[] = [];
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) offsets.push(at);
  return offsets;
}

/** `REDIS_PASSWORD=s3cret`, unless a script spells out the value too. */
const isNamedAsPassword = (name: string, value: string, code: string): boolean =>
  HOLDS_PASSWORD.test(name) && !PATH_OR_OPTIONS.test(value) && !code.includes(value);

/** `s3cret` in `redis-cli -a s3cret`. One that also stands elsewhere may be the marker that a script replaces in a template. */
const isOnlyPassword = (text: string, all: string): boolean =>
  offsetsOf(text, all).every((at) => isPasswordPosition(all, at));

/** Whether an ordinary word at this offset is part of a path of the image or the deployment, unlike that of `sed /word/d`. */
function isInPath(word: string, text: string, at: number, settings: readonly string[]): boolean {
  if (!isOrdinary(word)) return false;
  const folder = ENDS_WITH_PATH.exec(text.slice(0, at) + word)?.[1];
  return folder !== undefined && [...IMAGE_FOLDERS, ...settings].some((path) => path.startsWith(folder));
}

/** Even an ordinary word is replaced, because a script may compare or copy it. But a path must still lead to its file. */
function replaceWord(text: string, word: string, standIn: string, settings: readonly string[]): string {
  const pattern = new RegExp(String.raw`(?<!(?<!\\)\w)${spellingPattern(word)}(?!\.?\w|-\d|=\S)`, 'g');
  return text.replace(pattern, (match, at: number) => (isInPath(word, text, at, settings) ? match : standIn));
}

/** The variables and file names that scripts use where a password belongs, such as `KEY` in `redis-cli -a $KEY`. */
function passwordSourcesIn(code: string): Set<string> {
  const uses = [...code.matchAll(VARIABLE_OR_FILE)];
  return new Set(
    uses
      .filter(({ index }) => isPasswordPosition(code, index))
      .map(([, variable, file]) => (variable ?? file)!),
  );
}

/** A password that a script joins from values, as in `$A-$B`, gets their stand-ins, joined in the same way. */
function addJoinedPasswords(values: readonly string[], code: string, standIns: StandIns): void {
  const isBesideVariable = (text: string) =>
    code.includes(`${text}$`) ||
    offsetsOf(text, code).some((at) => ENDS_WITH_EXPANSION.test(code.slice(Math.max(0, at - 60), at)));
  for (const password of [...standIns.replacements.keys()]) {
    if (values.some((value) => value.includes(password))) continue;
    const parts = values.filter((value) => value.length >= MIN_PART_LENGTH && password.includes(value));
    const joined = (map: (part: string) => string) =>
      parts.reduce((text, part) => text.replaceAll(part, () => map(part)), password);
    const literals = joined(() => '\0').split('\0');
    if (parts.length === 0 || !literals.every((text) => text === '' || isBesideVariable(text))) continue;
    for (const part of parts) standIns.add(part);
    standIns.set(
      password,
      joined((part) => standIns.replacements.get(part)!),
    );
  }
}

/** A sourced file needs neither a `#!` line nor an extension. */
const mayBeScript = (each: ContainerText): boolean =>
  isShellScript(each) || /(?:^|\s)\w+=|\$\{\w+:?[-=]|\b(?:echo|printf|cat) /.test(withoutComments(each.text));

/** Adds the passwords that only the containers have to `standIns`, and returns the function that replaces all. */
export function containerPasswordReplacer(
  texts: readonly ContainerText[],
  publicWords: ReadonlySet<string>,
  settings: readonly string[],
  standIns: StandIns,
): (text: ContainerText) => string {
  const { replacements } = standIns;
  /** Made of words that the output shows anyway, as `redis-master` is. */
  const isPublic = (text: string) =>
    lowerWordsOf(text).every((word) => publicWords.has(word) || word.length < 4);
  const withLead = ({ kind, name, text }: ContainerText) => (kind === 'command' ? name + text : text);
  const code = texts.filter(isCode).map(withLead).join('\n');
  const all = texts.map(withLead).join('\n');
  const values = [
    ...texts.filter((each) => !isCode(each)),
    ...texts.flatMap(({ text }) => assignmentsIn(text)),
  ]
    .map(({ name, text }) => ({ name, text: text.trim() }))
    .filter(({ text }) => !text.includes('\n'));
  for (const { name, text } of values) {
    const isHashedInAcl = replacements.has(sha256(text));
    if ((isNamedAsPassword(name, text, code) && !isPublic(text)) || isHashedInAcl) standIns.add(text);
  }
  const scripts = [...new Set(texts.filter(mayBeScript).map(({ text }) => text))];
  /** A path that the scripts spell out is not built from the password. */
  const isInSpelledPath = (text: string): boolean =>
    text !== '' && !isName(text) && offsetsOf(text, all).some((at) => isInPath(text, all, at, settings));
  const likely = new Set(likelyPasswordsIn(all));
  const named = values.filter(({ name }) => SECRET_NAME.test(name) && !name.includes('/'));
  const given = [
    ...named,
    // The text may not show that it is a password: Compose took it from `.env`, or the shell assigned it.
    ...knownPasswords()
      .filter((text) => (LITERAL.test(text) || !likely.has(text)) && all.includes(text))
      .sort()
      .map((text) => ({ name: likely.has(text) ? EMBEDDED : 'password', text })),
  ]
    .filter(({ text }) => (!isPublic(text) || isInSpelledPath(text)) && !replacements.has(text))
    .map(({ name, text }) => [name, text] as const);
  const controlValues = controlValuesIn(scripts, given);
  for (const text of likely)
    if (!isPublic(text) && !controlValues.has(text) && LITERAL.test(text) && isOnlyPassword(text, all))
      standIns.add(text);
  const spelled = [...passwordsInScripts(scripts, given)].filter(
    ([, password]) => !settings.some((setting) => setting.includes(password)) || isInSpelledPath(password),
  );
  const passwords = spelled.map(([, password]) => password);
  for (const password of passwords) standIns.add(password);
  addJoinedPasswords(
    [...new Set([...values.map(({ text }) => text).filter((text) => !isPublic(text)), ...passwords])],
    code,
    standIns,
  );
  for (const [spelling, password] of spelled) standIns.set(spelling, replacements.get(password)!);
  const variables = named.map(({ name, text }) => [name, text] as const);
  const others = texts.filter(({ kind, name }) => kind === 'variable' && !SECRET_NAME.test(name));
  const elsewhere = [code, ...settings, ...others.map(({ text }) => text)].join('\n');
  const isUnique = (text: string): boolean =>
    !lowerWordsOf(text).some((word) => publicWords.has(word)) && isOnlyPassword(text, elsewhere);
  const namedPasswords = namedPasswordsIn(scripts, variables, all, isUnique);
  for (const password of namedPasswords) standIns.add(password);

  const replaceKnown = passwordReplacer(replacements);
  const words = [...spelled.map(([spelling]) => spelling), ...namedPasswords.filter(isUnique)];
  words.sort((a, b) => b.length - a.length);
  const replace = (text: string) =>
    words.reduce(
      (result, word) => replaceWord(result, word, replacements.get(word)!, settings),
      replaceKnown(text),
    );
  const sources = passwordSourcesIn(code);
  const replaceAfter = (before: string, text: string) => {
    const lead = replace(before);
    return replace(`${lead}${text}\n`).slice(lead.length, -1);
  };
  /** A password such as `redis` is replaced only in a variable or file that is known to hold one. */
  const replaceInValue = (name: string, text: string) => {
    const isPassword = MAY_HOLD_PASSWORD.test(name) || sources.has(name.replace(/.*\//, ''));
    return replaceAfter(isPassword ? 'password=' : '', text).replace(/[\w.-]+/g, (word) =>
      isPublic(word) ? word : (replacements.get(word) ?? word),
    );
  };
  return (each) => {
    const text = each.text.replace(ASSIGNMENT, (line, name: string, value: string) =>
      replacements.has(unquoted(value))
        ? line.replace(`=${value}`, () => `=${replaceInValue(name, value)}`)
        : line,
    );
    if (each.kind === 'command') return replaceAfter(each.name, text);
    return isCode(each) ? replaceAfter('', text) : replaceInValue(each.name, text);
  };
}
