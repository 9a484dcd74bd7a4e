/** Facts about the bitnami/redis Helm chart: its default values, and the values that are not simulated. */

export const CHART = 'bitnami/redis 23.1.1';

/** Defaults of the chart values that affect a Sentinel deployment. */
const DEFAULTS = {
  architecture: 'replication',
  namespaceOverride: 'default',
  clusterDomain: 'cluster.local',
  useHostnames: 'true',
  commonConfiguration: 'appendonly yes\nsave ""',
  'auth.enabled': 'true',
  'auth.sentinel': 'true',
  'master.containerPorts.redis': '6379',
  'replica.replicaCount': '3',
  'replica.containerPorts.redis': '6379',
  'replica.configuration': '',
  'sentinel.masterSet': 'mymaster',
  'sentinel.quorum': '2',
  'sentinel.downAfterMilliseconds': '60000',
  'sentinel.failoverTimeout': '180000',
  'sentinel.parallelSyncs': '1',
  'sentinel.configuration': '',
  'sentinel.containerPorts.sentinel': '26379',
  'sentinel.terminationGracePeriodSeconds': '30',
} as const;

export type ChartValueName = keyof typeof DEFAULTS;

export function chartDefault(name: ChartValueName): string {
  return DEFAULTS[name];
}

/** Commands that the chart disables by default. */
export const DISABLED_COMMANDS = ['FLUSHDB', 'FLUSHALL'];

/** Ways in which the simulation always differs from Kubernetes. */
export const KUBERNETES_DIFFERENCES = [
  'a server that crashes stays down until it is started, where Kubernetes starts it at once',
  'an old master comes back as a master until the Sentinels demote it, where the chart asks them first',
  'a master is stopped without a failover before, where the chart makes one',
];

/**
 * Chart values that are not simulated, and get a note if the user has them. Each row has the value's path,
 * whether the note is due when the value is set or when it is false, the note's text, and an optional lint
 * rule id.
 */
export const UNSUPPORTED_VALUES: readonly (readonly [
  path: string,
  when: 'set' | 'false',
  text: string,
  rule?: string,
])[] = [
  ['tls.enabled', 'set', 'what is encrypted is simulated in plain'],
  ['auth.acl.enabled', 'set', 'users and their rights are left out'],
  ['sentinel.externalAccess.enabled', 'set', 'the nodes announce their names, not the load balancers'],
  ['useExternalDNS.enabled', 'set', 'the nodes announce their names inside the cluster'],
  ['replica.externalMaster.enabled', 'set', 'the first node is the master'],
  ['replica.autoscaling.enabled', 'set', 'the number of nodes stays as it is'],
  ['sentinel.automateClusterRecovery', 'set', 'no script asks for a failover'],
  ['existingConfigmap', 'set', 'its lines are not known here: the defaults of the chart are taken'],
  ['replica.command', 'set', 'the command of the chart is taken'],
  ['sentinel.command', 'set', 'the command of the chart is taken'],
  ['replica.preExecCmds', 'set', 'these commands are left out'],
  ['sentinel.preExecCmds', 'set', 'these commands are left out'],
  [
    'replica.persistence.enabled',
    'false',
    'here a node that starts again has its data, in the cluster they are gone with its pod',
    'no-data-volume',
  ],
];
