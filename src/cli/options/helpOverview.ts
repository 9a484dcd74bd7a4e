/** The layout of `--help`: what most users need comes first. */
import { type Command, Help, Option } from 'commander';
import { EXAMPLE_DEPLOYMENTS } from '../../util/parsing/examples.ts';
import { alignColumns } from '../../util/text/columns.ts';

const EXAMPLES = [
  ['sentinelsim run example:basic --fault "pause @master for 8s"', 'one fault'],
  ['sentinelsim test example:basic --change sentinels=5 --change sites=2', 'every single fault'],
  ['sentinelsim explore example:basic --vary down-after-milliseconds=2s', 'compare settings'],
  ['sentinelsim run --help', 'all settings and faults'],
];

const EXIT_STATUSES = '0 passed, 1 failed or warned, 2 invalid input, 70 internal error, 130 interrupted';

function indented(rows: readonly (readonly string[])[]): string[] {
  return alignColumns(rows, 2).map((line) => `  ${line}`);
}

/** Commander's own layout repeats each command's arguments, and does not fit 30 lines. */
export function helpOverview(program: Command, help: Help, primary: readonly string[]): string {
  const nameWidth = Math.max(...program.commands.map((command) => command.name().length));
  const commandRow = (name: string) => [
    name.padEnd(nameWidth),
    help.subcommandDescription(program.commands.find((command) => command.name() === name)!),
  ];
  const others = program.commands.map((command) => command.name()).filter((name) => !primary.includes(name));
  return [
    program.description(),
    `Usage: ${program.name()} <command> [target] [options]`,
    `Target: your files, or ${Object.keys(EXAMPLE_DEPLOYMENTS)
      .slice(0, 4)
      .map((name) => `example:${name}`)
      .join(', ')}`,
    ...Object.entries({ 'Commands:': primary, 'More commands:': others }).flatMap(([heading, names]) => [
      heading,
      ...indented(names.map(commandRow)),
      '',
    ]),
    ...indented(help.visibleOptions(program).map(({ flags, description }) => [flags, description])),
    'Examples:',
    ...indented(EXAMPLES),
    `Exit status: ${EXIT_STATUSES}.`,
    '',
  ].join('\n');
}

/** A flag that the help describes as another spelling of `original`. */
export class AliasOption extends Option {
  constructor(flags: string, original: string) {
    super(flags, `same as ${original}`);
  }
}

/** Lists a command's alias flags after all its other options. */
export function optionsWithAliasesLast(command: Command): Option[] {
  const isAlias = (option: Option): number => Number(option instanceof AliasOption);
  return new Help().visibleOptions(command).toSorted((a, b) => isAlias(a) - isAlias(b));
}
