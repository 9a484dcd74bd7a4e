/** A command that a script sends at the first start has its real effect, or is reported. */
import { expect, test } from 'vitest';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { composeProject } from '../runtime/clusters.ts';

const scripted = (script) => ({ image: 'redis:7.0', command: ['sh', '-c', script.replaceAll('$', '$$$$')] });

function load(services) {
  const { redis, sentinels, notes } = loadDeployment(composeProject(services));
  const nodes = Object.fromEntries([...redis, ...sentinels].map((node) => [node.name, node]));
  return { ...nodes, notes: notes.map(({ message }) => message).join('\n') };
}

test('a background job configures the Sentinel that the script starts after it', () => {
  const { s3 } = load({
    s3: scripted(`echo 'sentinel resolve-hostnames yes' > /tmp/s.conf
      ( until redis-cli -p 26379 ping; do sleep 0.2; done
        redis-cli -p 26379 sentinel monitor main r1 6379 2
        redis-cli -p 26379 sentinel set main down-after-milliseconds 1500 parallel-syncs none ) &
      exec redis-sentinel /tmp/s.conf`),
  });
  expect(s3.config.masters).toMatchObject([
    { name: 'main', host: 'r1', downAfterMs: 1500, parallelSyncs: 1 },
  ]);
});

test('a script reads settings, replication state and errors from the real models', () => {
  const { r3 } = load({
    r1: { image: 'redis:7.0', command: 'redis-server --replica-priority 7' },
    r3: scripted(`until redis-cli -h r2 info | grep -q master_link_status:up; do :; done
      redis-cli -h r2 set a b | grep -q READONLY && redis-cli -h r1 nonsense | grep -q 'unknown command' &&
      exec redis-server --replicaof r1 6379 --replica-priority $(redis-cli -h r1 config get replica-priority | tail -1)`),
  });
  expect(r3.config.replicaPriority).toBe(7);
});

test('a job sets options of other containers, and is told which a restart loses', () => {
  const { r1, s2, notes } = load({
    setup: scripted('sleep 1; redis-cli -h r1 config set min-replicas-to-write 1'),
    tune: { image: 'redis:7.0', command: 'redis-cli -h s2 -p 26379 sentinel set main quorum 3' },
  });
  expect([r1.config.minReplicasToWrite, s2.config.masters[0].quorum]).toEqual([1, 3]);
  expect(notes).toContain('a restart of r1 loses the settings');
  expect(notes).not.toContain('a restart of s2');
});

test.each(['redis-cli shutdown nosave', 'kill $!'])(
  'a server that is ended with %s leaves no node',
  (end) => {
    const { r3 } = load({
      r3: scripted(`redis-server --replica-priority 1 & sleep 1; redis-cli config set hz 20; ${end}; wait
      exec redis-server --replicaof r1 6379`),
    });
    expect(r3.config).toMatchObject({ replicaPriority: 100, hz: 10 });
  },
);

test.each([
  ['-h s1 -p 26379 sentinel debug ping-period 10', 'it sends SENTINEL DEBUG'],
  ['-h r1 geoadd places 1 2 home', 'it sends GEOADD'],
  ['-h r1 set greeting hello', 'it writes keys'],
  ['-h cache.example.com role', 'it queries cache.example.com:6379'],
])('redis-cli %s is reported', (args, text) => {
  const { notes } = load({ r3: scripted(`redis-cli ${args}; exec redis-server --replicaof r1 6379`) });
  expect(notes).toContain(text);
});

const besideServer = (text) => load({ r3: scripted(`redis-server --replicaof r1 6379 & ${text}`) });

test.each([
  'sleep 90',
  'sleep 90 & wait $!',
  'for i in 1 2 3 4; do sleep 30; done',
  'i=0; while [ $i -lt 4 ]; do sleep 30; i=$((i+1)); done',
])('a command after %s has its effect', (pause) => {
  const { r3, notes } = besideServer(`${pause}; redis-cli config set replica-priority 0; wait`);
  expect(r3.config.replicaPriority).toBe(0);
  expect(notes).not.toContain('r3');
});

test.each([
  ['sleep 600 && redis-cli config set replica-priority 0; wait', 'more than 5 min'],
  ['(sleep 600; redis-cli config set replica-priority 0) & wait', 'more than 5 min'],
  ['sleep 600 & wait $!; redis-cli config set replica-priority 0; wait', 'more than 5 min'],
  ['until [ -e /go ]; do sleep 20; done; redis-cli config set replica-priority 0', 'a loop that keeps'],
  ['sleep 120', 'stops its container'],
  ['redis-cli --eval /setup.lua; wait', 'redis-cli --eval'],
])('%s is reported', (text, note) => {
  const { r3, notes } = besideServer(text);
  expect(r3.config.replicaPriority).toBe(100);
  expect(notes).toContain(note);
});

test.each([
  'while true; do sleep 3600; done',
  'while :; do sleep 3600 & wait $!; done',
  'while :; do sleep 20 & wait $!; done',
])('%s only keeps the container running', (text) => {
  const { r3, notes } = besideServer(text);
  expect(r3.config.replicaof.host).toBe('r1');
  expect(notes).not.toContain('r3');
});

test('a script finds what its server has saved, and starts the next one with it', () => {
  const { r3 } = load({
    r3: scripted(`echo 'replicaof r1 6379' > /tmp/r.conf; redis-server /tmp/r.conf & sleep 1
      redis-cli config set replica-priority 7; redis-cli config rewrite; redis-cli config set hz 20
      redis-cli shutdown nosave; wait; grep -q 'priority 7' /tmp/r.conf && exec redis-server /tmp/r.conf`),
  });
  expect(r3.config).toMatchObject({ replicaPriority: 7, hz: 10, replicaof: { host: 'r1' } });
});

test('a file that a job changes much later is unchanged when the server starts', () => {
  const { r3 } = load({
    r3: scripted(`echo 'replicaof r1 6379' > /tmp/r.conf; (sleep 600; echo 'hz 20' >> /tmp/r.conf) &
      exec redis-server /tmp/r.conf`),
  });
  expect(r3.config.hz).toBe(10);
});
