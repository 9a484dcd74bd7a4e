/**
 * Files from two times: the Sentinels noted whom they promoted, and the servers start with the roles that they had before. So a replica is
 * watched as the master, and nobody finds one until the Sentinels have replaced it. From then on all is as if they had named the first
 * master, and so it is played.
 */
import type { MonitoredMaster } from '../../../models/sentinel/config.ts';
import { addWarning } from '../../util/parsing/problems.ts';
import { setting } from '../../util/text/numbers.ts';
import { type DeploymentDraft, nodeOfHost, type RedisDraft, redisAt, type SentinelDraft } from './draft.ts';

/** A master that calls itself a replica counts as down so long after down-after-milliseconds (S-SDOWN-5). */
const DOUBT_MS = 20_000;

/** The server that a chain of replicas ends at; undefined: it leads nowhere. */
function firstOf(draft: DeploymentDraft, server: RedisDraft): RedisDraft | undefined {
  let current: RedisDraft | undefined = server;
  for (let steps = 0; current !== undefined && steps < draft.redis.length; steps++) {
    const { name, config }: RedisDraft['node'] = current.node;
    if (config.replicaof === null) return current;
    current = redisAt(draft, config.replicaof, name);
  }
  return undefined;
}

interface Outdated {
  readonly sentinel: SentinelDraft;
  readonly master: MonitoredMaster;
  readonly watched: RedisDraft;
  readonly first: RedisDraft;
}

/** Only a Sentinel that knows the first master as a replica has been through a failover. */
function outdated(draft: DeploymentDraft, sentinel: SentinelDraft, master: MonitoredMaster): Outdated | null {
  const { name } = sentinel.node;
  const watched = redisAt(draft, master, name);
  const first = watched && firstOf(draft, watched);
  if (watched === undefined || first === undefined || first === watched) return null;
  const isKnown = master.knownReplicas.some((known) => nodeOfHost(draft, known, name) === first.node.name);
  return isKnown ? { sentinel, master, watched, first } : null;
}

function withFirst(draft: DeploymentDraft, { sentinel, master, first }: Outdated): MonitoredMaster {
  const { host, port, knownReplicas } = master;
  const isFirst = (known: { readonly host: string; readonly port: number }) =>
    nodeOfHost(draft, known, sentinel.node.name) === first.node.name;
  const others = knownReplicas.filter((known) => !isFirst(known));
  return { ...master, ...knownReplicas.find(isFirst)!, knownReplicas: [...others, { host, port }] };
}

export function withFirstMasters<Draft extends DeploymentDraft>(draft: Draft): Draft {
  const found = draft.sentinels.flatMap((sentinel) =>
    sentinel.node.config.masters.flatMap((master) => outdated(draft, sentinel, master) ?? []),
  );
  const [one] = found;
  if (one === undefined) return draft;
  const { sentinel, master, watched, first } = one;
  const away = setting(master.downAfterMs + DOUBT_MS);
  const place = sentinel.places.get(master.name);
  addWarning(
    draft.problems,
    place?.at ?? sentinel.node.at,
    `the files of the Sentinels are from after a failover: they name ${watched.node.name} as the master, which starts as a replica of ${first.node.name}. So nobody finds a master in the first ${away}, until they have replaced it`,
    {
      found: place?.text ?? '',
      hint: `name ${first.node.name} in sentinel monitor, and take out the lines that Sentinel added`,
      rule: 'roles-outdated',
    },
  );
  const sentinels = draft.sentinels.map((each) => {
    const masters = each.node.config.masters.map((watchedHere) => {
      const own = found.find((it) => it.sentinel === each && it.master === watchedHere);
      return own === undefined ? watchedHere : withFirst(draft, own);
    });
    return { ...each, node: { ...each.node, config: { ...each.node.config, masters } } };
  });
  return { ...draft, sentinels };
}
