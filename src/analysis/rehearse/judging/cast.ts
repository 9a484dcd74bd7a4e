/** Who is meant by the names and addresses of a document. */

import type { Act, DockerHost } from '../../../experiment/host/dockerHost.ts';
import { nodeAt } from '../../../simulation/run/addresses.ts';
import { processOf } from '../../../simulation/run/roles.ts';
import type { StepRun } from '../rehearsal.ts';
import type { Cast } from './claims.ts';

const DISRUPTS =
  /\b(?:stop|kill|down|restart|pause|rm|disconnect|shutdown|failover|debug|scale|delete|pkill|killall|replicaof|slaveof|isolate)\b/i;

/** Remembers who was master before something was last taken away, or meant to be. */
export class Disruptions {
  #last: Pick<Cast, 'mastersBefore' | 'takenAway'> = { mastersBefore: new Map(), takenAway: [] };

  after({ outcomes }: StepRun, { site }: DockerHost): Pick<Cast, 'mastersBefore' | 'takenAway'> {
    const first = outcomes.flatMap(({ acts }) => acts).find(isDisruption);
    if (first === undefined) return this.#last;
    const boxes = site.boxes.filter(
      ({ name, service }) => first.args.includes(name) || first.args.includes(service.name),
    );
    this.#last = { mastersBefore: first.masters, takenAway: boxes.flatMap(({ nodes }) => nodes) };
    return this.#last;
  }
}

export function isDisruption({ args, command }: Act): boolean {
  return DISRUPTS.test(`${command} ${args.filter((word) => !word.startsWith('-')).join(' ')}`);
}

export function castOf({ site, data }: DockerHost, last: Pick<Cast, 'mastersBefore' | 'takenAway'>): Cast {
  const { cluster } = site.play;
  const { redis, sentinels } = site.deployment;
  const { machines } = cluster.world.state;
  const places = redis.map(({ name, config }) => ({
    node: name,
    address: machines[processOf(cluster, name).machine]!.address,
    port: config.port,
  }));
  const named = new Map<string, string[]>();
  const name = (text: string, node: string) => named.set(text, [...(named.get(text) ?? []), node]);
  for (const { name: node } of redis) {
    const box = site.boxOf(node);
    for (const text of new Set([node, ...(box === undefined ? [] : [box.name, box.service.name])]))
      name(text, node);
  }
  const beside = sentinels[0]?.name ?? redis[0]!.name;
  const kept = site.boxes
    .flatMap(({ nodes }) => nodes)
    .filter((node) => data.folderOf(node)?.startsWith('/var/lib/docker/volumes/'));
  return {
    nodeAt: (host, port) => nodeAt(cluster, { host, port }, beside) ?? null,
    named,
    places,
    ...last,
    isWatched: sentinels.length > 0,
    keptVolumes: kept.map((node) => data.folderOf(node)!.split('/')[5]!),
  };
}
