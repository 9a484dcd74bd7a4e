/** The small incidents: a few deployments, each under single faults and pairs. */
import { join } from 'node:path';
import { writeFiles } from '../support/inputFiles.ts';
import {
  composeProject,
  configFiles,
  manifests,
  oneRefusingReplica,
  withoutClaims,
} from './smallDeployments.ts';

/** A fault that outlasts a timer hides it, and so does a master that returns. So these lie on both sides of each. */
const LENGTHS = [' for 3s', ' for 14s', ' for 45s', ' for 100s', ''];
const OTHERS = ['r2', 'r3', 's1', 's2', 's3', 'app'];

const PARTITIONS = Array.from({ length: 63 }, (_, bits) => {
  const near = OTHERS.filter((_, index) => bits & (1 << index));
  return `partition ${['r1', ...near]} from ${OTHERS.filter((name) => !near.includes(name))}`;
});

const faultsOf = (kinds, targets) => kinds.flatMap((kind) => targets.map((target) => `${kind} ${target}`));
const KINDS = ['crash', 'pause', 'partition'];
const MASTER_FAULTS = faultsOf([...KINDS, 'shutdown', 'down', 'disk-full'], ['r1']);
const OTHER_FAULTS = faultsOf(KINDS, ['r2', 'r2,r3', 's1', 's1,s2']);

const commandOf = (words) => `command: [${words.split(' ').join(', ')}]`;

const ACTIONS = [
  'failover',
  ...faultsOf(['restart'], ['r1', 'r2', 'r1,r2,r3', 's1,s2,s3']),
  'rolling-restart: all',
  'remove-node r3',
  'remove-node s2,s3',
  ...[
    'r1 FAILOVER',
    'r1 REPLICAOF 10.0.0.2 6379',
    'r2 REPLICAOF NO ONE',
    'r1 CLIENT PAUSE 20000 WRITE',
    'r1 FLUSHALL',
    'r1 CONFIG SET min-replicas-to-write 3',
    'r2 CONFIG SET replica-priority 0',
    's1 SENTINEL RESET m',
  ].map(commandOf),
];

/** Partitions and pairs take the lengths in turn, and each configuration begins with another. */
function timelinesOf(shift) {
  const lengthAt = (index) => LENGTHS[(index + shift) % LENGTHS.length];
  const firsts = [...OTHER_FAULTS.map((fault, index) => fault + lengthAt(index)), ...ACTIONS];
  return [
    ...PARTITIONS.map((fault, index) => [fault + lengthAt(index)]),
    ...MASTER_FAULTS.flatMap((fault) => LENGTHS.map((length) => [fault + length])),
    ...firsts.map((first) => [first]),
    ...firsts.flatMap((first, row) =>
      KINDS.map((kind, column) => [first, `${kind} r1 at 2s${lengthAt(2 * row + column)}`]),
    ),
  ];
}

const alone = (faults) => faults.map((fault) => [fault]);
const pairsOf = (firsts, seconds) => firsts.flatMap((first) => seconds.map((second) => [first, second]));

/** Too short for any failover, a node that joins, and a fault that does not stop the node that it hits. */
const ODD_TIMELINES = [
  ...alone(['pause r1 for 1s', 'crash r1 for 1s', 'partition r1 for 1s', commandOf('r1 DEBUG SLEEP 2')]),
  ['add-node r3'],
  ['crash r2', 'add-node r3 at 5s'],
  ['crash r1', '{ at: 1s, names: { unresolvable: r1 } }'],
  ['crash r2,r3', '{ at: 1s, disk: { node: r2, full: true } }'],
];

