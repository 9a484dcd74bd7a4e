/** The conclusion of a study: its decision, and the sentences that state it. */

import { isTimeThreshold } from '../../../domain/scenario/thresholdTable.ts';
import { limitOf } from '../../../experiment/requirements/evaluateRequirement.ts';
import { clausesText } from '../../../util/text/clauses.ts';
import { capitalize, formatList, formatNumber, pluralize } from '../../../util/text/format.ts';
import { formatYearlyCount, formatYearlyDuration } from '../../../util/text/formatEstimates.ts';
import { standardName } from '../shared/dimensions.ts';
import { adviceOf, cellOf, titleOf, valuesOf } from '../shared/settingValues.ts';
import { goalText } from '../shared/studyRequirements.ts';
import type { Answer, Decision, Estimate } from '../shared/studyResult.ts';
import { sameRunsText, unusedSettingsOf } from '../shared/unusedSettings.ts';
import { changesText, downtimeText, lossesOf, scopeOf, worseFiguresText } from './changeTexts.ts';
import { comparedVariantsOf, regressionTexts } from './comparedTargets.ts';
import { quantileEstimate } from './evaluateRequirement.ts';
import { METRICS } from './sample.ts';
import { dependsOnRates, sensitivityText } from './sensitivity.ts';
import { runCountOf, type SampledVariant, type StudyStatistics } from './statistics.ts';

type Summary = Pick<
  Answer,
  'sentences' | 'decision' | 'advice' | 'goal' | 'decides' | 'turns' | 'dependsOnRates'
>;

function nameOf({ study }: StudyStatistics, { variant }: SampledVariant): string {
  return variant.isCurrent ? 'the current configuration' : `“${titleOf(variant, study.varied)}”`;
}

const tradeOffsOf = (stats: StudyStatistics) =>
  stats.candidates.filter((candidate) => stats.comparison(candidate)?.standing === 'trade-off');

function decisionOf(stats: StudyStatistics, best: SampledVariant): Decision {
  if (stats.study.requirements.length > 0) return 'requirement';
  if (!best.variant.isCurrent) return 'change';
  return tradeOffsOf(stats).length > 0 ? 'trade-off' : 'keep';
}

/** What to do, e.g. `set quorum to 2`. Settings that already have the variant's value are left out. */
function actionText(stats: StudyStatistics, best: SampledVariant): string {
  const { variant } = best;
  const current = stats.current?.variant;
  if (variant.isCurrent) return 'keep the current configuration';
  const changes = variant.settings.flatMap((setting) => {
    const name = standardName(setting.name);
    if (current !== undefined && cellOf(current, name) === cellOf(variant, name)) return [];
    const isMixed = current !== undefined && valuesOf(current.scenario, name).length > 1;
    return [`${name} to ${cellOf(variant, name)}${isMixed ? ' on all nodes' : ''}`];
  });
  const hasOwnName = variant.label !== null || changes.length === 0;
  return hasOwnName ? `switch to ${nameOf(stats, best)}` : `set ${formatList(changes)}`;
}

/** Names the fault that contributes most to the difference in combined cost. */
function mainCauseText(stats: StudyStatistics, candidate: SampledVariant, current: SampledVariant): string[] {
  const [largest] = stats.study.faults
    .filter(({ isApart }) => !isApart)
    .map((fault) => {
      const { value } = stats.difference(
        candidate,
        current,
        'price',
        undefined,
        ({ name }) => name === fault.name,
      );
      return { fault, ms: Math.abs(value) };
    })
    .sort((a, b) => b.ms - a.ms);
  if (largest === undefined || largest.ms === 0) return [];
  const { name, label = name, about } = largest.fault;
  return [`The largest difference comes from the fault “${label}”${about === name ? '' : ` (${about})`}.`];
}

const RELATIONS = {
  better: 'is better than',
  worse: 'is worse than',
  'trade-off': 'is a trade-off against',
} as const;

