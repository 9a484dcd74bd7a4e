/** Runs `sed`. */
import { checkReplaceable, unlessFileError } from '../../containerFiles.ts';
import { escapedCharacter } from '../common/escapes.ts';
import { allMatches } from '../common/patterns.ts';
import { reasonOf, refuse, ShellCommandError } from '../common/shellErrors.ts';
import { checkLength } from '../common/streams.ts';
import { execResult } from '../execResult.ts';
import type { ShellProcess, ToolContext } from '../scriptHost.ts';
import { type SedAddress, type SedCommand, SedParser } from './sedScript.ts';
import { isBusybox, linesOf, type OptionTool, readInputs } from './toolCalls.ts';

const MAX_STEPS = 2_000_000;

interface SedSettings {
  readonly isQuiet: boolean;
  readonly isBusybox: boolean;
  readonly lineEnd: string;
}

function replacementOf(template: string, match: RegExpExecArray, changesCase: boolean): string {
  let mode = 'E';
  return template.replace(/\\(.)|&|[^\\&]+/gs, (found, code = '') => {
    if (changesCase && /[ULE]/.test(code)) {
      mode = code;
      return '';
    }
    const plain = /[nrt]/.test(code) ? escapedCharacter(code) : code || found;
    const text = found === '&' || /\d/.test(code) ? (match[Number(code)] ?? '') : plain;
    return mode === 'E' ? text : mode === 'U' ? text.toUpperCase() : text.toLowerCase();
  });
}

/** One pass of a script over a text. */
class SedRun {
  output = '';
  /** Set by `q`. */
  status: number | null = null;
  readonly #settings: SedSettings;
  readonly #lines: readonly string[];
  readonly #isTerminated: boolean;
  /** The line at which each active range began. */
  readonly #ranges = new Map<SedCommand, number>();
  #number = 0;
  #space = '';
  #hold = '';
  #appended = '';
  #owesLineEnd = false;
  #hasReplaced = false;
  #steps = 0;

  constructor(commands: readonly SedCommand[], text: string, settings: SedSettings) {
    this.#settings = settings;
    this.#lines = linesOf(text, settings.lineEnd);
    this.#isTerminated = text.endsWith(settings.lineEnd);
    if (!this.#isTerminated && text !== '' && commands.some(({ name }) => /[xgG]/.test(name)))
      refuse('this sed script on a last line without an end');
    for (const command of commands) if (command.from === '0') this.#ranges.set(command, 0);
    while (!this.#isAtEnd && this.status === null) {
      this.#space = this.#nextLine();
      this.#hasReplaced = false;
      if (this.#cycle(commands) && !settings.isQuiet) this.#printSpace();
    }
    this.#nextLine();
  }

  get #isAtEnd(): boolean {
    return this.#number >= this.#lines.length;
  }

  #print(text: string): void {
    this.output += (this.#owesLineEnd ? this.#settings.lineEnd : '') + text;
    this.#owesLineEnd = false;
  }

  #printSpace(endsLine = false): void {
    const isOpen =
      !endsLine && this.#isAtEnd && !this.#isTerminated && (this.status === null || this.#settings.isBusybox);
    this.#print(this.#space + (isOpen ? '' : this.#settings.lineEnd));
    this.#owesLineEnd = isOpen;
  }

  #nextLine(): string {
    if (this.#appended !== '') this.#print(this.#appended);
    this.#appended = '';
    return this.#lines[this.#number++] ?? '';
  }

