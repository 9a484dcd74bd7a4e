/**
 * Long-running (nightly) property search on all cores: checks the catalogue on random clusters, on a
 * Compose project and on pods. Usage: `npm run properties -- --time 30m --seed 1`. On a violation,
 * saves the counterexample as a scenario in `--out` and exits with 1.
 */

import { setFlagsFromString } from 'node:v8';
import { Command, CommanderError } from 'commander';
import {
  integerParser,
  parseFirstSeed,
  parseRunCount,
  parseTimeLimitMs,
} from '../../src/cli/options/integerOptions.ts';
import { printText, printToStderr, startProgress, wantsColour } from '../../src/cli/printing.ts';
import { propertiesThatHold, propertyNamed } from '../../src/cli/testPlan.ts';
import { UsageError } from '../../src/cli/usageError.ts';
import { tuneV8ForManyRuns } from '../../src/cli/v8Flags.ts';
import { reportLines } from '../../src/commands/test/report/reportLayout.ts';
import { searchReport } from '../../src/commands/test/report/testReport.ts';
import { faultKindsFor } from '../../src/experiment/arbitraries/faultKinds.ts';
import { evaluateProperties } from '../../src/library/properties/evaluateProperties.ts';
import { prepare } from '../../src/load/prepare.ts';
import { EnvironmentError } from '../../src/util/environmentError.ts';
import { assertWritableFolder } from '../../src/util/files/folders.ts';
import { LIMITS } from '../../src/util/limits.ts';
import { formatMs, pluralize } from '../../src/util/text/format.ts';
import { createPaint } from '../../src/util/text/terminalColours.ts';
import { saveCounterexamples } from '../../src/verdict/search/saveCounterexamples.ts';
import { search } from '../../src/verdict/search/search.ts';
import type { SearchPlan } from '../../src/verdict/search/searchPlan.ts';

interface Options {
  readonly time?: number;
  readonly runs?: number;
  readonly seed: number;
  readonly workers?: number;
  readonly property: readonly string[];
  readonly out: string;
}

const LOG_INTERVAL_MS = 60_000;
const DEFAULT_TIME_MS = 60_000;
const MAX_FAULTS = 7;

/** With their shares of the runs and of the time. Null stands for random clusters, which have no containers. */
const TARGETS = [
  { path: null, share: 0.8 },
  { path: 'example:recommended', share: 0.1 },
  { path: 'example:kubernetes', share: 0.1 },
] as const;

function spaceOf(path: string | null): SearchPlan['space'] {
  if (path === null) return { kind: 'clusters' };
  const base = prepare(path);
  const kinds = faultKindsFor(base.scenario.deployment);
  return { kind: 'around', base, kinds, maxFaults: MAX_FAULTS, hasOwnClients: true };
}

const program = new Command('npm run properties --')
  .exitOverride()
  .description('Search random clusters, a Compose project and pods for a violated protocol property')
  .option(
    '--time <duration>',
    'start no new run after this time (default: 60s, unless --runs is given)',
    parseTimeLimitMs,
  )
  .option('--runs <n>', 'number of runs', parseRunCount)
  .option('--seed <n>', 'seed of the first run', parseFirstSeed, 1)
  .option('--workers <n>', 'worker processes (default: one per core)', integerParser(1, 256))
  .option(
    '--property <name>',
    'check only this property (repeatable)',
    (text, before) => [...before, text],
    [] as string[],
  )
  .option('--out <folder>', 'folder for counterexamples', '.');

async function searchTarget({ path, share }: (typeof TARGETS)[number], options: Options): Promise<number> {
  const { time, seed, workers, property, out } = options;
  const runs = options.runs && Math.ceil(share * options.runs);
  const selected = property.map((name) => propertyNamed(name));
  const plan: SearchPlan = {
    space: spaceOf(path),
    seed,
    questions: [],
    properties: selected.length > 0 ? selected : propertiesThatHold(),
    requirements: [],
  };
  assertWritableFolder(out, '--out');
  const controller = new AbortController();
  process.once('SIGINT', () => controller.abort());
  const output = {
    out: process.stdout,
    err: process.stderr,
    colour: wantsColour(process.stdout, true, process.env),
  };
  const totalMs = time ?? (runs === undefined ? DEFAULT_TIME_MS : null);
  const timeMs = totalMs && Math.ceil(share * totalMs);
  const bar = startProgress(output, runs ?? LIMITS.runs, timeMs);
  const startedAt = performance.now();
  let loggedAt = startedAt;
  const progress = (done: number, note: string) => {
    bar.update(done, note);
    const now = performance.now();
    // Without a terminal, log one progress line per minute.
    if (process.stderr.isTTY || now - loggedAt < LOG_INTERVAL_MS) return;
    loggedAt = now;
    printToStderr(
      output,
      `${formatMs(now - startedAt)}: ${pluralize(done, 'run')}${note === '' ? '' : `, ${note}`}`,
    );
  };
  const worker = new URL('../../dist/worker.js', import.meta.url);
  const searchOptions = {
    runs: runs ?? LIMITS.runs,
    timeMs,
    processes: workers ?? null,
    worker,
    evaluateProperties,
    progress,
  };
  const result = await search(plan, searchOptions, controller.signal).finally(bar.clear);
  const saved = saveCounterexamples(result.findings, plan, out);
  const next = ['npm', 'run', 'properties', '--', '--seed', String(seed + result.runs), '--time', '30m'];
  const context = { plan, next, maxLines: Number.POSITIVE_INFINITY, skipped: [] };
  printText(
    output,
    reportLines(searchReport({ ...context, summary: result, saved }, createPaint(output.colour))).join('\n'),
  );
  if (result.interrupted) return 130;
  return saved.length > 0 ? 1 : 0;
}

async function main(options: Options): Promise<number> {
  for (const target of TARGETS) {
    const status = await searchTarget(target, options);
    if (status !== 0) return status;
  }
  return 0;
}

tuneV8ForManyRuns();
// Each full collection discards optimised code. These clusters are small, so the heap may grow further between two.
setFlagsFromString('--heap-growing-percent=500');
try {
  process.exitCode = await main(program.parse().opts<Options>());
} catch (error) {
  if (error instanceof UsageError || error instanceof EnvironmentError) {
    printToStderr({ out: process.stdout, err: process.stderr, colour: false }, error.message);
    process.exitCode = 2;
  } else if (error instanceof CommanderError) process.exitCode = error.exitCode === 0 ? 0 : 2;
  else throw error;
}
