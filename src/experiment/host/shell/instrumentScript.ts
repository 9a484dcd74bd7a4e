/**
 * Instruments the syntax tree of a shell script. A command cannot see whether it is piped or used as a
 * condition, so each call gets this context as environment variables. Loops, `source`, `eval` and programs
 * called by path are routed through commands of the simulated shell.
 */
import { LINE_MARKER_COMMAND } from './lineMarkers.ts';
import {
  type AstNode,
  descendantsOf,
  groupOf,
  isAstNode,
  literal,
  literalOf,
  type Statement,
  simpleCommand,
  statementOf,
} from './syntaxNodes.ts';

/** The commands that instrumented scripts call. */
export const SUPPORT_COMMANDS = {
  enterLoop: 'enter-the-loop',
  continueLoop: 'continue-the-loop',
  load: 'load-the-text',
  runFile: 'run-the-file',
  note: 'note-the-statement',
} as const;

/** Variables that stand in for `$0`, `$BASH_SOURCE` and `$SECONDS`, which the shell library fixes itself. */
export const SCRIPT_VARIABLE = 'SIM_SCRIPT';
export const SECONDS_VARIABLE = 'SIM_SECONDS';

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

/**
 * `endless`: `while true` without a way out, which the user ends. `retrying`: the same with `break`, `exit`
 * or `return`. `waiting`: the condition waits for something. `counting`: it counts or reads input.
 */
export type LoopKind = 'endless' | 'retrying' | 'waiting' | 'counting';

/** The place in the tree where the statements of a `source`, `eval` or computed command are put when it runs. */
export interface LoadSite {
  readonly context: CallContext;
  /** The variables set in front of the command. */
  readonly assignments: readonly AstNode[];
  readonly group: { body: readonly Statement[] };
}

/**
 * Shell built-ins. Their calls are not prefixed with the variables that carry the `CallContext`, because an
 * assignment before a built-in would persist after the call.
 */