/** Compares the only alternative with the current configuration, or with the first deployment. */
function pairText(stats: StudyStatistics, candidate: SampledVariant): string[] {
  const { standing, changes } = stats.comparison(candidate)!;
  const name = nameOf(stats, candidate);
  const firstName = stats.study.isComparison
    ? `“${stats.current!.variant.name}”`
    : nameOf(stats, stats.current!);
  if (standing === 'similar') return [`${name} is not measurably better or worse than ${firstName}.`];
  return [
    // A comparison of targets has led with these changes.
    ...(stats.study.isComparison && lossesOf(changes).length > 0
      ? []
      : [`${name} ${RELATIONS[standing]} ${firstName}: ${changesText(changes)}.`]),
    ...mainCauseText(stats, candidate, stats.current!),
  ];
}

function thresholdsText({ study: { requirements } }: StudyStatistics): string {
  return requirements.length === 1 ? `“${requirements[0]!.text}”` : `all ${requirements.length} thresholds`;
}

function meetsText(stats: StudyStatistics, candidate: SampledVariant): string {
  const isMet = stats.requirementResults(candidate).every(({ verdict }) => verdict === 'met');
  return `${isMet ? 'meets' : 'may meet'} ${thresholdsText(stats)}`;
}

function requirementText(stats: StudyStatistics, best: SampledVariant): string[] {
  const scope = scopeOf(stats.study.requirements);
  const tested = scope !== '' && best.test !== undefined ? ' and under the faults of test' : '';
  const choice = `${actionText(stats, best)}: it ${meetsText(stats, best)}${scope}${tested}.`;
  const { changes = [] } = stats.comparison(best) ?? {};
  if (changes.length === 0) return [choice];
  const worse = worseFiguresText(changes);
  return [
    choice,
    ...(worse === '' ? [] : [`The cost is more ${worse} than today.`]),
    `Compared with the current configuration, expect ${changesText(changes)}.`,
  ];
}

/** Two targets, or workloads that the user cannot choose, are compared and not recommended. */
function isComparedOnly({ study, candidates, current }: StudyStatistics, decision: Decision): boolean {
  if (current === null || decision !== 'change') return false;
  if (study.isComparison && candidates.length === 2) return true;
  return study.varied.length === 1 && ['data', 'load'].includes(study.varied[0]!);
}

/** The first sentence starts in lower case, so that it can follow "So far". */
function decisionText(stats: StudyStatistics, best: SampledVariant, decision: Decision): string[] {
  const { study, candidates, current } = stats;
  const others = candidates.filter(({ variant }) => !variant.isCurrent);
  if (decision === 'requirement') return requirementText(stats, best);
  if (current === null) return [`${actionText(stats, best)}, which has the lowest combined cost.`];
  if (others.length === 0) return [];
  if (others.length === 1 && (study.isComparison || decision === 'trade-off'))
    return pairText(stats, others[0]!);
  if (decision === 'change') {
    if (isComparedOnly(stats, decision)) return pairText(stats, best);
    const gains = changesText(stats.comparison(best)!.changes);
    return [`${actionText(stats, best)}.`, `The change gives ${gains}.`];
  }
  if (decision === 'trade-off') {
    const count = tradeOffsOf(stats).length;
    return [
      `no variant beats the current configuration in every respect; ${count} of ${others.length} ${count === 1 ? 'is a trade-off' : 'are trade-offs'}.`,
    ];
  }
  if (others.some(({ test }) => test?.failure))
    return ['keep the current configuration: no better alternative passes sentinelsim test.'];
  if (others.length > 0 && others.every((each) => stats.comparison(each)?.standing === 'worse'))
    return [
      `keep the current configuration: ${others.length === 1 ? 'the alternative is' : `${others.length === 2 ? 'both' : `all ${others.length}`} alternatives are`} worse over a year, in ${worseFiguresText(others.flatMap((each) => stats.comparison(each)!.changes))}.`,
    ];
  const subject =
    others.length === 1 ? 'the alternative is not' : `none of the ${others.length} alternatives is`;
  return [`keep the current configuration: ${subject} measurably better.`];
}

