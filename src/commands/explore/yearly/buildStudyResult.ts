/** Builds the result of a study ({@link Answer}) from its statistics. */

import { sumBy } from 'es-toolkit';
import { quantile } from '../../../domain/metrics/quantile.ts';
import { isTimeThreshold, thresholdNamed } from '../../../domain/scenario/thresholdTable.ts';
import { describeDistribution } from '../../../experiment/faults/durationDistributions.ts';
import { NO_DURATION } from '../../../experiment/faults/podRates.ts';
import type { YearlyFault } from '../../../experiment/faults/yearlyRates.ts';
import { limitOf } from '../../../experiment/requirements/evaluateRequirement.ts';
import type { YearFigure } from '../../../experiment/runner/outcome.ts';
import { clausesText } from '../../../util/text/clauses.ts';
import { VERSION } from '../../../util/version.ts';
import { cellOf, titleOf } from '../shared/settingValues.ts';
import type {
  Answer,
  Estimate,
  FaultShare,
  Outages,
  StudyFault,
  StudyRequirement,
  VariantAnswer,
  WorstRun,
  YearFigureDescription,
  YearFigures,
} from '../shared/studyResult.ts';
import { comparedVariantsOf } from './comparedTargets.ts';
import { quantileEstimate } from './evaluateRequirement.ts';
import { yearlyRate } from './faultCases.ts';
import { YEAR_FIGURES } from './sample.ts';
import { runCountOf, type SampledVariant, type StudyStatistics } from './statistics.ts';
import { studyVerdictOf } from './studyVerdict.ts';
import { summarizeStudy } from './summary.ts';

/**
 * The yearly figures that reports can show. Only four fit on a page, so `withoutReplicas` is shown instead of
 * `twoMasters` if clients read from replicas.
 */
export const FIGURE_DESCRIPTIONS: readonly YearFigureDescription[] = [
  {
    name: 'withoutWrites',
    label: 'write downtime',
    unit: 'ms',
    meaning: 'time in which the application cannot write',
  },
  {
    name: 'needless',
    label: 'false failovers',
    unit: 'count',
    meaning: 'failovers of a master that was only paused',
  },
  {
    name: 'lost',
    label: 'lost writes',
    unit: 'count',
    meaning: 'acknowledged writes that the final master does not have',
  },
  {
    name: 'twoMasters',
    label: 'split brain',
    unit: 'ms',
    meaning: 'time in which two masters accept writes',
  },
  {
    name: 'withoutReplicas',
    label: 'read downtime',
    unit: 'ms',
    meaning: 'time in which every replica is down, partitioned or loading its data',
  },
];

/** Number of quantile steps used to plot a distribution. */
const QUANTILE_STEPS = 200;

const SCOPE_LABELS: Readonly<Record<YearlyFault['per'], string>> = {
  server: 'server',
  master: 'master',
  machine: 'machine',
  pair: 'pair of machines',
  cluster: 'cluster',
};

type Estimator = (figure: YearFigure) => Estimate;

function estimateFigures(estimate: Estimator): YearFigures {
  return Object.fromEntries(YEAR_FIGURES.map((figure) => [figure, estimate(figure)])) as YearFigures;
}

function outagesOf(stats: StudyStatistics, candidate: SampledVariant): Outages | null {
  const downtimes = stats.crashSample(candidate)?.downtimes ?? [];
  const [median, p99] = [quantileEstimate(downtimes, 50), quantileEstimate(downtimes, 99)];
  if (median === null || p99 === null) return null;
  const ascending = [...downtimes].sort((a, b) => a - b);
  const percents = Array.from({ length: QUANTILE_STEPS + 1 }, (_, index) => (100 * index) / QUANTILE_STEPS);
  const ms =
    ascending.length <= QUANTILE_STEPS + 1
      ? ascending
      : percents.map((percent) => quantile(ascending, percent)!);
  return { runs: ascending.length, ms, median, p99 };
}

function sharesOf(stats: StudyStatistics, candidate: SampledVariant): FaultShare[] {
  return stats.study.faults.map(({ name }) => ({
    fault: name,
    runs: sumBy(stats.faultCases, (faultCase, index) =>
      faultCase.name === name ? (candidate.samples[index]?.runs ?? 0) : 0,
    ),
    year: estimateFigures((figure) =>
      stats.yearly(candidate, figure, (faultCase) => faultCase.name === name),
    ),
  }));
}

