/**
 * Prints what four faults of the master do to rendered Helm charts: `tsx scripts/measure/charts.ts [--seeds N] [--fault
 * NAME] FILE...`. A file named after a chart of `OBSERVED`, such as `redis-ha.yaml`, is also compared with what
 * the chart's real scripts did. Exits with 1 if no seed gives an observed outcome.
 */

import { basename, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { promotionsOf } from '../../src/domain/metrics/runMetrics.ts';
import { splitBrainMs } from '../../src/domain/metrics/splitBrain.ts';
import { writeDowntimeOf } from '../../src/domain/metrics/writeOutage.ts';
import type { RunDocument } from '../../src/domain/runResult/runDocument.ts';
import { readInjectedEntry } from '../../src/domain/scenario/injectedEntry.ts';
import { prepareScenario } from '../../src/domain/scenario/preparedRun.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { firstMaster } from '../../src/simulation/run/masterGroups.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';

const FAULTS = {
  crash: (master: string) => [{ 'crash-container': master }],
  deletion: (master: string) => [{ 'delete-pod': master }],
  'late replacement': (master: string) => [{ kill: master }, { at: '30s', start: master }],
  'node loss': (master: string) => [{ 'power-off': master }],
};
type FaultName = keyof typeof FAULTS;

interface Outcome {
  /** From the fault to the first promotion. Null without one. */
  readonly failoverS: number | null;
  /** True if the final master lacks writes from well before the fault, which every replica had received. */
  readonly losesOldKeys: boolean;
  readonly hookFails: boolean;
  readonly secondMasterS: number;
}

/**
 * One run each of the charts' scripts with default values, against Redis 7.0.15 under an imitation of Kubernetes
 * without a DNS cache: bitnami/redis 23.1.1, redis-ha 4.39.0, CloudPirates redis 0.34.18, groundhog2k redis 2.4.4.
 */
const OBSERVED: Readonly<Record<string, Partial<Record<FaultName, Partial<Outcome>>>>> = {
  bitnami: {
    crash: { failoverS: null, losesOldKeys: false },
    deletion: { failoverS: 2 },
    'late replacement': { failoverS: null },
  },
  'redis-ha': {
    crash: { failoverS: null, losesOldKeys: true },
    deletion: { failoverS: 12, hookFails: true },
    'late replacement': { failoverS: 11 },
  },
  cloudpirates: {
    crash: { losesOldKeys: false, secondMasterS: 11 },
    deletion: { failoverS: 1 },
    'late replacement': { failoverS: 3 },
  },
  groundhog2k: {
    crash: { failoverS: null, losesOldKeys: true },
    deletion: { failoverS: 31 },
    'late replacement': { failoverS: 31 },
  },
};

const WRITES_FROM_S = -5;

const print = (line: string) => process.stdout.write(`${line}\n`);

function outcomeOf(run: RunDocument): Outcome {
  const [failover] = promotionsOf(run);
  return {
    failoverS: failover === undefined ? null : failover.promotedAt! / 1000,
    losesOldKeys: (run.clients[0]!.lost?.first ?? 0) < (WRITES_FROM_S + 1) * 1000,
    hookFails: run.events.some(({ event }) => event === 'hook-failed'),
    secondMasterS: splitBrainMs(run) / 1000,
  };
}

/** Times agree within 25 % or 2 s. */
function matches(outcome: Outcome, observed: Partial<Outcome>): boolean {
  return Object.entries(observed).every(([key, expected]) => {
    const actual = outcome[key as keyof Outcome];
    if (typeof expected !== 'number' || typeof actual !== 'number') return actual === expected;
    return Math.abs(actual - expected) <= Math.max(2, expected / 4);
  });
}

function rangeText(seconds: readonly number[]): string {
  const [min, max] = [Math.min(...seconds).toFixed(1), Math.max(...seconds).toFixed(1)];
  return min === max ? `${min} s` : `${min}–${max} s`;
}

function summary(runs: readonly RunDocument[], outcomes: readonly Outcome[]): string {
  const failovers = outcomes.flatMap(({ failoverS }) => failoverS ?? []);
  const secondMasters = outcomes.map(({ secondMasterS }) => secondMasterS).filter((seconds) => seconds >= 1);
  const counted: [string, number][] = [
    [`failover after ${rangeText(failovers)}`, failovers.length],
    ['no failover', outcomes.length - failovers.length],
    ['old keys lost', outcomes.filter(({ losesOldKeys }) => losesOldKeys).length],
    ['hook failed', outcomes.filter(({ hookFails }) => hookFails).length],
    [`second master for ${rangeText(secondMasters)}`, secondMasters.length],
    ['not one master at the end', runs.filter(({ clients }) => clients[0]!.lost === null).length],
  ];
  const downtimes = runs.map((run) => (writeDowntimeOf(run)?.ms ?? 0) / 1000);
  const parts = counted.flatMap(([text, count]) => (count === 0 ? [] : `${text} (${count})`));
  return [...parts, `write downtime ${rangeText(downtimes)}`].join(', ');
}

/** Returns false if an observed outcome does not occur. */
function reportChart(file: string, faults: readonly FaultName[], seeds: number): boolean {
  const base = parseScenario(
    JSON.stringify({
      deployment: resolve(file),
      kubernetes: { podStart: '3s', dnsCache: '0s' },
      clients: [
        { name: 'app', discover: 'sentinel', write: '100ms', timeout: '1s', from: `${WRITES_FROM_S}s` },
      ],
      duration: '120s',
    }),
    'charts.yaml',
  );
  const chart = basename(file).replace(/\.ya?ml$/, '');
  print(chart);
  const results = faults.map((fault) => {
    const names = { deployment: base.deployment, clients: [] };
    const timeline = FAULTS[fault](firstMaster(base.deployment)).map((entry) =>
      readInjectedEntry(entry, names, fault),
    );
    const prepared = prepareScenario({ ...base, timeline });
    const runs = Array.from({ length: seeds }, (_, index) => simulate(prepared, index + 1).document);
    const outcomes = runs.map(outcomeOf);
    print(`  ${fault}: ${summary(runs, outcomes)}`);
    const observed = OBSERVED[chart]?.[fault];
    if (observed === undefined) return true;
    const count = outcomes.filter((outcome) => matches(outcome, observed)).length;
    print(
      `    ${count > 0 ? 'met' : 'NOT MET'}: ${count} of ${seeds} seeds give ${JSON.stringify(observed)}`,
    );
    return count > 0;
  });
  return results.every(Boolean);
}

const { values, positionals } = parseArgs({
  options: { seeds: { type: 'string', default: '50' }, fault: { type: 'string', default: '' } },
  allowPositionals: true,
});
const faults = (Object.keys(FAULTS) as FaultName[]).filter((name) => name.startsWith(values.fault));
const seeds = Number(values.seeds);
if (positionals.length === 0 || faults.length === 0 || !Number.isInteger(seeds) || seeds < 1) {
  print(
    `Usage: tsx scripts/measure/charts.ts [--seeds N] [--fault ${Object.keys(FAULTS).join('|')}] FILE...`,
  );
  process.exit(2);
}
const areMet = positionals.map((file) => reportChart(file, faults, seeds));
process.exitCode = areMet.every(Boolean) ? 0 : 1;
