/** The small incidents of three servers, three Sentinels and a client. */
import { join } from 'node:path';
import { writeFiles } from '../../support/inputFiles.ts';

const SHORT_TIMERS = 'sentinel down-after-milliseconds m 5000\nsentinel failover-timeout m 20000\n';
const CONFIGS = {
  defaults: { server: '', sentinel: '', options: [] },
  'min-replicas': { server: 'min-replicas-to-write 1\n', sentinel: SHORT_TIMERS, options: [] },
  wait: { server: 'appendonly yes\n', sentinel: SHORT_TIMERS, options: ['--change', 'wait=1'] },
};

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
  ].map((words) => `command: [${words.split(' ').join(', ')}]`),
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

export const SMALL_INCIDENTS = Object.keys(CONFIGS).flatMap((config, shift) =>
  timelinesOf(shift).map((faults) => ({ name: `${config}: ${faults.join('; ')}`, config, faults })),
);

/** The arguments of `run`. */
export function argsOf({ config, faults }) {
  const { server, sentinel, options } = CONFIGS[config];
  const files = { 's.yaml': 'deployment: d\nclients: [{ name: app, discover: sentinel, write: 100ms }]\n' };
  for (const number of [1, 2, 3]) {
    const role = number === 1 ? '' : 'replicaof 10.0.0.1 6379\n';
    files[`d/r${number}.conf`] = `bind 10.0.0.${number}\nprotected-mode no\n${role}${server}`;
    files[`d/s${number}.conf`] = `bind 10.0.0.1${number}\nsentinel monitor m 10.0.0.1 6379 2\n${sentinel}`;
  }
  return [join(writeFiles(files), 's.yaml'), ...options, ...faults.flatMap((each) => ['--fault', each])];
}
