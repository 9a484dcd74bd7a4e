/** Small deployments with start scripts, and a way to run a timeline on them. */
import { join } from 'node:path';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import type { Action } from '../../../src/domain/scenario/actionSyntax.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { type Files, writeFiles } from '../../support/inputFiles.ts';
import { prepareTimeline } from '../../support/simulateTimeline.ts';

const sentinelConf = (master: string) =>
  [
    'sentinel resolve-hostnames yes',
    `sentinel monitor main ${master} 6379 2`,
    'sentinel down-after-milliseconds main 2000',
    'sentinel failover-timeout main 6000',
    '',
  ].join('\n');

/** Servers r1 to r3 and Sentinels s1 to s3. A service in `services` replaces the default one. */
export function composeProject(services: Readonly<Record<string, object>>, files: Files = {}): string {
  const replica = { image: 'redis:7.0', command: 'redis-server --replicaof r1 6379' };
  const sentinel = { image: 'redis:7.0', command: 'redis-sentinel /s/s.conf' };
  const all = {
    r1: { image: 'redis:7.0' },
    r2: replica,
    r3: replica,
    s1: sentinel,
    s2: sentinel,
    s3: sentinel,
    ...services,
  };
  const mounted = Object.entries(all).map(([name, service]) => [
    name,
    { volumes: [service === sentinel ? `./${name}:/s` : './in:/in:ro'], ...service },
  ]);
  return writeFiles({
    'compose.yaml': JSON.stringify({ services: Object.fromEntries(mounted) }),
    ...Object.fromEntries(['s1', 's2', 's3'].map((name) => [`${name}/s.conf`, sentinelConf('r1')])),
    ...files,
  });
}

/** Writes the configuration of a pod, as master unless a Sentinel names another one. */
const INIT = `
self=$(hostname).peers.shop.svc.cluster.local
master=$(redis-cli -h finder -p 26379 sentinel get-master-addr-by-name main | head -n 1)
master=\${master:-cache-0.peers.shop.svc.cluster.local}
echo "replica-announce-ip $self" > /conf/redis.conf
[ "$master" = "$self" ] || echo "replicaof $master 6379" >> /conf/redis.conf
printf '${sentinelConf('%s').replaceAll('\n', '\\n')}sentinel announce-hostnames yes\\n' "$master" > /conf/sentinel.conf
echo "following $master"
`;

export interface PodPlan {
  /** Fields of the server's container. */
  readonly redis?: object;
  readonly sidecars?: readonly object[];
  readonly data?: 'claim' | 'emptyDir' | 'none';
}

/** The StatefulSet `cache` in the namespace `shop`: three pods with a server and a Sentinel each. */
export function manifests({ redis = {}, sidecars = [], data = 'claim' }: PodPlan = {}): string {
  const labels = { app: 'cache' };
  const metadata = (name: string) => ({ name, namespace: 'shop' });
  const volumeMounts = [
    { name: 'conf', mountPath: '/conf' },
    ...(data === 'none' ? [] : [{ name: 'data', mountPath: '/data' }]),
  ];
  const container = (name: string, command: readonly string[]) => ({
    name,
    image: 'redis:7.0',
    command,
    volumeMounts,
  });
  const service = (name: string, spec: object) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadata(name),
    spec: { selector: labels, ...spec },
  });
  const spec = {
    initContainers: [container('init', ['sh', '-c', INIT])],
    containers: [
      { ...container('redis', ['redis-server', '/conf/redis.conf', '--appendonly', 'yes']), ...redis },
      container('sentinel', ['redis-sentinel', '/conf/sentinel.conf']),
      ...sidecars.map((sidecar) => ({ ...container('sidecar', []), ...sidecar })),
    ],
    volumes: ['conf', ...(data === 'emptyDir' ? ['data'] : [])].map((name) => ({ name, emptyDir: {} })),
  };
  const objects = [
    service('peers', { clusterIP: 'None', publishNotReadyAddresses: true, ports: [{ port: 6379 }] }),
    service('finder', { ports: [{ port: 26379 }] }),
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: metadata('cache'),
      spec: {
        serviceName: 'peers',
        replicas: 3,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec },
        volumeClaimTemplates: data === 'claim' ? [{ metadata: { name: 'data' } }] : [],
      },
    },
  ];
  return join(
    writeFiles({ 'cache.yaml': objects.map((each) => JSON.stringify(each)).join('\n---\n') }),
    'cache.yaml',
  );
}

/** Returns the simulation at time zero. It has logs, and lasts 60 s. */
export function simulationOf(
  deployment: Deployment,
  timeline: readonly [atS: number, action: Action][] = [],
): Simulation {
  const entries = timeline.map(([atS, verb]) => ({ atUs: atS * 1_000_000, verb }));
  const blank = prepareTimeline({ timeline: [], clients: [], durationS: 60 });
  const prepared = { ...blank, scenario: { ...blank.scenario, deployment, timeline: entries } };
  const simulation = new Simulation(prepared, 1, { literalTicks: false, keepsLogs: true });
  simulation.runTo(0);
  return simulation;
}

export function finishedRun(...plan: Parameters<typeof simulationOf>): Simulation {
  const simulation = simulationOf(...plan);
  simulation.runTo();
  return simulation;
}
