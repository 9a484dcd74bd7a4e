/** Runs a study with named faults or a range. */

import { uniqBy } from 'es-toolkit';
import { isAllowed } from '../../../domain/deployment/allowedRules.ts';
import { SIMULATED_VERSION } from '../../../domain/deployment/versions/serverVersion.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { hasTimeline } from '../../../domain/scenario/preparedRun.ts';
import { shownFault } from '../../../domain/scenario/shownOptions.ts';
import { RUN_RULES } from '../../../domain/verdict/acceptance.ts';
import {
  isOpenGuess,
  refutingInputOf,
  startFailuresOf,
  unreadFilesOf,
} from '../../../domain/verdict/notChecked.ts';
import { type CheckStatus, decideVerdict, isAccepted } from '../../../domain/verdict/verdict.ts';
import { type Assumptions, assumptionsOf } from '../../../experiment/assumptions.ts';
import { interruptibly } from '../../../util/interruptibly.ts';
import { lazy } from '../../../util/memoize.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import { groupBy } from '../../../util/sorted.ts';
import { pluralize } from '../../../util/text/format.ts';
import { VERSION } from '../../../util/version.ts';
import { type Configuration, prepareConfiguration } from '../shared/configuration.ts';
import type { FaultAnswer } from '../shared/faultAnswer.ts';
import type { FaultStudy } from '../shared/studyDefinition.ts';
import { codesInFilesOf } from '../shared/studyFailures.ts';
import { sameRunsText } from '../shared/unusedSettings.ts';
import type { ValueRange } from '../shared/valueRange.ts';
import { mixedPodSentences } from '../shared/variants.ts';
import {
  comparisonSentences,
  lossNotes,
  otherEndingSentences,
  rejectionSentences,
  typicallyWorstOf,
} from './comparison.ts';
import { confirmationSentences, failureRateOf, halfSpeedSentence } from './confidence.ts';
import { describeTrial } from './describeTrial.ts';
import { withExplainedFailure } from './explainFailure.ts';
import { withValue } from './faultStudy.ts';
import { intervalsOf, limitsOf, type ProbedInterval } from './findLimits.ts';
import { movedPartSentences, unusedSettingsIn } from './movedParts.ts';
import { promotionSentences } from './promotedReplicas.ts';
import { regressionSentences } from './regressions.ts';
import { type ConfigurationJudge, type Judged, type RangeSearch, searchRange } from './searchRange.ts';
import {
  currentSentence,
  type FaultScope,
  goalHint,
  type ProbedVariant,
  passingSentence,
  questionOf,
  rangeSentences,
  scopeOf,
} from './sentences.ts';
import { failureSentences, knownFailuresIn } from './sharedFailures.ts';
import { ineffectiveActionsOf, runTrial, type TrialHost } from './trial.ts';
import { withTypicalRuns } from './typicalRuns.ts';
import { unequalPassesOf, unequalPassSentence } from './unequalPasses.ts';

/** The configuration with its own value of the range's setting, if it can run the faults that way. */
export function typicalRunOf({ range, fault }: FaultStudy, configuration: Configuration): PreparedRun {
  return (
    unlessInputError(() => prepareConfiguration(configuration, fault)) ??
    prepareConfiguration(withValue(configuration, range!, range!.max), fault)
  );
}

const failsBesideThresholds = ({ trial, variant }: Judged): boolean =>
  variant.verdict === 'PASS' &&
  trial.results[0]!.summary.findings.some(({ verdict }) => verdict === 'falsified');

/** Thresholds ask which variants pass. Without any, the answer is what changes, even if none passes. */
function listSentences(study: FaultStudy, listed: readonly Judged[], scope: FaultScope): string[] {
  const variants = listed.map(({ variant }) => variant);
  const passing = passingSentence(study, variants, scope);
  const failures = [...failureSentences(listed), ...rejectionSentences(variants)];
  const typicallyWorst = typicallyWorstOf(variants);
  const unequal = unequalPassesOf(variants)
    .filter(({ worst }) => worst.variant !== typicallyWorst?.variant || worst.unit !== typicallyWorst.unit)
    .map(unequalPassSentence);
  const [change, ...changes] = comparisonSentences(variants).toSpliced(
    typicallyWorst ? 1 : 0,
    0,
    ...promotionSentences(listed),
  );
  if (change === undefined) return [passing, ...unequal, ...failures];
  const details = [...changes, ...lossNotes(variants), ...otherEndingSentences(variants)];
  const hasThresholds = variants.some(({ requirements }) => requirements.length > 0);
  const nonePasses = variants.every(({ verdict }) => verdict !== 'PASS');
  if (nonePasses && (hasThresholds || !typicallyWorst)) return [passing, ...failures, change, ...details];
  if (hasThresholds) return [passing, ...unequal, change, ...failures, ...details];
  // If all pass, the comparison has told the same.
  const allPass = variants.every(({ verdict }) => verdict === 'PASS');
  return [change, ...failures, ...(allPass ? [] : unequal), ...details];
}