/** The pause and partition figures come from few runs, so only a difference of this factor counts. */
const CLEAR_FACTOR = 1.25;

/** One clause for each figure of a single fault in which `chosen` does better, or worse, than `other`. These need no rates. */
function differencesOf(
  stats: StudyStatistics,
  chosen: SampledVariant,
  other: SampledVariant,
  side: 'gain' | 'cost',
): string[] {
  const [worse, better] = side === 'cost' ? [chosen, other] : [other, chosen];
  const instead = (ofWorse: string, ofBetter: string): string =>
    side === 'cost' ? `${ofWorse} instead of ${ofBetter}` : `${ofBetter} instead of ${ofWorse}`;
  const clauses: string[] = [];
  const [crash, betterCrash] = [worse, better].map((candidate) =>
    quantileEstimate(stats.crashSample(candidate)?.downtimes ?? [], 50),
  );
  if (crash && betterCrash && betterCrash.high !== null && crash.low > betterCrash.high)
    clauses.push(
      `a master crash stops writes for ${instead(downtimeText(crash.value), downtimeText(betterCrash.value))}`,
    );
  if (worse.singleFaults === undefined || better.singleFaults === undefined) return clauses;
  const { longestPauseMs: pauseMs, partitionLostWrites: lost } = worse.singleFaults;
  const { longestPauseMs: betterPauseMs, partitionLostWrites: betterLost } = better.singleFaults;
  if (pauseMs !== null && betterPauseMs !== null && betterPauseMs > CLEAR_FACTOR * pauseMs)
    clauses.push(
      `a pause starts a failover after ${instead(downtimeText(pauseMs), downtimeText(betterPauseMs))}`,
    );
  if (lost > CLEAR_FACTOR * betterLost + 1) {
    const [own, others] = [chosen, other].map(({ singleFaults }) =>
      formatNumber(singleFaults!.partitionLostWrites),
    );
    clauses.push(`a partition loses ${own} writes instead of ${others}`);
  }
  return clauses;
}

/** What a change makes worse, or what keeping the current configuration gives up. */
function drawbackText(stats: StudyStatistics, best: SampledVariant, decision: Decision): string[] {
  const { current, candidates } = stats;
  if (current === null) return [];
  if (!best.variant.isCurrent) {
    const clauses = differencesOf(stats, best, current, 'cost');
    if (clauses.length > 0) return [`What gets worse: ${formatList(clauses)}.`];
    return decision === 'change' && best.singleFaults !== undefined
      ? ['None of the measured figures gets clearly worse.']
      : [];
  }
  const other = candidates.find((candidate) => differencesOf(stats, best, candidate, 'cost').length > 0);
  if (other === undefined || decision !== 'keep') return [];
  return [
    `The cost of not choosing ${nameOf(stats, other)}: ${formatList(differencesOf(stats, best, other, 'cost'))}.`,
  ];
}

function isRateDependent(stats: StudyStatistics, best: SampledVariant): boolean {
  if (best.variant.isCurrent || isComparedOnly(stats, decisionOf(stats, best))) return false;
  return dependsOnRates(stats, best);
}

