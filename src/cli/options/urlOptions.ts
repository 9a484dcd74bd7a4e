/** The options for a target that is the URL of a running cluster. */

import { InvalidArgumentError, Option } from 'commander';
import { formatEndpoint, parseEndpoint } from '../../domain/liveState/liveState.ts';
import { parseDuration } from '../../util/text/durations.ts';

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

const MAX_TIMEOUT_MS = 600_000;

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

export function urlOptions(): Option[] {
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
