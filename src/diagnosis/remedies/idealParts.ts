/** The parts of the world that a replay can make ideal. The one that cures a failing run is where its cause lies. */

import { listensLocally } from '../../../models/acl/remoteAccess.ts';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import { denialAdvice } from '../../domain/causes/denialAdvice.ts';
import { hasDefaultOptions, libraryLabel } from '../../domain/clients/libraryChoice.ts';
import { shownClientArgument } from '../../domain/clients/shownClient.ts';
import { CONTAINER_ADDRESS_ADVICE, POD_ADDRESS_ADVICE } from '../../domain/deployment/addressAdvice.ts';
import {
  lineOfSetting,
  settingsOfNode,
  withNodeSettings,
} from '../../domain/deployment/config/nodeSettings.ts';
import type {
  Deployment,
  DeploymentNode,
  RedisNode,
  SentinelNode,
  SizeLimit,
} from '../../domain/deployment/deployment.ts';
import type { Kubernetes, PodContainer } from '../../domain/deployment/platforms/kubernetes.ts';
import { formatVersion, SIMULATED_VERSION } from '../../domain/deployment/versions/serverVersion.ts';
import { isAtLeast } from '../../domain/deployment/versions/versions.ts';
import { clientFixesOf } from '../../domain/scenario/clientFixes.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import type { LintContext } from '../../lint/lintContext.ts';
import { replicaMonitorsOf } from '../../lint/rules/replicaMonitored.ts';
import { defectOf, type LintFinding } from '../../lint/runRules.ts';
import { fileStart } from '../../util/parsing/problems.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatBytes, formatList, withoutFullStop } from '../../util/text/format.ts';
import { proxyPartsOf } from './proxyRemedies.ts';
import type { IdealWorld, Remedy } from './remedies.ts';

type Details = Pick<Remedy, 'cause' | 'at' | 'text' | 'apply'> & Omit<IdealWorld, 'id'>;

function partOf(id: IdealWorld['id'], { cause, at, text, apply, ...ideal }: Details): Remedy {
  return { cause, at, text, apply, repairs: [], ideal: { id, ...ideal } };
}

const nodesOf = ({ redis, sentinels }: Deployment): DeploymentNode[] => [...redis, ...sentinels];

const onServers =
  (change: (node: RedisNode) => RedisNode) =>
  (deployment: Deployment): Deployment => ({ ...deployment, redis: deployment.redis.map(change) });

function onNodes(
  deployment: Deployment,
  change: <Each extends DeploymentNode>(node: Each) => Each,
): Deployment {
  return { ...deployment, redis: deployment.redis.map(change), sentinels: deployment.sentinels.map(change) };
}

function onPods(deployment: Deployment, change: (pods: Kubernetes) => Partial<Kubernetes>): Deployment {
  const { kubernetes: pods } = deployment;
  return pods ? { ...deployment, kubernetes: { ...pods, ...change(pods) } } : deployment;
}

const withIdeal = (deployment: Deployment, ideal: Deployment['ideal']): Deployment => ({
  ...deployment,
  ideal: { ...deployment.ideal, ...ideal },
});

function smallestLimit({ redis }: Deployment, limitOf: (node: RedisNode) => SizeLimit | undefined) {
  return redis
    .flatMap((node) => {
      const limit = limitOf(node);
      return limit === undefined ? [] : { ...limit, name: node.name };
    })
    .sort((a, b) => a.bytes - b.bytes)
    .slice(0, 1);
}

function disk(deployment: Deployment): Remedy[] {
  const limits = smallestLimit(deployment, (node) => node.diskLimit ?? node.ephemeralLimit);
  return limits.map(({ name, bytes, at }) =>
    partOf('disk', {
      cause: `the files of ${name} outgrow its volume of ${formatBytes(bytes)}`,
      at,
      text: 'Use a volume of about five times the snapshot',
      condition: 'with unlimited disk space',
      rules: ['disk-limit'],
      apply: onServers(({ diskLimit: _, ephemeralLimit: __, ...node }) => node),
    }),
  );
}

function tmpfs({ redis }: Deployment): Remedy[] {
  return redis
    .filter(({ dataFolder }) => dataFolder === 'tmpfs')
    .slice(0, 1)
    .map(({ name, at }) =>
      partOf('disk', {
        cause: `${name} saves its data to a tmpfs`,
        at,
        text: 'Mount a volume at the data folder',
        condition: 'with a disk in place of the tmpfs',
        rules: ['disk-limit'],
        apply: ({ containerSetup: setup, ...each }) => ({
          ...onServers(({ dataFolder: _, ...node }) => node)(each),
          ...(setup && {
            containerSetup: {
              ...setup,
              volumes: setup.volumes.map(({ isInMemory: _, ...volume }) => volume),
            },
          }),
        }),
      }),
    );
}

