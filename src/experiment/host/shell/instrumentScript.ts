/**
 * Instruments the syntax tree of a shell script. A command cannot see whether it is piped or used as a
 * condition, so each call gets this context as environment variables. Each statement is also preceded by a
 * command that prints a marker with its line number, so that the output can be split by line.
 */
import type { Bash } from 'just-bash/browser';

type Plugin = Parameters<Bash['registerTransformPlugin']>[0];
type Script = Parameters<Plugin['transform']>[0]['ast'];
type Statement = Script['statements'][number];
type Command = Statement['pipelines'][number]['commands'][number];

/** Name of the command that prints a line marker. */
export const LINE_MARKER_COMMAND = 'line-of-the-document';
/** Name of the command that replaces the condition of `while true`, so that the loop ends. */
export const LOOP_GUARD_COMMAND = 'has-not-seen-enough';

/** The context of a command, inherited by all commands that it calls. */
interface CallContext {
  /** Stdout goes to a pipe, a file or a command substitution. */
  readonly isPiped: boolean;
  /** Stdin comes from a pipe or a redirection. */
  readonly hasStdin: boolean;
  /** The script tests the exit code. */
  readonly isCondition: boolean;
}

const DEFAULT_CONTEXT: CallContext = { isPiped: false, hasStdin: false, isCondition: false };

export const CONTEXT_VARIABLES: { readonly [Key in keyof CallContext]: string } = {
  isPiped: 'SIM_PIPED',
  hasStdin: 'SIM_FED',
  isCondition: 'SIM_ASKED',
};

type Node = Readonly<Record<string, unknown>>;

const isNode = (value: unknown): value is Node => typeof value === 'object' && value !== null;

const literal = (value: string) => ({ type: 'Word', parts: [{ type: 'Literal', value }] });

/**
 * Shell built-ins. Their calls are not prefixed with the variables that carry the `CallContext`, because an
 * assignment before a built-in would persist after the call.
 */
const BUILT_IN =
  /^(?:cd|export|local|readonly|declare|typeset|read|set|unset|eval|exit|return|shift|trap|source|\.|:|true|false|test|\[|break|continue|wait|alias|mapfile|getopts|let|shopt|exec|umask|type|command|echo|printf)$/;

function nameOf(command: Node): string | null {
  const parts = isNode(command.name) ? (command.name.parts as Node[]) : [];
  return parts.length === 1 && parts[0]!.type === 'Literal' ? String(parts[0]!.value) : null;
}

function redirectsStdout({ redirections }: Node): boolean {
  return (redirections as Node[]).some(
    ({ operator, fd }) => /^&?>/.test(String(operator)) && (fd === null || fd === 1),
  );
}

function redirectsStdin({ redirections }: Node): boolean {
  return (redirections as Node[]).some(({ operator }) => String(operator).startsWith('<'));
}

/** Whether a loop condition is always true: `while true`, `while :`, `while [ 1 ]`, `while ((1))`. */
function isAlwaysTrue(condition: unknown): boolean {
  const text = (condition as Node[]).map(({ sourceText }) => String(sourceText ?? '')).join(';');
  return /^\s*(?:true|:|\[+\s*(?:1|true)\s*\]+|\(\(\s*1\s*\)\))\s*$/.test(text);
}

class Instrumenter {
  readonly #loopGuard: readonly Statement[];

  constructor(loopGuard: readonly Statement[]) {
    this.#loopGuard = loopGuard;
  }

  /** Instruments any syntax node, or list of nodes, recursively. */
  visit(value: unknown, context: CallContext): unknown {
    if (Array.isArray(value)) return value.map((item) => this.visit(item, context));
    if (!isNode(value)) return value;
    switch (value.type) {
      case 'Statement':
        return this.#statement(value, context);
      case 'Pipeline':
        return this.#pipeline(value, context);
      case 'SimpleCommand':
        return this.#command(value, context);
      case 'CommandSubstitution':
      case 'ProcessSubstitution':
        return { ...value, body: this.visit(value.body, { ...DEFAULT_CONTEXT, isPiped: true }) };
      // A function body gets its context from the caller at run time.
      case 'FunctionDef':
        return { ...value, body: this.visit(value.body, DEFAULT_CONTEXT) };
      case 'While':
      case 'Until': {
        const isInfinite = value.type === 'While' && isAlwaysTrue(value.condition);
        const condition = isInfinite
          ? this.#loopGuard
          : this.visit(value.condition, { ...context, isCondition: true });
        return { ...value, condition, body: this.visit(value.body, context) };
      }
      case 'If': {
        const clauses = (value.clauses as Node[]).map(({ condition, body }) => ({
          condition: this.visit(condition, { ...context, isCondition: true }),
          body: this.visit(body, context),
        }));
        return { ...value, clauses, elseBody: this.visit(value.elseBody, context) };
      }
      default:
        return Object.fromEntries(
          Object.entries(value).map(([key, item]) => [key, this.visit(item, context)]),
        );
    }
  }

  /** Instruments a command list. A pipeline before `||` counts as a condition. */
  #statement(statement: Node, context: CallContext): Node {
    const operators = statement.operators as string[];
    const pipelines = (statement.pipelines as Node[]).map((pipeline, index) =>
      this.visit(pipeline, operators[index] === '||' ? { ...context, isCondition: true } : context),
    );
    // Background jobs run in the foreground, to completion.
    return { ...statement, pipelines, background: false };
  }

  #pipeline(pipeline: Node, context: CallContext): Node {
    const commands = pipeline.commands as Node[];
    const last = commands.length - 1;
    return {
      ...pipeline,
      commands: commands.map((command, index) =>
        this.visit(command, {
          ...context,
          isPiped: context.isPiped || index < last,
          hasStdin: context.hasStdin || index > 0,
        }),
      ),
    };
  }

  #command(command: Node, context: CallContext): Node {
    const visited = Object.fromEntries(
      Object.entries(command).map(([key, item]) => [key, this.visit(item, DEFAULT_CONTEXT)]),
    );
    const name = nameOf(command);
    if (command.name === null || (name !== null && BUILT_IN.test(name))) return visited;
    const commandContext: CallContext = {
      isPiped: context.isPiped || redirectsStdout(command),
      hasStdin: context.hasStdin || redirectsStdin(command),
      isCondition: context.isCondition,
    };
    const assignments = (Object.keys(commandContext) as (keyof CallContext)[])
      .filter((key) => commandContext[key])
      .map((key) => ({
        type: 'Assignment',
        name: CONTEXT_VARIABLES[key],
        value: literal('1'),
        append: false,
        array: null,
      }));
    return { ...visited, assignments: [...(visited.assignments as Node[]), ...assignments] };
  }
}