function describeFault(stats: StudyStatistics, fault: YearlyFault): StudyFault {
  const { name, label = name, about, per, perYear, length, source, basis, isApart = false } = fault;
  const current = stats.current ?? stats.candidates[0]!;
  const inAll = sumBy(stats.faultCases, (faultCase) =>
    faultCase.name === name ? yearlyRate(faultCase, [fault], current.variant) : 0,
  );
  return {
    name,
    label,
    about,
    perYear,
    per: fault.hitsSite ? 'site' : SCOPE_LABELS[per],
    inAll,
    length: length === NO_DURATION ? 'until Kubernetes repairs it' : describeDistribution(length),
    source,
    basis,
    isApart,
  };
}

export interface AnswerContext {
  readonly end: Answer['end'];
  readonly knownFailures?: Answer['knownFailures'];
  /** Returns the worst run of a variant. Null if there is none, or the study is still running. */
  worstRunOf(candidate: SampledVariant): WorstRun | null;
}

export function buildStudyResult(
  stats: StudyStatistics,
  { end, worstRunOf, knownFailures }: AnswerContext,
): Answer {
  const { study, candidates } = stats;
  const { best } = stats;
  const reference = (study.isComparison ? null : best) ?? stats.current ?? candidates[0]!;
  const requirements = study.requirements.map(
    ({ text, isYearly, expectation }): StudyRequirement => ({
      text,
      about: isYearly ? 'per year' : 'after a master crash',
      limit: limitOf(expectation)!,
      unit: isTimeThreshold(expectation.kind) ? 'ms' : 'count',
      limits: thresholdNamed(expectation.kind)!.study.perYear ?? 'failover',
      isYearly,
    }),
  );
  const compared = comparedVariantsOf(stats);
  const variants = candidates.map((candidate): VariantAnswer => {
    const { variant } = candidate;
    const { name, label, settings, isCurrent } = variant;
    return {
      name,
      title: titleOf(variant, study.varied),
      label,
      values: study.varied.map((setting) => cellOf(variant, setting)),
      settings,
      isCurrent,
      isRecommended: candidate === best,
      ...(compared.includes(candidate) && { isComparedTarget: true }),
      ...(candidate.test?.failure && { testFailure: clausesText(candidate.test.failure) }),
      ...(candidate.test?.isShared && { sharesTestFailure: true }),
      versusCurrent: stats.comparison(candidate),
      runs: runCountOf(candidate),
      year: estimateFigures((figure) => stats.yearly(candidate, figure)),
      price: stats.yearly(candidate, 'price'),
      difference:
        candidate === reference
          ? null
          : estimateFigures((figure) => stats.difference(candidate, reference, figure)),
      shares: sharesOf(stats, candidate),
      crash: outagesOf(stats, candidate),
      ...(candidate.singleFaults && { singleFaults: candidate.singleFaults }),
      requirements: stats
        .requirementResults(candidate)
        .map((result, index) => ({ text: requirements[index]!.text, ...result })),
      worst: worstRunOf(candidate),
      emptied: stats.yearly(candidate, 'emptied'),
      stuck: candidate.samples.reduce((sum, sample) => sum + (sample?.stuckRuns ?? 0), 0),
    };
  });
  return {
    schema: 'sentinelsim/study/1',
    source: `sentinelsim ${VERSION}`,
    question: study.question,
    deployment: study.deployment,
    ...summarizeStudy(stats, best, end),
    recommended: best?.variant.name ?? null,
    reference: reference.variant.name,
    end,
    requirements,
    figures: FIGURE_DESCRIPTIONS.filter(
      ({ name }) => name !== (study.isRead ? 'twoMasters' : 'withoutReplicas'),
    ),
    varied: study.varied,
    variants,
    faults: study.faults.map((fault) => describeFault(stats, fault)),
    application: study.application,
    assumptions: study.assumptions,
    caveats: study.caveats,
    setup: study.setup,
    runs: stats.runs,
    seed: study.seed,
    command: study.command,
    verdict: studyVerdictOf(stats, end, knownFailures ?? []),
    ...(knownFailures && { knownFailures }),
  };
}
