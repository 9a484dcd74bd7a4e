/** A Compose container runs its start script again at each restart, against the simulated cluster. */
import { describe, expect, test } from 'vitest';
import type { RedisState } from '../../../models/redis/index.ts';
import { nodeLogOf } from '../../../src/addons/runbooks/console/nodeLog.ts';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import type { Action } from '../../../src/domain/scenario/actionSyntax.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { currentMaster, processOf } from '../../../src/simulation/run/nodeRoles.ts';
import type { Simulation } from '../../../src/simulation/run/simulation.ts';
import { eventsNamed } from '../../support/simulateTimeline.ts';
import { composeProject, finishedRun, simulationOf } from './clusters.ts';

const scripted = (text: string, more: object = {}) => ({
  image: 'redis:7.0',
  command: ['sh', '-c', text],
  ...more,
});

const LOADED = loadDeployment(
  composeProject(
    {
      r1: scripted('cp /in/r.conf /tmp; exec redis-server /tmp/r.conf'),
      r2: scripted('exec redis-server --replicaof r1 6379'),
      r3: scripted('echo up; exec redis-server --replicaof r1 6379'),
      s3: scripted('cp /in/old.conf /tmp; exec redis-sentinel /tmp/old.conf', {
        image: 'redis:6.0',
        restart: 'always',
      }),
      db: { image: 'postgres:16' },
    },
    {
      'in/r.conf': 'repl-timeout 50\n',
      'in/old.conf': 'sentinel monitor main r1 6379 2\n',
      'in/replica.conf': 'replica-priority 7\n',
      'in/notes.txt': 'private',
    },
  ),
  { change: [{ name: 'repl-timeout', value: '33' }] },
);

/** Replaces a script without loading the files again, which would take most of each test's time. */
function withScript(node: string, text: string): Deployment {
  const setup = LOADED.containerSetup!;
  const containers = setup.containers.map((each) => {
    if (each.name !== node) return each;
    // Only the loaded script is known to end with `exec`.
    const calls = each.firstStart.calls.map(({ isAlone: _, ...call }) => call);
    return { ...each, command: ['sh', '-c', text], firstStart: { ...each.firstStart, calls } };
  });
  return { ...LOADED, containerSetup: { ...setup, containers } };
}

const at = (atS: number, verb: 'kill' | 'stop' | 'start', ...target: string[]): [number, Action] => [
  atS,
  { do: verb, target },
];
const configOf = ({ cluster }: Simulation, node: string) =>
  (processOf(cluster, node).state as RedisState).config;
const exitsOf = (simulation: Simulation, node: string) =>
  eventsNamed(simulation.document(), 'exited', node).map(({ message }) => message);

function runFor(seconds: number, ...plan: Parameters<typeof simulationOf>): Simulation {
  const simulation = simulationOf(...plan);
  simulation.runTo(seconds * 1_000_000);
  return simulation;
}

test('only containers with a script are stored, without unrelated files', () => {
  expect(LOADED.containerSetup!.containers.map(({ name }) => name)).toEqual(['r1', 'r2', 'r3', 's3']);
  expect(JSON.stringify(LOADED.containerSetup)).not.toContain('private');
});

describe('the configuration after a restart', () => {
  const asking = withScript(
    'r1',
    `master=$(redis-cli -h s1 -p 26379 sentinel get-master-addr-by-name main | head -n 1)
    echo "master is $master"
    if [ -z "$master" ] || [ "$master" = "$(hostname -i)" ]; then exec redis-server; fi
    exec redis-server /in/replica.conf --replicaof "$master" 6379`,
  );

  test('a script that asks a Sentinel follows the new master, with a file that the first start did not read', () => {
    const simulation = runFor(21, asking, [at(1, 'kill', 'r1'), at(20, 'start', 'r1')]);
    const { replicaof, replicaPriority } = configOf(simulation, 'r1');
    expect(simulation.cluster.nameByAddress.get(replicaof!.host)).toBe(currentMaster(simulation.cluster));
    expect(replicaPriority).toBe(7);
    expect(nodeLogOf(simulation, 'r1')).toContain(`master is ${replicaof!.host}`);
  });

  test('the same script appoints its server if that Sentinel is down', () => {
    const simulation = runFor(21, asking, [at(1, 'kill', 'r1'), at(19, 'kill', 's1'), at(20, 'start', 'r1')]);
    expect(configOf(simulation, 'r1').replicaof).toBeNull();
  });

  test.each([
    ['keeps its file', '[ -f /tmp/r.conf ] || cp /in/r.conf /tmp', true],
    ['writes its file anew', 'cp /in/r.conf /tmp', false],
    ['deletes the saved role', "sed -i '/^replicaof/d' /tmp/r.conf", false],
  ])('a demoted master whose script %s', (_, prepare, isReplica) => {
    const deployment = withScript('r1', `${prepare}; exec redis-server /tmp/r.conf`);
    const simulation = runFor(49, deployment, [
      at(1, 'kill', 'r1'),
      at(20, 'start', 'r1'),
      at(50, 'kill', 'r1'),
      at(51, 'start', 'r1'),
    ]);
    expect(configOf(simulation, 'r1').replicaof).not.toBeNull();
    simulation.runTo(52_000_000);
    expect(configOf(simulation, 'r1').replicaof !== null).toBe(isReplica);
  });

  test('a changed setting survives although the file still has the old value', () => {
    const simulation = runFor(3, LOADED, [at(1, 'kill', 'r1'), at(2, 'start', 'r1')]);
    expect(configOf(simulation, 'r1').replTimeoutSec).toBe(33);
  });
});

