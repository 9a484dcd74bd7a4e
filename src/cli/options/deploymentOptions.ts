/** Options shared by all commands that take a deployment. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { HIDDEN, shownClientText } from '../../domain/clients/shownClient.ts';
import type { Change, Hosts, LoadOptions, Setting } from '../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import {
  type ApplicationUnderTest,
  originIn,
  parseApplication,
} from '../../experiment/runner/applications.ts';
import { MASK, OMITTED } from '../../util/text/shownWords.ts';
import { FAIL_ON_LEVELS } from '../exitStatus.ts';
import { UsageError } from '../usageError.ts';

export const collectRepeated = (text: string, previous: readonly string[] | undefined) => [
  ...(previous ?? []),
  text,
];

/** A suggested command has a mark in the place of a value that no output shows. */
function assertIsFilledIn(text: string): void {
  const mark = [OMITTED, MASK, HIDDEN].find((each) => text.includes(each));
  if (mark !== undefined) throw new InvalidArgumentError(`Put the real value in the place of ${mark}.`);
}

export function collectFilledIn(text: string, previous: readonly string[] | undefined): string[] {
  assertIsFilledIn(text);
  return collectRepeated(text, previous);
}

function parseChange(text: string, previous: readonly Change[] | undefined): readonly Change[] {
  const at = text.indexOf('=');
  if (at < 1)
    throw new InvalidArgumentError('Expected a name and a value, such as down-after-milliseconds=2s.');
  assertIsFilledIn(text);
  return [...(previous ?? []), { name: text.slice(0, at), value: text.slice(at + 1) }];
}

function parseSetting(text: string, previous: readonly Setting[] | undefined): readonly Setting[] {
  const at = text.indexOf('=');
  if (at < 1) throw new InvalidArgumentError('Expected a key and a value, such as run.cache=off.');
  assertIsFilledIn(text);
  return [...(previous ?? []), { key: text.slice(0, at), value: text.slice(at + 1) }];
}

const HOST_ASSIGNMENT = /^([^=\s]+)=([^=\s]+)$/;

function parseHosts(text: string, previous: Hosts = new Map()): Hosts {
  const hosts = new Map(previous);
  for (const pair of text.split(',')) {
    const [, name, host] = HOST_ASSIGNMENT.exec(pair) ?? [];
    if (name === undefined || host === undefined)
      throw new InvalidArgumentError('Expected a=10.0.0.1,b=10.0.0.2 for the files a.conf and b.conf.');
    hosts.set(name, host);
  }
  return hosts;
}

export function addDeploymentOptions(command: Command): Command {
  return command
    .option(
      '-f, --file <file>',
      'add a Compose file, manifests, Helm values, an inventory or variables (repeatable)',
      collectRepeated,
    )
    .option('--profile <name>', 'activate a Compose profile (repeatable)', collectRepeated)
    .option(
      '--set <key=value>',
      'set an Ansible variable, or an x-sentinelsim key such as run.cache=off (repeatable)',
      parseSetting,
    )
    .option(
      '--hosts <list>',
      'the host of each .conf file, or those of a role, such as a=10.0.0.1,b=10.0.0.2',
      parseHosts,
    )
    .option(
      '--change <name=value>',
      'override a setting, such as down-after-milliseconds=2s (repeatable)',
      parseChange,
    );
}

/** The client libraries given with `--client`. */
export interface ClientOption {
  readonly client?: readonly string[];
}

export function addClientOption(command: Command): Command {
  return command.option(
    '--client <library>',
    'client library: redis-py@7.4, or "ioredis { socketTimeout: 2000 }" (repeatable)',
    collectFilledIn,
  );
}

/** Converts the client libraries back to `--client` arguments, for a report. */
export function clientArgs({ client = [] }: ClientOption): readonly string[] {
  return client.flatMap((each) => ['--client', shownClientText(each)]);
}

/**
 * Parses the `--client` values.
 * @throws InputError for an unknown library.
 * @throws UsageError if the target is a scenario, which defines its own clients.
 */
export function requestedApplications(
  { client = [] }: ClientOption,
  { isDeployment, scenario, reading }: PreparedRun,
): ApplicationUnderTest[] {
  if (client.length > 0 && !isDeployment && reading?.fault === undefined)
    throw new UsageError(
      'error: --client does not apply to a scenario, which defines its own clients.\nFix: Add clients: [{ name: app, like: ioredis, write: 100ms }] to the scenario.',
    );
  return [...new Set(client)].map((text) => parseApplication(text, originIn(scenario.deployment)));
}

/** Returns an error message if `--lab` is combined with `--json` or `--quiet`, otherwise null. */
export function labOptionConflict(options: {
  readonly lab?: true;
  readonly json?: true;
  readonly quiet?: true;
}): string | null {
  const isScripted = options.json === true || options.quiet === true;
  return options.lab && isScripted ? '--lab cannot be combined with --json or --quiet' : null;
}

/**
 * Adds the target to the options. Without a target argument the first `-f` file is used, as in `docker
 * compose -f a -f b`.
 */
export function withTarget<Options extends LoadOptions>(
  target: string | undefined,
  options: Options,
  help: string,
): Options & { readonly target: string } {
  if (target !== undefined) return { ...options, target };
  const [first, ...file] = options.file ?? [];
  if (first !== undefined) return { ...options, file, target: first };
  throw new UsageError(
    `error: missing required argument 'target'\nFix: Name your deployment (. for this folder), or a built-in one such as example:basic.\nSee ${help}.`,
  );
}

export interface VerboseOption {
  readonly verbose?: true;
}

/** `detail` names what the flag adds to the default report. */
export function addVerboseOption(command: Command, detail: string): Command {
  return command.option('-v, --verbose', `also show ${detail}`);
}

export function failOnOption(): Option {
  return new Option('--fail-on <level>', 'what exits with 1: warning (default), error or never').choices(
    FAIL_ON_LEVELS,
  );
}
