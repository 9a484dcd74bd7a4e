/** Removes the values that only reach programs which are not simulated, such as the arguments of `curl`. */
import {
  type Containers,
  type ContainerText,
  isShellScript,
  mapTexts,
  textsOf,
  withoutComments,
} from './containerTexts.ts';
import {
  callOf,
  innerScriptsOf,
  type OutlinedCommand,
  outlineOf,
  replaceSpans,
  type TextSpan,
} from './scriptOutline.ts';
import {
  BITNAMI_VARIABLE,
  baseNameOf,
  IMPLICIT_VARIABLE,
  READS_ANY_VARIABLE,
  usesBitnami,
} from './usedInputs.ts';

/** The commands whose arguments a simulation reads. A test compares them with the tables of `src/platforms/containers`. */
export const SIMULATED_COMMANDS: ReadonlySet<string> = new Set(
  `. : [ [[ alias apk apt apt-get ash awk base64 basename bash bitnami break builtin caller case cat catatonit cd
  chgrp chmod chown chroot cksum clear cmp column comm command compgen continue cp cut dash date dd declare df
  diff dig dirname dirs disown dnf docker-entrypoint.sh du dumb-init echo egrep env envsubst eval exec exit
  expand export expr false fg fgrep find fold for free getent getopt getopts gosu grep haproxy hash head
  hostname id ifconfig in install install_packages ionice ip jobs jq keydb-server kill killall let ln local
  logger ls mapfile md5sum microdnf mkdir mkfifo mktemp mv nc nice nl nohup nproc nslookup numactl od openssl
  paste pgrep pidof ping pkill popd printenv printf ps pushd pwd read readarray readlink readonly realpath
  redis-cli redis-sentinel redis-server redis-stack-server return rev rm rmdir runuser screen sed select seq set
  setcap setpriv setsid sh sha1sum sha256sum sha512sum shift shopt shuf sleep sort source split stat stdbuf su
  su-exec sudo supervisord sync sysctl tac tail tar taskset tee test timeout times tini tmux touch tr trap true
  truncate type typeset ulimit umask uname unexpand uniq unset usleep valkey-cli valkey-sentinel valkey-server
  wait wc which whoami xargs yes yum`.split(/\s+/),
);

export const isShellWord = (word: string): boolean =>
  SIMULATED_COMMANDS.has(word) || /^(?:if|then|elif|else|fi|while|until|do|done|esac|function)$/.test(word);

