/** Rewrites a script so that each of its branches runs once, whatever the conditions say. This serves the search for passwords. */

import {
  type Block,
  type CommandNode,
  literalOf,
  type ParsedScript,
  type ShellWord,
  type Statement,
} from './syntax.ts';

const JUMPS = ['exit', 'return', 'break', 'continue'];

const wordOf = (value: string): ShellWord => [{ type: 'Quoted', value }];

function rewriteCommand(command: CommandNode, statement: Statement): CommandNode {
  const group = (...blocks: Block[]): CommandNode => ({
    type: 'Group',
    body: rewriteBlock(blocks.flat()),
    redirections: command.redirections,
  });
  switch (command.type) {
    case 'If':
      return group(...command.clauses.flatMap(({ condition, body }) => [condition, body]), command.otherwise);
    case 'Case':
      return group(...command.items.map(({ body }) => body));
    case 'While':
    case 'Until':
      return group(command.condition, command.body);
    case 'CStyleFor':
    case 'Group':
      return group(command.body);
    case 'For':
      return { ...command, words: [...(command.words ?? []), wordOf('')], body: rewriteBlock(command.body) };
    case 'Subshell':
      return { ...command, body: rewriteBlock(command.body) };
    case 'FunctionDef':
      return { ...command, body: rewriteCommand(command.body, statement) };
    case 'SimpleCommand': {
      const program = literalOf(command.words[0]) ?? '';
      if (JUMPS.includes(program)) return group();
      if (program === 'trap') return { ...command, words: [wordOf('eval'), ...command.words.slice(1, 2)] };
      if (program !== 'exec') return command;
      return { type: 'Subshell', body: [statementOf([command], statement)], redirections: [] };
    }
    default:
      return command;
  }
}

/** `set -e` ignores a negated pipeline. */
function statementOf(commands: readonly CommandNode[], original: Statement): Statement {
  return { ...original, pipelines: [{ commands, negated: true }], operators: [], background: false };
}

function rewriteBlock(block: Block): Block {
  return block.flatMap((statement) =>
    statement.pipelines.map(({ commands }) =>
      statementOf(
        commands.map((command) => rewriteCommand(command, statement)),
        statement,
      ),
    ),
  );
}

export const withEveryBranch = ({ statements }: ParsedScript): ParsedScript => ({
  statements: rewriteBlock(statements),
});
