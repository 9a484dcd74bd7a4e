/** Facts about the bitnami/redis and bitnami/valkey Helm charts: their keys and their defaults. */

export interface BitnamiChart {
  readonly product: 'redis' | 'valkey';
  readonly version: string;
  readonly imageTag: string;
}

export const REDIS_CHART: BitnamiChart = {
  product: 'redis',
  version: '23.1.1',
  imageTag: '8.2.1',
};
export const VALKEY_CHART: BitnamiChart = {
  product: 'valkey',
  version: '4.0.2',
  imageTag: '8.1.3',
};

/** Paths are written as in bitnami/redis. This gives the chart's own spelling. */
export function keyIn({ product }: BitnamiChart, path: string): string {
  if (product === 'redis') return path;
  return path
    .replace(/master/g, 'primary')
    .replace(/Master/g, 'Primary')
    .replace(/redis/g, 'valkey');
}

/** The top-level keys. `enabled` is the condition by which a parent chart installs it. */
export const TOP_LEVEL_KEYS: readonly string[] =
  `global kubeVersion apiVersions nameOverride fullnameOverride namespaceOverride commonLabels commonAnnotations
  configmapChecksumAnnotations secretChecksumAnnotations secretAnnotations clusterDomain extraDeploy useHostnames
  nameResolutionThreshold nameResolutionTimeout diagnosticMode image architecture auth commonConfiguration
  existingConfigmap master replica sentinel serviceBindings networkPolicy podSecurityPolicy rbac serviceAccount pdb tls
  metrics volumePermissions kubectl sysctl useExternalDNS enabled`.split(/\s+/);

/** Values that the other popular Redis charts do not have. */
export const DISTINCTIVE_VALUES: readonly string[] = [
  'master',
  'replica',
  'commonConfiguration',
  'useHostnames',
  'sentinel.masterSet',
  'sentinel.getMasterTimeout',
  'auth.usePasswordFiles',
  'global.redis',
];

/** Values of other charts, and of versions of this one before 14, that it would ignore. */
export const FOREIGN_VALUES: readonly string[] = [
  'sentinel.masterName',
  'sentinel.config',
  'sentinel.port',
  'slave',
  'cluster',
  'usePassword',
];

const probe = (
  initialDelaySeconds: number,
  periodSeconds: number,
  timeoutSeconds: number,
  failureThreshold: number,
) => ({
  enabled: true,
  initialDelaySeconds,
  periodSeconds,
  timeoutSeconds,
  failureThreshold,
  successThreshold: 1,
});

const CONTAINER = {
  startupProbe: probe(10, 10, 5, 22),
  containerSecurityContext: { enabled: true, runAsUser: 1001 },
  persistentVolumeClaimRetentionPolicy: { enabled: false },
};

/** The defaults that can affect a Sentinel deployment, in the spelling of bitnami/redis. All others are empty or irrelevant. */
const DEFAULTS = {
  enabled: true,
  architecture: 'replication',
  clusterDomain: 'cluster.local',
  useHostnames: true,
  nameResolutionThreshold: 5,
  nameResolutionTimeout: 5,
  commonConfiguration: 'appendonly yes\nsave ""',
  image: { repository: 'bitnami/redis' },
  auth: { enabled: true, sentinel: true, usePasswordFileFromSecret: true },
  master: { containerPorts: { redis: 6379 } },
  replica: {
    ...CONTAINER,
    replicaCount: 3,
    containerPorts: { redis: 6379 },
    disableCommands: ['FLUSHDB', 'FLUSHALL'],
    livenessProbe: probe(20, 5, 5, 5),
    readinessProbe: probe(20, 5, 1, 5),
    persistence: { enabled: true, accessModes: ['ReadWriteOnce'] },
    podSecurityContext: { enabled: true },
    podAntiAffinityPreset: 'soft',
    updateStrategy: { type: 'RollingUpdate' },
    pdb: { create: true },
  },
  sentinel: {
    ...CONTAINER,
    enabled: false,
    masterSet: 'mymaster',
    quorum: 2,
    downAfterMilliseconds: 60_000,
    failoverTimeout: 180_000,
    parallelSyncs: 1,
    containerPorts: { sentinel: 26_379 },
    getMasterTimeout: 90,
    livenessProbe: probe(20, 10, 5, 6),
    readinessProbe: probe(20, 5, 1, 6),
    persistence: { enabled: false, accessModes: ['ReadWriteOnce'] },
    redisShutdownWaitFailover: true,
    terminationGracePeriodSeconds: 30,
    service: { type: 'ClusterIP', ports: { redis: 6379, sentinel: 26_379 } },
  },
  networkPolicy: { enabled: true, allowExternal: true },
  metrics: { enabled: false },
  tls: { enabled: false },
};

export function defaultsOf(chart: BitnamiChart): unknown {
  return JSON.parse(keyIn(chart, JSON.stringify(DEFAULTS)));
}
