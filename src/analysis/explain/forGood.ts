/** What stands in the way of every failover, whatever the seed: only another configuration helps. For `obstacle.ts`, which decides. */
import { listensLocally } from '../../../models/acl/door.ts';
import { isNumeric } from '../../../models/network/address.ts';
import { commandNames, commandOf } from '../../../models/renaming.ts';
import { mostInAgreement } from '../../domain/deployment/agreement.ts';
import type { RedisNode } from '../../domain/deployment/deployment.ts';
import { answersWhereItSays, foundByOthers, nodeAt } from '../../domain/deployment/whereabouts.ts';
import type { RunFailover } from '../../domain/document/runDocument.ts';
import { astrayOf, type Group, groupsOf } from '../../simulation/run/groups.ts';
import { monitored } from './context.ts';
import type { Episode } from './episodes.ts';
import { type Evidence, viewAt } from './evidence.ts';
import { ALIVE_MS } from './unseen.ts';
import { knowsNobody, type MasterView } from './view.ts';

export type PermanentBlocker =
  /** Fewer Sentinels watch the master than its quorum asks for. */
  | 'few-sentinels'
  /** Known Sentinels that are not there count when votes are counted. */
  | 'ghosts'
  | 'one-id'
  | 'strangers'
  /** They let nobody in from other machines, each other neither. */
  | 'sentinels-protected'
  | 'sentinels-local'
  /** They announce places at which they do not answer. */
  | 'sentinels-elsewhere'
  /** The master has never given the Sentinels but errors, or nothing at all. */
  | 'refused'
  | 'user-refused'
  | 'unreachable'
  /** They look for it where nobody is. */
  | 'nowhere'
  | 'watches-replica'
  | 'no-replica'
  /** There are replicas, and they look for a master where none is. */
  | 'replicas-astray'
  /** They do not have the password of their master. */
  | 'replicas-locked-out'
  | 'replicas-unknown'
  /** Replicas announce names, and the Sentinels take addresses alone. */
  | 'replicas-by-name'
  /** What they announce leads to somebody else, or to nobody. */
  | 'replicas-elsewhere'
  /** They are seen at the address that the host has on the network. */
  | 'replicas-behind-host'
  | 'replicas-refuse'
  | 'priority-0'
  | 'disobeyed';

function groupOf({ story }: Evidence, master: string): Group | undefined {
  return story.deployment && groupsOf(story.deployment).find(({ name }) => name === master);
}

function serversOf({ story }: Evidence, { servers }: Group): RedisNode[] {
  return story.deployment!.redis.filter(({ name }) => servers.includes(name));
}

/** Why a master has no replica. */
function aloneForGood({ story }: Evidence): PermanentBlocker {
  return astrayOf(story.deployment!).length > 0 ? 'replicas-astray' : 'no-replica';
}

/** Why too few Sentinels agree, by what the one knows that most agree with. */
export function quorumForGood(
  evidence: Evidence,
  view: MasterView,
  episode: Episode,
): PermanentBlocker | null {
  const group = groupOf(evidence, episode.master);
  if (group === undefined) return null;
  if (isNowhere(evidence, group, episode.host)) return 'nowhere';
  if (group.servers.length === 1) return aloneForGood(evidence);
  if (view.quorum > group.sentinels.length) return 'few-sentinels';
  const awayFrom = episode.actions[0]?.t ?? episode.from;
  if (knowsNobody(view) && view.silentSince !== null && view.silentSince < awayFrom - ALIVE_MS) {
    if (!view.answersWithErrors) return 'unreachable';
    return monitored(evidence.story, episode.master)!.authUser === '' ? 'refused' : 'user-refused';
  }
  const closed = closedForGood(evidence, group, view.quorum);
  if (closed !== null) return closed;
  if (view.peers.length + 1 >= view.quorum) return null;
  return hasOneId(evidence, group) ? 'one-id' : 'strangers';
}

/** Why none of the attempts to come will go better than the last one. */
export function placeForGood(evidence: Evidence, { master, host }: Episode): PermanentBlocker | null {
  const group = groupOf(evidence, master);
  return group !== undefined && isNowhere(evidence, group, host) ? 'nowhere' : null;
}

/** `host`: as what the run tells of it. */
function isNowhere({ story }: Evidence, { name, sentinels }: Group, host: string): boolean {
  const deployment = story.deployment!;
  if (deployment.redis.some((node) => node.name === host)) return false;
  const own = deployment.sentinels.filter((sentinel) => sentinels.includes(sentinel.name));
  return own.every((sentinel) => {
    const record = sentinel.config.masters.find((master) => master.name === name);
    return record !== undefined && nodeAt(record, sentinel.name, deployment.redis, deployment) === null;
  });
}

