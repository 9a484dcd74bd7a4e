/**
 * Changes to a sound deployment, model-labelled from Redis's documented behaviour and public bug reports. Do not derive
 * one from a rule of `check`. A defect is fatal if, with any promotable server as master, one fault or none stops
 * writes until repair, loses earlier data, or leaves a server out of the group permanently.
 */
import { add, PASSWORD, remove, replace, set, type soundLayout, type targetsOf } from './layout.ts';

type Targets = ReturnType<typeof targetsOf>;

export interface Mutation {
  readonly size?: Parameters<typeof soundLayout>[0];
  /** By form: the error of an input that is refused instead of simulated. */
  readonly refusals?: Record<string, string>;
  plant?(targets: Targets): unknown;
}

const OTHER_PASSWORD = 'p9Ld4sYb7nQe';
/** Reserved for documentation, so no node has it. */
const UNUSED_ADDRESS = '192.0.2.7';
const SENTINEL_COMMANDS =
  '+multi +slaveof +ping +exec +subscribe +config|rewrite +role +publish +info +client|setname +client|kill +script|kill';

function useAclUsers({ servers, sentinels }: Targets): void {
  add(
    servers,
    `user watcher on >${PASSWORD} allchannels ${SENTINEL_COMMANDS}`,
    `user copier on >${PASSWORD} +psync +replconf +ping`,
    'masteruser copier',
  );
  add(sentinels, 'sentinel auth-user main watcher');
}

const aclWithout = (rule: RegExp, where: 'server' | 'servers' | 'otherServers'): Mutation => ({
  plant(targets) {
    useAclUsers(targets);
    replace(targets[where], rule, '');
  },
});

function removePasswords({ servers, sentinels }: Targets): void {
  remove(servers, '(requirepass|masterauth)');
  remove(sentinels, 'sentinel auth-pass');
  add(servers, 'protected-mode no');
}

/** Returns the replica in the middle, which is the only one that Sentinel knows. */
function chainReplicas({ replica, replicas }: Targets) {
  const middle = replicas.find((each) => each !== replica);
  set(replica, 'replicaof', `{${middle.name}} 6379`);
  return middle;
}