function memory(deployment: Deployment): Remedy[] {
  const maxmemoryOf = (node: RedisNode) =>
    node.config.maxmemoryBytes > 0
      ? { bytes: node.config.maxmemoryBytes, at: lineOfSetting(node, 'maxmemory') }
      : undefined;
  return [
    ...smallestLimit(deployment, ({ memoryLimit }) => memoryLimit).map(({ name, bytes, at }) =>
      partOf('memory', {
        cause: `${name} outgrows its memory limit of ${formatBytes(bytes)}`,
        at,
        text: 'Raise the memory limit to about twice the data',
        condition: 'without a memory limit',
        rules: ['memory-limit'],
        apply: onServers(({ memoryLimit: _, ...node }) => node),
      }),
    ),
    ...smallestLimit(deployment, maxmemoryOf).map(({ name, bytes, at }) =>
      partOf('memory', {
        cause: `${name} reaches its maxmemory of ${formatBytes(bytes)}`,
        at,
        text: 'Raise maxmemory on every server',
        condition: 'without maxmemory',
        rules: ['memory-limit'],
        settings: /^(?:maxmemory|repl-backlog-size|replica-ignore-maxmemory)$/,
        apply: onServers((node) => ({ ...node, config: { ...node.config, maxmemoryBytes: 0 } })),
      }),
    ),
  ];
}

function links(deployment: Deployment): Remedy[] {
  const nodes = nodesOf(deployment);
  const { networks } = deployment.wiring;
  const networksOf = ({ name }: DeploymentNode) => networks.get(name) ?? [...networks.values()].flat();
  const isApart = (a: DeploymentNode, b: DeploymentNode) =>
    networks.size > 0 && !networksOf(a).some((each) => networksOf(b).includes(each));
  const separated = nodes.flatMap((a) => nodes.flatMap((b) => (isApart(a, b) ? { a, b } : [])));
  const common = {
    condition: 'if every node can reach every other',
    rules: ['replica-unusable', 'sentinels-closed'],
    settings: /^bind$/,
  };
  return [
    ...(deployment.kubernetes?.blockedTraffic ?? []).slice(0, 1).map(({ policy, at }) =>
      partOf('links', {
        ...common,
        cause: `the NetworkPolicy ${policy} drops traffic that the nodes need`,
        at,
        text: 'Allow the ports of the servers and Sentinels between all pods, and DNS',
        rules: ['network-policy-blocks'],
        apply: (each) => onPods(each, () => ({ blockedTraffic: [] })),
      }),
    ),
    ...separated.slice(0, 1).map(({ a, b }) =>
      partOf('links', {
        ...common,
        cause: `${a.name} and ${b.name} share no network`,
        at: b.at,
        text: 'Put all servers and Sentinels on one network',
        apply: (each) => ({ ...each, wiring: { ...each.wiring, networks: new Map() } }),
      }),
    ),
    ...nodes
      .filter(({ config }) => listensLocally(config))
      .slice(0, 1)
      .map((node) =>
        partOf('links', {
          ...common,
          cause: `${node.name} listens only on its loopback address`,
          at: lineOfSetting(node, 'bind'),
          text: 'Bind every node to an address that the others can reach',
          apply: (each) =>
            onNodes(each, (one) => ({ ...one, config: { ...one.config, bind: defaultRedisConfig().bind } })),
        }),
      ),
  ];
}

const LOGIN_SETTING =
  /^(?:requirepass|master(?:auth|user)|user |sentinel (?:auth|sentinel)-(?:pass|user)|protected-mode)/;

function withoutLogins<Each extends DeploymentNode>(node: Each): Each {
  const names = [...settingsOfNode(node).keys()].filter((name) => LOGIN_SETTING.test(name));
  const open = withNodeSettings(
    node,
    names.map((name) => ({ node: node.name, name, value: null })),
  );
  return { ...open, config: { ...open.config, users: [], protectedMode: false } };
}

function logins(deployment: Deployment): Remedy[] {
  const settings = nodesOf(deployment).flatMap((node) =>
    [...settingsOfNode(node).keys()]
      .filter((name) => LOGIN_SETTING.test(name))
      .map((name) => ({ node, name })),
  );
  const users = settings.filter(({ name }) => name.startsWith('user '));
  return [...users, ...settings].slice(0, 1).map(({ node, name }) =>
    partOf('logins', {
      cause: 'a node is refused a login or a permission',
      at: lineOfSetting(node, name),
      text: withoutFullStop(denialAdvice()),
      condition: 'without passwords and ACLs',
      rules: [
        'missing-auth-pass',
        'master-without-masterauth',
        'passwords-differ',
        'sentinels-closed',
        'replica-unusable',
        'command-renamed',
      ],
      settings: LOGIN_SETTING,
      // A proxy's health check would still log in.
      apply: ({ proxies: _, ...each }) => withIdeal(onNodes(each, withoutLogins), { logins: true }),
    }),
  );
}

