/** A shell somewhere in the simulation: bash in memory, whose commands act on the cluster. */
import {
  Bash,
  type CommandContext,
  defineCommand,
  getCommandNames,
  type IFileSystem,
} from 'just-bash/browser';
import { quoted } from '../../../util/text/shellCommand.ts';
import type { Answer, Call, Command } from './call.ts';
import { MARK, markScript, type Source, VARIABLES } from './marks.ts';

/** What a document may ask of it: people type dozens of commands, not thousands. */
const LIMITS = {
  maxCommandCount: 20_000,
  maxLoopIterations: 10_000,
  maxCallDepth: 60,
  maxExecDepth: 24,
  maxOutputSize: 4_000_000,
  maxStringLength: 4_000_000,
  maxExecutionTimeMs: 20_000,
};

/** Whoever is asked whether to go on says yes. */
const CONSENT = 'y\n'.repeat(20);

const PLAIN = new TextDecoder();

/** Texts travel as bytes in a string. */
function inputOf({ stdin }: CommandContext): string {
  return PLAIN.decode(Uint8Array.from(String(stdin ?? ''), (letter) => letter.charCodeAt(0)));
}

export interface Place {
  readonly fs: IFileSystem;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  readonly commands: Readonly<Record<string, Command>>;
}

/** A line that was typed, with what it printed. */
export interface Said {
  /** Of the text that ran, counted from 1. */
  readonly line: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Ran extends Answer {
  readonly said: readonly Said[];
}

const NONE: Source['stepFunctions'] = new Set();

const BEGIN = '\u0001';
const END = '\u0002';

/** The outputs behind each mark. */
function piecesOf(text: string): [line: number, text: string][] {
  return text
    .split(BEGIN)
    .slice(1)
    .map((piece) => {
      const end = piece.indexOf(END);
      return [Number(piece.slice(0, end)), piece.slice(end + 1)];
    });
}

const MARKS = new RegExp(`${BEGIN}\\d+${END}`, 'g');

const withoutMarks = (text: string): string => text.replace(MARKS, '');

export class Shell {
  readonly #place: Place;
  readonly #bash: Bash;
  /** What is typed, while its statements are marked. */
  #source: Source | null = null;
  #env: Record<string, string>;
  #cwd: string;
  /** Functions that were defined so far, and what was exported. */
  #kept = '';
  /** Lines that stand before what is typed. */
  #before = 0;
  /** The line that runs. */
  onLine: (line: number) => void = () => {};

  constructor(place: Place) {
    this.#place = place;
    this.#env = { ...place.env };
    this.#cwd = place.cwd;
    const known = new Set<string>(getCommandNames());
    const commands = Object.entries(place.commands).map(([name, command]) =>
      defineCommand(name, async (args, context) => command(this.#callOf(args, context, known.has(name)))),
    );
    const mark = defineCommand(MARK, async ([line = '0']) => {
      if (Number(line) > this.#before) this.onLine(Number(line) - this.#before);
      const text = `${BEGIN}${line}${END}`;
      return { stdout: text, stderr: text, exitCode: 0 };
    });
    this.#bash = new Bash({
      fs: place.fs,
      cwd: place.cwd,
      env: this.#env,
      customCommands: [...commands, mark],
      executionLimits: LIMITS,
      defenseInDepth: false,
    });
    const sourceOf = () => {
      const source = this.#source;
      this.#source = null;
      return source;
    };
    this.#bash.registerTransformPlugin(markScript(this.#bash, sourceOf));
  }

  #callOf(args: readonly string[], context: CommandContext, isKnown: boolean): Call {
    const env = context.exportedEnv ?? {};
    const isTold = (name: string) => env[name] === '1';
    const isFed = isTold(VARIABLES.isFed);
    const { cwd, fs } = context;
    return {
      args,
      stdin: isFed ? inputOf(context) : '',
      env,
      cwd,
      fs,
      isShown: !isTold(VARIABLES.isPiped),
      isTyped: !isFed || isTold('TYPED'),
      isAsked: isTold(VARIABLES.isAsked),
      run: (text, stdin) => context.exec!(text, { cwd, env, ...(stdin === undefined ? {} : { stdin }) }),
      original: (words) => (isKnown ? context.origCommand!([...words]) : context.exec!('false', { cwd })),
    };
  }