/** The master keeps each number of replicas, and none, a minority or a majority of the Sentinels. */
function timelinesOfFive() {
  const [replicas, sentinels] = [
    ['r2', 'r3', 'r4', 'r5'],
    ['s1', 's2', 's3', 's4', 's5'],
  ];
  const partitions = [0, 1, 2, 3].flatMap((near) =>
    [0, 2, 3].map((watching, index) => {
      const side = ['r1', 'app', ...replicas.slice(0, near), ...sentinels.slice(0, watching)];
      const others = [...replicas.slice(near), ...sentinels.slice(watching)];
      return `partition ${side} from ${others}${LENGTHS[1 + ((near + index) % 4)]}`;
    }),
  );
  const firsts = faultsOf(['crash', 'partition'], ['r2,r3 for 14s', 'r2,r3,r4', 's1,s2', 's1,s2,s3 for 45s']);
  return [...alone([...partitions, ...firsts]), ...pairsOf(firsts, ['crash r1 at 2s'])];
}

const bandwidthAt = (seconds, rate) => `{ at: ${seconds}s, network: { bandwidth: ${rate} } }`;

/** Replicas that fall behind while they go on answering, and resyncs that the load makes fail. */
const LOAD_TIMELINES = [
  ...['crash r1 at 20s', 'shutdown r1 at 20s', 'down r1 at 20s for 14s', 'failover at 20s'].flatMap(
    (fault) => [
      [bandwidthAt(0, '500kb/s'), fault],
      [bandwidthAt(0, '500kb/s'), fault, bandwidthAt(24, '100mb/s')],
    ],
  ),
  ...alone(['crash r1', 'crash r1 for 14s', 'crash r2,r3 for 14s', 'pause r2,r3 for 14s']),
  ['partition r1,app from r2,r3,s1,s2,s3 for 45s'],
];

/** Each shows another setting. */
const SETTING_FAULTS = [
  'crash r1 at 2s',
  'down r1 at 2s for 45s',
  'crash r2,r3 at 2s for 14s',
  'partition r1,app from r2,r3,s1,s2,s3 at 2s for 45s',
  'partition r1,app,s1 from r2,r3,s2,s3 at 2s for 45s',
  'partition r1,r2,s1,s2 from r3,s3,app at 2s for 45s',
  'crash r1,s1 at 2s for 45s',
  'crash r1,s1,s2 at 2s for 45s',
  'restart r1 at 2s',
];

const SETTING_COMMANDS = [
  '@sentinels SENTINEL SET m quorum 3',
  '@sentinels SENTINEL SET m down-after-milliseconds 12000',
  's1 SENTINEL SET m quorum 1',
  'r1 CONFIG SET min-replicas-to-write 0',
  'r1 CONFIG SET min-replicas-max-lag 20',
].map((words) => commandOf(words.replace('@sentinels', '"@sentinels"')));

const restartsOf = (master, restarts, firsts) => [
  ...alone([...restarts, ...firsts]),
  ...pairsOf(
    ['failover', `shutdown ${master} for 41s`],
    restarts.map((each) => `${each} at 40s`),
  ),
];

const COMPOSE_TIMELINES = restartsOf(
  'r1',
  ['restart all', 'recreate all', 'rolling-restart all', 'restart r2', 'restart s1,s2,s3', 'crash @master'],
  [
    ...faultsOf(['crash', 'pause', 'down', 'partition'], ['r1 for 3s', 'r1 for 45s']),
    'crash r1,s1,s2 for 45s',
  ],
);

const POD_TIMELINES = restartsOf(
  'redis-0',
  ['delete-pod @master', 'crash-container @master', 'recreate all', 'rollout @master'],
  [...faultsOf(['crash', 'down', 'drain', 'partition'], ['redis-0 for 45s']), 'delete-pod redis-1,redis-2'],
);

const FENCED = 'min-replicas-to-write 1\nmin-replicas-max-lag 10\n';
const LOAD = ['data=20mb', 'load=1mb/s'];

const denying = (rules) => configFiles({ server: `user default on nopass ~* &* +@all ${rules}\n` });

/** An operator promotes a replica during the first attempt, or after it. */
const DENIED_TIMELINES = [
  ['crash r1'],
  ...pairsOf(
    ['crash r1'],
    ['r2', 'r3'].flatMap((node) => [20, 35].map((at) => `command ${node} REPLICAOF NO ONE at ${at}s`)),
  ),
];

