/** Adds to a listed variant the figures of each run, its typical runs, and the runs that end otherwise. */

import { lossPartsOf } from '../../../diagnosis/lossParts.ts';
import { type ReplayedRun, replay } from '../../../diagnosis/replay.ts';
import { clientsWithCountedLoss } from '../../../domain/metrics/countedLoss.ts';
import { quantile } from '../../../domain/metrics/quantile.ts';
import { writeDowntimeOf } from '../../../domain/metrics/writeOutage.ts';
import { rejectedCommandTexts } from '../../../domain/runResult/actions/rejectedCommands.ts';
import { formatList } from '../../../util/text/format.ts';
import { endingDifferencesOf, endingsUnlike, type RunEnding } from '../../../verdict/search/runEnding.ts';
import type { FaultVariant, FigurePart, RunFigure } from '../shared/faultAnswer.ts';
import type { FaultStudy } from '../shared/studyDefinition.ts';
import { commandOf } from './describeTrial.ts';
import { causeOfSeed } from './explainRuns.ts';
import type { Judged } from './searchRange.ts';
import type { Trial } from './trial.ts';

type UnseededFigure = Omit<RunFigure, 'seed'>;

/** An outage that has not ended, and an unknown loss, rank above every other. */
export function compareRuns(a: UnseededFigure, b: UnseededFigure): number {
  const rankOf = ({ value, isLowerBound }: UnseededFigure): number => Number(value === null || isLowerBound);
  return rankOf(a) - rankOf(b) || (a.value ?? 0) - (b.value ?? 0);
}

const medianOf = (runs: readonly RunFigure[]): RunFigure => quantile(runs.toSorted(compareRuns), 50)!;

function downtimePartsOf(run: ReplayedRun): FigurePart[] {
  return (run.breakdown()?.parts ?? [])
    .toSorted((a, b) => a.spans[0]![0] - b.spans[0]![0])
    .map(({ condition, text, ms }) => ({ condition, text, value: ms }));
}

function lossPartsIn({ prepared }: Trial, { seed, value }: RunFigure): FigurePart[] {
  if (!value) return [];
  return lossPartsOf(replay(prepared, seed)).map(({ text, count }) => ({ text, value: count }));
}

/** Looks at the run with the largest loss. */
function lossOnlyClientsOf({ prepared }: Trial, losses: readonly RunFigure[]): string[] {
  const worst = losses.toSorted(compareRuns).findLast(({ value }) => value);
  if (worst === undefined || !prepared.scenario.clients.some((each) => each.measuresLossOnly)) return [];
  return clientsWithCountedLoss(replay(prepared, worst.seed).document.clients)
    .filter(({ measuresLossOnly, lost }) => measuresLossOnly && lost?.count)
    .map(({ name }) => name);
}

/** A run like most others. One with a median figure can be an exception in another respect. */
function usualEndingOf(endings: readonly RunEnding[], medians: readonly RunFigure[]): RunEnding {
  const candidates = [
    ...endings.filter(({ seed }) => medians.some((each) => each.seed === seed)),
    ...endings,
  ];
  const majority = candidates.find((each) => endingsUnlike(each, endings).length <= endings.length / 2);
  return majority ?? candidates[0]!;
}

function otherEndingsIn(
  trial: Trial,
  study: FaultStudy,
  usual: RunEnding,
  endings: readonly RunEnding[],
): Pick<FaultVariant, 'otherEndings'> {
  const others = endingsUnlike(usual, endings);
  const [worst] = others;
  if (worst === undefined) return {};
  return {
    otherEndings: {
      count: others.length,
      seed: worst.seed,
      text: formatList(endingDifferencesOf(usual, worst)),
      cause: causeOfSeed(trial, study, worst.seed) ?? null,
      command: commandOf(trial, study, worst.seed),
    },
  };
}

/** The single faults of `test` are different incidents, so they have no typical run. */
export function withTypicalRuns({ trial, variant }: Judged, study: FaultStudy): FaultVariant {
  const endings = trial.results[0]!.outcomes.flatMap(({ ending }) => ending ?? []);
  if (endings.length === 0) return variant;
  const downtimes = endings.map(({ seed, downtimeMs, isOpen }) => ({
    seed,
    value: downtimeMs,
    isLowerBound: isOpen,
  }));
  const losses = endings.map(({ seed, lostWrites }) => ({ seed, value: lostWrites, isLowerBound: false }));
  const [downtime, loss] = [medianOf(downtimes), medianOf(losses)];
  const typical = replay(trial.prepared, downtime.seed);
  if (writeDowntimeOf(typical.document) === null) return variant;
  return {
    ...variant,
    figures: [
      { ...variant.figures[0]!, median: { ...downtime, parts: downtimePartsOf(typical) }, runs: downtimes },
      { ...variant.figures[1]!, median: { ...loss, parts: lossPartsIn(trial, loss) }, runs: losses },
    ],
    rejectedCommands: rejectedCommandTexts(typical.document.actions),
    lossOnlyClients: lossOnlyClientsOf(trial, losses),
    ...otherEndingsIn(trial, study, usualEndingOf(endings, [downtime, loss]), endings),
  };
}