  /** What the next text finds in `$1`, `$2`, ... */
  give(words: readonly string[]): void {
    if (words.length > 0)
      this.#kept = [`set -- ${words.map(quoted).join(' ')}`, this.#kept].filter(Boolean).join('\n');
  }

  /** Runs a text as it is typed; the shell keeps its folder, variables and functions. */
  async type(typed: string, stepFunctions: Source['stepFunctions'] = NONE): Promise<Ran> {
    const text = withoutAliases(typed);
    const kept = this.#kept;
    const whole = kept === '' ? text : `${kept}\n${text}`;
    const before = kept === '' ? 0 : kept.split('\n').length;
    this.#before = before;
    this.#source = { text: whole, stepFunctions };
    const ran = await this.#run(whole, {
      rawScript: true,
      env: this.#env,
      cwd: this.#cwd,
      stdin: CONSENT,
    });
    const errors = piecesOf(ran.stderr);
    const said = piecesOf(ran.stdout)
      .map(([line, stdout], index) => ({ line: line - before, stdout, stderr: errors[index]?.[1] ?? '' }))
      .filter(({ line }) => line > 0);
    const { PWD = this.#cwd, ...env } = ran.env;
    this.#cwd = PWD;
    this.#env = Object.fromEntries(Object.entries(env).filter(([name]) => !NOT_KEPT.test(name)));
    this.#kept = [kept, ...definitionsIn(text)].filter(Boolean).join('\n');
    return {
      said,
      stdout: withoutMarks(ran.stdout),
      stderr: withoutMarks(ran.stderr),
      exitCode: ran.exitCode,
    };
  }

  /** What bash cannot cope with ends the line, not the rehearsal. */
  async #run(text: string, options: Parameters<Bash['exec']>[1]): ReturnType<Bash['exec']> {
    try {
      return await this.#bash.exec(text, options);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      return { stdout: '', stderr: `bash: ${message}\n`, exitCode: 1, env: { ...this.#env, PWD: this.#cwd } };
    }
  }

  /** Runs one call, as `docker exec` does: in a shell of its own. */
  async call(text: string, stdin: string, env: Readonly<Record<string, string>>): Promise<Answer> {
    const all = { ...this.#place.env, ...env };
    const { stdout, stderr, exitCode } = await this.#run(exportsOf(all) + text, {
      rawScript: true,
      env: all,
      cwd: this.#place.cwd,
      ...(stdin === '' ? {} : { stdin }),
    });
    return { stdout: withoutMarks(stdout), stderr: withoutMarks(stderr), exitCode };
  }
}

const NOT_KEPT = /^(?:SIM_|TYPED$|OPTIND$|SHELLOPTS$|BASHOPTS$|IFS$|OLDPWD$|PWD$|_$)/;

/** What is handed to a shell is a variable of its own until it says that others get it too. */
function exportsOf(env: Readonly<Record<string, string>>): string {
  const names = Object.keys(env).filter((name) => /^[A-Za-z_]\w*$/.test(name));
  return names.length === 0 ? '' : `export ${names.join(' ')}\n`;
}

/** `alias r='redis-cli -a pw'` → a function, which the shell keeps as well. */
function withoutAliases(text: string): string {
  return text.replace(/^(\s*)alias\s+([\w-]+)=(['"])(.*)\3\s*$/gm, '$1$2() { $4 "$@"; }');
}

/** What a shell remembers beside its variables: functions, and which variables it exports. */
function definitionsIn(text: string): string[] {
  const functions =
    text.match(/^(?:function\s+)?[A-Za-z_][\w-]*\s*(?:\(\))?\s*\{(?:\n[\s\S]*?^\}|.*\}\s*$)/gm) ?? [];
  const exported = [...text.matchAll(/^\s*export\s+([A-Za-z_]\w*)/gm)].map(([, name]) => `export ${name}`);
  return [...functions, ...exported];
}
