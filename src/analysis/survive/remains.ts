/** Who is left after a loss, and whether that is enough by the numbers of the configuration alone, whatever the seed. */
import { votesNeeded } from '../../../models/sentinel/quorum.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { firstMaster, groupsOf } from '../../simulation/run/groups.ts';
import { count, inWords, list } from '../../util/text/numbers.ts';
import type { Loss } from './losses.ts';

export interface Survivors {
  readonly isMasterLost: boolean;
  /** Whether Sentinels that are left, and reach each other, are enough for a failover. */
  readonly canReplace: boolean;
  /** Why nobody can write, where numbers tell it; null: they do not. */
  readonly why: string | null;
}

export function remainsOf({ parts }: Loss, deployment: Deployment): Survivors {
  const [group] = groupsOf(deployment);
  const master = firstMaster(deployment);
  const gone = new Set(parts.flatMap(({ kind, ends }) => (kind === 'link' ? [] : ends.flat())));
  const cuts = parts.filter(({ kind }) => kind === 'link').map(({ ends }) => ends);
  const meet = (one: string, other: string) =>
    !cuts.some(
      ([a = [], b = []]) => (a.includes(one) && b.includes(other)) || (a.includes(other) && b.includes(one)),
    );
  const left = (names: readonly string[] = []) => names.filter((name) => !gone.has(name));
  const most = (names: readonly string[]) =>
    Math.max(0, ...names.map((one) => names.filter((other) => meet(one, other)).length));

  const sentinels = group?.sentinels ?? [];
  const agreeing = most(left(sentinels));
  const quorum = Math.max(
    ...deployment.sentinels.flatMap(({ config }) =>
      config.masters.filter(({ name }) => name === group?.name).map((each) => each.quorum),
    ),
    1,
  );
  const needed = votesNeeded(sentinels.length, quorum);
  const canReplace = sentinels.length > 0 && agreeing >= needed;

  const isMasterLost = gone.has(master);
  const servers = left(group?.servers ?? [master]);
  const writable = isMasterLost ? servers : [master];
  const replicasOf = (name: string) => servers.filter((other) => other !== name && meet(name, other)).length;
  const lacking = deployment.redis
    .filter(({ name }) => writable.includes(name))
    .map(({ name, config }) => ({ asked: config.minReplicasToWrite, has: replicasOf(name) }));

  const why = () => {
    if (servers.length === 0) return 'no server is left that has the data';
    if (isMasterLost && sentinels.length === 0) return 'there is no Sentinel that could choose a new master';
    if (isMasterLost && !canReplace)
      return `${agreeing === 0 ? 'none' : inWords(agreeing)} of ${count(sentinels.length, 'Sentinel')} can still agree on a new master, and it takes ${inWords(needed)}`;
    return lacking.every(({ asked, has }) => has < asked)
      ? `too few replicas are left for min-replicas-to-write ${list([...new Set(lacking.map(({ asked }) => String(asked)))])}`
      : null;
  };
  return { isMasterLost, canReplace, why: why() };
}
