/** Runs for the findings about servers, each with words that its explanation must have. */

import { scenario } from './explainScenarios.ts';

const everywhere = (...lines) => ({ r1: lines, r2: lines, r3: lines });
const crash = (node, at = '0s') => ({ at, crash: node, for: '500ms' });
const command = (at, ...words) => ({ at, command: words });
const withData = (timeline, ...lines) =>
  scenario(timeline, { keys: 5000, durationS: 20, redis: everywhere(...lines) });

function withLoad(timeline, ...lines) {
  const run = scenario(timeline, { keys: 2_000_000, durationS: 50, redis: everywhere(...lines) });
  return { ...run, scenario: { ...run.scenario, workload: { loadBytesPerSecond: 10_000_000 } } };
}

function withSmallMemory() {
  const run = withLoad([{ at: '0s', pause: 'r3', for: '45s' }], 'client-output-buffer-limit replica 0 0 0');
  const { deployment } = run.scenario;
  const redis = deployment.redis.map((node) => ({ ...node, memoryLimit: { bytes: 600e6, at: node.at } }));
  return { ...run, scenario: { ...run.scenario, deployment: { ...deployment, redis } } };
}

export const SERVER_SCENARIOS = {
  'it has no persistence': () => withData([crash('r1')], 'save ""'),
  'its disk has only older data': () =>
    scenario([crash('r1')], { durationS: 20, clients: [{ name: 'app', write: '100ms', from: '-5s' }] }),
  FLUSHALL: () => withData([command('0s', 'r1', 'FLUSHALL')]),
  'an earlier one lost the keys': () => withData([crash('r1'), { at: '10s', crash: 'r1' }], 'save ""'),
  'there are 2 masters': () => scenario([{ at: '0s', isolate: 'r1' }], { durationS: 20 }),
  'stays on the replaced master': () =>
    scenario([{ at: '0s', failover: true }], { durationS: 20, redis: everywhere('min-replicas-to-write 1') }),
  'set client-output-buffer-limit replica': () =>
    withLoad([{ at: '0s', pause: 'r3', for: '10s' }], 'client-output-buffer-limit replica 8mb 0 0'),
  'it missed more than repl-backlog-size holds': () =>
    withLoad([{ at: '0s', isolate: 'r3', for: '20s' }], 'repl-timeout 12'),
  'r1 was OOM-killed at its memory limit': withSmallMemory,
};
