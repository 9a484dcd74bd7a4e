/**
 * Benchmarks the CPU time of `sentinelsim alerts`: 40 rules against every fault of a deployment with two
 * masters, 20 runs per fault. On two cores the elapsed time is half the CPU time. Writes JSON to stdout.
 */

import { createAlertWorker } from '../src/addons/alerts/alertWorker.ts';
import { buildFaultRuns } from '../src/addons/alerts/faultRuns.ts';
import { listAlertFaults } from '../src/addons/alerts/faults.ts';
import { loadAlertInputs } from '../src/addons/alerts/inputFiles.ts';
import { defaultPrometheusSetup } from '../src/addons/alerts/prometheusSetup.ts';
import { tuneV8ForManyRuns } from '../src/cli/v8Flags.ts';
import { prepare } from '../src/load/prepare.ts';

tuneV8ForManyRuns();

const RULES = 40;
const RUNS = Number(process.argv[2] ?? 20);
/**
 * How long each simulated fault lasts: the duration that `sentinelsim alerts` uses for rules with `for: 1m`.
 */
const FAULT_SEC = 240;

const { groups } = loadAlertInputs(
  ['examples/alerts/redis-sentinel.yml', 'examples/alerts/six-triggers.yml'],
  [],
).ruleSet;
const rules = groups.flatMap((group) => group.rules);
const benchmarkRules = Array.from({ length: RULES }, (_, index) => {
  const rule = rules[index % rules.length]!;
  return { ...rule, name: `${rule.name}${index}` };
});

const prepared = prepare('test/deployments/two-masters');
const { deployment } = prepared.scenario;
const installation = defaultPrometheusSetup(deployment);
const faults = listAlertFaults(deployment, FAULT_SEC * 1_000_000);
const faultRuns = buildFaultRuns(prepared, faults, installation, FAULT_SEC);
const runTask = createAlertWorker({
  ...{ runs: faultRuns, installation, seed: 1, phaseCount: 1 },
  groups: [{ name: 'many', everyMs: null, rules: benchmarkRules }],
});

const before = process.cpuUsage().user;
for (let task = 0; task < RUNS * faultRuns.length; task++) runTask(task);
const userSec = (process.cpuUsage().user - before) / 1_000_000;
const harmfulCount = faults.filter(({ isHarmless }) => !isHarmless).length;
process.stdout.write(
  `${JSON.stringify({ rules: RULES, faults: harmfulCount, runs: RUNS * faultRuns.length, userSec })}\n`,
);
