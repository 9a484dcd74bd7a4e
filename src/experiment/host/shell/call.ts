/** A command as it is typed somewhere in the simulation, and what comes back. */
import type { IFileSystem } from 'just-bash/browser';

export interface Answer {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface Call {
  /** Without the name of the command. */
  readonly args: readonly string[];
  readonly stdin: string;
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly fs: IFileSystem;
  /** A person reads what it prints. */
  readonly isShown: boolean;
  /** A person types into it. */
  readonly isTyped: boolean;
  /** The shell looks at how it ends: a condition. */
  readonly isAsked: boolean;
  /** Runs a text in the shell that it was called from. */
  run(text: string, stdin?: string): Promise<Answer>;
  /** What the shell's own command of this name does. */
  original(args: readonly string[]): Promise<Answer>;
}

export type Command = (call: Call) => Answer | Promise<Answer>;

export function printed(stdout = ''): Answer {
  return { stdout, stderr: '', exitCode: 0 };
}

export function failed(message: string, exitCode = 1): Answer {
  return { stdout: '', stderr: `${message}\n`, exitCode };
}

/** What went well and what did not, of one command on several things. */
export function together(answers: readonly Answer[]): Answer {
  return {
    stdout: answers.map(({ stdout }) => stdout).join(''),
    stderr: answers.map(({ stderr }) => stderr).join(''),
    exitCode: answers.find(({ exitCode }) => exitCode !== 0)?.exitCode ?? 0,
  };
}

export interface Options {
  /** Option without its hyphens → its last value; `true` where it has none. */
  readonly given: ReadonlyMap<string, string>;
  readonly all: readonly (readonly [string, string])[];
  readonly rest: readonly string[];
}

/** `-it`, `-n 5`, `--name=x`, up to the first word that is no option. `values`: names of those that are followed by a value. */
export function readOptions(args: readonly string[], values: string, anywhere = false): Options {
  const valued = new Set(values.split(' '));
  const all: [string, string][] = [];
  const rest: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const word = args[at]!;
    const long = /^--([\w-]+)(?:=(.*))?$/s.exec(word);
    if (word === '--') {
      rest.push(...args.slice(at + 1));
      break;
    }
    if (long !== null) {
      const [, name = '', value] = long;
      all.push([name, value ?? (valued.has(name) ? (args[++at] ?? '') : 'true')]);
    } else if (/^-[a-zA-Z]/.test(word)) {
      for (let letter = 1; letter < word.length; letter++) {
        const name = word[letter]!;
        if (!valued.has(name)) all.push([name, 'true']);
        else {
          const glued = word.slice(letter + 1).replace(/^=/, '');
          all.push([name, glued === '' ? (args[++at] ?? '') : glued]);
          break;
        }
      }
    } else if (anywhere) rest.push(word);
    else {
      rest.push(...args.slice(at));
      break;
    }
  }
  return { given: new Map(all), all, rest };
}

export function has({ given }: Options, ...names: readonly string[]): boolean {
  return names.some((name) => given.has(name) && given.get(name) !== 'false');
}

export function optionOf({ given }: Options, ...names: readonly string[]): string | undefined {
  return names.map((name) => given.get(name)).find((value) => value !== undefined);
}