/** Without a threshold, a configuration that passes leaves the lead to the comparison. */
function currentSentences(study: FaultStudy, { variant }: Judged, scope: FaultScope): string[] {
  if (variant.verdict === 'PASS' && variant.requirements.length === 0) return [];
  return [currentSentence(study, variant, scope)];
}

function rangeAnswerSentences(
  study: FaultStudy,
  range: ValueRange,
  searches: readonly RangeSearch['points'][],
  scope: FaultScope,
): string[] {
  const differences = [
    ...unusedSettingsIn(searches.flat())
      .filter((name) => name === range.setting.name)
      .map(sameRunsText),
    ...unequalPassesOf(searches.flat().map(({ variant }) => variant)).map(unequalPassSentence),
    ...searches.flatMap(promotionSentences),
  ];
  // The first sentences are one result for each search.
  return rangeSentences(study, range, searches, scope).toSpliced(searches.length, 0, ...differences);
}

/** Leaves out the hosts and the workload if they are varied. */
function commonAssumptions(runs: readonly PreparedRun[]): Assumptions {
  const all = runs.map(({ scenario }) => assumptionsOf(scenario));
  const distinct = <Item>(items: readonly Item[]) => uniqBy(items, (item) => JSON.stringify(item));
  const common = Object.entries(all[0]!).filter(
    ([key]) => distinct(all.map((each) => each[key as keyof Assumptions])).length === 1,
  );
  const namesVersion = all.some(({ servers }) => servers.length > 0);
  return {
    hosts: null,
    ...Object.fromEntries(common),
    servers: namesVersion
      ? distinct(all.flatMap(({ servers }) => (servers.length > 0 ? servers : SIMULATED_VERSION)))
      : [],
    guesses: distinct(all.flatMap(({ guesses = [] }) => guesses)),
    clients: distinct(all.flatMap(({ clients }) => clients)),
  };
}

/** Searches the range of each configuration, or else judges it once, until the time is up. */
async function judgeConfigurations(study: FaultStudy, host: TrialHost) {
  const { configurations, range, timeMs } = study;
  const deadline = performance.now() + (timeMs ?? Number.POSITIVE_INFINITY);
  let [runs, isOutOfTime] = [0, false];
  const judge: ConfigurationJudge = async (configuration, purpose) => {
    isOutOfTime = runs > 0 && performance.now() >= deadline;
    if (isOutOfTime || host.stop.aborted) return null;
    const trial = await runTrial(study, configuration, purpose, host);
    if (host.stop.aborted) return null;
    const variant = describeTrial(trial, study);
    runs += variant.runs;
    if (range !== null) return { trial, variant };
    return { trial, variant: await interruptibly(() => withTypicalRuns({ trial, variant }, study)) };
  };
  const rangeSearches: RangeSearch[] = [];
  const listed: Judged[] = [];
  for (const configuration of configurations) {
    if (range !== null) rangeSearches.push(await searchRange(configuration, range, judge));
    else listed.push(...[(await judge(configuration, 'judge')) ?? []].flat());
  }
  return { rangeSearches, listed, runs, isOutOfTime };
}

/** The status of one target, of which `all` are the variants. */
function statusOf(all: readonly Judged[], accepted: readonly Judged[]): CheckStatus {
  if (accepted.some((each) => all.includes(each))) return 'passed';
  return all.every(({ variant }) => variant.verdict === 'FAIL') ? 'failed' : 'unexercised';
}

function rangesOf(
  { configurations, range }: FaultStudy,
  intervals: readonly ProbedInterval<ProbedVariant>[],
  slower: readonly NonNullable<RangeSearch['atHalfSpeed']>[],
): Pick<FaultAnswer, 'ranges' | 'atHalfSpeed'> {
  const passingRangeOf = ({ first, last }: ProbedInterval<ProbedVariant>) => ({
    name: range!.name,
    min: first.value,
    max: last.value,
    ...(configurations.length > 1 && { configuration: first.variant.configuration }),
  });
  return {
    ranges: intervals.map((each) => ({
      ...passingRangeOf(each),
      ...failureRateOf(each),
    })),
    ...(slower[0] && {
      atHalfSpeed: {
        speeds: slower[0].speeds,
        ranges: slower.flatMap(({ points }) => intervalsOf(points)).map(passingRangeOf),
      },
    }),
  };
}

