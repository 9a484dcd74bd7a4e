/** Reports and saves a failed run: the smallest of `forAllFaults`, or one of a property. */

import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { type OtherSeeds, otherSeedsText } from '../../../../experiment/shrinking/otherSeeds.ts';
import { makeRunFolder } from '../../../../input/scenarioWriter/runFolder.ts';
import type { CoveredRun } from '../../../../library/coverage.ts';
import { shortMessage } from '../../../../library/shortMessage.ts';
import type { ApplicationRun } from '../../../../library/startedRuns.ts';
import { EnvironmentError } from '../../../../util/environmentError.ts';
import { writeFile } from '../../../../util/files/writeFiles.ts';
import { LIMITS } from '../../../../util/limits.ts';
import { lazy } from '../../../../util/memoize.ts';
import { readText } from '../../../../util/parsing/readFiles.ts';
import { formatMs, pluralize } from '../../../../util/text/format.ts';
import { sentinelsimCommand } from '../../../../util/text/shellCommand.ts';
import type { RunningTest } from '../runtime/context.ts';
import { type TestResult, testResultOf } from '../testResult.ts';
import { testSummaryOf } from '../testSummary.ts';
import { CounterexampleError, type Replay } from './counterexampleError.ts';
import { literal } from './literal.ts';
import { explainCluster, runAccountLines } from './runAccount.ts';
import { shownTimeline } from './shownTimeline.ts';

export interface FailedRun {
  readonly run: RunningTest;
  readonly error: unknown;
  readonly replay: Replay;
}

export interface Search {
  readonly seed: number;
  /** The number of the first failing run; 0 for the run without faults. */
  readonly failedRun: number;
  readonly shrinkRuns: number;
  readonly folder: string;
  readonly otherSeeds?: OtherSeeds;
}

const indent = (lines: readonly string[]) => lines.map((line) => `  ${line}`.trimEnd());

function shownReplay({ simulation }: RunningTest, replay: Replay): Replay {
  return { ...replay, timeline: shownTimeline(replay.timeline, simulation) };
}

/** The file has no scenario to simulate again, because the run cannot be repeated without the code under test. */
function write(result: TestResult, replay: Replay, folder: string): { file: string | null; lines: string[] } {
  const json = JSON.stringify({ ...result, replay });
  const stem = join(folder, `failed-run-${createHash('sha256').update(json).digest('hex').slice(0, 8)}`);
  const isEdited = (path: string) => {
    const opened = readText(path, LIMITS.resultFileBytes);
    return 'text' in opened && opened.text !== `${json}\n`;
  };
  let file = `${stem}.json`;
  for (let number = 2; isEdited(file); number++) file = `${stem}-${number}.json`;
  try {
    makeRunFolder(folder);
    writeFile(file, `${json}\n`);
    const lab = `Open it: npx ${sentinelsimCommand('lab', [file])}`;
    return { file, lines: [lab, `All steps: npx ${sentinelsimCommand('explain', [file, '--verbose'])}`] };
  } catch (error) {
    if (!(error instanceof EnvironmentError)) throw error;
    return { file: null, lines: [`The run was not saved: ${error.message}`] };
  }
}

export function coveredRunOf(run: RunningTest): CoveredRun {
  const document = run.simulation.document();
  const explain = () => explainCluster(run, document);
  return { document, fromMs: 0, reached: testSummaryOf(run).reached, explain };
}

/** The run as `assertAsyncProperty` counts, reports and saves it. */
export function applicationRunOf(run: RunningTest, replay: Replay): ApplicationRun {
  const result = lazy(() => testResultOf(run));
  return {
    scenario: run.simulation.cluster.scenario,
    isOver: () => run.isOver,
    coverage: () => coveredRunOf(run),
    accountLines: () => [
      `The run with seed ${replay.seed} ends at ${formatMs(result().durationMs)}.`,
      ...runAccountLines(run, result()),
      '',
    ],
    save: (folder) => write(result(), shownReplay(run, replay), folder).lines.join('\n'),
  };
}

/** The message does not repeat that of its cause, which test runners print, and which may hold a secret. */
export function counterexampleError({ run, error, replay }: FailedRun, search: Search): CounterexampleError {
  const result = testResultOf(run);
  const shown = shownReplay(run, replay);
  const saved = write(result, shown, search.folder);
  const verdict =
    search.failedRun === 0
      ? [`The test fails without any fault (seed ${replay.seed}).`]
      : [
          `Run ${search.failedRun} of the search with seed ${search.seed} failed. The smallest timeline found in ${pluralize(search.shrinkRuns, 'further run')} (seed ${replay.seed}):`,
          ...indent(shown.timeline.map(literal)),
        ];
  const parts = [
    verdict,
    [
      `It fails at ${formatMs(result.durationMs)} with the error below.`,
      ...(search.otherSeeds ? [`It ${otherSeedsText(search.otherSeeds)}.`] : []),
      '',
      ...(search.failedRun === 0 ? [] : [...runAccountLines(run, result), '']),
    ],
    [`Replay it: withCluster(target, ${literal(shown)}, body)`, ...saved.lines],
  ];
  return new CounterexampleError(
    shortMessage(parts.map((lines) => lines.join('\n'))),
    error,
    replay,
    saved.file,
  );
}
