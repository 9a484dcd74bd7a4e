/** The words for what stands in the way of every failover, without a term that a newcomer would have to look up. */
import type { MonitoredMaster } from '../../../models/sentinel/config.ts';
import { majority } from '../../../models/sentinel/quorum.ts';
import type { Deployment, RedisNode } from '../../domain/deployment/deployment.ts';
import { monitorLine } from '../../domain/deployment/monitorLine.ts';
import { inNamesOf } from '../../domain/deployment/versions.ts';
import { foundByOthers } from '../../domain/deployment/whereabouts.ts';
import { astrayOf, type Group, groupsOf, rootsOf } from '../../simulation/run/groups.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { inWords } from '../../util/text/numbers.ts';
import { monitored, type StoryContext } from './context.ts';
import type { Lasting } from './explanation.ts';
import type { PermanentBlocker } from './forGood.ts';

interface Facts {
  readonly deployment: Deployment;
  readonly group: Group;
  readonly record: MonitoredMaster;
}

interface Words {
  /** Whose configuration is to be changed, and which line of it; a line that is missing is looked for where the node stands. */
  readonly place: 'sentinel' | 'master' | 'replica';
  readonly line?: string;
  /** Follows "nobody takes over when it dies: ". */
  readonly why: (facts: Facts) => string;
  readonly mend: (facts: Facts) => string;
}

const FEWEST_SENTINELS = 3;

/** The replica that is most likely meant for this master, of those that look for theirs in vain. */
function astrayFrom({
  deployment,
  group: { master },
}: Pick<Facts, 'deployment' | 'group'>): RedisNode | undefined {
  const all = astrayOf(deployment);
  return all.find(({ config }) => master.includes(config.replicaof!.host)) ?? all[0];
}

/** How the first Sentinel of the group would find the master, or that of the replica that it takes for one. */
function rightLine({ deployment, group, record }: Facts): string {
  const sentinel = deployment.sentinels.find(({ name }) => name === group.sentinels[0])!;
  const root = rootsOf(deployment).get(group.master);
  const master = deployment.redis.find(({ name }) => name === root)!;
  return monitorLine(sentinel, record, master, deployment);
}

/** `announcedPort` 0: the one that it listens on. */
function announced(name: string, host: string | null, announcedPort: number, own: number): string {
  const port = announcedPort || own;
  const [said, real] = port === own ? [`${host}:${port}`, `${name}:${own}`] : [`port ${port}`, `port ${own}`];
  return `${name} announces ${said}, and listens on ${real}`;
}

/** Or do Sentinels that share a file note it there themselves? */
function isIdWritten({ deployment, group }: Facts): boolean {
  const own = deployment.sentinels.filter(({ name }) => group.sentinels.includes(name));
  return own.some(({ lines }) => lines === undefined || lines.has('myid'));
}