const STAND_IN = 'omitted';
/** Expansions that run a command, assign or may fail. */
const HAS_EFFECT = /\$\(|`|\$\{\w+:?[=?]/;
const ENCODED_TEXT = /^\$\((?:echo|printf) [^|;&<>`=?\n]*\| *base64[\w -]*\)$/;
/** It has the same result for a stand-in. */
const EMPTINESS_TEST = /(?<=\[|\btest) -[nz] "\$(?:\w+|\{\w+(?::-)?\})"/g;
/** The shell reads these itself. */
const SHELL_VARIABLE = /^(?:OPTIND|SECONDS|RANDOM|(?:OLD)?PWD)$/;
/** Each round removes the variables that only those of the previous round have read. */
const MAX_ROUNDS = 5;

const lineBreaksOf = (text: string): string => text.replace(/[^\n]+/g, '');

/** Keeps the line breaks, and the expansions with an effect. A word with nested ones stays. */
function omitted(text: string, quote = '"'): string {
  const parts = text.split(/((?<!\\)(?:\$\([^()]*\)|`[^`]*`|\$\{\w+:?[=?][^{}]*\})|\n)/);
  if (/^'[^']*'$/.test(text)) return `'${STAND_IN}${lineBreaksOf(text)}'`;
  if (text === '' || parts.some((part, index) => index % 2 === 0 && HAS_EFFECT.test(part))) return text;
  const kept = parts.filter((part, index) => index % 2 === 1 && !ENCODED_TEXT.test(part)).join('');
  return kept === '' ? STAND_IN : quote + STAND_IN + kept + quote;
}

interface ArgumentUsage {
  isSimulated(program: string): boolean;
  /** Undefined unless it is a function of the scripts. */
  bodyOf(name: string | undefined): string | undefined;
  isRead(variable: string, value: string): boolean;
}

const DEFINITION = /(?<![\w.-])[\w.-]+(?=[ \t]*\([ \t]*\))|(?<=\bfunction )[\w.-]+/g;
const READS_ALL = /\$\{?[@*#!]|\b(?:shift|getopts|eval|source)\b|[\s;]\.\s|\bfor \w+\s*(?:;|do\b)/;
const RUNS_ARGUMENTS = /(?<=(?:[^\\]\n|[;{!]|\b(?:do|then|if|until|while))[ \t]{0,40})"\$@"/g;
/** Expands to exactly one argument. */
const ONE_WORD = /^(?:"[^"@]*"|'[^']*'|[^"'$`*?[{])*$/;
const UNKNOWN_BODY = '$*';

/** The bodies by name. Those of the same name are joined. */
function functionsIn(scripts: readonly string[]): ReadonlyMap<string, string> {
  const bodies = new Map<string, string>();
  for (const script of new Set(scripts)) {
    const definitions = [...script.matchAll(DEFINITION)];
    if (definitions.length === 0) continue;
    const open: number[] = [];
    const ends = new Map<number | undefined, number>();
    for (const { words } of outlineOf(script).commands)
      for (const [index, { start, text }] of words.entries())
        if (text === '{') open.push(start);
        else if (text === '}' && index === 0) ends.set(open.pop(), start);
    for (const { 0: name, index } of definitions) {
      const start = index + /^[\w.-]+[ \t]*(?:\([ \t]*\))?\s*/.exec(script.slice(index))![0].length;
      const body = ends.has(start) && open.length === 0 ? script.slice(start, ends.get(start)) : UNKNOWN_BODY;
      bodies.set(name, `${bodies.get(name) ?? ''}\n${body}`);
    }
  }
  return bodies;
}

/** Whether the function only runs its arguments as a command, as one that retries does. */
function isWrapper(body: string): boolean {
  const rest = body.replace(RUNS_ARGUMENTS, '');
  return rest !== body && !READS_ALL.test(rest) && !/\$\{?[1-9]|=\(/.test(rest);
}

/** Finds the arguments that a script's own function does not read. */
function unreadArguments(body: string, args: readonly TextSpan[]): readonly TextSpan[] {
  if (READS_ALL.test(body)) return [];
  const read = [...body.matchAll(/\$(?:([1-9])|\{(\d+))/g)].map((match) => Number(match[1] ?? match[2]) - 1);
  if (read.length === 0) return args;
  const uncertain = args.findIndex(({ text }) => !ONE_WORD.test(text));
  return args.filter((_, index) => !read.includes(index) && (uncertain < 0 || index < uncertain));
}

function usageIn(texts: readonly ContainerText[], hasBitnami: boolean): ArgumentUsage {
  const code = withoutComments(texts.map(({ text }) => text).join('\n'));
  const functions = functionsIn(texts.map(({ text }) => withoutComments(text)));
  const files = new Set(
    texts.flatMap((each) => (each.kind === 'file' && !isOtherProgram(each) ? baseNameOf(each.name) : [])),
  );
  const namesIn = (text: string) =>
    new Set(text.match(/\b\w+\b(?!\+?=[^=])|(?<=\$\{?)\w+|\b\w+(?=\+=[^(])/g));
  const [read, readForValue] = [namesIn(code), namesIn(code.replace(EMPTINESS_TEST, ''))];
  const readsAny = READS_ANY_VARIABLE.test(code);
  const isProgram = (program: string) =>
    !/^[\w./][\w./+-]*$/.test(program) ||
    program.endsWith('.sh') ||
    [SIMULATED_COMMANDS, files].some((names) => names.has(baseNameOf(program)));
  return {
    isSimulated: (program) =>
      isProgram(program) ||
      functions.has(program) ||
      // The functions of Bitnami's libraries.
      (hasBitnami && /^(?:\w+_\w+|info|warn|error|debug|log)$/.test(program)),
    bodyOf: (name = '') => (isProgram(name) ? undefined : functions.get(name)),
    isRead: (name, value) =>
      readsAny ||
      (/^["']?\w[^$`]*$/.test(value) ? readForValue : read).has(name) ||
      read.has(`ENV_${name}`) ||
      IMPLICIT_VARIABLE.test(name) ||
      SHELL_VARIABLE.test(name) ||
      (hasBitnami && BITNAMI_VARIABLE.test(name)),
  };
}

const isOtherProgram = (each: ContainerText): boolean =>
  each.kind === 'file' && /^#!.*\b(?:python|perl|ruby|node|php|expect)/.test(each.text);

function textsWrittenBy(command: OutlinedCommand | null): readonly TextSpan[] {
  if (command === null) return [];
  const call = callOf(command);
  const line = call.map(({ text }) => text).join(' ');
  if (/^(?:echo|printf) /.test(line)) return call.slice(1);
  return /^(?:cat|tr|base64(?! -+d))(?: |$)/.test(line)
    ? [...command.inputs, ...textsWrittenBy(command.pipedFrom)]
    : [];
}

function withoutArguments(script: string, usage: ArgumentUsage): string {
  const outline = outlineOf(script);
  const edits = outline.commands.flatMap((command): [TextSpan, string][] => {
    const call = callOf(command);
    const isWrapped = isWrapper(usage.bodyOf(call[0]?.text) ?? '');
    const [program, ...args] = isWrapped ? callOf({ ...command, words: call.slice(1) }) : call;
    const isEncryption = program?.text === 'openssl' && args.length > 3;
    const isSimulated =
      program === undefined || (usage.isSimulated(program.text.replace(/^"(.*)"$/, '$1')) && !isEncryption);
    const isDeclaration = /^(?:export|local|readonly|declare)$/.test(program?.text ?? '');
    const values = command.words.flatMap((word) => {
      const [head = '', name, isArray] = /^(\w+)(?:(\+?=\()|=)/.exec(word.text) ?? [];
      const text = word.text.slice(head.length, isArray ? -1 : undefined);
      if (
        name === undefined ||
        ((isSimulated || isWrapped) && usage.isRead(name, text)) ||
        (!isDeclaration && args.includes(word))
      )
        return [];
      return { start: word.start + head.length, text };
    });
    const body = usage.bodyOf(program?.text);
    const unread = body === undefined ? [...values] : [...values, ...unreadArguments(body, args)];
    if (!isSimulated) unread.push(...args, ...command.inputs, ...textsWrittenBy(command.pipedFrom));
    // These are comments of several lines.
    if (program?.text === ':') unread.push(...args.filter(({ text }) => text[0] === "'"), ...command.inputs);
    return unread.map((span) => [span, omitted(span.text, span.text.endsWith('\n') ? '' : '"')]);
  });
  // New quotes would end those around the inner script.
  const inner = innerScriptsOf(script, outline).flatMap((span): [TextSpan, string][] => {
    const text = withoutArguments(span.text, usage);
    return script[span.start - 1] === '"' && text.includes('"') ? [] : [[span, text]];
  });
  return replaceSpans(script, [...edits, ...inner]);
}

export function withoutUnsimulatedArguments(containers: Containers, rounds = MAX_ROUNDS): Containers {
  const usage = usageIn(textsOf(containers), usesBitnami(containers));
  const scripts = new Map<string, string>();
  const result = mapTexts(containers, (each) => {
    const { text, program } = each;
    if (isOtherProgram(each)) return text.split('\n', 1)[0] + lineBreaksOf(text);
    if (program !== undefined && !usage.isSimulated(program)) return STAND_IN;
    if (!isShellScript(each)) return text;
    if (!scripts.has(text)) scripts.set(text, withoutArguments(text, usage));
    return scripts.get(text)!;
  });
  const hasChanged = [...scripts].some(([before, after]) => before !== after);
  return hasChanged && rounds > 1 ? withoutUnsimulatedArguments(result, rounds - 1) : result;
}
