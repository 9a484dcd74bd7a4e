/**
 * Commands cannot see what stands around them: whether somebody reads what they print, or only asks how they end. So their calls
 * get that as variables, and each statement is preceded by a mark in the outputs that tells its line.
 */
import type { Bash } from 'just-bash/browser';

type Plugin = Parameters<Bash['registerTransformPlugin']>[0];
type Script = Parameters<Plugin['transform']>[0]['ast'];
type Statement = Script['statements'][number];
type Command = Statement['pipelines'][number]['commands'][number];

/** Printed with the number of a line. */
export const MARK = 'line-of-the-document';
/** What `while true` asks instead. */
export const WATCHING = 'has-not-seen-enough';

/** What holds for a call and for all that it calls. */
interface Around {
  /** Somebody else reads what it prints. */
  readonly isPiped: boolean;
  /** It reads what somebody else prints. */
  readonly isFed: boolean;
  /** Whoever calls it looks at how it ends. */
  readonly isAsked: boolean;
}

const ALONE: Around = { isPiped: false, isFed: false, isAsked: false };

export const VARIABLES: { readonly [Key in keyof Around]: string } = {
  isPiped: 'SIM_PIPED',
  isFed: 'SIM_FED',
  isAsked: 'SIM_ASKED',
};

type Node = Readonly<Record<string, unknown>>;

const isNode = (value: unknown): value is Node => typeof value === 'object' && value !== null;

const literal = (value: string) => ({ type: 'Word', parts: [{ type: 'Literal', value }] });

/** Those change the shell itself, so that a variable before them would stay. */
const BUILT_IN =
  /^(?:cd|export|local|readonly|declare|typeset|read|set|unset|eval|exit|return|shift|trap|source|\.|:|true|false|test|\[|break|continue|wait|alias|mapfile|getopts|let|shopt|exec|umask|type|command|echo|printf)$/;

function nameOf(command: Node): string | null {
  const parts = isNode(command.name) ? (command.name.parts as Node[]) : [];
  return parts.length === 1 && parts[0]!.type === 'Literal' ? String(parts[0]!.value) : null;
}

function hasOutputElsewhere({ redirections }: Node): boolean {
  return (redirections as Node[]).some(
    ({ operator, fd }) => /^&?>/.test(String(operator)) && (fd === null || fd === 1),
  );
}

function hasInput({ redirections }: Node): boolean {
  return (redirections as Node[]).some(({ operator }) => String(operator).startsWith('<'));
}

/** `while true`, `while :`, `while [ 1 ]`, `while ((1))` */
function isEndless(condition: unknown): boolean {
  const text = (condition as Node[]).map(({ sourceText }) => String(sourceText ?? '')).join(';');
  return /^\s*(?:true|:|\[+\s*(?:1|true)\s*\]+|\(\(\s*1\s*\)\))\s*$/.test(text);
}

class Marker {
  readonly #watching: readonly Statement[];

  constructor(watching: readonly Statement[]) {
    this.#watching = watching;
  }

  /** Any part of a script, with everything in it. */
  part(value: unknown, around: Around): unknown {
    if (Array.isArray(value)) return value.map((item) => this.part(item, around));
    if (!isNode(value)) return value;
    switch (value.type) {
      case 'Statement':
        return this.#statement(value, around);
      case 'Pipeline':
        return this.#pipeline(value, around);
      case 'SimpleCommand':
        return this.#command(value, around);
      case 'CommandSubstitution':
      case 'ProcessSubstitution':
        return { ...value, body: this.part(value.body, { ...ALONE, isPiped: true }) };
      // Who calls it decides.
      case 'FunctionDef':
        return { ...value, body: this.part(value.body, ALONE) };
      case 'While':
      case 'Until': {
        const endless = value.type === 'While' && isEndless(value.condition);
        const condition = endless ? this.#watching : this.part(value.condition, { ...around, isAsked: true });
        return { ...value, condition, body: this.part(value.body, around) };
      }
      case 'If': {
        const clauses = (value.clauses as Node[]).map(({ condition, body }) => ({
          condition: this.part(condition, { ...around, isAsked: true }),
          body: this.part(body, around),
        }));
        return { ...value, clauses, elseBody: this.part(value.elseBody, around) };
      }
      default:
        return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, this.part(item, around)]));
    }
  }

  /** Of `a && b` and `a || b` only the last one's end is not looked at. */
  #statement(statement: Node, around: Around): Node {
    const operators = statement.operators as string[];
    const pipelines = (statement.pipelines as Node[]).map((pipeline, index) =>
      this.part(pipeline, operators[index] === '||' ? { ...around, isAsked: true } : around),
    );
    // What runs in the background goes first here, and comes to an end.
    return { ...statement, pipelines, background: false };
  }

  #pipeline(pipeline: Node, around: Around): Node {
    const commands = pipeline.commands as Node[];
    const last = commands.length - 1;
    return {
      ...pipeline,
      commands: commands.map((command, index) =>
        this.part(command, {
          ...around,
          isPiped: around.isPiped || index < last,
          isFed: around.isFed || index > 0,
        }),
      ),
    };
  }

  #command(command: Node, around: Around): Node {
    const inside = Object.fromEntries(
      Object.entries(command).map(([key, item]) => [key, this.part(item, ALONE)]),
    );
    const name = nameOf(command);
    if (command.name === null || (name !== null && BUILT_IN.test(name))) return inside;
    const own: Around = {
      isPiped: around.isPiped || hasOutputElsewhere(command),
      isFed: around.isFed || hasInput(command),
      isAsked: around.isAsked,
    };
    const assignments = (Object.keys(own) as (keyof Around)[])
      .filter((key) => own[key])
      .map((key) => ({
        type: 'Assignment',
        name: VARIABLES[key],
        value: literal('1'),
        append: false,
        array: null,
      }));
    return { ...inside, assignments: [...(inside.assignments as Node[]), ...assignments] };
  }
}