function versions({ redis }: Deployment): Remedy[] {
  const versionOf = ({ server = SIMULATED_VERSION }: RedisNode) => server;
  const newest = redis.reduce((a, b) =>
    isAtLeast(versionOf(a).version, versionOf(b).version.join('.')) ? a : b,
  );
  const nameOf = (node: RedisNode) => formatVersion(versionOf(node));
  return redis
    .filter((node) => nameOf(node) !== nameOf(newest))
    .slice(0, 1)
    .map((node) =>
      partOf('versions', {
        cause: `${node.name} runs ${nameOf(node)}, but ${newest.name} runs ${nameOf(newest)}`,
        at: node.at,
        text: 'Run the same version on every server',
        condition: `with ${nameOf(newest)} on every server`,
        rules: ['rdb-format-too-new'],
        apply: onServers((each) => ({ ...each, server: versionOf(newest) })),
      }),
    );
}

/** Sets with one part for each client library: its recommended options, and at last the generic client. They act through `withDeployment`. */
export function clientPartsOf({ clients }: Scenario): Remedy[][] {
  const users = groupBy(
    clients.filter(({ library }) => library),
    ({ library }) => JSON.stringify(library),
  );
  const fixCount = Math.max(0, ...clients.map((each) => clientFixesOf(each).length));
  const sets = ([...Array(fixCount).keys(), 'generic'] as const).map((change) =>
    [...users.values()].flatMap((own): Remedy | [] => {
      const library = own[0]!.library!;
      const label = libraryLabel(library);
      const changes = Object.fromEntries(own.map(({ name }) => [name, change]));
      const part = {
        cause: `the client, ${label} with ${hasDefaultOptions(library) ? 'its default' : 'your'} options, does not reach the master in time`,
        at: fileStart(''),
        apply: (each: Deployment) => withIdeal(each, { clients: { ...each.ideal?.clients, ...changes } }),
      };
      if (change === 'generic') {
        const text = `Check the logins and timeouts of ${label}. It must ask the Sentinels again after an error`;
        return partOf('client', { ...part, text, condition: 'with the generic client', rules: [] });
      }
      const fix = clientFixesOf(own[0]!)[change];
      return fix ? { ...part, text: `Use ${shownClientArgument(fix.client.library!)}`, repairs: [] } : [];
    }),
  );
  return sets.filter(({ length }) => length > 0);
}

const PROBE_EFFECTS = {
  livenessProbe: [
    'stops a container that the cluster needs',
    'Check the command, port and failureThreshold of the livenessProbe. It must pass in either role and while a server loads its data, and wait longer than a failover',
  ],
  startupProbe: [
    'stops a container before it has started',
    'Let the startupProbe outlast the load of the data and a full resync',
  ],
  readinessProbe: [
    'keeps a pod unready that the others wait for',
    'Let the readinessProbe pass in either role',
  ],
} as const;

function probes({ kubernetes }: Deployment, kinds: readonly (keyof typeof PROBE_EFFECTS)[]): Remedy[] {
  const containers = kubernetes?.workloads.flatMap(({ pods }) => pods[0]?.containers ?? []) ?? [];
  const labelOf = ({ container }: PodContainer) => container.slice(container.indexOf('/') + 1);
  return kinds.flatMap((kind) =>
    containers.flatMap((own) => {
      const [effect, text] = PROBE_EFFECTS[kind];
      const without = (each: PodContainer): PodContainer => {
        const { [kind]: probe, ...rest } = each;
        return labelOf(each) === labelOf(own) && probe?.at.line === own[kind]!.at.line ? rest : each;
      };
      return own[kind] === undefined
        ? []
        : partOf('probes', {
            cause: `the ${kind} of the container ${labelOf(own)} ${effect}`,
            at: own[kind].at,
            text,
            condition: 'without that probe',
            rules: kind === 'livenessProbe' ? ['liveness-beats-down-after'] : [],
            apply: (each) =>
              onPods(each, ({ workloads }) => ({
                workloads: workloads.map((workload) => ({
                  ...workload,
                  pods: workload.pods.map((pod) => ({ ...pod, containers: pod.containers.map(without) })),
                })),
              })),
          });
    }),
  );
}

