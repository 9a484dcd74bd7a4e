/** The headline and the events on the short screen of a run. */
import { expect, test } from 'vitest';
import { composeProject } from '../platforms/runtime/clusters.ts';
import { runCli } from '../support/cli.ts';

async function screenOf(...faults) {
  const { out } = await runCli(['run', 'example:basic', ...faults.flatMap((each) => ['--fault', each])]);
  return out;
}

test('a fault names its end if the story leaves that event out', async () => {
  const restarts = [1, 2, 3].map((index) => `crash sentinel-${index} at ${2 * index}s for 1s`);
  const screen = await screenOf(...restarts, 'crash redis-1 at 15s');
  expect(screen).toContain('sentinel-2 crashes (SIGKILL); the fault ends at 5.0 s\n');
  expect(screen).toContain('redis-1 crashes (SIGKILL)\n');
});

test('a repeated fault is not the end of the first', async () => {
  const screen = await screenOf('disk-full redis-2', 'disk-full redis-2 at 4s');
  expect(screen).toContain('0.0 s  redis-2 runs out of disk space\n');
});

test('a crashed node is not shut down again', async () => {
  expect(await screenOf('crash redis-3', 'shutdown redis-3 at 2s')).toContain('redis-3 is already down');
});

async function screenOfScenario(scenario, services = {}) {
  const cwd = composeProject(services, {
    's.yaml': JSON.stringify({
      deployment: '.',
      duration: '20s',
      clients: [{ name: 'app', discover: 'sentinel', write: '100ms' }],
      ...scenario,
    }),
  });
  return (await runCli(['run', 's.yaml'], { cwd })).out.replace(/\s+/g, ' ');
}

test('the headline names a failover before time zero', async () => {
  expect(await screenOfScenario({ timeline: [{ at: '-40s', crash: 'r1' }] })).toContain('but one before it');
});

test('Sentinels that start during a fault are not said to lack permissions', async () => {
  const screen = await screenOfScenario({ settle: '15s', timeline: [{ at: '-15s', crash: 'r1' }] });
  expect(screen).toMatch(/Cause r1 is down/);
});

test('the headline names a server that exits at each restart', async () => {
  const script = '[ -f once ] && exit 1; touch once; exec redis-server --replicaof r1 6379';
  const r3 = { image: 'redis:7.0', restart: 'always', command: ['sh', '-c', script] };
  const timeline = [
    { at: '1s', crash: 'r3' },
    { at: '2s', start: 'r3' },
  ];
  expect(await screenOfScenario({ timeline }, { r3 })).toMatch(
    /^WARN At the end, r3 is not running.* Cause .* r3 is down/,
  );
});