/** `changes` are values of `--change`. */
const CONFIGS = {
  defaults: { ...configFiles({ sentinel: '' }), timelines: [...timelinesOf(0), ...ODD_TIMELINES] },
  'min-replicas': {
    ...configFiles({ server: 'min-replicas-to-write 1\n' }),
    timelines: [...timelinesOf(1), ...ODD_TIMELINES],
  },
  wait: {
    ...configFiles({ server: 'appendonly yes\n' }),
    changes: ['wait=1'],
    timelines: [...timelinesOf(2), ...ODD_TIMELINES],
  },
  five: { ...configFiles({ count: 5 }), timelines: timelinesOfFive() },
  'five-fenced': { ...configFiles({ count: 5, server: FENCED }), timelines: timelinesOfFive() },
  load: { ...configFiles({}), changes: LOAD, timelines: LOAD_TIMELINES },
  'load-fenced': { ...configFiles({ server: FENCED }), changes: LOAD, timelines: LOAD_TIMELINES },
  'small-buffer': {
    ...configFiles({ server: 'client-output-buffer-limit replica 1mb 0 0\n' }),
    changes: [...LOAD, 'bandwidth=4mb/s', 'wait=1'],
    timelines: alone(['crash r2,r3 for 14s', 'restart r1', 'pause r2,r3 for 14s', 'crash r2 for 14s']),
  },
  'changed-quorum': {
    ...configFiles({ server: FENCED }),
    changes: ['quorum=3'],
    timelines: alone(SETTING_FAULTS),
  },
  'changed-timers': {
    ...configFiles({ server: `${FENCED}appendonly yes\n` }),
    changes: ['down-after-milliseconds=8000', 'min-replicas-max-lag=6', 'appendonly=no'],
    timelines: alone(SETTING_FAULTS),
  },
  commands: { ...configFiles({ server: FENCED }), timelines: pairsOf(SETTING_COMMANDS, SETTING_FAULTS) },
  compose: { ...composeProject(), timelines: COMPOSE_TIMELINES },
  pods: { ...manifests(), timelines: POD_TIMELINES },
  'pods-without-claims': { ...manifests(withoutClaims), timelines: POD_TIMELINES },
  'no-promotion': {
    ...configFiles({ server: 'rename-command SLAVEOF ""\nrename-command REPLICAOF ""\n' }),
    timelines: [
      ...alone(KINDS.flatMap((kind) => [`${kind} r1`, `${kind} r1 for 100s`, `${kind} r1 for 14s`])),
      ...pairsOf(
        ['crash r1'],
        faultsOf(['crash'], ['r2 at 10s for 1s', 'r3 at 10s for 1s', 's1 at 10s for 1s']),
      ),
    ],
  },
  'denied-promotion': { ...denying('-slaveof'), timelines: DENIED_TIMELINES },
  'denied-transaction': { ...denying('-multi -config'), timelines: DENIED_TIMELINES },
  'denied-abort': {
    ...denying('-failover'),
    changes: ['server=valkey:9.0.0'],
    timelines: DENIED_TIMELINES,
  },
  'one-refusal': {
    ...oneRefusingReplica(),
    timelines: [
      ['crash r1'],
      ...pairsOf(['crash r1'], faultsOf(KINDS, ['r2 at 8s', 'r3 at 8s'])),
      ['failover', 'command r2 CONFIG SET replica-priority 0 at 30s', 'crash r1 at 60s'],
    ],
  },
};

export const SMALL_INCIDENTS = Object.entries(CONFIGS).flatMap(([config, { timelines }]) =>
  timelines.map((faults) => ({ name: `${config}: ${faults.join('; ')}`, config, faults })),
);

/** The arguments of `run`. */
export function argsOf({ config, faults }) {
  const { files, target, changes = [] } = CONFIGS[config];
  return [
    join(writeFiles(files), target),
    ...changes.flatMap((each) => ['--change', each]),
    ...faults.flatMap((each) => ['--fault', each]),
  ];
}
