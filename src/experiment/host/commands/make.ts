/** Simulates `make`: parses the Makefile and runs its recipes in the calling shell. */
import { type CommandCall, type CommandResult, optionOf, parseOptions } from '../shell/command.ts';

interface Rule {
  readonly prerequisites: readonly string[];
  readonly recipe: readonly string[];
}

interface Makefile {
  readonly rules: ReadonlyMap<string, Rule>;
  readonly variables: ReadonlyMap<string, string>;
}

const MAKEFILE_NAMES = ['GNUmakefile', 'makefile', 'Makefile'];
const MAX_EXPANSION_DEPTH = 20;

/** Expands `$(NAME)`, `${NAME}` and `$$`. Unknown variables expand to nothing. */
function expandVariables(text: string, variables: ReadonlyMap<string, string>, depth = 0): string {
  if (depth > MAX_EXPANSION_DEPTH) return text;
  return text.replace(/\$(?:\$|\(([^()]*)\)|\{([^{}]*)\}|([@<^]))/g, (all, round, curly, special) => {
    if (all === '$$') return '$';
    return expandVariables(variables.get(round ?? curly ?? special) ?? '', variables, depth + 1);
  });
}

function parseMakefile(text: string, overrides: readonly (readonly [string, string])[]): Makefile {
  const rules = new Map<string, Rule>();
  const variables = new Map([['MAKE', 'make'], ...overrides]);
  const overriddenNames = new Set(overrides.map(([name]) => name));
  let recipe: string[] = [];
  for (const line of text.split(/(?<!\\)\n/)) {
    if (line.startsWith('\t')) {
      recipe.push(line.slice(1));
      continue;
    }
    const bare = line.replace(/#.*$/, '').replace(/\\\n/g, ' ').trim();
    const [, name, operator, value = ''] = /^(?:export\s+)?([\w.-]+)\s*([:?+]?=)\s*(.*)$/.exec(bare) ?? [];
    if (name !== undefined) {
      if (overriddenNames.has(name) || (operator === '?=' && variables.has(name))) continue;
      variables.set(name, operator === '+=' ? `${variables.get(name) ?? ''} ${value}` : value);
      continue;
    }
    const [, targets, prerequisites = '', first] = /^([^:=]+):(?!=)\s*([^;]*)(?:;(.*))?$/.exec(bare) ?? [];
    if (targets === undefined) continue;
    recipe = first === undefined ? [] : [first];
    for (const target of expandVariables(targets, variables).trim().split(/\s+/)) {
      const existing = rules.get(target);
      const all = [
        ...(existing?.prerequisites ?? []),
        ...expandVariables(prerequisites, variables).trim().split(/\s+/),
      ];
      rules.set(target, { prerequisites: all.filter((each) => each !== '' && each !== '|'), recipe });
    }
  }
  return { rules, variables };
}

class MakeRun {
  readonly #call: CommandCall;
  readonly #file: Makefile;
  readonly #done = new Set<string>();
  #stdout = '';
  #stderr = '';

  constructor(call: CommandCall, file: Makefile) {
    this.#call = call;
    this.#file = file;
  }

  /** Builds a target after its prerequisites and returns the exit code. */
  async #make(target: string): Promise<number> {
    if (this.#done.has(target)) return 0;
    this.#done.add(target);
    const rule = this.#file.rules.get(target);
    if (rule === undefined) {
      if (await this.#call.fs.exists(this.#call.fs.resolvePath(this.#call.cwd, target))) return 0;
      this.#stderr += `make: *** No rule to make target '${target}'.  Stop.\n`;
      return 2;
    }
    for (const prerequisite of rule.prerequisites) {
      const status = await this.#make(prerequisite);
      if (status !== 0) return status;
    }
    const variables = new Map([...this.#file.variables, ['@', target], ['<', rule.prerequisites[0] ?? '']]);
    for (const line of rule.recipe) {
      const [, prefixes = '', text = ''] =
        /^\s*([@+-]*)\s*([\s\S]*)$/.exec(expandVariables(line, variables)) ?? [];
      if (text.trim() === '') continue;
      if (!prefixes.includes('@')) this.#stdout += `${text}\n`;
      const { stdout, stderr, exitCode } = await this.#call.run(text);
      this.#stdout += stdout;
      this.#stderr += stderr;
      if (exitCode === 0 || prefixes.includes('-')) continue;
      this.#stderr += `make: *** [Makefile: ${target}] Error ${exitCode}\n`;
      return 2;
    }
    return 0;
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

/** Runs `make`. Null if there is no Makefile. */
export async function make(call: CommandCall): Promise<CommandResult | null> {
  const { fs } = call;
  const options = parseOptions(call.args, 'f file C directory j', true);
  const cwd = fs.resolvePath(call.cwd, optionOf(options, 'C', 'directory') ?? '.');
  const fileOption = optionOf(options, 'f', 'file');
  for (const name of fileOption === undefined ? MAKEFILE_NAMES : [fileOption]) {
    const path = fs.resolvePath(cwd, name);
    if (!(await fs.exists(path))) continue;
    const overrides = options.rest.flatMap((arg): [string, string][] => {
      const [, variable, value] = /^([\w-]+)=(.*)$/s.exec(arg) ?? [];
      return variable === undefined ? [] : [[variable, value!]];
    });
    const file = parseMakefile(await fs.readFile(path), overrides);
    const targets = options.rest.filter((arg) => !arg.includes('='));
    const [first = ''] = [...file.rules.keys()].filter((target) => !target.startsWith('.'));
    return new MakeRun({ ...call, cwd }, file).build(targets.length > 0 ? targets : [first]);
  }
  return null;
}