/** Gives each statement a mark with its line, which is looked for in the text from the last one on. */
function withLines(
  script: Script,
  { text, stepFunctions }: Source,
  markOf: (line: number) => Statement,
): Script {
  const lines = text.split('\n').map((line) => line.trim());
  let at = 0;
  const lineOf = ({ sourceText = '' }: Statement): number => {
    const first = sourceText.trim().split('\n')[0]!.trim();
    const found = lines.findIndex((line, index) => index >= at && first !== '' && line.includes(first));
    if (found >= 0) at = found;
    return at + 1;
  };
  const bodyOf = (command: Command): Command => {
    if (command.type !== 'FunctionDef' || !stepFunctions.has(command.name) || command.body.type !== 'Group')
      return command;
    return { ...command, body: { ...command.body, body: marked(command.body.body) } };
  };
  const marked = (statements: readonly Statement[]): Statement[] =>
    statements.flatMap((statement) => {
      const line = lineOf(statement);
      const pipelines = statement.pipelines.map((pipeline) => ({
        ...pipeline,
        commands: pipeline.commands.map(bodyOf),
      }));
      return [markOf(line), { ...statement, pipelines }];
    });
  return { ...script, statements: marked(script.statements) };
}

export interface Source {
  readonly text: string;
  /** Functions whose statements are steps of their own. */
  readonly stepFunctions: ReadonlySet<string>;
}

/** `sourceOf`: what is typed; null: a script that it calls, which belongs to the line of its call. */
export function markScript(bash: Bash, sourceOf: () => Source | null): Plugin {
  const watching = bash.transform(WATCHING).ast.statements;
  const mark = bash.transform(`${MARK} 0`).ast.statements[0]!;
  const markOf = (line: number): Statement =>
    JSON.parse(JSON.stringify(mark).replace('"value":"0"', `"value":"${line}"`)) as Statement;
  const marker = new Marker(watching);
  return {
    name: 'marks',
    transform: ({ ast }) => {
      const source = sourceOf();
      const plain = marker.part(ast, ALONE) as Script;
      return { ast: source === null ? plain : withLines(plain, source, markOf) };
    },
  };
}