/** Stands for the advice to change, if that rests on assumed rates. The first sentence starts in lower case. */
function rateFreeText(stats: StudyStatistics, best: SampledVariant): string[] {
  const { study, current } = stats;
  const name = nameOf(stats, best);
  const hasThresholds = study.requirements.length > 0;
  const { changes = [] } = stats.comparison(best) ?? {};
  const year = changes.length === 0 ? 'has the lowest combined cost' : `gives ${changesText(changes)}`;
  const meets = hasThresholds ? `${meetsText(stats, best)}${scopeOf(study.requirements)}, and ` : '';
  const atRates = `at the assumed fault rates, ${name} ${meets}${year}.`;
  if (current === null) return [atRates];
  const sides = [differencesOf(stats, best, current, 'gain'), differencesOf(stats, best, current, 'cost')];
  const tradeOff = sides.filter(({ length }) => length > 0).map((each) => formatList(each));
  return tradeOff.length === 0 ? [atRates] : [`with ${name}, ${tradeOff.join(', but ')}.`, atRates];
}

/** Answers a question that names no variant. Empty if the advice to keep it does. */
function currentText(stats: StudyStatistics, best: SampledVariant | null): string[] {
  const { study, current } = stats;
  if (!study.isAboutCurrent || study.requirements.length === 0 || current === null || current === best)
    return [];
  const scope = current.test?.missed ? '' : scopeOf(study.requirements);
  const results = stats.requirementResults(current);
  const missed = study.requirements.filter((_, index) => results[index]!.verdict === 'missed');
  const result =
    missed.length === 0
      ? meetsText(stats, current)
      : `does not meet ${formatList(missed.map(({ text }) => `“${text}”`))}`;
  return [`The current configuration ${result}${scope}.`];
}

function unusedSettingTexts({ candidates }: StudyStatistics): string[] {
  if (candidates.some(({ singleFaults }) => singleFaults === undefined)) return [];
  const variants = candidates.map(({ variant, samples, singleFaults }) => ({
    ...variant,
    series: [
      [singleFaults],
      ...samples.flatMap((each) => METRICS.map((metric) => each?.rounds[metric] ?? [null])),
    ],
  }));
  return unusedSettingsOf(variants).map(sameRunsText);
}

function yearlyCountText({ value, high }: Estimate, what: string): string {
  if (value > 0) return `${formatYearlyCount(value)} ${what}`;
  return high === null || high <= 0 ? `no ${what}` : `fewer than ${formatYearlyCount(high)} ${what}`;
}

function costText(stats: StudyStatistics, best: SampledVariant): string {
  const emptied = stats.yearly(best, 'emptied');
  const readDowntime = formatYearlyDuration(stats.yearly(best, 'withoutReplicas').value);
  return `${nameOf(stats, best)} has ${formatList([
    `${formatYearlyDuration(stats.yearly(best, 'withoutWrites').value)} of write downtime`,
    ...(stats.study.isRead ? [`${readDowntime} of read downtime`] : []),
    yearlyCountText(stats.yearly(best, 'lost'), 'lost writes'),
    yearlyCountText(stats.yearly(best, 'needless'), 'false failovers'),
    ...(emptied.value > 0 ? [yearlyCountText(emptied, 'total data losses')] : []),
  ])} per year.`;
}

/** Says why the study ended before its result was certain, and what to try. */
function inconclusiveText(stats: StudyStatistics, end: Answer['end']): string {
  const { study, candidates, runs } = stats;
  const head = `Inconclusive after ${pluralize(runs, 'run')}`;
  if (end === 'stopped') return `${head}: the study was interrupted. Repeat the command to resume it.`;
  const runsPerVariant = Math.max(...candidates.map(runCountOf));
  if (study.timeMs !== null && runsPerVariant < study.runs) return `${head}; try a longer --time.`;
  return `${head}; try --runs ${Math.max(4 * study.runs, 1000 * Math.ceil(runsPerVariant / 500))} (per variant).`;
}

