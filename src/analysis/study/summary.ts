/**
 * The text summary of a study: the recommendation, its cost, the deciding requirement and the sensitivity to
 * fault rates.
 */
import { limitOf } from '../../experiment/requirements/requirements.ts';
import type { YearFigure } from '../../experiment/runner/outcome.ts';
import { formatList } from '../../util/text/format.ts';
import { formatYearlyCount, formatYearlyDuration } from '../../util/text/formatEstimates.ts';
import type { Candidate, StudyStatistics } from './statistics.ts';
import type { Variant } from './studyDefinition.ts';
import type { Answer, Estimate, StudySetting } from './studyResult.ts';

type Summary = Pick<Answer, 'sentences' | 'decides' | 'turns'>;

/** Formats settings, e.g. `down-after-milliseconds at 5 s`. */
function settingsText(settings: readonly StudySetting[], preposition: string): string {
  return formatList(settings.map(({ name, text }) => `${name} ${preposition} ${text}`));
}

/** The settings of a variant, without those that all variants share. */
function distinguishingSettings(
  { settings }: Variant,
  variants: readonly Variant[],
): readonly StudySetting[] {
  const isShared = ({ name, value }: StudySetting) =>
    variants.every((other) => other.settings.some((each) => each.name === name && each.value === value));
  return settings.filter((setting) => !isShared(setting));
}

function recommendationText({ study }: StudyStatistics, { variant }: Candidate): string {
  const { name, isCurrent } = variant;
  if (study.variants.length === 1) return 'This is what a year costs.';
  const settings = distinguishingSettings(variant, study.variants);
  if (settings.length === 0) return isCurrent ? `Keep what you have (${name}).` : `Take ${name}.`;
  return isCurrent ? `Keep ${settingsText(settings, 'at')}.` : `Set ${settingsText(settings, 'to')}.`;
}

function yearlyCountText({ value, high }: Estimate, what: string): string {
  if (value > 0) return `${formatYearlyCount(value)} ${what}`;
  return high === null || high <= 0 ? `no ${what}` : `fewer than ${formatYearlyCount(high)} ${what}`;
}

function dataLossText({ value }: Estimate): string[] {
  return value > 0 ? [`all data gone ${formatYearlyCount(value)} times`] : [];
}

function costText(stats: StudyStatistics, candidate: Candidate): string {
  const [withoutWrites, needless, lost] = (['withoutWrites', 'needless', 'lost'] as const).map((figure) =>
    stats.yearly(candidate, figure),
  );
  const readDowntime = stats.study.isRead
    ? ` and finds no replica to read for ${formatYearlyDuration(stats.yearly(candidate, 'withoutReplicas').value)}`
    : '';
  const writeDowntime = `cannot write for ${formatYearlyDuration(withoutWrites!.value)}${readDowntime}`;
  return `In a year your application ${writeDowntime}, with ${formatList([
    yearlyCountText(needless!, 'needless failovers'),
    yearlyCountText(lost!, 'acknowledged writes lost'),
    ...dataLossText(stats.yearly(candidate, 'emptied')),
  ])}.`;
}

/** States the downtime from faults that are excluded from the yearly figures. */
function excludedFaultsText(stats: StudyStatistics, candidate: Candidate): string[] {
  const { value } = stats.yearly(candidate, 'withoutWrites', (faultCase) => !stats.isCompared(faultCase));
  return value < 1000 ? [] : [`Faults that no choice helps against add ${formatYearlyDuration(value)}.`];
}

/** States the cost of the current configuration, unless that is the recommended variant. */
function currentCostText(stats: StudyStatistics, best: Candidate): string[] {
  const current = stats.candidates.find(({ variant }) => variant.isCurrent && variant !== best.variant);
  if (current === undefined) return [];
  const downtimeMs = stats.yearly(current, 'withoutWrites').value;
  const lost = stats.yearly(current, 'lost').value;
  return [
    `As it is now (${current.variant.name}) that is ${formatYearlyDuration(downtimeMs)} and ${formatYearlyCount(lost)} lost.`,
  ];
}

