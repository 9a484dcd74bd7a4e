/** The argument specification of `sentinelsim snapshot`, and the options of other commands for a URL. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import { addVerboseOption, type VerboseOption } from '../../../cli/options/deploymentOptions.ts';
import { formatEndpoint, parseEndpoint } from '../../../domain/liveState/liveState.ts';
import { parseDuration } from '../../../util/text/durations.ts';

/** How to reach a running cluster. */
export interface UrlOptions {
  readonly map?: ReadonlyMap<string, string>;
  /** In milliseconds. */
  readonly timeout?: number;
  readonly cacert?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly sni?: string;
}

export const URL_OPTION_NAMES = ['map', 'timeout', 'cacert', 'cert', 'key', 'sni'] as const;

export interface SnapshotRequest extends UrlOptions, VerboseOption {
  readonly command: 'snapshot';
  readonly url: string;
  readonly out: string;
  readonly json?: true;
  /** False when `--no-color` was given. */
  readonly color: boolean;
}

const MAX_TIMEOUT_MS = 600_000;

const EXAMPLES = `
Examples:
  sentinelsim snapshot redis://10.0.0.5:26379 --out prod
  sentinelsim snapshot redis://localhost:26379 --out prod --map 10.0.0.2:6379=localhost:7002

Logins: SENTINELSIM_SENTINEL_USER and _PASSWORD, SENTINELSIM_REDIS_USER and _PASSWORD,
or REDISCLI_AUTH for both. It sends only read-only commands, and writes no password.
check, run, test, explore and explain also take the URL, with the same options.

Exit status: 0 written, even if partial; 2 invalid input or no reply; 70 internal error.`;

/** An address as `host:port`, or a host alone. */
function parseMapSide(text = ''): string | null {
  const endpoint = /^\[|^[^:]*:[^:]*$/.test(text) ? parseEndpoint(text) : null;
  if (endpoint !== null) return endpoint.port === 0 ? null : formatEndpoint(endpoint);
  return /^[\w.-]+$/.test(text) ? text : null;
}

function parseMap(text: string, previous: ReadonlyMap<string, string> = new Map()): Map<string, string> {
  const map = new Map(previous);
  for (const pair of text.split(',')) {
    const sides = pair.split('=');
    const [from, to] = [parseMapSide(sides[0]), parseMapSide(sides[1])];
    if (from === null || to === null || sides.length > 2)
      throw new InvalidArgumentError('Expected 10.0.0.2:6379=localhost:7002, or two hosts without ports.');
    map.set(from, to);
  }
  return map;
}

function parseTimeoutMs(text: string): number {
  const ms = Math.round((parseDuration(text) ?? 0) / 1000);
  if (ms < 1 || ms > MAX_TIMEOUT_MS)
    throw new InvalidArgumentError('Expected a duration from 1ms to 10m, such as 5s.');
  return ms;
}

function urlOptions(): Option[] {
  return [
    new Option('--map <from=to>', 'reach an address of the cluster at another one (repeatable)').argParser(
      parseMap,
    ),
    new Option('--timeout <duration>', 'time for each node to answer (default: 5s)').argParser(
      parseTimeoutMs,
    ),
    new Option('--cacert <file>', 'with rediss://, the authority to trust'),
    new Option('--cert <file>', 'with rediss://, the client certificate'),
    new Option('--key <file>', 'with rediss://, its private key'),
    new Option('--sni <name>', 'with rediss://, the name in the certificates of the nodes'),
  ];
}

export const COMMANDS_WITH_URL = ['check', 'run', 'test', 'explore', 'explain'];

/** Also gives the options to the commands that take a URL, which must be registered already. */
export function registerSnapshot(program: Command, accept: (request: SnapshotRequest) => void): void {
  for (const command of program.commands.filter((each) => COMMANDS_WITH_URL.includes(each.name())))
    for (const option of urlOptions()) command.addOption(option.hideHelp());
  const command = program
    .command('snapshot')
    .description('Save the state and settings of a running cluster')
    .argument('<url>', 'one Sentinel, as redis://host:26379 or rediss://user:@host:26379')
    .requiredOption('--out <folder>', 'folder to write, which every command reads');
  for (const option of urlOptions()) command.addOption(option);
  addVerboseOption(command, 'every finding and assumption in full')
    .option('--json', 'print the findings as JSON')
    .option('--no-color', 'disable colour (same as NO_COLOR)')
    .addHelpText('after', EXAMPLES)
    .action((url: string, options: Omit<SnapshotRequest, 'command' | 'url'>) =>
      accept({ command: 'snapshot', url, ...options }),
    );
}