const BUILT_IN =
  /^(?:cd|export|local|readonly|declare|typeset|read|set|unset|eval|exit|return|shift|source|\.|:|true|false|test|\[|break|continue|wait|alias|mapfile|readarray|getopts|let|shopt|exec|type|command|builtin|hash|pushd|popd|echo|printf)$/;

function redirectsStdout({ redirections = [] }: AstNode): boolean {
  return (redirections as AstNode[]).some(
    ({ operator, fd }) => /^&?>/.test(String(operator)) && (fd === null || fd === 1),
  );
}

function redirectsStdin({ redirections = [] }: AstNode): boolean {
  return (redirections as AstNode[]).some(({ operator }) => String(operator).startsWith('<'));
}

function contextInside(node: AstNode, context: CallContext): CallContext {
  return {
    isPiped: context.isPiped || redirectsStdout(node),
    hasStdin: context.hasStdin || redirectsStdin(node),
    isCondition: context.isCondition,
  };
}

function loopKindOf({ type, condition, body }: AstNode): LoopKind {
  const text = (condition as AstNode[]).map(({ sourceText }) => String(sourceText ?? '')).join(';');
  if (type === 'While' && /^\s*(?:true|:|sleep \S+|\[+\s*(?:1|true)\s*\]+|\(\(\s*1\s*\)\))\s*$/.test(text)) {
    const hasExit = descendantsOf(body).some(({ name }) =>
      /^(?:break|exit|return)$/.test(literalOf(name) ?? ''),
    );
    return hasExit ? 'retrying' : 'endless';
  }
  return /\s-(?:lt|le|gt|ge)\s|\(\(|\bread\b|\bgetopts\b/.test(text) ? 'counting' : 'waiting';
}

/** Whether a command name is a path, such as `./test.sh`. */
function isFilePath(name: unknown): boolean {
  const texts = descendantsOf(name).flatMap(({ type, value }) => (type === 'Literal' ? [String(value)] : []));
  return texts.some((text) => text.includes('/'));
}

export class Instrumenter {
  readonly loadSites: LoadSite[] = [];
  /** The names of the programs that the instrumented scripts call or look up. */
  readonly programNames = new Set<string>();
  /** The latest definition of each function. */
  readonly functions = new Map<string, AstNode>();
  #loopCount = 0;
  /** The variable that holds the path of the file being instrumented. */
  #sourceVariable = SCRIPT_VARIABLE;

  /** Instruments statements. `sourceVariable` replaces `BASH_SOURCE` in them. */
  instrument(
    statements: readonly Statement[],
    context = DEFAULT_CONTEXT,
    sourceVariable = SCRIPT_VARIABLE,
  ): Statement[] {
    this.#sourceVariable = sourceVariable;
    return this.#visit(statements, context) as Statement[];
  }

  #visit(value: unknown, context: CallContext): unknown {
    if (Array.isArray(value)) return value.map((item) => this.#visit(item, context));
    if (!isAstNode(value)) return value;
    const inner = contextInside(value, context);
    switch (value.type) {
      case 'Statement':
        return this.#statement(value, context);
      case 'Pipeline':
        return this.#pipeline(value, context);
      case 'SimpleCommand':
        return this.#command(value, inner);
      case 'CommandSubstitution':
      case 'ProcessSubstitution':
        return { ...value, body: this.#visit(value.body, { ...DEFAULT_CONTEXT, isPiped: true }) };
      // A function body gets its context from the caller at run time.
      case 'FunctionDef': {
        const definition = { ...value, body: this.#visit(value.body, DEFAULT_CONTEXT) };
        this.functions.set(String(value.name), definition);
        return definition;
      }
      case 'While':
      case 'Until':
        return this.#loop(value, inner);
      case 'If': {
        const clauses = (value.clauses as AstNode[]).map(({ condition, body }) => ({
          condition: this.#visit(condition, { ...inner, isCondition: true }),
          body: this.#visit(body, inner),
        }));
        return { ...value, clauses, elseBody: this.#visit(value.elseBody, inner) };
      }
      default:
        return this.#children(value, inner);
    }
  }

  #children(node: AstNode, context: CallContext): AstNode {
    return Object.fromEntries(
      Object.entries(node).map(([key, item]) => [
        key,
        typeof item === 'string' && (key === 'parameter' || key === 'name')
          ? this.#variableFor(item)
          : this.#visit(item, context),
      ]),
    );
  }

  #variableFor(name: string): string {
    if (name === '0') return SCRIPT_VARIABLE;
    if (name === 'SECONDS') return SECONDS_VARIABLE;
    return /^BASH_SOURCE(?:\[0\])?$/.test(name) ? this.#sourceVariable : name;
  }

  #loop(loop: AstNode, context: CallContext): AstNode {
    const id = String(this.#loopCount++);
    const guard = statementOf(
      [simpleCommand(SUPPORT_COMMANDS.continueLoop, id), simpleCommand('break')],
      '||',
    );
    const condition = this.#visit(loop.condition, { ...context, isCondition: true });
    const body = [guard, ...(this.#visit(loop.body, context) as Statement[])];
    const redirections = this.#visit(loop.redirections, DEFAULT_CONTEXT);
    return groupOf([
      statementOf([simpleCommand(SUPPORT_COMMANDS.enterLoop, id, loopKindOf(loop))]),
      statementOf([{ ...loop, condition, body, redirections }]),
    ]);
  }

  /** Instruments a command list. A pipeline before `||` counts as a condition. */
  #statement(statement: AstNode, context: CallContext): Statement {
    const operators = statement.operators as string[];
    const pipelines = (statement.pipelines as AstNode[]).map((pipeline, index) =>
      this.#visit(pipeline, operators.includes('||', index) ? { ...context, isCondition: true } : context),
    );
    // Background jobs run in the foreground, to completion.
    const visited = { ...statement, pipelines, background: false } as unknown as Statement;
    if (statement.background !== true) return visited;
    const note = statementOf([simpleCommand(SUPPORT_COMMANDS.note, 'background')]);
    const job = { type: 'Subshell', body: [visited], redirections: [] };
    return statementOf([groupOf([note, statementOf([job, simpleCommand(':')], '||')])]);
  }

  #pipeline(pipeline: AstNode, context: CallContext): AstNode {
    const commands = pipeline.commands as AstNode[];
    const last = commands.length - 1;
    return {
      ...pipeline,
      commands: commands.map((command, index) =>
        this.#visit(command, {
          ...context,
          isPiped: context.isPiped || index < last,
          hasStdin: context.hasStdin || index > 0,
        }),
      ),
    };
  }

  /** The shell library runs no plugin on the text of `source` and `eval`, so that text is loaded into a group. */
  #load(name: string, command: AstNode, context: CallContext): AstNode {
    const group = { type: 'Group', body: [], redirections: [] };
    const assignments = command.assignments as AstNode[];
    const id = String(this.loadSites.push({ context, group, assignments }) - 1);
    const load = simpleCommand(SUPPORT_COMMANDS.load, id, name, ...(command.args as AstNode[]));
    return groupOf([statementOf([load, group])], command.redirections);
  }

  #command(original: AstNode, context: CallContext): AstNode {
    const command = this.#children(original, DEFAULT_CONTEXT);
    const args = command.args as AstNode[];
    const name = literalOf(command.name);
    if (command.name === null || name === LINE_MARKER_COMMAND) return command;
    if (name === 'source' || name === '.' || name === 'eval') return this.#load(name, command, context);
    // The library does not split a command name such as `$COMPOSE` into words.
    const isComputed = descendantsOf(command.name).some(({ type }) =>
      /^(?:ParameterExpansion|CommandSubstitution)$/.test(String(type)),
    );
    if (isComputed) return this.#load('call', { ...command, args: [command.name, ...args] }, context);
    // `exec >log 2>&1` would hide the output of the rest of the script.
    if (name === 'exec' && args.length === 0 && redirectsStdout(command)) return simpleCommand(':');
    if (name === 'read' && !context.hasStdin)
      return groupOf([statementOf([simpleCommand(SUPPORT_COMMANDS.note, 'prompt'), command])]);
    const operands = /^(?:command|which|type|hash)$/.test(name ?? '') ? args.map(literalOf) : [];
    for (const operand of operands)
      if (operand !== null && /^\w/.test(operand)) this.programNames.add(operand);
    if (name !== null && BUILT_IN.test(name)) return command;
    const assignments = (Object.keys(context) as (keyof CallContext)[])
      .filter((key) => context[key])
      .map((key) => ({
        type: 'Assignment',
        name: CONTEXT_VARIABLES[key],
        value: literal('1'),
        append: false,
        array: null,
      }));
    const withContext = { ...command, assignments: [...(command.assignments as AstNode[]), ...assignments] };
    if (isFilePath(command.name) && !/^\/usr\/bin\//.test(name ?? ''))
      return { ...withContext, name: literal(SUPPORT_COMMANDS.runFile), args: [command.name, ...args] };
    if (name !== null) this.programNames.add(name);
    return withContext;
  }
}