describe('a start that fails', () => {
  const restart = [at(1, 'kill', 'r3'), at(2, 'start', 'r3')];

  test('a restart policy repeats the start of an old Sentinel until the name in its file resolves', () => {
    const simulation = finishedRun(LOADED, [
      at(1, 'kill', 'r1', 's3'),
      at(2, 'start', 's3'),
      at(10, 'start', 'r1'),
    ]);
    // Docker waits 0.1 s, and then twice as long each time.
    expect(exitsOf(simulation, 's3')).toEqual(Array(7).fill('1'));
    expect(processOf(simulation.cluster, 's3').status).toBe('running');
  });

  test('Redis refuses a line that the script wrote, and stays down without a restart policy', () => {
    const simulation = finishedRun(
      withScript('r3', 'echo "no-such-directive 1" > /tmp/r.conf; exec redis-server /tmp/r.conf'),
      restart,
    );
    expect(eventsNamed(simulation.document(), 'fatal-config', 'r3')[0]?.message).toMatch(/^Bad directive/);
    expect(exitsOf(simulation, 'r3')).toEqual(['1']);
  });

  test('a script that needs a service outside the simulation starts as it first did, and the run says so', () => {
    const simulation = runFor(
      3,
      withScript('r3', 'until getent hosts db; do sleep 1; done; exec redis-server'),
      restart,
    );
    expect(configOf(simulation, 'r3').replicaof?.host).toBe('r1');
    expect(simulation.document().unmodelled.join()).toMatch(
      /start script of r3 is not simulated \(it contacts db/,
    );
  });
});

test.each([
  ['exec', 'echo go; exec redis-server', true],
  ['a shell that stays PID 1', 'echo go; redis-server; echo gone', false],
  ['a trap', 'redis-server & pid=$!; trap "kill $pid; wait $pid" TERM; wait $pid', true],
])('SIGTERM with %s', (_, script, isGraceful) => {
  const simulation = runFor(9, withScript('r1', script), [at(1, 'stop', 'r1')]);
  expect(exitsOf(simulation, 'r1')).toEqual(isGraceful ? ['0'] : []);
  simulation.runTo(12_000_000);
  expect(processOf(simulation.cluster, 'r1').status).toBe('down');
});

test('a loop around the server starts it again after SHUTDOWN', () => {
  const deployment = withScript('r3', 'while true; do redis-server --replicaof r1 6379; sleep 1; done');
  const simulation = runFor(5, deployment, [[1, { do: 'command', target: ['r3'], words: ['SHUTDOWN'] }]]);
  expect(exitsOf(simulation, 'r3')).toEqual(['0']);
  expect(processOf(simulation.cluster, 'r3').status).toBe('running');
});

test.each([
  ['ls', 1],
  ['rm -f /data/*.rdb', 0],
])('after %s in its script, a replica resumes from its RDB file %i times', (script, count) => {
  const deployment = withScript('r3', `${script}; exec redis-server --replicaof r1 6379`);
  const simulation = runFor(15, deployment, [at(1, 'stop', 'r3'), at(5, 'start', 'r3')]);
  expect(eventsNamed(simulation.document(), 'partial-resync', 'r3')).toHaveLength(count);
});
