/** What happened in the run of a failed property, and why. */

import { causeOf, causeText } from '../analysis/diagnosis/cause.ts';
import { harmText } from '../analysis/diagnosis/harmText.ts';
import { type Replay, replayOf } from '../analysis/diagnosis/replay.ts';
import { clientsWithCountedLoss } from '../domain/metrics/countedLoss.ts';
import type { ArbitraryRun } from '../experiment/arbitraries/printableRun.ts';
import { Simulation } from '../simulation/run/simulation.ts';
import { escapeLine } from '../util/text/escapes.ts';
import { capitalizeWord, formatList, formatRoughTime, pluralize } from '../util/text/format.ts';
import { maskKnownPasswords } from '../util/text/knownPasswords.ts';
import { unequalSettingsOf, unequalSettingText } from './groupSettings.ts';
import { summaryOf } from './runSummary.ts';
import { documentAfter, lostAfter, type SetUp } from './setUp.ts';

function replayAfter(setUp: SetUp | null, { prepared, seed }: ArbitraryRun): Replay {
  const simulation = new Simulation(prepared, seed);
  simulation.runTo();
  if (setUp === null) return replayOf(prepared, simulation, simulation.document());
  const document = documentAfter(setUp, simulation);
  const run = replayOf(prepared, simulation, document);
  const lost = clientsWithCountedLoss(document.clients).flatMap((client) =>
    lostAfter(setUp, simulation, document, client),
  );
  return { ...run, lostWrites: () => lost.toSorted((a, b) => a.t - b.t) };
}

function unknownLossNote({ document }: Replay): string | undefined {
  if (!Number.isNaN(summaryOf(document).lostWrites)) return undefined;
  const masters = document.final.flatMap((view) =>
    'role' in view && view.role === 'master' ? view.node : [],
  );
  const state = masters.length === 0 ? 'none runs' : `the running masters are ${formatList(masters)}`;
  return `The figure lostWrites is NaN, because it needs exactly one master, and at the end ${state}`;
}

function downNodesNote({ document }: Replay, violation: string): string | undefined {
  const down = document.final.flatMap((view) => ('down' in view ? view.node : []));
  if (down.length === 0 || !/\bNaN\b/.test(violation)) return undefined;
  return `The figures of a node that is down are NaN. Down at the end: ${formatList(down)}`;
}

function describeRun(failed: ArbitraryRun, violation: string, setUp: SetUp | null): string[] {
  const run = replayAfter(setUp, failed);
  const { deployment } = failed.prepared.scenario;
  const cause = causeOf(run);
  const { harm, also } = cause;
  const text = causeText(cause);
  const { failovers } = summaryOf(run.document);
  const since = setUp === null ? '' : `After the set-up, which ends at ${formatRoughTime(setUp.endMs)}, `;
  const cost = harmText(run.document, run.datasetKeys ?? 0, harm, run.evictedKeys()) ?? 'no client wrote';
  const rows = [
    [
      'Run',
      `${capitalizeWord(since + cost)}. ${failovers === 0 ? 'No failover' : pluralize(failovers, 'failover')}`,
    ],
    ['Cause', text && capitalizeWord(text)],
    ['Also', also?.isMinor === false ? capitalizeWord(also.text) : undefined],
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
export function failedRunLines(
  failed: ArbitraryRun,
  violation: string,
  setUp: SetUp | null = null,
): string[] {
  try {
    return describeRun(failed, violation, setUp);
  } catch (error) {
    return [escapeLine(maskKnownPasswords(`Note: The run could not be explained: ${String(error)}`))];
  }
}
