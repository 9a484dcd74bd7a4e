import { expect, test } from 'vitest';
import { defineCommands } from '../../src/cli/parseArguments.ts';
import { COMMANDS } from '../../src/main.ts';
import { CALLS } from './everyOutput.ts';

/** The options that choose another format, or write a file. */
const OUTPUT_OPTION = /^--(?:csv|md|html|junit|export|metrics|save|trace|fix|format|shard)$/;

test('the search for passwords covers every command, and each of its formats', () => {
  const uncovered = defineCommands(COMMANDS).program.commands.flatMap((command) => {
    const words = CALLS[command.name()]?.flat().join(' ').split(' ');
    if (words === undefined) return [command.name()];
    return command.options
      .filter(({ long }) => OUTPUT_OPTION.test(long) && !words.includes(long))
      .map(({ long }) => `${command.name()} ${long}`);
  });
  expect(uncovered, 'add a call to CALLS in everyOutput.ts').toEqual([]);
});