/** By how much a variant misses its requirements. `factor` is the largest ratio of value to limit. */
function shortfallOf(stats: StudyStatistics, candidate: SampledVariant) {
  const missed = stats.requirementResults(candidate).flatMap(({ verdict, observed }, index) => {
    const { text, expectation } = stats.study.requirements[index]!;
    return verdict === 'missed'
      ? [{ text, kind: expectation.kind, limit: limitOf(expectation)!, value: observed!.value }]
      : [];
  });
  const texts = missed.map(({ text, kind, limit, value }) => {
    if (value === Number.MAX_VALUE) return `“${text}” because the cluster does not recover by itself`;
    const isCount = !isTimeThreshold(kind);
    return `“${text}” by ${(isCount ? formatYearlyCount : formatYearlyDuration)(value - limit)}`;
  });
  const factor = Math.max(...missed.map(({ limit, value }) => value / Math.max(1, limit)));
  return { candidate, texts, factor };
}

function unmetRequirementsText(stats: StudyStatistics): string[] {
  const shortfalls = stats.candidates.map((candidate) => shortfallOf(stats, candidate));
  const { candidate, texts } = shortfalls.reduce((a, b) =>
    b.factor < a.factor || (b.factor === a.factor && b.candidate.variant.isCurrent) ? b : a,
  );
  const name = capitalize(nameOf(stats, candidate));
  const failures = candidate.test?.missed ? rejectionText(stats, candidate) : [];
  const scope = stats.candidates.some(({ test }) => test?.missed) ? '' : scopeOf(stats.study.requirements);
  if (shortfalls.length === 1) return [`${name} misses ${formatList(texts)}${scope}.`, ...failures];
  const what = stats.study.requirements.length === 1 ? 'the threshold' : 'all thresholds';
  return [
    `None of the ${shortfalls.length} variants meets ${what}${scope}.`,
    `${name} comes closest: it misses ${formatList(texts)}.`,
    ...failures,
  ];
}

/** The requirement that rules out a cheaper variant. Null if there is none. */
function decidingRequirement(stats: StudyStatistics, best: SampledVariant): string | null {
  const price = stats.yearly(best, 'price').value;
  const cheaper = stats.candidates.filter((candidate) => stats.yearly(candidate, 'price').value < price);
  for (const candidate of cheaper) {
    const index = stats.requirementResults(candidate).findIndex(({ verdict }) => verdict === 'missed');
    if (index >= 0) return stats.study.requirements[index]!.text;
  }
  return null;
}

/**
 * A limit on a figure that the trade-offs change, preferably one that they make worse. The variant with the
 * lowest value meets it.
 */
function goalOf(stats: StudyStatistics, current: SampledVariant): string {
  const tradeOffs = tradeOffsOf(stats);
  const changes = tradeOffs.flatMap((candidate) => stats.comparison(candidate)!.changes);
  const figures = ['lost', 'needless', 'withoutWrites'] as const;
  const figure =
    figures.find((each) => changes.some((change) => change.figure === each && change.verdict === 'worse')) ??
    figures.find((each) => changes.some((change) => change.figure === each)) ??
    'withoutWrites';
  const bounds = [current, ...tradeOffs].map((candidate) => stats.yearly(candidate, figure).high!);
  // The margin keeps the limit reachable when more runs move the estimate.
  return goalText(figure, 1.1 * Math.min(...bounds));
}

const sharedText = ({ test }: SampledVariant): string =>
  test?.isShared ? ', as the current configuration does' : '';

/** `leader` would be recommended, if `test` did not fail it. */
function noRecommendationText(stats: StudyStatistics, leader: SampledVariant): string[] {
  const name = nameOf(stats, leader);
  const scope = scopeOf(stats.study.requirements);
  if (stats.study.requirements.length > 0)
    return [
      `No variant is recommended: those that meet the goal${scope} fail sentinelsim test${sharedText(leader)}.`,
      `${capitalize(name)} ${meetsText(stats, leader)}${scope}${leader.test?.isShared ? '' : ', but fails sentinelsim test'}.`,
    ];
  const [other = leader] = comparedVariantsOf(stats);
  const refusal = leader.test?.isShared
    ? `No variant is recommended yet: the current configuration fails sentinelsim test, and ${name} does not cure that.`
    : `No variant is recommended, because ${name} fails sentinelsim test.`;
  if (!stats.study.isComparison && isRateDependent(stats, leader))
    return [...rateFreeText(stats, leader), refusal];
  if (stats.comparison(other) !== null) return [...pairText(stats, other), refusal];
  const decision = decisionOf(stats, leader);
  if (decision === 'trade-off') return [...decisionText(stats, leader, decision), refusal];
  const hasAlternatives = decision === 'keep' && stats.candidates.length > 1;
  return [
    hasAlternatives ? `No alternative is measurably better than ${name}.` : costText(stats, leader),
    refusal,
  ];
}