const WORDS: Readonly<Record<PermanentBlocker, Words>> = {
  'few-sentinels': {
    place: 'sentinel',
    why: ({ group: { sentinels }, record: { quorum } }) =>
      `quorum ${quorum} needs ${inWords(quorum)} Sentinels, and there ${sentinels.length === 1 ? 'is' : 'are'} ${inWords(sentinels.length)}`,
    mend: ({ group: { sentinels }, record: { quorum } }) =>
      `Write quorum ${majority(sentinels.length)}, or run ${inWords(Math.max(FEWEST_SENTINELS, quorum))}.`,
  },
  ghosts: {
    place: 'sentinel',
    why: () => 'its Sentinels wait for the votes of others that do not exist',
    mend: () => 'Remove the known-sentinel lines of those.',
  },
  'one-id': {
    place: 'sentinel',
    line: 'myid',
    why: (facts) =>
      isIdWritten(facts)
        ? 'its Sentinels have the same id, and take one another for themselves'
        : 'its Sentinels write into one file, find the same id there, and take one another for themselves',
    mend: (facts) =>
      isIdWritten(facts)
        ? 'Remove the line sentinel myid everywhere: each then makes its own.'
        : 'Give each Sentinel a folder with a configuration file of its own.',
  },
  strangers: {
    place: 'master',
    why: () => 'its Sentinels do not know one another',
    mend: ({ group }) => `They meet on ${group.master}: let them PUBLISH and SUBSCRIBE there.`,
  },
  'sentinels-protected': {
    place: 'sentinel',
    line: 'protected-mode',
    why: () => 'its Sentinels let nobody in from other machines, so that they cannot agree',
    mend: () => 'Write protected-mode no in the configuration of each Sentinel.',
  },
  'sentinels-local': {
    place: 'sentinel',
    line: 'bind',
    why: () => 'its Sentinels listen to their own machines alone, so that they cannot agree',
    mend: () => 'Remove the line bind from the configuration of each Sentinel.',
  },
  'sentinels-elsewhere': {
    place: 'sentinel',
    line: 'announce-port',
    why: ({ deployment, group }) => {
      const own = deployment.sentinels.filter(({ name }) => group.sentinels.includes(name));
      const found = foundByOthers(own, deployment);
      const { name, config } = own.find((sentinel) => !found.includes(sentinel))!;
      const { announceIp, announcePort, port } = config;
      return `its Sentinels do not find one another: ${announced(name, announceIp, announcePort, port)}`;
    },
    mend: () => 'Let each announce its own address and port, or none.',
  },
  refused: {
    place: 'sentinel',
    why: () => 'it refuses its Sentinels, who do not have its password',
    mend: ({ group }) => `Write it in a line sentinel auth-pass ${group.name}.`,
  },
  'user-refused': {
    place: 'sentinel',
    why: ({ record }) => `it refuses its Sentinels, who come as the user ${record.authUser}`,
    mend: ({ group }) => `Look at the password and the rights of this user on ${group.master}.`,
  },
  unreachable: {
    place: 'sentinel',
    why: ({ record: { host, port } }) => `its Sentinels cannot reach it at ${host}:${port}`,
    mend: ({ group }) => `Look at bind, protected-mode and the network of ${group.master}.`,
  },
  nowhere: {
    place: 'sentinel',
    why: ({ record: { host, port } }) =>
      `its Sentinels look for it at ${host}:${port}, where no Redis answers them`,
    mend: (facts) => `Write ${rightLine(facts)}.`,
  },
  'watches-replica': {
    place: 'sentinel',
    why: () => 'its Sentinels take it for the master, and it is a replica',
    mend: (facts) => `Write ${rightLine(facts)}.`,
  },
  'no-replica': {
    place: 'master',
    why: () => 'no other server has its data',
    mend: ({ deployment, group: { master, sentinels }, record: { quorum } }) =>
      `Run one on another machine with ${inNamesOf([deployment.redis.find(({ name }) => name === master)?.server], 'replicaof')} ${master}${quorum > sentinels.length ? `, and ${inWords(Math.max(FEWEST_SENTINELS, quorum))} Sentinels` : ''}.`,
  },
  'replicas-astray': {
    place: 'replica',
    line: 'replicaof',
    why: (facts) => {
      const { name, config } = astrayFrom(facts)!;
      const { host, port } = config.replicaof!;
      return `no other server has its data, and ${name} looks for a master at ${host}:${port} in vain`;
    },
    mend: ({ group }) =>
      `Name ${group.master} in the replicaof of its replicas, and put them on one network with it.`,
  },
  'replicas-locked-out': {
    place: 'replica',
    line: 'masterauth',
    why: () => 'no replica has its password, so none has its data',
    mend: () => 'Write it as masterauth in the configuration of each.',
  },
  'replicas-unknown': {
    place: 'master',
    why: () => 'its Sentinels know no replica',
    mend: ({ group }) => `They ask ${group.master} by INFO: look whether it answers them, and names one.`,
  },
  'replicas-by-name': {
    place: 'sentinel',
    why: () => 'its replicas announce names, and its Sentinels take addresses alone',
    mend: () => 'Write sentinel resolve-hostnames yes, first of all lines.',
  },
  'replicas-elsewhere': {
    place: 'replica',
    line: 'replica-announce-port',
    why: ({ deployment, group }) => {
      const { name, config } = deployment.redis.find(
        (node) => group.servers.includes(node.name) && node.name !== group.master,
      )!;
      return announced(name, config.replicaAnnounceIp, config.replicaAnnouncePort, config.port);
    },
    mend: () => 'Let each replica announce its own address and port.',
  },
  'replicas-behind-host': {
    place: 'replica',
    line: 'replicaof',
    why: () => "its replicas come by way of the host, and its Sentinels take the host's address for theirs",
    mend: ({ group: { master } }) =>
      `Name ${master} in their replicaof, or write replica-announce-ip and replica-announce-port for each.`,
  },
  'replicas-refuse': {
    place: 'replica',
    line: 'requirepass',
    why: () => 'every replica has another password than the Sentinels',
    mend: () => 'Give all servers the same.',
  },
  'priority-0': {
    place: 'replica',
    line: 'replica-priority',
    why: () => 'every replica has replica-priority 0, which forbids it',
    mend: () => 'Give one of them a greater number.',
  },
  disobeyed: {
    place: 'replica',
    why: () => 'no replica knows SLAVEOF by the name that the Sentinels use',
    mend: ({ group }) => `Let it have its name, or write sentinel rename-command ${group.name}.`,
  },
};

function positionOf({ redis, sentinels }: Deployment, name: string, line: string): Position {
  const node = [...redis, ...sentinels].find((each) => each.name === name)!;
  return node.lines?.get(line) ?? node.at;
}

export function lastingOf(story: StoryContext, master: string, reason: PermanentBlocker): Lasting {
  const deployment = story.deployment!;
  const group = groupsOf(deployment).find(({ name }) => name === master)!;
  const facts = { deployment, group, record: monitored(story, master)! };
  const { place, line = master, why, mend } = WORDS[reason];
  const node = {
    sentinel: group.sentinels[0]!,
    master: group.master,
    replica: group.servers.find((name) => name !== group.master) ?? astrayFrom(facts)?.name ?? group.master,
  }[place];
  return { why: why(facts), at: positionOf(deployment, node, line), mend: mend(facts) };
}

export const FIXED_ADDRESSES =
  'an ipv4_address for each node, and addresses in place of names in every configuration file';
