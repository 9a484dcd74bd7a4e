/** What happened in the run of a failed property, and why. */

import { diagnoseCause } from '../diagnosis/cause.ts';
import { causeText } from '../diagnosis/causeText.ts';
import { harmsOf } from '../diagnosis/harms.ts';
import { harmText } from '../diagnosis/harmText.ts';
import { type ReplayedRun, replayOf } from '../diagnosis/replay.ts';
import { clientsWithCountedLoss } from '../domain/metrics/countedLoss.ts';
import { noPromotionText } from '../domain/metrics/runMetrics.ts';
import { isRepair } from '../domain/runResult/actions/classifyActions.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { ArbitraryRun } from '../experiment/arbitraries/printableRun.ts';
import { Simulation } from '../simulation/run/simulation.ts';
import { summaryOf } from '../simulation/view/runSummary.ts';
import { escapeLine } from '../util/text/escapes.ts';
import { capitalizeWord, formatList, formatRoughTime, pluralize } from '../util/text/format.ts';
import { unequalSettingsOf, unequalSettingText } from './groupSettings.ts';
import { mastersText } from './mastersText.ts';
import { documentAfter, lostAfter, type SetUp, setUpOf } from './setUp.ts';

interface FailureScope {
  readonly setUp?: SetUp | null;
  /** Set if the property has failed for the state at the end of the run, and not for its figures. */
  readonly isOfMoment?: boolean;
}

/** Runs `simulation` to its end. */
function replayAfter(setUp: SetUp | null, simulation: Simulation, prepared: PreparedRun): ReplayedRun {
  simulation.runTo();
  const document = documentAfter(setUp, simulation);
  const run = replayOf(prepared, simulation, document);
  if (setUp === null) return run;
  const lost = clientsWithCountedLoss(document.clients).flatMap((client) =>
    lostAfter(setUp, simulation, document, client),
  );
  const repeat = (other: PreparedRun, seed: number): ReplayedRun => replayFrom(setUp.endMs, other, seed);
  return { ...run, repeat, lostWrites: () => lost.toSorted((a, b) => a.t - b.t) };
}

/** All that happens up to `setUpMs` is the set-up. */
function replayFrom(setUpMs: number, prepared: PreparedRun, seed: number): ReplayedRun {
  const simulation = new Simulation(prepared, seed);
  simulation.runTo(Math.floor(1000 * setUpMs));
  return replayAfter(setUpOf(simulation), simulation, prepared);
}

/** The run from its last fault or command on. Undefined if nothing that counts precedes that. */
function lastStepOf({ prepared, document }: ReplayedRun, setUp: SetUp | null): ReplayedRun | undefined {
  const steps = document.actions.filter((each) => !isRepair(each) && each.t > (setUp?.endMs ?? -Infinity));
  const stepMs = steps.at(-1)?.t ?? 0;
  if (stepMs <= 0 || steps[0]!.t === stepMs) return undefined;
  return replayFrom(stepMs - 0.0005, prepared, document.seed);
}

function unknownLossNote({ document }: ReplayedRun): string | undefined {
  if (!Number.isNaN(summaryOf(document).lostWrites)) return undefined;
  const masters = document.final.flatMap((view) =>
    'role' in view && view.role === 'master' ? view.node : [],
  );
  const state = masters.length === 0 ? 'none runs' : `the running masters are ${formatList(masters)}`;
  return `The figure lostWrites is NaN, because it needs exactly one master, and at the end ${state}`;
}

function downNodesNote({ document }: ReplayedRun, violation: string): string | undefined {
  const down = document.final.flatMap((view) => ('down' in view ? view.node : []));
  if (down.length === 0 || !/\bNaN\b/.test(violation)) return undefined;
  return `The figures of a node that is down are NaN. Down at the end: ${formatList(down)}`;
}

function describeRun(
  { prepared, seed }: ArbitraryRun,
  violation: string,
  { setUp = null, isOfMoment }: FailureScope,
): string[] {
  const simulation = new Simulation(prepared, seed);
  const setUpMs = setUp?.endMs;
  const run = { ...replayAfter(setUp, simulation, prepared), setUpMs };
  const { deployment } = prepared.scenario;
  const lastStep = isOfMoment ? lastStepOf(run, setUp) : undefined;
  const ofLastStep = lastStep && diagnoseCause({ ...lastStep, setUpMs });
  const cause = ofLastStep?.harm ? ofLastStep : diagnoseCause(run);
  const isEarlier = ofLastStep !== undefined && cause !== ofLastStep;
  const [harm] = harmsOf(run);
  const text = causeText(cause);
  const { failovers } = summaryOf(run.document);
  const since = setUp === null ? '' : `After the set-up, which ends at ${formatRoughTime(setUp.endMs)}, `;
  const cost = harmText(run.document, run.datasetKeys ?? 0, harm, run.evictedKeys()) ?? 'no client wrote';
  const rows = [
    [
      'Run',
      `${capitalizeWord(since + cost)}. ${failovers === 0 ? noPromotionText(run.document) : pluralize(failovers, 'failover')}`,
    ],
    [
      'State',
      isOfMoment
        ? `At ${formatRoughTime(run.document.durationMs)}, ${mastersText(simulation.cluster)}`
        : undefined,
    ],
    [isEarlier ? 'Earlier' : 'Cause', text && capitalizeWord(text)],
    ['Note', unknownLossNote(run)],
    ['Note', downNodesNote(run, violation)],
    ...unequalSettingsOf(deployment).map((name) => [
      'Note',
      `The nodes differ: ${unequalSettingText(deployment, name)}`,
    ]),
  ];
  return rows.flatMap(([label, text]) => (text === undefined ? [] : escapeLine(`${label}: ${text}.`)));
}

/** Simulates the run again. An error in that must not hide the violation, or keep the run from being saved. */
export function failedRunLines(failed: ArbitraryRun, violation: string, scope: FailureScope = {}): string[] {
  try {
    return describeRun(failed, violation, scope);
  } catch (error) {
    return [escapeLine(`Note: The run could not be explained: ${String(error)}`)];
  }
}