/** @throws InputError if a threshold is invalid. */
export async function runFaultStudy(study: FaultStudy, host: TrialHost): Promise<FaultAnswer> {
  const { configurations, range } = study;
  const { rangeSearches, listed, runs, isOutOfTime } = await judgeConfigurations(study, host);
  const searches = rangeSearches.map(({ points }) => points);
  const slower = rangeSearches.flatMap(({ atHalfSpeed }) => atHalfSpeed ?? []);
  const judged = [...searches.flat(), ...listed];
  const variants = judged.map(({ variant }) => variant);
  const typical = typicalRunOf(study, configurations[0]!);
  const codesInFiles = lazy(() =>
    codesInFilesOf(prepareConfiguration({ source: configurations[0]!.source, settings: [] }, [])),
  );
  const intervals = searches.flatMap(intervalsOf);
  const current = judged.find(({ variant }) => variant.isCurrent);
  const subject = study.isAboutCurrent ? current : undefined;
  const deciding = subject === undefined ? judged : [subject];
  const passing = [
    ...intervals.flatMap(limitsOf),
    ...listed.filter(({ variant }) => variant.verdict === 'PASS'),
  ];
  const accepted = passing.filter((each) => deciding.includes(each));
  // A race can fail a built-in check between two limits, and at neither of them.
  const inside = accepted.some(failsBesideThresholds)
    ? []
    : deciding.filter(failsBesideThresholds).slice(0, 1);
  const context = { all: variants, current, codesInFiles, stop: host.stop };
  const knownFailures = await knownFailuresIn(isOutOfTime ? [] : [...accepted, ...inside], context);
  if (accepted.length + inside.length === 0)
    knownFailures.push(
      ...(await knownFailuresIn(deciding, context, async (trial) => [
        ...ineffectiveActionsOf(trial),
        ...(await trial.unknownInput()),
        ...unreadFilesOf(trial.prepared.scenario.deployment).filter(({ mayRefute }) => !mayRefute),
      ])),
    );
  // A variant that passes may only repair what our guess has broken.
  const guess = refutingInputOf(typical.scenario.deployment).find(isOpenGuess);
  if (guess !== undefined && !knownFailures.some(isOpenGuess)) knownFailures.unshift(guess);
  const end = host.stop.aborted ? 'stopped' : isOutOfTime ? 'budget' : 'firm';
  const targets = [...groupBy(judged, ({ trial }) => trial.configuration.source).values()];
  const ofTargets = targets.map((all) => all.map(({ variant }) => variant));
  // The first target is only what the others are compared with.
  const asked = study.isComparison ? targets.slice(1) : [deciding];
  const timelines = targets.map(([first]) =>
    hasTimeline(prepareConfiguration(first!.trial.configuration, [])),
  );
  const scope = scopeOf(study, timelines);
  const regressions = study.isComparison ? regressionSentences(ofTargets, scope[0]) : [];
  const verdict = decideVerdict(
    asked.map((all) => ({
      status: end === 'firm' ? statusOf(all, accepted) : 'unexercised',
      isRequested: true,
    })),
    knownFailures,
  );
  // Without a threshold, nothing says that a worse figure is acceptable, or that a timeline must be survived.
  const canStart = judged.every(
    ({ trial }) => startFailuresOf(trial.prepared.scenario.deployment).length === 0,
  );
  const hasWorseVariant =
    variants.every(({ requirements }) => requirements.length === 0) &&
    (isAccepted(verdict) ? regressions.length > 0 : study.isImplied && end === 'firm' && canStart);
  const warnsOfRuns = hasWorseVariant && !isAllowed(typical.scenario.deployment, RUN_RULES.worseVariant);
  const verdictBesideRuns = hasWorseVariant ? decideVerdict([{ status: 'passed' }], knownFailures) : verdict;
  const conclude = () => [
    ...knownFailures.flatMap(({ required, text }) => (required ? text : [])),
    ...regressions,
    ...(subject === undefined ? [] : currentSentences(study, subject, scope)),
    ...(range === null
      ? listSentences(study, listed, scope)
      : rangeAnswerSentences(study, range, searches, scope)),
    ...mixedPodSentences(
      judged.map(({ trial, variant }) => ({ ...variant, scenario: trial.prepared.scenario })),
    ),
    ...movedPartSentences(listed),
    ...(passing.length === 0 && !timelines.includes(true) ? goalHint(study) : []),
    ...confirmationSentences(intervals, !hasTimeline(typical)),
    ...slower.map(halfSpeedSentence),
  ];
  const unfinished = `The study ${isOutOfTime ? 'reached its time limit' : 'was interrupted'} after ${pluralize(runs, 'run')}, before it had an answer.`;
  return {
    schema: 'sentinelsim/fault-study/1',
    source: `sentinelsim ${VERSION}`,
    question: questionOf(study),
    deployment: typical.scenario.deployment.name,
    sentences: end === 'firm' ? conclude() : [unfinished],
    verdict: warnsOfRuns ? 'WARN' : verdictBesideRuns,
    ...(warnsOfRuns && { warnsOfRuns }),
    knownFailures,
    ...(end === 'firm' ? rangesOf(study, intervals, slower) : { ranges: [] }),
    searched: range && { name: range.name, min: range.min, max: range.max, unit: range.unit },
    variants: end === 'firm' ? await interruptibly(() => withExplainedFailure(judged, study)) : variants,
    faults: study.fault.map(shownFault),
    ...(timelines.includes(true) && { hasTimeline: true }),
    end,
    setup: commonAssumptions(judged.length === 0 ? [typical] : judged.map(({ trial }) => trial.prepared)),
    runs,
    seed: study.seed,
    command: study.command,
  };
}
