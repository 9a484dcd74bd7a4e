/** Generates docs/reference/commands.md from the definitions of the commands. */

import type { Command, Option } from 'commander';
import { defineCommands } from '../../../src/cli/parseArguments.ts';
import { COMMANDS } from '../../../src/main.ts';
import { formatList } from '../../../src/util/text/format.ts';

export const CLI_REFERENCE_FILE = new URL('../../../docs/reference/commands.md', import.meta.url);

/** An option that this many commands define in the same words is listed once. */
const MIN_SHARING_COMMANDS = 2;

const INTRODUCTION = `# Command-line reference

<!-- Generated from the command definitions by \`npx tsx scripts/generate/cli.ts\`. Do not edit. -->

\`sentinelsim --help\` lists the commands, and \`sentinelsim COMMAND --help\` describes one, with examples. \`sentinelsim --version\` prints the version.
Reports go to stdout; warnings and progress go to stderr. Output is plain text when piped, unless \`FORCE_COLOR\` is set.`;

const EXIT_STATUSES = [
  ['0', 'The command passed or completed.'],
  [
    '1',
    'The verdict is WARN, FAIL or INCONCLUSIVE. With `--fail-on error` a WARN gives 0, and with `--fail-on never` every verdict does.',
  ],
  ['2', 'The arguments or input files are invalid.'],
  ['70', 'sentinelsim hit an internal error.'],
  ['130', 'Ctrl-C interrupted the runs.'],
];

/** The help of a command with this line adds nothing to the table of exit statuses. */
const USUAL_EXIT_STATUS =
  'Exit status: 0 PASS; 1 WARN, FAIL or INCONCLUSIVE; 2 invalid input; 70 internal error.';

const code = (text: string) => `\`${text}\``;

function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return '';
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n');
}

function listedOptions(command: Command): Option[] {
  return command.options.filter(({ hidden }) => !hidden);
}

/** The flags and the description, with the choices and the default. */
function optionRow(command: Command, option: Option): string[] {
  if (option.long === '--verbose')
    return [code(option.flags), 'also show the details that the report leaves out'];
  return [code(option.flags), command.createHelp().optionDescription(option)];
}

/** The paragraphs that `--help` prints after the options. */
function helpParagraphs(command: Command): string[] {
  let text = '';
  command.configureOutput({
    writeOut: (part) => {
      text += part;
    },
  });
  command.outputHelp();
  return text.slice(command.helpInformation().length).trim().split('\n\n');
}

const textBlock = (text: string) => `\`\`\`text\n${text}\n\`\`\``;

function builtInTargets(commands: readonly Command[]): string {
  const paragraphs = helpParagraphs(commands.find((command) => command.name() === 'test')!);
  return paragraphs.find((paragraph) => paragraph.startsWith('Built-in targets'))!;
}

function commandSection(command: Command, isShared: (row: readonly string[]) => boolean): string[] {
  const optionRows = listedOptions(command).map((option) => optionRow(command, option));
  const argumentRows = command.registeredArguments.map((argument) => [
    code(argument.name()),
    command.createHelp().argumentDescription(argument),
  ]);
  return [
    `## ${command.name()}`,
    `${command.description()}.`,
    textBlock(`sentinelsim ${command.name()} ${command.usage()}`),
    table(
      ['Argument or option', 'Meaning'],
      [...argumentRows, ...optionRows.filter((row) => !isShared(row))],
    ),
    ...helpParagraphs(command).filter(
      (paragraph) => paragraph.startsWith('Exit status') && paragraph !== USUAL_EXIT_STATUS,
    ),
  ];
}

export function cliReference(): string {
  const { commands } = defineCommands(COMMANDS).program;
  const uses = new Map<string, { readonly row: string[]; readonly names: string[] }>();
  for (const command of commands) {
    for (const option of listedOptions(command)) {
      const row = optionRow(command, option);
      uses.set(row.join(), { row, names: [...(uses.get(row.join())?.names ?? []), command.name()] });
    }
  }
  const repeated = [...uses.values()].filter(({ names }) => names.length >= MIN_SHARING_COMMANDS);
  // A flag with several meanings, such as --seed, is explained under each command instead.
  const shared = repeated.filter(({ row }) =>
    repeated.every((other) => other.row === row || other.row[0] !== row[0]),
  );
  const isShared = (row: readonly string[]) => shared.includes(uses.get(row.join())!);
  const sharedRows = shared.map(({ row }) => row);
  const sections = [
    INTRODUCTION,
    `The commands are ${formatList(commands.map((command) => `[${command.name()}](#${command.name()})`))}.`,
    '[Getting started](../getting-started.md#which-command-to-use) says which of them answers which question.',
    '## Exit status',
    table(['Status', 'Meaning'], EXIT_STATUSES),
    '## Output files',
    'An option that names an output never replaces an input: a file that the arguments name, or that the command reads, under any name or link. The command then exits with 2. An option may replace what it has written before, unless the arguments name that file as an input.',
    'A command that refuses its input writes none of these files, and one that is killed leaves the old file.',
    '## Shared options',
    'These options mean the same in several commands. The `--help` of a command says which of them it takes.',
    table(['Option', 'Meaning'], sharedRows),
    '`--file`, `--set` and `--hosts` apply to a deployment. A scenario sets them under its `deployment` key ([Scenario files](scenarios.md)).',
    '## Targets, settings, faults and thresholds',
    'Other pages list the [targets](../inputs.md), the [settings](../what-if.md#change-a-setting-or-the-layout) of `--change`, the [faults](../what-if.md#try-one-fault) of `--fault` and the [thresholds](checks.md#thresholds) of `--require`. So does `sentinelsim test --help`.',
    textBlock(builtInTargets(commands)),
    ...commands.flatMap((command) => commandSection(command, isShared)),
  ];
  return `${sections.filter((section) => section !== '').join('\n\n')}\n`;
}