/**
 * Inserts a line marker before each statement. The line is found by searching the source from the previous
 * match on.
 */
function withLineMarkers(
  script: Script,
  { text, stepFunctions }: ScriptSource,
  markOf: (line: number) => Statement,
): Script {
  const lines = text.split('\n').map((line) => line.trim());
  let lineIndex = 0;
  const lineOf = ({ sourceText = '' }: Statement): number => {
    const first = sourceText.trim().split('\n')[0]!.trim();
    const matchIndex = lines.findIndex(
      (line, index) => index >= lineIndex && first !== '' && line.includes(first),
    );
    if (matchIndex >= 0) lineIndex = matchIndex;
    return lineIndex + 1;
  };
  const markFunctionBody = (command: Command): Command => {
    if (command.type !== 'FunctionDef' || !stepFunctions.has(command.name) || command.body.type !== 'Group')
      return command;
    return { ...command, body: { ...command.body, body: markStatements(command.body.body) } };
  };
  const markStatements = (statements: readonly Statement[]): Statement[] =>
    statements.flatMap((statement) => {
      const line = lineOf(statement);
      const pipelines = statement.pipelines.map((pipeline) => ({
        ...pipeline,
        commands: pipeline.commands.map(markFunctionBody),
      }));
      return [markOf(line), { ...statement, pipelines }];
    });
  return { ...script, statements: markStatements(script.statements) };
}

export interface ScriptSource {
  readonly text: string;
  /** Names of the functions whose statements get line markers too. */
  readonly stepFunctions: ReadonlySet<string>;
}

/**
 * Creates the instrumenting plugin. `sourceOf` returns the top-level input, or null for a nested script,
 * which gets no markers because it belongs to the calling line.
 */
export function instrumentationPlugin(bash: Bash, sourceOf: () => ScriptSource | null): Plugin {
  const loopGuard = bash.transform(LOOP_GUARD_COMMAND).ast.statements;
  const mark = bash.transform(`${LINE_MARKER_COMMAND} 0`).ast.statements[0]!;
  const markOf = (line: number): Statement =>
    JSON.parse(JSON.stringify(mark).replace('"value":"0"', `"value":"${line}"`)) as Statement;
  const instrumenter = new Instrumenter(loopGuard);
  return {
    name: 'marks',
    transform: ({ ast }) => {
      const source = sourceOf();
      const instrumented = instrumenter.visit(ast, DEFAULT_CONTEXT) as Script;
      return { ast: source === null ? instrumented : withLineMarkers(instrumented, source, markOf) };
    },
  };
}
