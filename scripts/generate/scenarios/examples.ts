/** The parts of docs/reference/scenarios.md that the schema lacks. The examples use the names of the page's first scenario. */

import type { ActionName } from '../../../src/domain/scenario/actionTable.ts';
import type { ExpectationName } from '../../../src/domain/scenario/expectationSchemas.ts';
import type { FaultName } from '../../../src/domain/scenario/faultTable.ts';
import type { Role } from '../../../src/domain/scenario/targets.ts';
import {
  THRESHOLD_NAMES,
  THRESHOLDS,
  type ThresholdName,
} from '../../../src/domain/scenario/thresholdTable.ts';
import type { WORKLOAD_SETTINGS } from '../../../src/domain/scenario/workloadSettings.ts';
import type { ExtensionKey } from '../../../src/input/compose/sentinelsimExtension.ts';

export const ACTION_EXAMPLES: Readonly<Record<ActionName | FaultName, string>> = {
  crash: '{ at: 0s, crash: "@master", for: 30s }',
  shutdown: '{ at: 0s, shutdown: r1 }',
  down: '{ at: 0s, down: r1 }',
  partition: '{ at: 0s, partition: r1, from: "@sentinels" }',
  failover: '{ at: 0s, failover: true }',
  kill: '{ at: 0s, kill: "@master" }',
  stop: '{ at: 0s, stop: r1 }',
  start: '{ at: 30s, start: r1 }',
  pause: '{ at: 0s, pause: r1, for: 40s }',
  resume: '{ at: 40s, resume: r1 }',
  isolate: '{ at: 0s, isolate: [r1, s1], for: 30s }',
  rejoin: '{ at: 30s, rejoin: [r1, s1] }',
  cut: '{ at: 0s, cut: [[r1, app], [r2, "@sentinels"]], for: 30s }',
  'cut-one-way': '{ at: 0s, cut-one-way: [r1, "@sentinels"] }',
  heal: '{ at: 30s, heal: all }',
  command: '{ at: 0s, command: [s1, SENTINEL, FAILOVER, mymaster] }',
  'redis-cli': '{ at: 0s, redis-cli: [r2, -h, r1, SET, a, 1] }',
  network: '{ at: 0s, network: { loss: 20%, between: [r1, r2] }, for: 10s }',
  clock: '{ at: 0s, clock: { node: s1, by: -5s } }',
  restore: '{ at: 10s, restore: { node: r1, backup: 1 } }',
  'power-off': '{ at: 0s, power-off: r1 }',
  disk: '{ at: 0s, disk: { node: r1, full: true }, for: 20s }',
  names: '{ at: 0s, names: { unresolvable: r1, after: 1s } }',
  'crash-container': '{ at: 0s, crash-container: "@master" }',
  'delete-pod': '{ at: 0s, delete-pod: "@master" }',
  drain: '{ at: 0s, drain: "@master" }',
  restart: '{ at: 0s, restart: all }',
  recreate: '{ at: 0s, recreate: all }',
  'rolling-restart': '{ at: 0s, rolling-restart: all }',
  'add-node': '{ at: 10s, add-node: s3 }',
  'remove-node': '{ at: 0s, remove-node: s3 }',
  login: '{ at: 10s, login: { client: app, password: new-secret } }',
  'rolling-reboot': '{ at: 0s, rolling-reboot: all }',
  deploy: '{ at: 0s, deploy: all }',
  rollout: '{ at: 0s, rollout: "@master" }',
};

export const EXPECTATION_EXAMPLES: Readonly<Record<ExpectationName, string>> = {
  ...(Object.fromEntries(
    THRESHOLD_NAMES.map((name) => [name, `{ ${name}: ${THRESHOLDS[name].example} }`]),
  ) as Record<ThresholdName, string>),
  refused: '{ refused: { kind: NOMASTER, atMost: 10s } }',
  keys: '{ keys: { node: r2, atLeast: 100 } }',
  master: '{ master: r2 }',
  event: '{ event: { name: +tilt, happens: false } }',
  elapsed: '{ elapsed: { from: +odown, to: +switch-master, atMost: 3s } }',
  check: '{ check: comes-back }',
};

export const ROLE_MEANINGS: Readonly<Record<Role | '@others', string>> = {
  '@master':
    'The node that most running Sentinels report as master. If none reports one, the first running master.',
  '@replicas': 'All running replicas.',
  '@sentinels': 'All Sentinels.',
  '@leader': 'The Sentinel that was last elected leader. Before any election, the first Sentinel.',
  '@selected': 'The replica that a leader last selected for promotion. Before any selection, no node.',
  '@others': 'Only as one of two groups: the servers and Sentinels that are not in the other.',
};

export const EXTENSION_KEYS: Readonly<
  Record<Exclude<ExtensionKey, keyof typeof WORKLOAD_SETTINGS>, readonly [type: string, meaning: string]>
> = {
  run: [
    'mapping',
    'Services, each with the command that replaces its entrypoint and command. `off` marks a service that is not Redis.',
  ],
  hosts: ['mapping', '[Hosts](../inputs.md#hosts), each with its nodes.'],
  sites: ['mapping', 'Data centres or availability zones, each with its hosts or nodes.'],
  siteLatency: ['duration', 'The one-way delay between sites.'],
  boxes: ['mapping', 'Hosts and sites in one mapping. An entry that contains another one is a site.'],
  clientOptions: [
    'mapping',
    'Services, each with the [options](clients.md) that it passes to its client library.',
  ],
  require: ['list', 'The [thresholds](checks.md#thresholds) of the project. `--require` adds to them.'],
  promise: [
    'duration',
    'The write downtime that you accept after a master crash. `check` warns if it is exceeded.',
  ],
  allow: [
    'list or mapping',
    'Rules of [`check`](lint-rules.md) to suppress. In a mapping, each has its reason.',
  ],
};
