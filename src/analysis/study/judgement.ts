/** Whether a variant keeps to a requirement, as far as the runs so far can tell. */
import { quantile, quantileBounds } from '../../domain/metrics/quantile.ts';
import { limitOf } from '../../experiment/requirements/requirements.ts';
import type { YearFigure } from '../../experiment/runner/outcome.ts';
import type { Estimate, RequirementVerdict } from './answer.ts';
import type { Measure, Sample } from './sample.ts';
import type { StudyRequirement } from './study.ts';

export interface Judgement {
  readonly verdict: RequirementVerdict;
  readonly observed: Estimate | null;
}

const DOUBT = 0.05;
/** What every run has to keep to is taken for kept after so many. */
const ENOUGH = 100;

/** What each kind of requirement limits. */
export const LIMITED: Readonly<Record<string, YearFigure>> = {
  downtime: 'withoutWrites',
  lostWrites: 'lost',
  failovers: 'needless',
};

function verdictOn({ low, high }: Estimate, limit: number): RequirementVerdict {
  if (high !== null && high <= limit) return 'met';
  return low > limit ? 'missed' : 'open';
}

/** Of each crash; a failover that did not come took for ever. */
function valuesOf({ expectation }: StudyRequirement, sample: Sample): readonly number[] {
  if (expectation.kind === 'downtime') return sample.downtimes;
  if (expectation.kind === 'lostWrites') return sample.losses;
  return sample.failovers.map((ms) => ms ?? Number.MAX_VALUE);
}

/** The quantile of some values with its bounds; the greatest value stands for a bound that so few cannot give. */
export function quantileEstimate(values: readonly number[], percent: number): Estimate | null {
  const ascending = [...values].sort((a, b) => a - b);
  const value = quantile(ascending, percent);
  if (value === undefined) return null;
  const { low, high } = quantileBounds(ascending, percent, DOUBT);
  return { value, low: low ?? ascending[0]!, high };
}

/** `deaths`: what came of the master's; `yearly` tells a figure of a year. */
export function judge(
  requirement: StudyRequirement,
  deaths: Sample | null,
  yearly: (measure: Measure) => Estimate,
): Judgement {
  const { expectation, percentile, isYearly } = requirement;
  const limit = limitOf(expectation)!;
  if (isYearly) {
    const observed = yearly(LIMITED[expectation.kind]!);
    return { observed, verdict: verdictOn(observed, limit) };
  }
  const values = deaths === null ? [] : valuesOf(requirement, deaths);
  const observed = quantileEstimate(values, percentile ?? 100);
  if (observed === null) return { verdict: 'open', observed };
  if (percentile !== null) return { verdict: verdictOn(observed, limit), observed };
  const isKept = observed.value <= limit;
  return { verdict: isKept ? (values.length < ENOUGH ? 'open' : 'met') : 'missed', observed };
}