function inconclusiveText({ study }: StudyStatistics, end: Answer['end']): string[] {
  if (end === 'firm' || end === 'underway' || study.variants.length === 1) return [];
  const reason = end === 'stopped' ? 'It was stopped early' : 'The runs were spent first';
  return [`This is not certain yet. ${reason}: --runs ${4 * study.runs} tells more.`];
}

interface Shortfall {
  readonly runner: Candidate;
  readonly texts: readonly string[];
  /** The largest ratio of observed value to limit among the missed requirements. */
  readonly factor: number;
}

/**
 * Describes by how much a variant misses its requirements. If a required failover never happened, the text
 * says "altogether" instead of a factor.
 */
function shortfallOf(stats: StudyStatistics, candidate: Candidate): Shortfall {
  const missed = stats.requirementResults(candidate).flatMap(({ verdict, observed }, index) => {
    const { text, expectation } = stats.study.requirements[index]!;
    return verdict === 'missed'
      ? [{ text, kind: expectation.kind, limit: limitOf(expectation)!, value: observed!.value }]
      : [];
  });
  const texts = missed.map(({ text, kind, limit, value }) => {
    const isCount = kind !== 'downtime' && kind !== 'failover';
    const excess = isCount ? formatYearlyCount(value - limit) : formatYearlyDuration(value - limit);
    return `“${text}” ${value === Number.MAX_VALUE ? 'altogether' : `by ${excess}`}`;
  });
  return {
    runner: candidate,
    texts,
    factor: Math.max(...missed.map(({ limit, value }) => value / Math.max(1, limit))),
  };
}

function unmetRequirementsText(stats: StudyStatistics): string[] {
  const shortfalls = stats.candidates.map((candidate) => shortfallOf(stats, candidate));
  const closest = shortfalls.reduce((a, b) => (b.factor < a.factor ? b : a));
  const by = formatList(closest.texts);
  if (shortfalls.length === 1) return [`It misses ${by}.`];
  const what = stats.study.requirements.length === 1 ? 'what is required' : 'all that is required';
  return [`No variant meets ${what}.`, `${closest.runner.variant.name} comes closest: it misses ${by}.`];
}

/** The requirement that rules out a cheaper variant. Null if there is none. */
function decidingRequirement(stats: StudyStatistics, best: Candidate): string | null {
  const price = stats.yearly(best, 'price').value;
  const cheaper = stats.candidates.filter((candidate) => stats.yearly(candidate, 'price').value < price);
  for (const candidate of cheaper) {
    const index = stats.requirementResults(candidate).findIndex(({ verdict }) => verdict === 'missed');
    if (index >= 0) return stats.study.requirements[index]!.text;
  }
  return null;
}

const MAX_RATE_FACTOR = 10;

interface TippingPoint {
  readonly fault: string;
  readonly factor: number;
  readonly other: string;
}

/**
 * The fault whose rate needs the smallest relative change to make another variant better. Null if no change
 * within a factor of ten does.
 */
function nearestTippingPoint(stats: StudyStatistics, best: Candidate): TippingPoint | null {
  let nearest: TippingPoint | null = null;
  for (const candidate of stats.candidates) {
    const isEligible = stats.requirementResults(candidate).every(({ verdict }) => verdict !== 'missed');
    if (candidate === best || !isEligible) continue;
    const totalDifference = stats.difference(candidate, best, 'price').value;
    for (const { name: fault, isApart } of stats.study.faults) {
      if (isApart) continue;
      const faultDifference = stats.difference(
        candidate,
        best,
        'price',
        undefined,
        (faultCase) => faultCase.name === fault,
      ).value;
      const factor = 1 - totalDifference / faultDifference;
      if (!(factor > 1 / MAX_RATE_FACTOR && factor < MAX_RATE_FACTOR)) continue;
      const isNearer = Math.abs(Math.log(factor)) < Math.abs(Math.log(nearest?.factor ?? MAX_RATE_FACTOR));
      if (isNearer) nearest = { fault, factor, other: candidate.variant.name };
    }
  }
  return nearest;
}

