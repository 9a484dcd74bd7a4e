/** The options that each tool and built-in command implements. Any other is refused. */

import type { ParsedOptions } from '../../../../util/parsing/commandOptions.ts';
import { refuse, ShellCommandError, UnknownData } from './shellErrors.ts';
import { shownOption } from './shownOption.ts';

/**
 * `n|lines=` has two names and takes a value. With `?`, a value is optional and must be attached. `~` marks an
 * option that only concerns what a simulation lacks, such as owners or buffering, or the log. `!` marks one that only bash or
 * GNU's tool has. `*` marks one that is valid, but whose output is not simulated.
 * After a leading `+`, options end at the first operand. A command that is not listed has none.
 */
const OPTIONS: Readonly<Record<string, string>> = {
  awk: '+ F= v=',
  base64: 'd|decode w|wrap=',
  basename: '+ s=',
  cat: 'n ~u *A|b|e|t|v !*E|T|s',
  cd: '+ P ~L',
  chmod: 'R|recursive ~v|verbose ~c|changes ~f|silent|quiet',
  'chown chgrp': '~R|recursive ~v|verbose ~c|changes ~h|no-dereference ~f|silent|quiet ~L ~H ~P ~reference=',
  cmp: 's|silent|quiet',
  column: 't s=',
  comm: '1 2 3',
  command: '+ v ~p',
  cp: 'R|r|a|recursive|archive t|target-directory= T P|d u|update n|no-clobber v|verbose ~f|force ~p ~preserve? ~no-preserve= ~L|dereference ~H ~remove-destination !~reflink? !~sparse=',
  cut: 'd|delimiter= f|fields= c|b|characters|bytes= s|only-delimited !complement !output-delimiter=',
  date: 'u|utc d|date= I|iso-8601? R *r !*rfc-3339',
  declare: '+ !a !A !f !F !g !i !l !n !r !u !x',
  diff: 'q|brief ~u',
  dig: 'x ~4',
  du: 's|summarize h|human-readable ~a ~c ~k ~m ~x ~d|max-depth= ~b|apparent-size ~L !~exclude= !~time',
  env: '+ i|ignore-environment u|unset=',
  exec: '+ !~a=',
  fold: 'w|width=',
  'grep egrep fgrep':
    'E|extended-regexp F|fixed-strings !P|perl-regexp e|regexp= f|file= i|ignore-case v|invert-match w|word-regexp x|line-regexp c|count o|only-matching q|quiet|silent n|line-number m|max-count= A|after-context= B|before-context= C|context= h|no-filename H l r|R s|no-messages ~a|text color|colour? !~line-buffered',
  hash: '+ ~r',
  head: 'n|lines= c|bytes= q v',
  hostname: 'i|ip-address !I|all-ip-addresses f|fqdn|long !A d|domain s|short !*a',
  id: 'u g|G n ~r !*a',
  ifconfig: '~a',
  install: 'd D m|mode= ~o|owner= ~g|group= ~p ~c ~v|verbose',
  ip: '~4 o',
  jobs: 'p ~r',
  jq: '+ r|raw-output c e n s j S',
  ln: 's|symbolic f|force n ~v|verbose',
  logger: '~t= ~p= ~i ~s',
  ls: '~1 a A d r l h t R n i s S F Z color? full-time c g k p u v x C L X !o !G !U !all !human-readable !group-directories-first !time-style= !sort=',
  mapfile: '+ t d=',
  mkdir: 'p|parents v|verbose ~m|mode= !~Z',
  mktemp: 'd|directory p= t u ~q',
  mv: 't|target-directory= T ~f|force n|no-clobber v|verbose',
  nc: 'z w= ~v ~n ~4 ~q=',
  nproc: '*all',
  od: 'A= t= N= v',
  paste: 's|serial d|delimiters=',
  pgrep: '~f ~x ~o ~n',
  pidof: '~s',
  ping: '~c= ~W= ~w= ~q ~4 ~n',
  'pkill killall': '~f ~x ~q',
  ps: '~e ~f ~a ~u ~x ~A ~w *o',
  read: '+ r a= d= n= u= t= p= s',
  readlink: 'f|canonicalize',
  rm: 'r|R|recursive f|force v|verbose',
  rmdir: '~v|verbose',
  sed: 'n|quiet|silent e|expression= f|file= E|r|regexp-extended i|in-place? !s !z !~u !~b !~follow-symlinks',
  seq: '+ s= w !f=',
  'sh bash ash dash': '+ c s a e f u x o= ~l|login ~i ~noprofile ~norc',
  shopt: '+ s u q',
  sort: 'u|unique r|reverse n|numeric-sort V|version-sort f s k|key= t=',
  stat: 'c|format= ~L',
  sync: '~f ~d',
  tail: 'n|lines= c|bytes= q v f|F|follow',
  tar: 'c|create x|extract t|list f|file= C|directory= v|verbose ~z|gzip ~j ~J ~p',
  tee: 'a|append ~i',
  timeout: '+ s|signal= ~k|kill-after= !~foreground',
  touch: 'c ~a ~m ~t= ~r=',
  tr: '+ d|delete s|squeeze-repeats c|C|complement',
  truncate: 's|size=',
  type: '+ !t !P|p',
  uname: 's n m a|r *v|o|p|i',
  uniq: 'c|count d u i',
  unset: '+ f v',
  wait: '+ !n',
  wc: 'l|lines w|words c|m|bytes *L',
  xargs: '+ n|max-args= !L= I= r|no-run-if-empty 0 !d=',
  // Programs that only start another one.
  catatonit: '+ ~g',
  chroot: '+ userspec= ~groups= ~skip-chdir',
  'dumb-init': '+ ~c|single-child ~v|verbose',
  'gosu su-exec nohup': '+',
  ionice: '+ ~c|class= ~n|classdata= ~t',
  nice: '+ ~n|adjustment=',
  numactl: '+ ~i|interleave= ~m|membind= ~N|cpunodebind= ~C|physcpubind= ~l|localalloc',
  setpriv:
    '+ reuid= ~regid= ~groups= ~clear-groups ~init-groups ~keep-groups ~nnp|no-new-privs ~inh-caps= ~ambient-caps= ~bounding-set=',
  setsid: '+ ~w|wait',
  stdbuf: '+ ~i|input= ~o|output= ~e|error=',
  sudo: '+ u|user= ~g|group= ~E ~preserve-env? ~H ~n',
  taskset: '+ ~c|cpu-list ~a',
  time: '+ ~p',
  tini: '+ ~g ~s ~v ~w ~p=',
};
const LONG_OPTIONS_IN_BUSYBOX = /^(?:bash|chown|cp|date|hostname|install|jq|mkdir|mv|sed|tar)$/;