  #matches(address: SedAddress): boolean {
    if (typeof address !== 'string') return this.#space.search(address) !== -1;
    const [first = 0, step = Infinity] = address.split('~').map(Number);
    return address === '$' ? this.#isAtEnd : this.#number >= first && (this.#number - first) % step === 0;
  }

  #selects(command: SedCommand): boolean {
    const { from, to } = command;
    if (from === undefined || to === undefined) return from === undefined || this.#matches(from);
    // BusyBox waits for a line 0.
    if (from === '0' && this.#settings.isBusybox) return false;
    const began = this.#ranges.get(command);
    // A range from a line number also begins if that line itself was skipped. It begins only once.
    const isNumbered = Number(from) > 0;
    if (
      began === Infinity ||
      (began === undefined && !(isNumbered ? this.#number >= Number(from) : this.#matches(from)))
    )
      return false;
    const last = Number(to) + (`${to}`[0] === '+' ? (began ?? this.#number) : 0);
    if (this.#settings.isBusybox && began !== undefined && this.#number > last)
      refuse("a range whose end BusyBox's sed skips");
    const ends = Number.isNaN(last)
      ? (began !== undefined || to === '$') && this.#matches(to)
      : this.#number >= last;
    if (ends && !isNumbered) this.#ranges.delete(command);
    else this.#ranges.set(command, ends ? Infinity : (began ?? this.#number));
    return !(this.#number > last) || (began === undefined && this.#matches(from));
  }

  #substitute({ regex, text, flags }: SedCommand): void {
    const first = Number(/\d+/.exec(flags)?.[0] ?? 1);
    const matches = allMatches(regex!, this.#space).slice(first - 1, flags.includes('g') ? undefined : first);
    if (matches.length === 0) return;
    let [result, end] = ['', 0];
    for (const match of matches) {
      result += this.#space.slice(end, match.index) + replacementOf(text, match, !this.#settings.isBusybox);
      end = match.index + match[0].length;
    }
    this.#space = result + this.#space.slice(end);
    this.#hasReplaced = true;
    if (flags.includes('p')) this.#printSpace();
  }

  /** Runs a command after which the script goes on with the next. */
  #edit(command: SedCommand): void {
    const { name, text, flags } = command;
    if (name === 's') this.#substitute(command);
    else if (name === 'y')
      this.#space = this.#space.replace(/./gs, (letter) => text[flags.indexOf(letter)] ?? letter);
    else if (name === 'p' || (name === 'P' && !this.#space.includes('\n')))
      this.#printSpace(this.#settings.isBusybox);
    else if (name === 'P') this.#print(`${this.#space.split('\n')[0]}\n`);
    // BusyBox does not end an open line before a number.
    else if (name === '=' && this.#settings.isBusybox) this.output += `${this.#number}\n`;
    else if (name === 'i' || name === '=') this.#print(`${text || this.#number}\n`);
    else if (name === 'a' || name === 'r') this.#appended += name === 'a' ? `${text}\n` : text;
    else if (name === 'h' || name === 'H') this.#hold = (name === 'H' ? `${this.#hold}\n` : '') + this.#space;
    else if (name === 'g' || name === 'G')
      this.#space = (name === 'G' ? `${this.#space}\n` : '') + this.#hold;
    else if (name === 'x') [this.#space, this.#hold] = [this.#hold, this.#space];
    else if (name === 'N') this.#space += `\n${this.#nextLine()}`;
    else if (name === 'n') {
      if (!this.#settings.isQuiet) this.#printSpace();
      this.#space = this.#nextLine();
    }
    checkLength(this.#space.length + this.#hold.length + this.output.length);
  }

  /** False if the line is deleted. */
  #cycle(commands: readonly SedCommand[]): boolean {
    for (let index = 0; index < commands.length; index++) {
      if (++this.#steps > MAX_STEPS) refuse('a sed script that does not end');
      const command = commands[index]!;
      const { name, text, target } = command;
      if (this.#selects(command) === command.isNegated) index = name === '{' ? target : index;
      else if ('btT'.includes(name)) {
        if (name === 'b' || this.#hasReplaced === (name === 't')) index = target;
        this.#hasReplaced &&= name === 'b';
      } else if (name === 'D' && this.#space.includes('\n'))
        [this.#space, index] = [this.#space.replace(/[^\n]*\n/, ''), -1];
      else if ('cdDqQ'.includes(name) || ('nN'.includes(name) && this.#isAtEnd)) {
        if (name === 'c' && !Number.isFinite(this.#ranges.get(command))) this.#print(`${text}\n`);
        if ('qQ'.includes(name)) this.status = Number(text);
        return 'qnN'.includes(name);
      } else this.#edit(command);
    }
    return true;
  }
}

/** `sed -i` writes a new file and renames it, so it fails on a single-file mount. */
async function replaceFile(
  word: string,
  text: string,
  { fs, cwd }: ToolContext,
  { host }: ShellProcess,
): Promise<void> {
  const { files, isAlpine } = host.container;
  const path = fs.resolvePath(cwd, word);
  const fail = (message: string) => Promise.reject(new ShellCommandError(message, isAlpine ? 1 : 4));
  if (
    files.mounts.some(({ target }) => target === path) &&
    (await host.withFiles(() => unlessFileError<unknown>(() => checkReplaceable(files, path), true)))
  )
    return fail(
      isAlpine
        ? `can't move '${word}XXXXXX' to '${word}': Resource busy`
        : `cannot rename ${word}: Device or resource busy`,
    );
  const unlink = async () => (await fs.lstat(path).catch(() => null))?.isSymbolicLink && fs.rm(path);
  await unlink()
    .then(() => fs.writeFile(path, text))
    .catch((error) => fail(`${word}: ${reasonOf(error)}`));
}

export const sed: OptionTool = async ({ values, all, rest }, context, process) => {
  const settings = {
    isQuiet: values.has('n'),
    isBusybox: isBusybox(process, 'sed'),
    lineEnd: values.has('z') ? '\0' : '\n',
  };
  const textOf = async (path: string) => (await readInputs([path], context))[0][0]?.text;
  const paths = [...rest];
  const scripts = values.has('e') || values.has('f') ? [] : paths.splice(0, 1);
  for (const [name, value] of all)
    if (name === 'e' || name === 'f')
      scripts.push(name === 'e' ? value : ((await textOf(value)) ?? refuse('sed -f on a missing file')));
  const suffix = values.get('i');
  if (scripts.length === 0 || (suffix !== undefined && paths.length === 0))
    refuse('sed without a script or a file');
  const commands = new SedParser(
    scripts.join('\n'),
    values.has('E') ? 'extended' : 'basic',
    settings.isBusybox,
  ).commands();
  for (const command of commands) if (command.name === 'r') command.text = (await textOf(command.text)) ?? '';
  if (settings.isBusybox && suffix !== undefined && commands.some(({ name }) => name === 'q'))
    refuse("q in BusyBox's sed -i");
  const [inputs, errors] = await readInputs(paths, context);
  const whole = inputs.reduce(
    (sum, { text }) => sum + (text !== '' && /[^\n]$/.test(sum) ? '\n' : '') + text,
    '',
  );
  let stdout = '';
  for (const { path, text } of suffix !== undefined || values.has('s')
    ? inputs
    : [{ path: '', text: whole }]) {
    const { output, status } = new SedRun(commands, text, settings);
    if (suffix === undefined) stdout += output;
    else await replaceFile(path, output, context, process);
    if (suffix) await replaceFile(path + suffix, text, context, process);
    if (status !== null) return execResult(stdout, status, errors);
  }
  return execResult(stdout, errors === '' ? 0 : 2 - Number(settings.isBusybox), errors);
};
