/** `make target`: the recipes of the Makefile that lies there, typed into the same shell. */
import { type Answer, type Call, optionOf, readOptions } from '../shell/call.ts';

interface Rule {
  readonly needs: readonly string[];
  readonly recipe: readonly string[];
}

interface Makefile {
  readonly rules: ReadonlyMap<string, Rule>;
  readonly variables: ReadonlyMap<string, string>;
}

const NAMES = ['GNUmakefile', 'makefile', 'Makefile'];
const DEEPEST = 20;

/** `$(NAME)`, `${NAME}`, `$$`; what is not known is empty. */
function expanded(text: string, variables: ReadonlyMap<string, string>, depth = 0): string {
  if (depth > DEEPEST) return text;
  return text.replace(/\$(?:\$|\(([^()]*)\)|\{([^{}]*)\}|([@<^]))/g, (all, round, curly, special) => {
    if (all === '$$') return '$';
    return expanded(variables.get(round ?? curly ?? special) ?? '', variables, depth + 1);
  });
}

function readMakefile(text: string, given: readonly (readonly [string, string])[]): Makefile {
  const rules = new Map<string, Rule>();
  const variables = new Map([['MAKE', 'make'], ...given]);
  const isGiven = new Set(given.map(([name]) => name));
  let recipe: string[] = [];
  for (const line of text.split(/(?<!\\)\n/)) {
    if (line.startsWith('\t')) {
      recipe.push(line.slice(1));
      continue;
    }
    const bare = line.replace(/#.*$/, '').replace(/\\\n/g, ' ').trim();
    const [, name, operator, value = ''] = /^(?:export\s+)?([\w.-]+)\s*([:?+]?=)\s*(.*)$/.exec(bare) ?? [];
    if (name !== undefined) {
      if (isGiven.has(name) || (operator === '?=' && variables.has(name))) continue;
      variables.set(name, operator === '+=' ? `${variables.get(name) ?? ''} ${value}` : value);
      continue;
    }
    const [, targets, needs = '', first] = /^([^:=]+):(?!=)\s*([^;]*)(?:;(.*))?$/.exec(bare) ?? [];
    if (targets === undefined) continue;
    recipe = first === undefined ? [] : [first];
    for (const target of expanded(targets, variables).trim().split(/\s+/)) {
      const known = rules.get(target);
      const all = [...(known?.needs ?? []), ...expanded(needs, variables).trim().split(/\s+/)];
      rules.set(target, { needs: all.filter((each) => each !== '' && each !== '|'), recipe });
    }
  }
  return { rules, variables };
}

class Making {
  readonly #call: Call;
  readonly #file: Makefile;
  readonly #done = new Set<string>();
  #stdout = '';
  #stderr = '';

  constructor(call: Call, file: Makefile) {
    this.#call = call;
    this.#file = file;
  }

  /** The exit status. */
  async #make(target: string): Promise<number> {
    if (this.#done.has(target)) return 0;
    this.#done.add(target);
    const rule = this.#file.rules.get(target);
    if (rule === undefined) {
      if (await this.#call.fs.exists(this.#call.fs.resolvePath(this.#call.cwd, target))) return 0;
      this.#stderr += `make: *** No rule to make target '${target}'.  Stop.\n`;
      return 2;
    }
    for (const need of rule.needs) {
      const status = await this.#make(need);
      if (status !== 0) return status;
    }
    const variables = new Map([...this.#file.variables, ['@', target], ['<', rule.needs[0] ?? '']]);
    for (const line of rule.recipe) {
      const [, marks = '', text = ''] = /^\s*([@+-]*)\s*([\s\S]*)$/.exec(expanded(line, variables)) ?? [];
      if (text.trim() === '') continue;
      if (!marks.includes('@')) this.#stdout += `${text}\n`;
      const { stdout, stderr, exitCode } = await this.#call.run(text);
      this.#stdout += stdout;
      this.#stderr += stderr;
      if (exitCode === 0 || marks.includes('-')) continue;
      this.#stderr += `make: *** [Makefile: ${target}] Error ${exitCode}\n`;
      return 2;
    }
    return 0;
  }

  async all(targets: readonly string[]): Promise<Answer> {
    let exitCode = 0;
    for (const target of targets) {
      exitCode = await this.#make(target);
      if (exitCode !== 0) break;
    }
    return { stdout: this.#stdout, stderr: this.#stderr, exitCode };
  }
}

/** Null: there is no Makefile. */
export async function make(call: Call): Promise<Answer | null> {
  const { fs } = call;
  const options = readOptions(call.args, 'f file C directory j', true);
  const cwd = fs.resolvePath(call.cwd, optionOf(options, 'C', 'directory') ?? '.');
  const wanted = optionOf(options, 'f', 'file');
  for (const name of wanted === undefined ? NAMES : [wanted]) {
    const path = fs.resolvePath(cwd, name);
    if (!(await fs.exists(path))) continue;
    const given = options.rest.flatMap((word): [string, string][] => {
      const [, variable, value] = /^([\w-]+)=(.*)$/s.exec(word) ?? [];
      return variable === undefined ? [] : [[variable, value!]];
    });
    const file = readMakefile(await fs.readFile(path), given);
    const targets = options.rest.filter((word) => !word.includes('='));
    const [first = ''] = [...file.rules.keys()].filter((target) => !target.startsWith('.'));
    return new Making({ ...call, cwd }, file).all(targets.length > 0 ? targets : [first]);
  }
  return null;
}
