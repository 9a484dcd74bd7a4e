/** Draws incidents of two or three faults, and writes them as a user would: as options, or as a scenario file. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createStream, drawBelow } from '../../models/random.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

export interface Incident {
  readonly change: Readonly<Record<string, string>>;
  /** In the syntax of a scenario's timeline, with times in seconds. */
  readonly faults: readonly { kind: string; targets: string[]; at: number; until: number | null }[];
  /** Null for the clients of `--fault`. */
  readonly client: Readonly<Record<string, unknown>> | null;
}

export function drawIncident(index: number): Incident {
  const stream = createStream(index, 'incident');
  const pick = <Item>(...items: Item[]): Item => items[drawBelow(stream, items.length)]!;
  const settings = {
    replicas: pick('1', '2', '2'),
    'min-replicas-to-write': pick('0', '0', '1'),
    appendonly: pick('yes', 'yes', 'no'),
    'down-after-milliseconds': pick('5s', '5s', '15s'),
    'failover-timeout': pick('20s', '60s'),
    ...pick({}, {}, {}, { data: '5mb' }, { quorum: '3' }),
  };
  const servers = ['redis-1', 'redis-1', 'redis-2', ...(settings.replicas === '2' ? ['redis-3'] : [])];
  const faults = Array.from({ length: pick(2, 3) }, (_, place) => {
    const kind = pick(
      'crash',
      'crash',
      'shutdown',
      'power-off',
      'pause',
      'partition',
      'partition',
      'failover',
    );
    const at = place === 0 ? 0 : pick(0, 2, 6, 12, 20, 30, 45);
    const seconds = pick(null, null, 2, 8, 20, 45, 70);
    const targets = pick(
      [pick(...servers)],
      [pick(...servers)],
      [pick(...servers)],
      [pick('sentinel-1', 'sentinel-2')],
      ['sentinel-2', 'sentinel-3'],
      ['redis-1', 'sentinel-1'],
    );
    return { kind, targets, at, until: seconds === null || kind === 'failover' ? null : at + seconds };
  });
  const beside = pick(undefined, 'redis-1');
  // A client loses its record of writes when its host loses power.
  const at = faults.some(({ kind }) => kind === 'power-off') ? undefined : beside;
  const client = pick(null, null, { timeout: '1s' }, { timeout: '20s', at });
  return { change: settings, faults: faults.sort((a, b) => a.at - b.at), client };
}

function optionOf({ kind, targets, at, until }: Incident['faults'][number]): string {
  if (kind === 'failover') return `failover at ${at}s`;
  return `${kind} ${targets.join(',')} at ${at}s${until === null ? '' : ` for ${until - at}s`}`;
}

function entryOf({ kind, targets, at, until }: Incident['faults'][number]) {
  const length = until !== null && { for: `${until - at}s` };
  return { at: `${at}s`, [kind]: kind === 'failover' ? true : targets, ...length };
}

/** The target and options of `run` and `explain`. */
export function argsOf({ change, faults, client }: Incident): string[] {
  const changes = Object.entries(change).flatMap(([name, value]) => ['--change', `${name}=${value}`]);
  if (client === null)
    return ['example:basic', ...changes, ...faults.flatMap((each) => ['--fault', optionOf(each)])];
  const path = join(temporaryFolder(), 'incident.yaml');
  const clients = [{ name: 'app', write: '100ms', from: '-5s', ...client }, ...(client.beside ?? [])];
  const scenario = {
    deployment: { path: 'example:basic', change },
    clients: clients.map(({ beside: _, ...each }) => each),
    timeline: faults.map(entryOf),
  };
  writeFileSync(path, JSON.stringify(scenario));
  return [path];
}

/** The same incident in a scenario file, where its client can be edited. */
export function withEditedClient(incident: Incident, edit: Readonly<Record<string, unknown>>): Incident {
  const hasPartition = incident.faults.some(({ kind }) => kind === 'partition');
  const beside = hasPartition
    ? [{ name: 'app-beside-master', write: '100ms', from: '-5s', at: 'redis-1' }]
    : [];
  return { ...incident, client: { ...(incident.client ?? { beside }), ...edit } };
}