export const rejectedOf = (
  stats: StudyStatistics,
  leader: SampledVariant | null,
): SampledVariant | undefined =>
  leader?.test?.failure ? leader : stats.candidates.find(({ test }) => test?.missed);

/** Why the variant with the best yearly figures is not the recommended one. */
function rejectionText(stats: StudyStatistics, leader: SampledVariant): string[] {
  const rejected = rejectedOf(stats, leader);
  const cause = rejected?.test?.cause;
  return rejected === undefined
    ? []
    : [
        `${capitalize(nameOf(stats, rejected))} fails sentinelsim test${sharedText(rejected)}: ${clausesText(rejected.test!.failure!)}.${cause ? ` Cause: ${cause}` : ''}`,
      ];
}

export function summarizeStudy(
  stats: StudyStatistics,
  best: SampledVariant | null,
  end: Answer['end'],
): Summary {
  const undecided = { decision: 'none', advice: [], goal: null, decides: null, turns: null } as const;
  if (!stats.hasRunAllFaults)
    return {
      ...undecided,
      sentences: ['Inconclusive: the study ended before every variant had run every fault.'],
    };
  const leader = stats.bestOf(stats.candidates);
  const lead = [...currentText(stats, best), ...regressionTexts(stats)];
  const withLead = (texts: readonly string[]) => [
    ...lead,
    ...texts.toSpliced(1, 0, ...unusedSettingTexts(stats)),
  ];
  if (leader === null) return { ...undecided, sentences: withLead(unmetRequirementsText(stats)) };
  if (best === null) {
    const texts = withLead(noRecommendationText(stats, leader)).map(capitalize);
    return {
      ...undecided,
      sentences:
        end === 'stopped'
          ? [inconclusiveText(stats, end), ...texts]
          : [...texts, ...(end === 'budget' ? [inconclusiveText(stats, end)] : [])],
      ...(decisionOf(stats, leader) === 'trade-off' && {
        decision: 'trade-off',
        goal: goalOf(stats, leader),
      }),
    };
  }
  const decision = decisionOf(stats, best);
  const isUnsure = end !== 'underway' && isRateDependent(stats, best);
  const conclusion = withLead(isUnsure ? rateFreeText(stats, best) : decisionText(stats, best, decision));
  const [first, ...others] = [
    ...conclusion,
    ...rejectionText(stats, leader),
    ...(isUnsure ? [] : drawbackText(stats, best, decision)),
    capitalize(costText(stats, best)),
  ];
  const isInconclusive = conclusion.length > 0 && (end === 'budget' || end === 'stopped');
  const opening = isInconclusive
    ? lead.length > 0
      ? [first!, inconclusiveText(stats, end)]
      : [inconclusiveText(stats, end), `Result so far: ${first}`]
    : [capitalize(first!)];
  return {
    sentences: [...opening, ...others.map(capitalize)],
    decision,
    advice: stats.current === null ? [] : adviceOf(best.variant, stats.current.variant),
    goal: decision === 'trade-off' ? goalOf(stats, best) : null,
    ...(isUnsure && { dependsOnRates: true }),
    decides: decidingRequirement(stats, best),
    turns: end === 'underway' ? null : sensitivityText(stats, best, (candidate) => nameOf(stats, candidate)),
  };
}
