/** The answer in words: what to set, what it costs, what decides, and what would turn it. */
import { limitOf } from '../../experiment/requirements/requirements.ts';
import type { YearFigure } from '../../experiment/runner/outcome.ts';
import { list } from '../../util/text/numbers.ts';
import { yearlyCount, yearlySpan } from '../../util/text/yearlyNumbers.ts';
import type { Answer, Estimate, StudySetting } from './answer.ts';
import type { Runner, Standings } from './standings.ts';
import type { Variant } from './study.ts';

type Words = Pick<Answer, 'sentences' | 'decides' | 'turns'>;

/** `down-after-milliseconds at 5 s`. */
function settingsText(settings: readonly StudySetting[], link: string): string {
  return list(settings.map(({ name, text }) => `${name} ${link} ${text}`));
}

/** What all variants have in common is a condition, no choice. */
function chosenOf({ settings }: Variant, variants: readonly Variant[]): readonly StudySetting[] {
  const isShared = ({ name, value }: StudySetting) =>
    variants.every((other) => other.settings.some((each) => each.name === name && each.value === value));
  return settings.filter((setting) => !isShared(setting));
}

function choiceText({ study }: Standings, { variant }: Runner): string {
  const { name, isCurrent } = variant;
  if (study.variants.length === 1) return 'This is what a year costs.';
  const settings = chosenOf(variant, study.variants);
  if (settings.length === 0) return isCurrent ? `Keep what you have (${name}).` : `Take ${name}.`;
  return isCurrent ? `Keep ${settingsText(settings, 'at')}.` : `Set ${settingsText(settings, 'to')}.`;
}

function rareText({ value, high }: Estimate, what: string): string {
  if (value > 0) return `${yearlyCount(value)} ${what}`;
  return high === null || high <= 0 ? `no ${what}` : `fewer than ${yearlyCount(high)} ${what}`;
}

function emptiedText({ value }: Estimate): string[] {
  return value > 0 ? [`all data gone ${yearlyCount(value)} times`] : [];
}

function costText(standings: Standings, runner: Runner): string {
  const [withoutWrites, needless, lost] = (['withoutWrites', 'needless', 'lost'] as const).map((figure) =>
    standings.yearly(runner, figure),
  );
  const unread = standings.study.isRead
    ? ` and finds no replica to read for ${yearlySpan(standings.yearly(runner, 'withoutReplicas').value)}`
    : '';
  const cannot = `cannot write for ${yearlySpan(withoutWrites!.value)}${unread}`;
  return `In a year your application ${cannot}, with ${list([
    rareText(needless!, 'needless failovers'),
    rareText(lost!, 'acknowledged writes lost'),
    ...emptiedText(standings.yearly(runner, 'emptied')),
  ])}.`;
}

/** What the figures of a year leave out. */
function apartText(standings: Standings, runner: Runner): string[] {
  const { value } = standings.yearly(runner, 'withoutWrites', (trial) => !standings.isCompared(trial));
  return value < 1000 ? [] : [`Faults that no choice helps against add ${yearlySpan(value)}.`];
}

/** Another variant is told only where it makes a difference. */
function otherText(standings: Standings, leader: Runner): string[] {
  const asked = standings.runners.find(({ variant }) => variant.isCurrent && variant !== leader.variant);
  if (asked === undefined) return [];
  const now = standings.yearly(asked, 'withoutWrites').value;
  const lost = standings.yearly(asked, 'lost').value;
  return [`As it is now (${asked.variant.name}) that is ${yearlySpan(now)} and ${yearlyCount(lost)} lost.`];
}

function endText({ study }: Standings, end: Answer['end']): string[] {
  if (end === 'firm' || end === 'underway' || study.variants.length === 1) return [];
  const spent = end === 'stopped' ? 'It was stopped early' : 'The runs were spent first';
  return [`This is not certain yet. ${spent}: --runs ${4 * study.runs} tells more.`];
}

interface Miss {
  readonly runner: Runner;
  readonly texts: readonly string[];
  /** How many times the limit the worst of them is. */
  readonly factor: number;
}

/** A failover that never came has no length. */
function missOf(standings: Standings, runner: Runner): Miss {
  const missed = standings.judgements(runner).flatMap(({ verdict, observed }, place) => {
    const { text, expectation } = standings.study.requirements[place]!;
    return verdict === 'missed'
      ? [{ text, kind: expectation.kind, limit: limitOf(expectation)!, value: observed!.value }]
      : [];
  });
  const texts = missed.map(({ text, kind, limit, value }) => {
    const isCount = kind !== 'downtime' && kind !== 'failover';
    const excess = isCount ? yearlyCount(value - limit) : yearlySpan(value - limit);
    return `“${text}” ${value === Number.MAX_VALUE ? 'altogether' : `by ${excess}`}`;
  });
  return { runner, texts, factor: Math.max(...missed.map(({ limit, value }) => value / Math.max(1, limit))) };
}

function failureText(standings: Standings): string[] {
  const misses = standings.runners.map((runner) => missOf(standings, runner));
  const closest = misses.reduce((a, b) => (b.factor < a.factor ? b : a));
  const by = list(closest.texts);
  if (misses.length === 1) return [`It misses ${by}.`];
  const what = standings.study.requirements.length === 1 ? 'what is required' : 'all that is required';
  return [`No variant meets ${what}.`, `${closest.runner.variant.name} comes closest: it misses ${by}.`];
}

