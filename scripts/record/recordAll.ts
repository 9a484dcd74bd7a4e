/**
 * Records a scenario several times, with some clusters in parallel, and writes each run result as soon as it
 * is complete.
 */
import { spawnSync } from 'node:child_process';
import { closeSync, openSync, writeSync } from 'node:fs';
import { UsageError } from '../../src/cli/usageError.ts';
import type { RunDocument } from '../../src/domain/runResult/runDocument.ts';
import type { Scenario } from '../../src/domain/scenario/scenario.ts';
import { loadScenarioOrDeployment } from '../../src/load/loadScenario.ts';
import type { RecordRequest } from './arguments.ts';
import { findProperty, isCounterexample, verdictsOn } from './counterexampleVerdict.ts';
import { hasLoopbackAddresses } from './loopbackNetwork.ts';
import { canCreateNamespaces } from './namespaceNetwork.ts';
import { missingEventText } from './recordedTimes.ts';
import { type RecordingContext, recordRun } from './recordRun.ts';
import { findBinaries, versionMismatch } from './redisBinaries.ts';
import { unrecordedSettings } from './toRunResult.ts';
import { assertRecordable } from './unrecordable.ts';

/** Returns the exit status. `log` receives progress lines. */
export async function recordAll(
  request: RecordRequest,
  log: (line: string) => void,
  interrupted: AbortSignal,
): Promise<number> {
  const scenario = readScenario(request.path);
  const verdictOn = isCounterexample(scenario)
    ? verdictsOn(scenario, await findProperty(scenario, request.properties))
    : null;
  if (verdictOn === null && request.properties !== null)
    throw new UsageError(
      `error: --properties needs a saved counterexample, and ${request.path} names no property`,
    );
  const programs = findBinaries(request.server, request.sentinel);
  const hasNamespaces = await canCreateNamespaces();
  assertRecordable(request.path, scenario, hasNamespaces);
  if (!hasNamespaces && !(await hasLoopbackAddresses())) {
    throw new UsageError(
      'error: recording needs network namespaces (root on Linux) or the loopback addresses 127.77.0.1 and above (Linux)',
    );
  }
  const isRealTime = requestRealTimePriority();
  const out = request.out === null ? 1 : openOutput(request.out);
  const context: RecordingContext = {
    scenario,
    programs,
    hasNamespaces,
    interrupted,
    log: (seed, text) => log(`seed ${seed}: ${text}`),
  };
  const networkKind = hasNamespaces ? 'network namespaces' : 'loopback addresses';
  const priority = isRealTime ? 'real-time priority' : 'no priority';
  log(
    `${programs.version}, ${scenario.name}, ${request.runs} x, ${request.parallel} side by side, ${networkKind}, ${priority}`,
  );
  const mismatch = versionMismatch(scenario.deployment, programs);
  if (mismatch !== null) log(mismatch);
  for (const text of unrecordedSettings(scenario)) log(`warning: ${text}`);
  let allPassed = true;
  try {
    await runInBatches(request, async (seed, slot) => {
      const document = await recordRun(context, seed, slot);
      writeSync(out, `${JSON.stringify(document)}\n`);
      for (const text of failedExpectations(document)) {
        allPassed = false;
        log(`seed ${seed}: ✗ ${text}`);
      }
      log(`seed ${seed}: recorded, ${document.events.length} events`);
      const verdict = verdictOn?.(document);
      if (verdict === undefined) {
        const missing = missingEventText(scenario, document);
        if (missing !== null) log(`seed ${seed}: warning: ${missing}`);
        return;
      }
      if (verdict.answer === 'SAME FAILURE') allPassed = false;
      // A verdict is a result, so --quiet keeps it.
      process.stderr.write(`seed ${seed}: ${verdict.answer}: ${verdict.reason}\n`);
    });
  } finally {
    if (request.out !== null) closeSync(out);
  }
  return allPassed ? 0 : 1;
}

/**
 * Requests real-time priority, so that other load on the machine does not distort the recording; child
 * processes inherit it. Niceness is not enough: with Linux autogrouping it only applies within a session.
 * Returns true on success.
 */
export function requestRealTimePriority(): boolean {
  const { status } = spawnSync('chrt', ['--rr', '--pid', '1', String(process.pid)]);
  return status === 0;
}

function readScenario(path: string): Scenario {
  const loaded = loadScenarioOrDeployment(path);
  if (loaded.kind === 'scenario') return loaded.scenario;
  throw new UsageError(
    `error: ${path} is a deployment: write a scenario file with \`deployment: ${path}\`, a timeline and clients`,
  );
}

function openOutput(path: string): number {
  try {
    return openSync(path, 'w');
  } catch (error) {
    throw new UsageError(`error: cannot write --out ${path}: ${(error as Error).message}`);
  }
}

/**
 * Runs the seeds in batches of `parallel`. All clusters of a batch start together, because a starting cluster
 * takes CPU time from those being recorded. No further batch starts after a failure.
 */
async function runInBatches(
  { runs, parallel, seed }: RecordRequest,
  record: (seed: number, slot: number) => Promise<void>,
): Promise<void> {
  for (let done = 0; done < runs; done += parallel) {
    const batch = Array.from({ length: Math.min(parallel, runs - done) }, (_, slot) =>
      record(seed + done + slot, slot),
    );
    const outcomes = await Promise.allSettled(batch);
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }
}

function failedExpectations({ expectations }: RunDocument): string[] {
  return expectations.filter(({ held }) => !held).map(({ expect, observed }) => `${expect}: ${observed}`);
}