/** Why so many Sentinels can never agree: too few let another one in, or are where they say. */
function closedForGood({ story }: Evidence, { sentinels }: Group, needed: number): PermanentBlocker | null {
  const deployment = story.deployment!;
  const own = deployment.sentinels.filter(({ name }) => sentinels.includes(name));
  if (mostInAgreement(own, deployment.wiring) >= needed) {
    const found = foundByOthers(own, deployment).length;
    const most = found === own.length ? found : found + 1;
    return most >= needed ? null : 'sentinels-elsewhere';
  }
  return own.some(({ config }) => listensLocally(config)) ? 'sentinels-local' : 'sentinels-protected';
}

/** Who says hello with one's own id is nobody else (S-HELLO-4). */
function hasOneId({ story }: Evidence, { sentinels }: Group): boolean {
  const own = story.deployment!.sentinels.filter(({ name }) => sentinels.includes(name));
  const ids = own.map(({ config }) => config.myId);
  return ids[0] !== '' && ids.every((id) => id === ids[0]);
}

/** Why an attempt failed, as every other one will. */
export function attemptsForGood(evidence: Evidence, attempt: RunFailover): PermanentBlocker | null {
  const { master, from, outcome, leader, abortedAt } = attempt;
  const group = groupOf(evidence, master);
  if (group === undefined || abortedAt === null) return null;
  if (isNowhere(evidence, group, from)) return 'nowhere';
  if (outcome === 'replica-timeout') return isDisobeyed(evidence, group) ? 'disobeyed' : null;
  if (outcome === 'not-elected') {
    const view = viewAt(evidence, leader, master, '-failover-abort-not-elected', abortedAt);
    if (view === undefined) return null;
    if (view.votesNeeded > group.sentinels.length) return 'ghosts';
    return closedForGood(evidence, group, view.votesNeeded);
  }
  const view = viewAt(evidence, leader, master, '-failover-abort-no-good-slave', abortedAt);
  return outcome === 'no-good-replica' && view !== undefined ? replicasForGood(evidence, group, view) : null;
}

function replicasForGood(
  evidence: Evidence,
  group: Group,
  { replicas }: MasterView,
): PermanentBlocker | null {
  if (replicas.length > 0) {
    if (replicas.every(({ slavePriority }) => slavePriority === 0)) return 'priority-0';
    if (areElsewhere(evidence, group)) return 'replicas-elsewhere';
    const { gateway } = evidence.story.deployment!.wiring;
    // The port of a replica may be one that the host publishes for the master.
    if (replicas.every(({ name }) => name === gateway || name === group.master))
      return 'replicas-behind-host';
    return serversOf(evidence, group).every(
      (node) => node.name === group.master || isLocked(evidence, group, node),
    )
      ? 'replicas-refuse'
      : null;
  }
  if (group.servers.length === 1) return aloneForGood(evidence);
  const servers = serversOf(evidence, group);
  const { config } = servers.find(({ name }) => name === group.master)!;
  if (config.replicaof !== null) return 'watches-replica';
  const isLockedOut = servers.every(
    (node) =>
      node.config === config ||
      (node.config.masteruser === '' && node.config.masterauth !== config.requirepass),
  );
  if (isLockedOut) return 'replicas-locked-out';
  return areNamed(evidence, group, servers) ? 'replicas-by-name' : 'replicas-unknown';
}

/** Sentinels look for a replica where it says that it is. */
function areElsewhere({ story }: Evidence, { master, servers, sentinels }: Group): boolean {
  const deployment = story.deployment!;
  const nodes = [...deployment.redis, ...deployment.sentinels];
  const replicas = deployment.redis.filter(({ name }) => servers.includes(name) && name !== master);
  return !replicas.some((replica) => answersWhereItSays(replica, sentinels[0], nodes, deployment));
}

/** S-HOST-1: what INFO says of a replica is no address. */
function areNamed({ story }: Evidence, { master, sentinels }: Group, servers: readonly RedisNode[]): boolean {
  const own = story.deployment!.sentinels.filter(({ name }) => sentinels.includes(name));
  return (
    own.every(({ config }) => !config.resolveHostnames) &&
    servers.every(
      ({ name, config: { replicaAnnounceIp } }) =>
        name === master || (replicaAnnounceIp !== '' && !isNumeric(replicaAnnounceIp)),
    )
  );
}

/** It asks for a password that the Sentinels do not have. */
function isLocked({ story }: Evidence, { name }: Group, { config }: RedisNode): boolean {
  const records = story.deployment!.sentinels.flatMap((sentinel) =>
    sentinel.config.masters.filter((master) => master.name === name),
  );
  return (
    config.requirepass !== '' &&
    records.every(({ authPass, authUser }) => authUser === '' && authPass !== config.requirepass)
  );
}

/** No replica knows the command that makes it a master by the name that the Sentinels use. */
function isDisobeyed(evidence: Evidence, group: Group): boolean {
  const { renamedCommands } = monitored(evidence.story, group.name)!;
  const replicas = serversOf(evidence, group).filter(({ name }) => name !== group.master);
  return replicas.every(
    ({ config }) =>
      commandOf(commandNames(config.renamedCommands), renamedCommands.SLAVEOF ?? 'SLAVEOF') !== 'SLAVEOF',
  );
}