export const DEFECTS: Record<string, Mutation> = {
  // The Sentinels that survive the loss of a host lack the quorum or the majority.
  'quorum above the number of Sentinels': { size: { quorum: 4 } },
  'quorum of all Sentinels': { size: { quorum: 3 } },
  'one Sentinel': { size: { sentinels: 1, quorum: 1 } },
  'two Sentinels with quorum 1': { size: { sentinels: 2, quorum: 1 } },
  'two of three Sentinels on the host of a server': {
    plant({ layout, server, otherServers: [a, b], sentinels: [x, y, z] }) {
      layout.hosts = [[server, x, y], [a, z], [b]];
    },
  },
  'four Sentinels in two sites': {
    size: { servers: 4, sentinels: 4 },
    plant({ layout, servers, sentinels }) {
      layout.sites = [0, 2].map((from) =>
        [servers, sentinels].flatMap((nodes) => nodes.slice(from, from + 2)),
      );
    },
  },
  'retired Sentinels that still count for the majority': {
    plant: ({ sentinels }) =>
      add(
        sentinels,
        ...[1, 2].map((n) => `sentinel known-sentinel main 172.28.0.9${n} 26379 ${String(n).repeat(40)}`),
      ),
  },
  'one myid copied to all Sentinels': {
    plant: ({ sentinels }) => add(sentinels, `sentinel myid ${'a1'.repeat(20)}`),
  },
  'another master name on one Sentinel': { plant: ({ sentinel }) => replace(sentinel, / main /, ' Main ') },
  'a wrong master port on one Sentinel': {
    plant: ({ sentinel }) => replace(sentinel, / 6379 /, ' 6380 '),
    refusals: { 'config folder': 'no config file matches the master' },
  },
  'down-after of a day on one Sentinel': {
    plant: ({ sentinel }) => set(sentinel, 'sentinel down-after-milliseconds main', '86400000'),
  },
  'a different password on each Sentinel': {
    plant: ({ sentinels }) =>
      sentinels.map((each, index) => add(each, `requirepass ${OTHER_PASSWORD}${index}`)),
  },
  'Sentinels that announce a closed port': {
    plant: ({ sentinels }) => add(sentinels, 'sentinel announce-port 36379'),
  },
  'Sentinels bound to loopback': { plant: ({ sentinels }) => add(sentinels, 'bind 127.0.0.1') },
  'one Sentinel on another network': {
    plant({ layout, sentinel }) {
      layout.separated = [sentinel];
    },
  },
  'no auth-pass on one Sentinel': { plant: ({ sentinel }) => remove(sentinel, 'sentinel auth-pass') },
  'an old auth-pass on all Sentinels': {
    plant: ({ sentinels }) => set(sentinels, 'sentinel auth-pass main', OTHER_PASSWORD),
  },
  'Sentinels that monitor loopback': {
    plant: ({ sentinels }) => replace(sentinels, /\{redis-0\}/, '127.0.0.1'),
  },
  'an ACL user of Sentinel without channels': aclWithout(/ allchannels/, 'servers'),
  'PUBLISH disabled': { plant: ({ servers }) => add(servers, 'rename-command PUBLISH ""') },

  // No replica can be promoted.
  'no replica': { size: { servers: 1 } },
  'all servers on one host': {
    plant({ layout, servers, sentinels }) {
      layout.hosts = [servers, ...sentinels.map((each) => [each])];
    },
  },
  'priority 0 on all servers but one': {
    plant: ({ otherServers }) => add(otherServers, 'replica-priority 0'),
  },
  'replicas that announce an unreachable address': {
    plant({ layout, replicas }) {
      layout.hasUnroutedAddresses = true;
      for (const [index, each] of replicas.entries())
        add(each, `replica-announce-ip ${UNUSED_ADDRESS}${index}`);
    },
  },
  'replicas that announce a closed port': {
    plant: ({ replicas }) => add(replicas, 'replica-announce-port 16379'),
  },
  'replicas without replicaof': { plant: ({ replicas }) => remove(replicas, 'replicaof') },
  'CONFIG renamed without telling Sentinel': {
    plant: ({ servers }) => add(servers, 'rename-command CONFIG HIDDENCONFIG'),
  },
  'SLAVEOF disabled on one server': {
    plant: ({ server }) => add(server, 'rename-command SLAVEOF ""', 'rename-command REPLICAOF ""'),
  },
  'CLIENT disabled on one server': { plant: ({ server }) => add(server, 'rename-command CLIENT ""') },
  'INFO disabled': { plant: ({ servers }) => add(servers, 'rename-command INFO ""') },
  'a command renamed only in Sentinel': {
    plant: ({ sentinels }) => add(sentinels, 'sentinel rename-command main SLAVEOF HIDDENSLAVEOF'),
  },
  'an ACL user of Sentinel without SLAVEOF': aclWithout(/ \+slaveof/, 'otherServers'),
  'failover-timeout given in seconds': {
    plant: ({ sentinels }) => set(sentinels, 'sentinel failover-timeout main', '60'),
  },

  // Replication breaks, at once or after a failover.
  'no masterauth on the first master': { plant: ({ master }) => remove(master, 'masterauth') },
  'an old masterauth on the replicas': {
    plant: ({ replicas }) => set(replicas, 'masterauth', OTHER_PASSWORD),
  },
  'another requirepass on one replica': {
    plant: ({ replica }) => set(replica, 'requirepass', OTHER_PASSWORD),
  },
  'no requirepass on one replica': {
    plant: ({ replica }) => replace(replica, /^requirepass .*/, 'protected-mode no'),
  },
  'an ACL user of replication without PSYNC on one server': aclWithout(/ \+psync/, 'server'),
  'one server bound to loopback': { plant: ({ server }) => add(server, 'bind 127.0.0.1') },
  'protected mode without a password on one server': {
    plant(targets) {
      removePasswords(targets);
      set(targets.server, 'protected-mode', 'yes');
    },
  },
  'a chain of replicas whose first has priority 0': {
    plant(targets) {
      add(chainReplicas(targets), 'replica-priority 0');
    },
  },

  // The master refuses writes.
  'min-replicas-to-write 2 on one server': { plant: ({ server }) => add(server, 'min-replicas-to-write 2') },
  'min-replicas-to-write 1 with one replica': {
    size: { servers: 2 },
    plant: ({ servers }) => add(servers, 'min-replicas-to-write 1'),
  },
  'maxmemory without its unit on one server': { plant: ({ server }) => add(server, 'maxmemory 512') },
  'maxclients below the connections of Sentinels and replicas': {
    plant: ({ servers }) => add(servers, 'maxclients 4'),
  },

  // A master restarts before Sentinel notices, and its replicas copy what it has left.
  'no persistence on one server': {
    plant({ server }) {
      set(server, 'appendonly', 'no');
      add(server, 'save ""');
    },
  },
  'only hourly snapshots on one server': {
    plant: ({ server }) => replace(server, /^appendonly .*/, 'save 3600 1'),
  },
  'a later line that turns the AOF off': { plant: ({ server }) => add(server, 'appendonly no') },
  'the AOF of one server outside its volume': {
    plant({ layout, server }) {
      set(server, 'dir', '/tmp');
      layout.withoutVolume = [server];
    },
  },
};

export const HARMLESS_CHANGES: Record<string, Mutation> = {
  'five Sentinels with quorum 3': { size: { sentinels: 5, quorum: 3 } },
  'a third replica': { size: { servers: 4 } },
  'priority 0 on one replica': { plant: ({ replica }) => add(replica, 'replica-priority 0') },
  'a preferred server': { plant: ({ server }) => add(server, 'replica-priority 10') },
  'min-replicas-to-write 1 with two replicas': {
    plant: ({ servers }) => add(servers, 'min-replicas-to-write 1'),
  },
  'a longer down-after on one Sentinel': {
    plant: ({ sentinel }) => set(sentinel, 'sentinel down-after-milliseconds main', '3000'),
  },
  'one password on all Sentinels': {
    plant: ({ sentinels }) => add(sentinels, `requirepass ${OTHER_PASSWORD}`),
  },
  'ACL users with the documented permissions': { plant: useAclUsers },
  'no passwords': { plant: removePasswords },
  'CONFIG renamed on servers and Sentinels': {
    plant({ servers, sentinels }) {
      add(servers, 'rename-command CONFIG HIDDENCONFIG');
      add(sentinels, 'sentinel rename-command main CONFIG HIDDENCONFIG');
    },
  },
  'FLUSHALL and KEYS disabled': {
    plant: ({ servers }) => add(servers, 'rename-command FLUSHALL ""', 'rename-command KEYS ""'),
  },
  'an AOF without snapshots on one server': { plant: ({ server }) => add(server, 'save ""') },
  // Sentinel finds the last replica once it has promoted the middle one.
  'a chain of replicas': { plant: chainReplicas },
  'three sites': {
    plant({ layout, servers, sentinels }) {
      layout.sites = servers.map((each, index) => [each, sentinels[index]]);
    },
  },
};
