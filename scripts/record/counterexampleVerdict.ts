/** Says whether a recording shows the failure of a saved counterexample. */

import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Property } from '../../properties/definition/property.ts';
import { catalogue } from '../../properties/subjects/catalogue.ts';
import { UsageError } from '../../src/cli/usageError.ts';
import { countResyncs } from '../../src/domain/metrics/resyncs.ts';
import type { RunDocument } from '../../src/domain/runResult/runDocument.ts';
import { prepareScenario } from '../../src/domain/scenario/preparedRun.ts';
import type { Scenario } from '../../src/domain/scenario/scenario.ts';
import { judgeExpectation } from '../../src/simulation/run/evaluateExpectations.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { withEventTimes } from '../../src/simulation/run/simulation.ts';
import { summaryOf } from '../../src/simulation/view/runSummary.ts';
import { formatMs } from '../../src/util/text/format.ts';
import { missingEventText, withRecordedTimes } from './recordedTimes.ts';
import { replayCheck } from './replayCheck.ts';

export interface RecordingVerdict {
  readonly answer: 'SAME FAILURE' | 'NOT REPRODUCED' | 'CANNOT TELL';
  readonly reason: string;
}

/** A run result, and the scenario with the times at which its entries acted in that run. */
interface TimedRun {
  readonly document: RunDocument;
  readonly scenario: Scenario;
}

export const isCounterexample = ({ property, name }: Scenario): boolean =>
  property !== undefined || name.startsWith('counterexample');

/** The property that the scenario violates: a built-in one, or one that the module exports, alone or in a list. */
export async function findProperty(
  { property: name }: Scenario,
  module: string | null,
): Promise<Property | undefined> {
  if (module === null) return catalogue.find((each) => each.name === name);
  const exported: object = await import(pathToFileURL(resolve(module)).href).catch((error: Error) => {
    throw new UsageError(`error: cannot load --properties ${module}: ${error.message}`);
  });
  const found = Object.values(exported)
    .flat()
    .find((each) => each?.name === name && 'begin' in each);
  if (found !== undefined) return found;
  throw new UsageError(
    `error: ${module} exports no property with the name that the scenario has under "property"`,
  );
}

/** Null if the simulated run meets the expectations, so that they do not state its failure. */
function byExpectations(simulated: TimedRun, real: TimedRun): RecordingVerdict | null {
  const results = real.scenario.expect
    .filter((each) => !judgeExpectation(each, simulated.document, simulated.scenario).held)
    .map((each) => ({ text: each.text, ...judgeExpectation(each, real.document, real.scenario) }));
  if (results.length === 0) return null;
  const known = results.filter(({ needs }) => needs === undefined);
  const failed = known.filter(({ held }) => !held);
  const reason = (failed.length > 0 ? failed : results)
    .map(({ text, observed }) => `expected ${text}, observed ${observed}`)
    .join('; ');
  if (failed.length > 0) return { answer: 'SAME FAILURE', reason };
  return { answer: known.length === results.length ? 'NOT REPRODUCED' : 'CANNOT TELL', reason };
}

function byProperty(property: Property, simulated: TimedRun, real: TimedRun): RecordingVerdict {
  const replay = ({ scenario, document }: TimedRun) =>
    replayCheck(property, prepareScenario(scenario), document);
  const verdict = replay(simulated)?.violation ? replay(real) : null;
  const { text } = comparisonOf(simulated.document, real.document);
  if (verdict === null)
    return {
      answer: 'CANNOT TELL',
      reason: `logs and clients do not show what ${property.name} checks. ${text}`,
    };
  return verdict.violation === null
    ? {
        answer: 'NOT REPRODUCED',
        reason: `${property.name} ${verdict.witnessed ? 'holds' : 'was not exercised'}. ${text}`,
      }
    : { answer: 'SAME FAILURE', reason: `${property.name} is violated: ${verdict.violation}` };
}

/** Figures that vary with the timing agree if the real one is within this factor of the simulated one. */
const TOLERANCE_FACTOR = 2;

function figuresOf(run: RunDocument) {
  const { failovers, elections, lostWrites, downtimeMs } = summaryOf(run);
  const count = (name: string, value: number) => ({ name, value, text: String(value), factor: 1 });
  const downtime = Number.isFinite(downtimeMs) ? formatMs(downtimeMs) : 'not ended';
  return [
    count('failovers', failovers),
    count('elections won', elections),
    count('full resyncs', countResyncs(run).full),
    count('entries into TILT', run.events.filter(({ event }) => event === '+tilt').length),
    {
      name: 'lost writes',
      value: lostWrites,
      text: Number.isNaN(lostWrites) ? 'unknown' : String(lostWrites),
      factor: TOLERANCE_FACTOR,
    },
    ...(run.clients.length === 0
      ? []
      : [{ name: 'write downtime', value: downtimeMs, text: downtime, factor: TOLERANCE_FACTOR }]),
  ];
}

function comparisonOf(simulated: RunDocument, real: RunDocument) {
  const realFigures = figuresOf(real);
  const pairs = figuresOf(simulated).map(({ name, value, text, factor }, index) => {
    const other = realFigures[index]!;
    return {
      text: `${name} ${other.text} / ${text}`,
      isVisible: value !== 0,
      isMissing: other.value < value && (other.value === 0 || name === 'failovers'),
      agrees:
        Object.is(other.value, value) || (other.value <= value * factor && value <= other.value * factor),
    };
  });
  return { pairs, text: `Real / simulated: ${pairs.map(({ text }) => text).join(', ')}.` };
}

/** Without the check, only the outcomes can be compared. */
function byOutcome(simulated: RunDocument, real: RunDocument): RecordingVerdict {
  const { pairs, text } = comparisonOf(simulated, real);
  const verdict = (answer: RecordingVerdict['answer'], finding: string) => ({
    answer,
    reason: `${finding} ${text} The check itself was not evaluated; --properties loads it.`,
  });
  if (!pairs.some(({ isVisible }) => isVisible))
    return verdict('CANNOT TELL', 'the failure does not show in the outcome.');
  if (pairs.every(({ agrees }) => agrees))
    return verdict('SAME FAILURE', 'the outcome is that of the failing run.');
  return pairs.some(({ isMissing }) => isMissing)
    ? verdict('NOT REPRODUCED', 'a part of the failing run did not happen.')
    : verdict('CANNOT TELL', 'the outcomes differ, perhaps not in what the check asks.');
}

/** Returns the function that judges each recording of the counterexample. */
export function verdictsOn(
  scenario: Scenario,
  property: Property | undefined,
): (real: RunDocument) => RecordingVerdict {
  const seed = scenario.seed ?? 1;
  const timed = withEventTimes(prepareScenario(scenario), seed);
  const simulated = {
    document: simulate(prepareScenario(scenario), seed).document,
    scenario: timed.scenario,
  };
  return (document) => {
    const real = { document, scenario: withRecordedTimes(scenario, document) };
    const { answer, reason } =
      byExpectations(simulated, real) ??
      (property === undefined
        ? byOutcome(simulated.document, document)
        : byProperty(property, simulated, real));
    const missing = missingEventText(scenario, document);
    return { answer, reason: missing === null ? reason : `${missing}; ${reason}` };
  };
}
