/** COMMAND: describes the commands of Redis 7.0.15, without their tips, key specifications and documentation. */
import { errorReply, type Reply } from '../../commands.ts';
import { ANY, runSubcommand, type Subcommands, unsimulated } from '../../connection/subcommands.ts';
import { matchesGlob } from '../../glob.ts';
import { array, bulk, integer, SYNTAX, texts } from '../../replies.ts';
import { type CommandSpec, fitsArity, keysOf, specOf } from '../syntax/commandSpecs.ts';

/** Commands and subcommands. */
type Specs = readonly CommandSpec[];

/** In the order in which Redis lists them. */
const CATEGORIES =
  'keyspace read write set sortedset list hash string bitmap hyperloglog geo stream pubsub admin fast slow blocking dangerous connection transaction scripting'.split(
    ' ',
  );

const statusSet = (words: readonly string[]): Reply => ({
  kind: 'set',
  items: words.map((text) => ({ kind: 'status', text })),
});
const topLevel = (specs: Specs) => specs.filter(({ name }) => !name.includes('|'));

function categoriesOf({ categories }: CommandSpec): string[] {
  return CATEGORIES.filter((each) =>
    each === 'slow' ? !categories.includes('fast') : categories.includes(each),
  );
}

function describe(specs: Specs, spec: CommandSpec): Reply {
  const subcommands = spec.hasSubcommands ? specs.filter(({ name }) => name.startsWith(`${spec.name}|`)) : [];
  return array([
    bulk(spec.name),
    integer(spec.arity),
    statusSet(spec.flagWords),
    ...spec.keyPositions.map(integer),
    statusSet(categoriesOf(spec).map((category) => `@${category}`)),
    statusSet([]),
    statusSet([]),
    subcommands.length === 0 ? statusSet([]) : array(subcommands.map((each) => describe(specs, each))),
  ]);
}

function info(specs: Specs, names: readonly string[]): Reply {
  const chosen =
    names.length === 0
      ? topLevel(specs)
      : names.map((name) => specs.find((spec) => spec.name === name.toLowerCase()));
  return array(chosen.map((spec) => (spec === undefined ? bulk(null) : describe(specs, spec))));
}

function list(specs: Specs, args: readonly string[]): Reply {
  if (args.length === 0) return texts(specs.map(({ name }) => name));
  const [option, by, value = ''] = args.map((word) => word.toLowerCase());
  if (args.length !== 3 || option !== 'filterby' || !/^(module|aclcat|pattern)$/.test(by!)) return SYNTAX;
  const fits = (spec: CommandSpec) =>
    by === 'pattern' ? matchesGlob(value, spec.name) : by === 'aclcat' && categoriesOf(spec).includes(value);
  return texts(specs.filter(fits).map(({ name }) => name));
}

function getKeys(specs: Specs, words: readonly string[]): Reply {
  const spec = specOf(words);
  if (spec === undefined || !specs.includes(spec)) return errorReply('ERR Invalid command specified');
  if (spec.keySpecs.length === 0) return errorReply('ERR The command has no key arguments');
  if (!fitsArity(spec, words)) return errorReply('ERR Invalid number of arguments specified for command');
  const keys = keysOf(spec, words).map(({ key }) => key);
  if (keys.length > 0 || spec.flagWords.includes('no_mandatory_keys')) return texts(keys);
  return errorReply('ERR Invalid arguments specified for command');
}

const SUBCOMMANDS: Subcommands<Specs> = {
  count: { least: 0, run: (specs) => integer(topLevel(specs).length) },
  info: { least: 0, most: ANY, run: info },
  list: { least: 0, most: ANY, run: list },
  getkeys: { least: 2, most: ANY, run: getKeys },
  // When DOCS fails, redis-cli uses its built-in help.
  ...unsimulated('docs', 'getkeysandflags', 'help'),
};

export function commandCommand(specs: Specs, args: readonly string[]): Reply {
  return args.length === 0 ? info(specs, []) : runSubcommand('command', SUBCOMMANDS, specs, args);
}