/** Ideal names and addresses also shorten many races, so they come after the other parts. */
export function networkPartsOf(deployment: Deployment): Remedy[] {
  const { containers, kubernetes: pods, sentinels, redis } = deployment;
  const { at } = sentinels[0] ?? redis[0]!;
  const dns = partOf('dns', {
    cause: `the hostname of a ${pods ? 'replaced pod is missing or outdated for a while' : 'stopped container does not resolve'}`,
    at,
    text: withoutFullStop(pods ? POD_ADDRESS_ADVICE : CONTAINER_ADDRESS_ADVICE),
    condition: 'if every hostname always resolves',
    rules: ['name-vanishes'],
    apply: (each) => withIdeal(each, { names: true }),
  });
  if (!pods) return containers ? [dns] : [];
  const addresses = partOf('addresses', {
    cause: 'a replaced pod has a new IP address, and the other nodes keep its old one',
    at,
    text: withoutFullStop(POD_ADDRESS_ADVICE),
    condition: 'if pods keep their IP addresses',
    rules: ['stale-addresses', 'saved-addresses'],
    apply: (each) => withIdeal(each, { addresses: true }),
  });
  return [dns, addresses];
}

/** These only remove obstacles, so one replay with all of them shows whether any is the cause. */
export const limitPartsOf = (deployment: Deployment): Remedy[] => [
  ...[disk, tmpfs, memory, links, versions].flatMap((parts) => parts(deployment)),
  ...probes(deployment, ['livenessProbe', 'startupProbe']),
];

/** Each of these can also break something, so it is replayed by itself. */
export const separatePartsOf = (deployment: Deployment): Remedy[] => [
  ...proxyPartsOf(deployment),
  ...logins(deployment),
  ...probes(deployment, ['readinessProbe']),
];

const ENDLESS_GRACE_MS = 3_600_000;

function withEndlessGrace(deployment: Deployment): Deployment {
  return onPods(onServers((node) => ({ ...node, stopGraceMs: ENDLESS_GRACE_MS }))(deployment), (pods) => ({
    workloads: pods.workloads.map((each) => ({ ...each, terminationGraceMs: ENDLESS_GRACE_MS })),
  }));
}

const PARTS_BY_RULE: Readonly<
  Record<string, Pick<IdealWorld & Remedy, 'id' | 'condition' | 'settings' | 'apply'>>
> = {
  'load-too-high': {
    id: 'links',
    condition: 'with faster links',
    apply: (each) => withIdeal(each, { bandwidth: true }),
  },
  'wait-too-high': {
    id: 'wait',
    condition: 'without WAIT',
    settings: /^WAIT$/,
    apply: (each) => withIdeal(each, { withoutWait: true }),
  },
  'grace-too-short': {
    id: 'grace',
    condition: 'without a limit on the grace period',
    apply: withEndlessGrace,
  },
};

/** These are tried only to confirm a finding, since faster links or a client without WAIT hide many other causes. */
export function partsOfFindings(findings: readonly LintFinding[]): Remedy[] {
  return Object.entries(PARTS_BY_RULE).flatMap(([ruleId, { id, ...part }]) => {
    const finding = findings.find(({ rule }) => rule.id === ruleId);
    if (finding === undefined) return [];
    const text = withoutFullStop(finding.fix);
    return partOf(id, { ...part, cause: defectOf(finding), at: finding.at, text, rules: [ruleId] });
  });
}

export function withoutReplicaMonitors(context: LintContext): Remedy[] {
  const monitors = replicaMonitorsOf(context).filter(({ rightName }) => rightName !== undefined);
  const names = [...new Set(monitors.map(({ master }) => master.name))];
  const without = ({ config, ...node }: SentinelNode): SentinelNode => ({
    ...node,
    config: { ...config, masters: config.masters.filter(({ name }) => !names.includes(name)) },
  });
  return monitors.slice(0, 1).map(({ at, replica }) =>
    partOf('monitors', {
      cause: `the replica ${replica} is monitored as a master`,
      at,
      text: 'Monitor only the master',
      condition: `without ${formatList(names)}`,
      rules: ['replica-monitored'],
      apply: (each) => ({ ...each, sentinels: each.sentinels.map(without) }),
    }),
  );
}

/** The first start is simulated while the files are read, so this part edits them. */
export function orderedStartOf({ kubernetes }: Deployment): Remedy[] {
  return (kubernetes?.workloads ?? [])
    .filter(({ kind, podManagement }) => kind === 'StatefulSet' && podManagement === 'Parallel')
    .slice(0, 1)
    .map(({ name, at }) => ({
      cause: `the pods of ${name} start in parallel, and their start scripts then disagree on the master`,
      at,
      text: 'Let only pod 0 start as the master if no Sentinel answers, or set podManagementPolicy: OrderedReady in a new StatefulSet',
      repairs: [],
      ideal: { id: 'start-order', condition: 'if the pods start in order', rules: [] },
      editFile: (text) => text.replace(/(podManagementPolicy["']?:\s*["']?)Parallel/g, '$1OrderedReady'),
      apply: (each) => each,
    }));
}
