/** Fills in the statements of a `source`, `eval` or computed command, just before they run. */
import type { CommandContext } from 'just-bash/browser';
import { type CommandResult, errorResult, successResult } from './command.ts';
import { type Instrumenter, SCRIPT_VARIABLE } from './instrumentScript.ts';
import type { ShellHooks } from './supportCommands.ts';
import { groupOf, quoted, type Statement, simpleCommand, statementOf } from './syntaxNodes.ts';

interface Loader {
  readonly instrumenter: Instrumenter;
  readonly hooks: ShellHooks | undefined;
  /** @throws on a syntax error. */
  parse(text: string): readonly Statement[];
}

/** The arguments are the number of the load site, the kind of command, and its own arguments. */
export async function loadStatements(
  [id, kind, ...args]: readonly string[],
  { fs, cwd, env }: CommandContext,
  { instrumenter, hooks, parse }: Loader,
): Promise<CommandResult> {
  const site = instrumenter.loadSites[Number(id)];
  if (site === undefined) return successResult();
  const { group, context, assignments } = site;
  const [first = ':', ...rest] = args;
  if (kind === 'call') {
    group.body = instrumenter.instrument(
      [statementOf([{ ...simpleCommand(first, ...rest.map(quoted)), assignments }])],
      context,
    );
    return successResult();
  }
  const isFile = kind !== 'eval';
  const text = isFile ? await fs.readFile(fs.resolvePath(cwd, first)).catch(() => null) : args.join(' ');
  group.body = [];
  if (text === null)
    return hooks?.toleratesMissing(first)
      ? successResult()
      : errorResult(`bash: ${first}: No such file or directory`);
  const variable = isFile ? `${SCRIPT_VARIABLE}_${id}` : SCRIPT_VARIABLE;
  if (isFile) env.set(variable, first);
  try {
    group.body = instrumenter.instrument(parse(text), context, variable);
  } catch {
    return errorResult(`bash: ${kind}: syntax error`, 2);
  }
  // `return` ends a sourced file as it ends a function.
  if (isFile && /^(?:\S.*)?\breturn\b/m.test(text)) {
    const definition = { type: 'FunctionDef', name: variable, body: groupOf(group.body), redirections: [] };
    group.body = [statementOf([definition, simpleCommand(variable)])];
  }
  return successResult();
}
