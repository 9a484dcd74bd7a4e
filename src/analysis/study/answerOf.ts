/** From what was played to the answer. */
import { quantile } from '../../domain/metrics/quantile.ts';
import { lengthText } from '../../experiment/faults/lengths.ts';
import type { Fault } from '../../experiment/faults/yearlyRates.ts';
import { limitOf } from '../../experiment/requirements/requirements.ts';
import type { YearFigure } from '../../experiment/runner/outcome.ts';
import { VERSION } from '../../util/version.ts';
import type {
  Answer,
  Estimate,
  FaultShare,
  Outages,
  StudyFault,
  StudyRequirement,
  VariantAnswer,
  WorstRun,
  YearFigures,
  YearFigureWords,
} from './answer.ts';
import { LIMITED, quantileEstimate } from './judgement.ts';
import { YEAR_FIGURES } from './sample.ts';
import { sentencesOf } from './sentences.ts';
import { type Runner, runsOf, type Standings } from './standings.ts';
import { yearlyRate } from './trials.ts';

/** Four of them fit a page: the last takes the place of the one before it where replicas are read from. */
export const FIGURE_WORDS: readonly YearFigureWords[] = [
  {
    name: 'withoutWrites',
    label: 'without writes',
    unit: 'ms',
    meaning: 'time in which the application cannot write',
  },
  {
    name: 'needless',
    label: 'needless failovers',
    unit: 'count',
    meaning: 'a master was replaced that had only stalled',
  },
  {
    name: 'lost',
    label: 'lost writes',
    unit: 'count',
    meaning: 'acknowledged, and not there afterwards',
  },
  {
    name: 'twoMasters',
    label: 'two masters',
    unit: 'ms',
    meaning: 'time in which two servers took writes under one name',
  },
  {
    name: 'withoutReplicas',
    label: 'no replica to read',
    unit: 'ms',
    meaning: 'time in which every replica is down, cut off or loads its data',
  },
];

/** So many points draw a distribution. */
const POINTS = 200;

const PER: Readonly<Record<Fault['per'], string>> = {
  server: 'server',
  master: 'master',
  machine: 'machine',
  pair: 'pair of machines',
  cluster: 'cluster',
};

type Told = (figure: YearFigure) => Estimate;

function figures(told: Told): YearFigures {
  return Object.fromEntries(YEAR_FIGURES.map((figure) => [figure, told(figure)])) as YearFigures;
}

function outagesOf(standings: Standings, runner: Runner): Outages | null {
  const downtimes = standings.deaths(runner)?.downtimes ?? [];
  const [median, p99] = [quantileEstimate(downtimes, 50), quantileEstimate(downtimes, 99)];
  if (median === null || p99 === null) return null;
  const ascending = [...downtimes].sort((a, b) => a - b);
  const shares = Array.from({ length: POINTS + 1 }, (_, place) => (100 * place) / POINTS);
  const ms =
    ascending.length <= POINTS + 1 ? ascending : shares.map((percent) => quantile(ascending, percent)!);
  return { runs: ascending.length, ms, median, p99 };
}

function sharesOf(standings: Standings, runner: Runner): FaultShare[] {
  return standings.study.faults.map(({ name }) => ({
    fault: name,
    runs: standings.trials.reduce(
      (sum, trial, place) => sum + (trial.name === name ? (runner.samples[place]?.runs ?? 0) : 0),
      0,
    ),
    year: figures((figure) => standings.yearly(runner, figure, (trial) => trial.name === name)),
  }));
}

function faultOf(standings: Standings, fault: Fault): StudyFault {
  const { name, about, per, perYear, length, source, basis, isApart = false } = fault;
  const current = standings.runners.find(({ variant }) => variant.isCurrent) ?? standings.runners[0]!;
  const inAll = standings.trials.reduce(
    (sum, trial) => sum + (trial.name === name ? yearlyRate(trial, [fault], current.variant) : 0),
    0,
  );
  return { name, about, perYear, per: PER[per], inAll, length: lengthText(length), source, basis, isApart };
}

export interface Ending {
  readonly end: Answer['end'];
  /** The worst run of a variant, once it is known how to play it again. */
  worstOf(runner: Runner): WorstRun | null;
}

export function answerOf(standings: Standings, { end, worstOf }: Ending): Answer {
  const { study, runners } = standings;
  const { leader } = standings;
  const reference =
    (study.isComparison ? runners[0] : leader) ??
    runners.find(({ variant }) => variant.isCurrent) ??
    runners[0]!;
  const requirements = study.requirements.map(
    ({ text, isYearly, expectation }): StudyRequirement => ({
      text,
      about: isYearly ? 'in a year' : 'after the master dies',
      limit: limitOf(expectation)!,
      unit: expectation.kind === 'downtime' || expectation.kind === 'failover' ? 'ms' : 'count',
      limits: LIMITED[expectation.kind] ?? 'failover',
      isYearly,
    }),
  );
  const variants = runners.map((runner): VariantAnswer => {
    const { name, settings, isCurrent } = runner.variant;
    return {
      name,
      settings,
      isCurrent,
      isRecommended: runner === leader,
      runs: runsOf(runner),
      year: figures((figure) => standings.yearly(runner, figure)),
      price: standings.yearly(runner, 'price'),
      difference:
        runner === reference ? null : figures((figure) => standings.difference(runner, reference, figure)),
      shares: sharesOf(standings, runner),
      crash: outagesOf(standings, runner),
      requirements: standings
        .judgements(runner)
        .map((judgement, place) => ({ text: requirements[place]!.text, ...judgement })),
      worst: worstOf(runner),
      emptied: standings.yearly(runner, 'emptied'),
      stuck: runner.samples.reduce((sum, sample) => sum + (sample?.stuck ?? 0), 0),
    };
  });
  return {
    schema: 'sentinelsim/study/1',
    source: `sentinelsim ${VERSION}`,
    question: study.question,
    deployment: study.deployment,
    ...sentencesOf(standings, leader, end),
    recommended: leader?.variant.name ?? null,
    reference: reference.variant.name,
    end,
    requirements,
    figures: FIGURE_WORDS.filter(({ name }) => name !== (study.isRead ? 'twoMasters' : 'withoutReplicas')),
    variants,
    faults: study.faults.map((fault) => faultOf(standings, fault)),
    application: study.application,
    assumptions: study.assumptions,
    runs: standings.runs,
    seed: study.seed,
    command: study.command,
  };
}
