/** What every command that takes a deployment can be told beside its path. */
import { type Command, InvalidArgumentError } from 'commander';
import type { Change } from '../../../domain/deployment/changes.ts';
import type { Hosts, LoadOptions, Setting } from '../../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { type Application, readApplication } from '../../../experiment/runner/applications.ts';
import { UsageError } from '../usageError.ts';

export const collect = (text: string, before: readonly string[] | undefined) => [...(before ?? []), text];

function readChange(text: string, before: readonly Change[] | undefined): readonly Change[] {
  const at = text.indexOf('=');
  if (at < 1)
    throw new InvalidArgumentError('Expected a name and a value, such as down-after-milliseconds=2s.');
  return [...(before ?? []), { name: text.slice(0, at), value: text.slice(at + 1) }];
}

function readSetting(text: string, before: readonly Setting[] | undefined): readonly Setting[] {
  const at = text.indexOf('=');
  if (at < 1) throw new InvalidArgumentError('Expected a key and a value, such as run.cache=off.');
  return [...(before ?? []), { key: text.slice(0, at), value: text.slice(at + 1) }];
}

const PLACE = /^([^=\s]+)=([^=\s]+)$/;

function readHosts(text: string, before: Hosts = new Map()): Hosts {
  const hosts = new Map(before);
  for (const pair of text.split(',')) {
    const [, name, host] = PLACE.exec(pair) ?? [];
    if (name === undefined || host === undefined)
      throw new InvalidArgumentError('Expected a=10.0.0.1,b=10.0.0.2, where a.conf and b.conf are files.');
    hosts.set(name, host);
  }
  return hosts;
}

export function addDeploymentOptions(command: Command): Command {
  return command
    .option('-f, --file <file>', 'a further compose file, over the first (repeatable)', collect)
    .option('--set <key=value>', 'a value of x-sentinelsim, such as run.cache=off (repeatable)', readSetting)
    .option('--hosts <list>', 'where configuration files run: a=10.0.0.1,b=10.0.0.2', readHosts)
    .option(
      '--change <name=value>',
      'as if the files said so: down-after-milliseconds=2s (repeatable)',
      readChange,
    );
}

/** What the user's applications write through, of a command that can ask for several. */
export interface Asked {
  readonly client?: readonly string[];
}

export function addClientOption(command: Command): Command {
  return command.option(
    '--client <library>',
    'your client library: ioredis, or "ioredis { socketTimeout: 2000 }" (repeatable)',
    collect,
  );
}

/** The options that say the same. */
export function clientWords({ client = [] }: Asked): readonly string[] {
  return client.flatMap((each) => ['--client', each]);
}

/** @throws InputError for what is no library, UsageError where the clients are known already. */
export function askedApplications({ client = [] }: Asked, { isDeployment }: PreparedRun): Application[] {
  if (client.length > 0 && !isDeployment)
    throw new UsageError(
      'error: --client: a scenario names its clients itself: clients: [{ name: app, like: ioredis, write: 100ms }]',
    );
  return [...new Set(client)].map(readApplication);
}

/** Who asks for the lab wants to look at one run; null: nothing speaks against it. */
export function labFault(options: {
  readonly lab?: true;
  readonly json?: true;
  readonly quiet?: true;
}): string | null {
  const isForPrograms = options.json === true || options.quiet === true;
  return options.lab && isForPrograms ? '--lab is for people: leave out --json and --quiet' : null;
}

/** As after `docker compose -f a -f b`, the first file may stand in place of the target. */
export function targetIn<Options extends LoadOptions>(
  target: string | undefined,
  options: Options,
  help: string,
): Options & { readonly target: string } {
  if (target !== undefined) return { ...options, target };
  const [first, ...file] = options.file ?? [];
  if (first !== undefined) return { ...options, file, target: first };
  throw new UsageError(`error: missing required argument 'target'\nSee ${help}.`);
}
