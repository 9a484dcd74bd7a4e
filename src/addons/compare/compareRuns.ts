/** Compares recorded runs with simulated runs, measure by measure. */
import { checkStatusOf, decideVerdict, type Verdict } from '../../domain/verdict/verdict.ts';
import { type Agreement, evaluateAgreement, type MeasureSample, type MeasureUnit } from './agreement.ts';
import { type MeasureSubject, measureId, measuresOf, recordableEventFilter } from './measures.ts';
import type { RunObservations } from './observedRun.ts';

export interface ComparedMeasure {
  readonly subject: MeasureSubject;
  readonly part: string;
  readonly unit: MeasureUnit;
  readonly recorded: MeasureSample;
  readonly simulated: MeasureSample;
  readonly agreement: Agreement;
}

/**
 * Default share of measures that must agree. It is below 1 because one test in a hundred rejects by chance.
 */
export const MIN_AGREEING_SHARE = 0.97;

/** Returns the share of measures that agree, from 0 to 1; 1 if there are no measures. */
export function agreeingShare(measures: readonly ComparedMeasure[]): number {
  const agreeing = measures.filter(({ agreement }) => agreement.agrees).length;
  return measures.length === 0 ? 1 : agreeing / measures.length;
}

/** Passes if at least `leastPercent` percent of the measures agree. */
export function comparisonVerdictOf(measures: readonly ComparedMeasure[], leastPercent: number): Verdict {
  const isMet = measures.length === 0 ? null : agreeingShare(measures) >= leastPercent / 100;
  return decideVerdict([{ status: checkStatusOf(isMet) }], []);
}

/**
 * The measures that are the time of a first or last occurrence. If no recording has such a time, it is
 * skipped and only the count is compared.
 */
const TIME_PARTS: ReadonlySet<string> = new Set(['first', 'last']);

/** Compares every measure that occurs in any recorded or simulated run, in the order of the recordings. */
export function compareRuns(
  recordings: readonly RunObservations[],
  simulations: readonly RunObservations[],
): ComparedMeasure[] {
  const isRecordable = recordableEventFilter(recordings);
  const recorded = collectMeasures(recordings, isRecordable);
  const simulated = collectMeasures(simulations, isRecordable);
  return [...new Map([...recorded, ...simulated])].flatMap(([key, { subject, part, unit }]) => {
    if (TIME_PARTS.has(part) && !recorded.has(key)) return [];
    const recordedSample = { values: recorded.get(key)?.values ?? [], runs: recordings.length };
    const simulatedSample = { values: simulated.get(key)?.values ?? [], runs: simulations.length };
    const agreement = evaluateAgreement(unit, recordedSample, simulatedSample);
    return [{ subject, part, unit, recorded: recordedSample, simulated: simulatedSample, agreement }];
  });
}

interface MeasureValues {
  readonly subject: MeasureSubject;
  readonly part: string;
  readonly unit: MeasureUnit;
  readonly values: number[];
}

function collectMeasures(
  runs: readonly RunObservations[],
  isRecordable: (event: string) => boolean,
): Map<string, MeasureValues> {
  const collected = new Map<string, MeasureValues>();
  for (const run of runs) {
    const filteredRun = { ...run, events: run.events.filter(({ event }) => isRecordable(event)) };
    for (const { subject, part, unit, value } of measuresOf(filteredRun)) {
      const key = measureId({ subject, part });
      const existing = collected.get(key);
      if (existing === undefined) collected.set(key, { subject, part, unit, values: [value] });
      else existing.values.push(value);
    }
  }
  return collected;
}
