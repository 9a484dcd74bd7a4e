/** Simulates `make`: runs the recipes of a Makefile in the calling shell. */
import { posix } from 'node:path';
import { scriptQuote } from '../../../../util/text/shellCommand.ts';
import type { DockerHost } from '../dockerHost.ts';
import {
  type CommandCall,
  type CommandResult,
  INTERRUPTED_EXIT_CODE,
  optionOf,
  parseOptions,
} from '../shell/hostCommand.ts';
import { Makefile } from './makefile.ts';

export const MAKEFILE_NAMES = ['GNUmakefile', 'makefile', 'Makefile'];

class MakeRun {
  readonly #call: CommandCall;
  readonly #file: Makefile;
  readonly #host: DockerHost;
  readonly #done = new Set<string>();
  #stdout = '';
  #stderr = '';

  constructor(call: CommandCall, file: Makefile, host: DockerHost) {
    this.#call = call;
    this.#file = file;
    this.#host = host;
  }

  async #exports(): Promise<string> {
    const { exported, variables } = this.#file;
    let text = '';
    for (const name of variables.keys()) {
      if (/^[A-Za-z_]\w*$/.test(name) && (exported.has(name) || exported.has('*')))
        text += `export ${name}=${scriptQuote(await this.#file.expand(`$(${name})`))}\n`;
    }
    return text;
  }

  /** Notes the variables of a recipe that have no value, because the user may be meant to pass them. */
  #noteUnset(recipe: readonly string[]): void {
    for (const [, name = ''] of recipe.join('\n').matchAll(/(?<!\$)\$[({]([A-Za-z_]\w*)[)}]/g)) {
      if (!this.#file.variables.has(name))
        this.#host.notFollowed(`the variable ${name} has no value`, 'detail', true);
    }
  }

  async #runRecipe(
    target: string,
    recipe: readonly string[],
    locals: Record<string, string>,
  ): Promise<number> {
    this.#noteUnset(recipe);
    const lines: string[] = [];
    for (const line of recipe) lines.push(...(await this.#file.expand(line, locals)).split(/(?<!\\)\n/));
    const isOneShell = this.#file.rules.has('.ONESHELL');
    for (const line of isOneShell
      ? [lines.map((each) => each.replace(/^\s*[@+-]+/, '')).join('\n')]
      : lines) {
      const [, prefixes = '', text = ''] = /^([\s@+-]*)([\s\S]*)$/.exec(line) ?? [];
      if (text.trim() === '') continue;
      const script = (await this.#exports()) + text;
      const { stdout, stderr, exitCode } = await this.#call.run(script, undefined, this.#call.cwd);
      this.#stdout += stdout;
      this.#stderr += stderr;
      if (exitCode === INTERRUPTED_EXIT_CODE) return exitCode;
      if (exitCode === 0 || prefixes.includes('-')) continue;
      this.#stderr += `make: *** [Makefile: ${target}] Error ${exitCode}\n`;
      return 2;
    }
    return 0;
  }

  /** Builds a target after its prerequisites and returns the exit code. */
  async #make(target: string): Promise<number> {
    if (this.#done.has(target)) return 0;
    this.#done.add(target);
    const { rules } = this.#file;
    const stemOf = (pattern: string) => {
      const [start = '', end] = pattern.split('%');
      const isMatch = end !== undefined && target.startsWith(start) && target.endsWith(end);
      return isMatch ? target.slice(start.length, target.length - end.length) : null;
    };
    const name = rules.has(target) ? target : [...rules.keys()].find((pattern) => stemOf(pattern) !== null);
    const rule = rules.get(name ?? '');
    if (rule === undefined) {
      if (await this.#call.fs.exists(posix.resolve(this.#call.cwd, target))) return 0;
      const stderr = `make: *** No rule to make target '${target}'.  Stop.\n`;
      this.#host.record('make', [target], null, { stdout: '', stderr, exitCode: 2 }, this.#call.isCondition);
      this.#stderr += stderr;
      return 2;
    }
    for (const prerequisite of rule.prerequisites) {
      const status = await this.#make(prerequisite);
      if (status !== 0) return status;
    }
    const [first = ''] = rule.prerequisites;
    const locals = { '@': target, '<': first, '^': rule.prerequisites.join(' '), '*': stemOf(name!) ?? '' };
    return this.#runRecipe(target, rule.recipe, locals);
  }

  async build(targets: readonly string[]): Promise<CommandResult> {
    let exitCode = 0;
    for (const target of targets) {
      exitCode = await this.#make(target);
      if (exitCode !== 0) break;
    }
    return { stdout: this.#stdout, stderr: this.#stderr, exitCode };
  }
}

export async function make(call: CommandCall, host: DockerHost): Promise<CommandResult> {
  const options = parseOptions(call.args, 'f file C directory', true);
  const read = (path: string) => call.fs.readFile(path).catch(() => null);
  const fileOption = optionOf(options, 'f', 'file');
  const overrides = new Map(
    options.rest.flatMap((arg): [string, string][] => {
      const [, variable, value] = /^([\w-]+)=(.*)$/s.exec(arg) ?? [];
      return variable === undefined ? [] : [[variable, value!]];
    }),
  );
  for (const cwd of host.pathsFor(optionOf(options, 'C', 'directory') ?? '.', call.cwd)) {
    for (const name of fileOption === undefined ? MAKEFILE_NAMES : [fileOption]) {
      const text = await read(posix.resolve(cwd, name));
      if (text === null) continue;
      const environment = {
        shell: async (command: string) => (await call.run(`{ ${command}\n} | cat`, undefined, cwd)).stdout,
        read: (path: string) => read(posix.resolve(cwd, path)),
        onUnknownFunction: () => host.notFollowed('a function of make is not simulated', 'detail', true),
      };
      const defaults = {
        ...call.env,
        MAKE: `make -f ${scriptQuote(name)}`,
        MAKEFILE_LIST: name,
        CURDIR: cwd,
        PWD: cwd,
      };
      const file = new Makefile(environment, defaults, overrides);
      await file.parse(text);
      const targets = options.rest.filter((arg) => !arg.includes('='));
      const isOwn = targets.length > 0 && targets.every((target) => file.rules.has(target));
      if (host.hasDownloadedSources && !isOwn)
        return host.notFollowed('the Makefile of downloaded sources is unknown', 'output');
      const first =
        file.variables.get('.DEFAULT_GOAL') ?? [...file.rules.keys()].find((each) => !each.startsWith('.'));
      return new MakeRun({ ...call, cwd }, file, host).build(targets.length > 0 ? targets : [first ?? '']);
    }
  }
  return host.notFollowed('there is no Makefile', 'setup');
}