function sensitivityText(stats: StudyStatistics, best: Candidate): string | null {
  const tippingPoint = nearestTippingPoint(stats, best);
  if (tippingPoint === null) return null;
  const { per, perYear, name } = stats.study.faults.find((fault) => fault.name === tippingPoint.fault)!;
  const each = per === 'cluster' || per === 'master' ? '' : ` for each ${per}`;
  const relation = tippingPoint.factor > 1 ? 'more' : 'less';
  const [limit, assumed] = [tippingPoint.factor * perYear, perYear].map(formatYearlyCount);
  const rate =
    limit === assumed
      ? `a little ${relation} often than the assumed ${assumed} times a year${each}`
      : `${relation} often than ${limit} times a year${each} (assumed: ${assumed})`;
  return `With “${name}” ${rate}, ${tippingPoint.other} would be better.`;
}

/** Names the fault that contributes most to the difference between two variants. */
function mainCauseText(
  stats: StudyStatistics,
  candidate: Candidate,
  first: Candidate,
  isWorse: boolean,
): string[] {
  const parts = stats.study.faults
    .filter(({ isApart }) => !isApart)
    .map((fault) => {
      const isThisFault = ({ name }: { readonly name: string }) => name === fault.name;
      const { value } = stats.difference(candidate, first, 'price', undefined, isThisFault);
      return { fault, ms: isWorse ? value : -value };
    });
  const largest = parts.reduce((a, b) => (b.ms > a.ms ? b : a));
  return largest.ms > 0 ? [`Most of it comes from “${largest.fault.name}”: ${largest.fault.about}.`] : [];
}

/** Compares a deployment with the first one: which is better, by how much, and because of which fault. */
function comparisonText(stats: StudyStatistics, candidate: Candidate, first: Candidate): string[] {
  const [name, firstName] = [candidate, first].map(({ variant }) => variant.name);
  const price = stats.difference(candidate, first, 'price');
  const isSignificant = price.low > 0 || (price.high !== null && price.high < 0);
  if (!isSignificant)
    return [`${name} makes no difference to ${firstName} that ${stats.runs} runs could show.`];
  const isWorse = price.value > 0;
  const changeText = (figure: YearFigure, text: (value: number) => string) => {
    const { value } = stats.difference(candidate, first, figure);
    return `${text(stats.yearly(candidate, figure).value)} (${value < 0 ? '−' : '+'}${text(Math.abs(value))})`;
  };
  return [
    `${name} is ${isWorse ? 'worse' : 'better'} than ${firstName}.`,
    `In a year your application then cannot write for ${changeText('withoutWrites', formatYearlyDuration)}, with ${changeText('needless', formatYearlyCount)} needless failovers and ${changeText('lost', formatYearlyCount)} acknowledged writes lost.`,
    ...mainCauseText(stats, candidate, first, isWorse),
  ];
}

const TOO_EARLY = 'It was stopped before every variant had met every fault: nothing can be said yet.';

export function summarizeStudy(stats: StudyStatistics, best: Candidate | null, end: Answer['end']): Summary {
  if (!stats.hasRunAllFaults) return { sentences: [TOO_EARLY], decides: null, turns: null };
  if (best === null) return { sentences: unmetRequirementsText(stats), decides: null, turns: null };
  const [first, ...others] = stats.candidates;
  const choice = stats.study.isComparison
    ? others.flatMap((candidate) => comparisonText(stats, candidate, first!))
    : [
        recommendationText(stats, best),
        costText(stats, best),
        ...currentCostText(stats, best),
        ...excludedFaultsText(stats, best),
      ];
  const sentences = [...choice, ...inconclusiveText(stats, end)];
  return { sentences, decides: decidingRequirement(stats, best), turns: sensitivityText(stats, best) };
}
