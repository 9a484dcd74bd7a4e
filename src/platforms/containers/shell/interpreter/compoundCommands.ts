/** Branches, loops and the other commands that have a syntax of their own. */

import { BadArithmetic, Jump, requireKnown, ShellCommandError } from '../common/shellErrors.ts';
import { matchesPattern, testCondition } from './conditions.ts';
import { expandNumber, expandText, expandWords } from './expansion.ts';
import type { Shell } from './shell.ts';
import { argumentsOf } from './shellState.ts';
import { givesUp, reportUnknown } from './skippedCommands.ts';
import type { Block, CommandNode } from './syntax.ts';
import { setVariable } from './variables.ts';

/** `assumed` gives the result if the status is not known. */
async function succeeds(
  shell: Shell,
  condition: Block,
  assumed: (holds: boolean) => boolean,
): Promise<boolean> {
  const { process } = shell;
  const { inCondition } = shell.state;
  shell.state.inCondition = true;
  try {
    const holds = (await shell.runBlock(condition)) === 0;
    if (process.unknownStatus === null) return holds;
    await process.refuse(process.unknownStatus);
    process.unknownStatus = null;
    return assumed(holds);
  } finally {
    shell.state.inCondition = inCondition;
  }
}

async function loop(
  shell: Shell,
  body: Block,
  goesOn: (round: number) => boolean | Promise<boolean>,
): Promise<number> {
  for (let round = 0, status = 0; ; round++) {
    shell.state.loops++;
    try {
      if (!(await goesOn(round))) return status;
      status = await shell.runBlock(body);
    } catch (jump) {
      if (!(jump instanceof Jump) || (jump.kind !== 'break' && jump.kind !== 'continue') || --jump.value > 0)
        throw jump;
      if (jump.kind === 'break') return 0;
      status = shell.state.status = 0;
    } finally {
      shell.state.loops--;
    }
  }
}

async function runCase(
  shell: Shell,
  { word, items }: Extract<CommandNode, { type: 'Case' }>,
): Promise<number> {
  const text = requireKnown(await expandText(shell, word));
  let status = 0;
  let matches = false;
  for (const { patterns, body, terminator } of items) {
    for (const pattern of patterns) matches ||= await matchesPattern(shell, text, pattern);
    if (!matches) continue;
    status = await shell.runBlock(body);
    if (terminator === ';;') break;
    matches = terminator === ';&';
  }
  return status;
}

/** Bad arithmetic in a test only fails the test. */
function failTest(error: unknown): never {
  throw error instanceof BadArithmetic ? new ShellCommandError(error.message) : error;
}

export async function runCompound(
  shell: Shell,
  command: Exclude<CommandNode, { type: 'SimpleCommand' }>,
): Promise<number> {
  const { state, process } = shell;
  switch (command.type) {
    case 'Group':
      return shell.runBlock(command.body);
    case 'Subshell':
      return shell.inSubshell(() => shell.runBlock(command.body));
    case 'If':
      for (const { condition, body } of command.clauses)
        if (
          await succeeds(shell, condition, (holds) => !givesUp(body) && (holds || givesUp(command.otherwise)))
        )
          return shell.runBlock(body);
      return shell.runBlock(command.otherwise);
    case 'Case':
      return runCase(shell, command);
    case 'While':
    case 'Until': {
      const run = { loop: command };
      return loop(shell, command.body, async () => {
        if (
          (await succeeds(shell, command.condition, () => command.type === 'Until')) !==
          (command.type === 'While')
        )
          return false;
        if (process.host.endsLoop(process, run)) throw new Jump('break', 1);
        return true;
      });
    }
    case 'For': {
      const values = command.words === null ? argumentsOf(state) : await expandWords(shell, command.words);
      await reportUnknown(process, values.join());
      return loop(shell, command.body, (round) => {
        if (round < values.length) setVariable(shell, [command.variable], values[round]!);
        return round < values.length;
      });
    }
    case 'CStyleFor':
      return loop(shell, command.body, async (round) => {
        await expandNumber(shell, round === 0 ? command.start : command.step).catch(failTest);
        return command.test.length === 0 || (await expandNumber(shell, command.test).catch(failTest)) !== 0n;
      });
    case 'ArithmeticCommand':
    case 'ConditionalCommand': {
      const holds = await (command.type === 'ArithmeticCommand'
        ? expandNumber(shell, command.word)
        : testCondition(shell, command.expression)
      ).catch(failTest);
      process.unknownStatus = null;
      return Number(!holds);
    }
    case 'FunctionDef':
      state.functions = new Map(state.functions).set(command.name, command.body);
      return 0;
  }
}
