/** Every state that the history knows is one that the simulation had. LOG_RUNS=300 searches longer. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { RedisState } from '../../../../../models/redis/state.ts';
import { redisView } from '../../../../../models/redis/view.ts';
import { S_DOWN } from '../../../../../models/sentinel/flags.ts';
import type { SentinelState } from '../../../../../models/sentinel/state.ts';
import { nodeLogsOf } from '../../../../../src/addons/incidents/analysis/causes/nodeLogs.ts';
import { FAULT_KINDS, faultsAround } from '../../../../../src/experiment/arbitraries/faultTimelines.ts';
import { prepare } from '../../../../../src/load/prepare.ts';
import { processOf } from '../../../../../src/simulation/run/nodeRoles.ts';
import { importTexts } from '../../../../support/pastedLogs.ts';
import { excerptOf, excerptPlans, simulateWithLogs } from './fullRun.ts';

const RUNS = Number(process.env.LOG_RUNS ?? 12);
const SAMPLE_MS = 250;
const example = prepare('examples/redis-ha');
const { deployment } = example.scenario;
// After a clock fault, the times in a log are not those of the run.
const kinds = FAULT_KINDS.filter((kind) => kind !== 'clock');

/** The true values of each aspect, from the state of the model. An address has two spellings. */
function stateOf({ cluster }, { name, kind }): Record<string, string[]> {
  const { status, state } = processOf(cluster, name);
  if (status === 'down' || status === 'booting') return { process: ['stopped'] };
  if (kind === 'redis') {
    const { role, link, masterHost, masterPort } = redisView(state as RedisState);
    return { process: ['running'], role: [role], link: [link], master: [`${masterHost}:${masterPort}`] };
  }
  const { instances, masterIds } = state as SentinelState;
  const master = instances[masterIds[0]!];
  if (!master) return { process: ['running'] };
  const { ip, hostname, port } = master.address;
  const members = [master.id, ...master.replicaIds, ...master.sentinelIds].map((id) => instances[id]!);
  return {
    process: ['running'],
    master: [`${ip}:${port}`, `${hostname}:${port}`],
    quorum: [`${master.quorum}`],
    'down-after-milliseconds': [`${master.downAfterMs}`],
    'failover-timeout': [`${master.failoverTimeoutMs}`],
    'parallel-syncs': [`${master.parallelSyncs}`],
    'master-reboot-down-after-period': [`${master.masterRebootDownAfterMs}`],
    mark: members.filter(({ flags }) => flags & S_DOWN).map((each) => each.name),
  };
}

test('whole, missing and cut logs of random faults', { timeout: 30_000 * RUNS }, () => {
  const checked = new Set<string>();
  const whole = { nodes: [0, 1, 2, 3, 4, 5], window: [0, 1], hasOwnWindows: false, gap: null, form: 'files' };
  const plans = fc.array(excerptPlans, { minLength: 10, maxLength: 10 });
  fc.assert(
    fc.property(faultsAround(deployment, { kinds }), fc.nat(1_000_000), plans, (timeline, seed, parts) => {
      const samples: { t: number; node: string; state: Record<string, string[]> }[] = [];
      const prepared = { ...example, isDeployment: false, scenario: { ...example.scenario, timeline } };
      const run = simulateWithLogs(prepared, seed, (simulation) => {
        for (let t = 0; t * 1000 < simulation.endUs; t += SAMPLE_MS) {
          simulation.runTo(t * 1000);
          for (const node of [...deployment.redis, ...deployment.sentinels])
            samples.push({ t, node: node.name, state: stateOf(simulation, node) });
        }
      });
      for (const files of [whole as (typeof parts)[0], ...parts].map((plan) => excerptOf(run, plan))) {
        if (Object.keys(files).length === 0) continue;
        const logs = importTexts(files).document.logs!;
        const shiftMs = logs.zeroLocalMs - run.zeroMs;
        for (const { aspect, value, event, line, toT } of nodeLogsOf(logs).flatMap(
          ({ history }) => history,
        )) {
          // The model does not record whether a server has loaded data.
          if (aspect === 'data') continue;
          const isRefusal = aspect === 'refused-by';
          const node = run.nodeOf(line.node);
          // Logs have whole milliseconds.
          const during = samples.filter(
            (each) => each.node === node && each.t > line.t + shiftMs + 1 && each.t < toT + shiftMs - 1,
          );
          const wrong = during.find(({ state }) =>
            aspect === 'mark'
              ? state.mark?.includes(event!.name) !== (value === 'down')
              : !state[isRefusal ? 'master' : aspect]?.includes(value),
          );
          expect(
            wrong,
            `${aspect} ${value} from ${line.t + shiftMs} to ${toT + shiftMs}: ${line.text}`,
          ).toBeUndefined();
          if (during.length > 0) checked.add(aspect);
        }
      }
    }),
    { numRuns: RUNS, endOnFailure: true },
  );
  expect([...checked]).toEqual(
    expect.arrayContaining(['process', 'role', 'link', 'master', 'quorum', 'mark']),
  );
});