interface ToolOption {
  readonly name: string;
  readonly marks: string;
}

const TABLE = new Map(
  Object.entries(OPTIONS).flatMap(([tools, text]) => {
    const options = new Map<string, ToolOption>();
    for (const marks of text.split(' ')) {
      const names = marks.replace(/[~!=?*]/g, '').split('|');
      for (const name of names) options.set(name, { name: names[0]!, marks });
    }
    return tools.split(' ').map((tool) => [tool, options] as const);
  }),
);

export const isListed = (tool: string): boolean => TABLE.has(tool);

export const takesValue = (tool: string, name: string): boolean =>
  TABLE.get(tool)!.get(name)!.marks.includes('=');

/** Each option gets its first name, and a flag the empty value. */
export function readOptions(tool: string, args: readonly string[], isGnu = true): ParsedOptions {
  const known = TABLE.get(tool);
  const words = [...args];
  const all: [string, string][] = [];
  const rest: string[] = [];
  for (let word = words.shift(); word !== undefined && word !== '--'; word = words.shift()) {
    if (!/^-./.test(word) || (tool === 'seq' && /^-\d/.test(word))) {
      rest.push(word);
      if (known?.has('+')) break;
      continue;
    }
    const spelled = /^(?:head|tail|nice)$/.test(tool) ? word.replace(/^-(?=\d)/, '-n') : word;
    const [, dashes, given = '', attached] =
      /^(--)([^=]*)(?:=(.*))?/s.exec(spelled) ?? /^(-)(.)(.+)?/s.exec(spelled)!;
    // A here-document in a folded YAML scalar hands the server's options to `cat`.
    if (tool === 'cat' && dashes === '--' && !/^(?:sh|sq|nu|he|ve)/.test(given))
      throw new ShellCommandError(`there is no option --${given}`);
    const { name, marks = '' } = known?.get(given) ?? {};
    if (
      name === undefined ||
      (!isGnu &&
        (marks.includes('!') || (dashes === '--' && name !== 'color' && !LONG_OPTIONS_IN_BUSYBOX.test(tool))))
    )
      refuse(`${tool} with the option ${shownOption(dashes + given)}`);
    if (marks.includes('*')) throw new UnknownData(`${tool} with the option ${dashes}${given}`);
    const isFlag = !/[=?]/.test(marks);
    if (isFlag && attached)
      words.unshift(dashes === '-' ? `-${attached}` : refuse(`a value for ${tool} --${given}`));
    const value = marks.includes('=')
      ? (attached ?? words.shift() ?? refuse(`${tool} ${word} without a value`))
      : attached;
    if (!marks.includes('~')) all.push([name, isFlag ? '' : (value ?? '')]);
  }
  return { values: new Map(all), all, rest: [...rest, ...words] };
}
