/** Runs logs through the import and the diagnosis, as `sentinelsim explain` does. */

import { explainLogs } from '../../../../../src/addons/incidents/analysis/diagnose.ts';
import { importWithOptions } from '../../../../../src/addons/incidents/import/importWithOptions.ts';
import { nodeLogOf } from '../../../../../src/addons/runbooks/console/nodeLog.ts';
import type { PreparedRun } from '../../../../../src/domain/scenario/preparedRun.ts';
import { explainableRun, runDocumentSchema } from '../../../../../src/input/runResults/explainableRun.ts';
import { Simulation } from '../../../../../src/simulation/run/simulation.ts';

export type Logs = Readonly<Record<string, string>>;

export function causeFindingsOf(logs: Logs, names: Readonly<Record<string, string>> = {}) {
  const files = Object.entries(logs).map(([node, text]) => ({ path: `${node}.log`, text }));
  const { document } = importWithOptions(files, { name: new Map(Object.entries(names)) }).imported;
  return explainLogs(explainableRun(runDocumentSchema.parse(document))).findings.filter(
    ({ kind }) => kind === 'cause',
  );
}

/** The causes of each finding. Candidates are joined with `|`. */
export function causesIn(logs: Logs, names: Readonly<Record<string, string>> = {}): string[] {
  return causeFindingsOf(logs, names).map(({ causes }) => causes!.join('|'));
}

export function simulateWithLogs(prepared: PreparedRun, seed: number) {
  const simulation = new Simulation(prepared, seed, { literalTicks: false, keepsLogs: true });
  simulation.runTo(prepared.scenario.durationUs);
  const { redis, sentinels } = prepared.scenario.deployment;
  const logs = [...redis, ...sentinels].map(({ name }) => [name, nodeLogOf(simulation, name).join('\n')]);
  return { document: simulation.document(), logs: Object.fromEntries(logs) as Logs };
}