/** The requirement that keeps a cheaper variant from being taken. */
function decidingRequirement(standings: Standings, leader: Runner): string | null {
  const price = standings.yearly(leader, 'price').value;
  const cheaper = standings.runners.filter((runner) => standings.yearly(runner, 'price').value < price);
  for (const runner of cheaper) {
    const place = standings.judgements(runner).findIndex(({ verdict }) => verdict === 'missed');
    if (place >= 0) return standings.study.requirements[place]!.text;
  }
  return null;
}

const MOST_TURNED = 10;

interface Turn {
  readonly fault: string;
  readonly factor: number;
  readonly other: string;
}

/** The rate that would have to be the least wrong for another variant to be better. */
function nearestTurn(standings: Standings, leader: Runner): Turn | null {
  let nearest: Turn | null = null;
  for (const runner of standings.runners) {
    const isAble = standings.judgements(runner).every(({ verdict }) => verdict !== 'missed');
    if (runner === leader || !isAble) continue;
    const whole = standings.difference(runner, leader, 'price').value;
    for (const { name: fault, isApart } of standings.study.faults) {
      if (isApart) continue;
      const part = standings.difference(
        runner,
        leader,
        'price',
        undefined,
        (trial) => trial.name === fault,
      ).value;
      const factor = 1 - whole / part;
      if (!(factor > 1 / MOST_TURNED && factor < MOST_TURNED)) continue;
      const isNearer = Math.abs(Math.log(factor)) < Math.abs(Math.log(nearest?.factor ?? MOST_TURNED));
      if (isNearer) nearest = { fault, factor, other: runner.variant.name };
    }
  }
  return nearest;
}

function turnText(standings: Standings, leader: Runner): string | null {
  const turn = nearestTurn(standings, leader);
  if (turn === null) return null;
  const { per, perYear, name } = standings.study.faults.find((fault) => fault.name === turn.fault)!;
  const each = per === 'cluster' || per === 'master' ? '' : ` for each ${per}`;
  const relation = turn.factor > 1 ? 'more' : 'less';
  const [limit, assumed] = [turn.factor * perYear, perYear].map(yearlyCount);
  const rate =
    limit === assumed
      ? `a little ${relation} often than the assumed ${assumed} times a year${each}`
      : `${relation} often than ${limit} times a year${each} (assumed: ${assumed})`;
  return `With “${name}” ${rate}, ${turn.other} would be better.`;
}

/** The fault from which most of the difference comes. */
function whyText(standings: Standings, runner: Runner, first: Runner, isMore: boolean): string[] {
  const parts = standings.study.faults
    .filter(({ isApart }) => !isApart)
    .map((fault) => {
      const isIts = ({ name }: { readonly name: string }) => name === fault.name;
      const { value } = standings.difference(runner, first, 'price', undefined, isIts);
      return { fault, ms: isMore ? value : -value };
    });
  const most = parts.reduce((a, b) => (b.ms > a.ms ? b : a));
  return most.ms > 0 ? [`Most of it comes from “${most.fault.name}”: ${most.fault.about}.`] : [];
}

/** Another deployment against the first: what changes, by how much, why. */
function comparisonText(standings: Standings, runner: Runner, first: Runner): string[] {
  const [own, its] = [runner, first].map(({ variant }) => variant.name);
  const price = standings.difference(runner, first, 'price');
  const isSure = price.low > 0 || (price.high !== null && price.high < 0);
  if (!isSure) return [`${own} makes no difference to ${its} that ${standings.runs} runs could show.`];
  const isMore = price.value > 0;
  const changed = (figure: YearFigure, text: (value: number) => string) => {
    const { value } = standings.difference(runner, first, figure);
    return `${text(standings.yearly(runner, figure).value)} (${value < 0 ? '−' : '+'}${text(Math.abs(value))})`;
  };
  return [
    `${own} is ${isMore ? 'worse' : 'better'} than ${its}.`,
    `In a year your application then cannot write for ${changed('withoutWrites', yearlySpan)}, with ${changed('needless', yearlyCount)} needless failovers and ${changed('lost', yearlyCount)} acknowledged writes lost.`,
    ...whyText(standings, runner, first, isMore),
  ];
}

const TOO_EARLY = 'It was stopped before every variant had met every fault: nothing can be said yet.';

export function sentencesOf(standings: Standings, leader: Runner | null, end: Answer['end']): Words {
  if (!standings.hasSeenAll) return { sentences: [TOO_EARLY], decides: null, turns: null };
  if (leader === null) return { sentences: failureText(standings), decides: null, turns: null };
  const [first, ...others] = standings.runners;
  const choice = standings.study.isComparison
    ? others.flatMap((runner) => comparisonText(standings, runner, first!))
    : [
        choiceText(standings, leader),
        costText(standings, leader),
        ...otherText(standings, leader),
        ...apartText(standings, leader),
      ];
  const sentences = [...choice, ...endText(standings, end)];
  return { sentences, decides: decidingRequirement(standings, leader), turns: turnText(standings, leader) };
}
