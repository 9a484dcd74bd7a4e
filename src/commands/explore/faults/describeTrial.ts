/** Turns the runs of one configuration into its entry of the result. */

import { requireArgs } from '../../../cli/options/questionOptions.ts';
import { suggestedCommand } from '../../../cli/suggestedCommand.ts';
import { shownChangeValue } from '../../../domain/scenario/shownOptions.ts';
import { THRESHOLDS, type ThresholdRow, thresholdNamed } from '../../../domain/scenario/thresholdTable.ts';
import { limitOf } from '../../../experiment/requirements/evaluateRequirement.ts';
import { parseRequirement } from '../../../experiment/requirements/parseRequirement.ts';
import { fitsOneRun } from '../../../experiment/requirements/runThresholds.ts';
import { pluralize } from '../../../util/text/format.ts';
import { counterexampleSummary, failureClauses, failureText } from '../../../verdict/faultSummary.ts';
import type { SearchFinding } from '../../../verdict/search/search.ts';
import { faultsIn } from '../shared/configuration.ts';
import { type RequestedSetting, settingOf, standardName } from '../shared/dimensions.ts';
import type { FaultVariant, JudgedThreshold, WorstFigure } from '../shared/faultAnswer.ts';
import { valuesOf, valueText } from '../shared/settingValues.ts';
import type { FaultStudy } from '../shared/studyDefinition.ts';
import type { Trial } from './trial.ts';

type MetricLabel = Pick<ThresholdRow, 'label' | 'noun'>;

const metricOf = ({ check }: SearchFinding): MetricLabel =>
  thresholdNamed(check.requirement!.expectation.kind) ?? { label: check.name, noun: null };

/** `absent` is the value if no run measured one. */
function figureOf(
  { results, isCutShort }: Trial,
  name: string,
  { label, noun }: MetricLabel,
  absent: number | null,
): WorstFigure {
  const [worst] = results
    .flatMap(({ summary }) => summary.findings.filter(({ check }) => check.name === name))
    .flatMap((finding) => finding.atPercentile ?? finding.worst ?? [])
    .sort((a, b) => b.value - a.value);
  const value = worst === undefined ? absent : Number.isFinite(worst.value) ? worst.value : null;
  return { label, unit: noun ? 'count' : 'ms', value, isLowerBound: isCutShort || worst?.isOpen === true };
}

function thresholdOf(trial: Trial, finding: SearchFinding): JudgedThreshold {
  const { check, verdict } = finding;
  const { expectation, percentile } = check.requirement!;
  const isMet = verdict === 'held' && !trial.unmetFindings.includes(finding) && !trial.isCutShort;
  return {
    text: check.name,
    limit: limitOf(expectation),
    ...(percentile !== null && { percentile }),
    verdict: verdict === 'falsified' ? 'missed' : isMet ? 'met' : 'open',
    ...figureOf(trial, check.name, metricOf(finding), null),
  };
}

function failureOf({ results, unmetFindings: [finding] }: Trial): string | null {
  if (finding === undefined) return null;
  const { plan, summary } = results.at(-1)!;
  const { check, counterexample, tally, atPercentile } = finding;
  if (counterexample === null)
    return summary.unfinishedPart === null
      ? `"${check.name}" cannot be measured in ${summary.runs - tally.witnesses} of ${pluralize(summary.runs, 'run')}`
      : `the run ends ${summary.unfinishedPart}`;
  if (check.requirement === null || atPercentile !== null) return failureText(finding, plan);
  const splitVotes = plan.space.kind === 'single' ? 0 : summary.reached['split-vote'];
  const note =
    splitVotes === 0 ? '' : ` (a split vote in ${splitVotes} of ${pluralize(summary.runs, 'run')})`;
  const when =
    plan.space.kind === 'single' && !check.requirement.faults
      ? ` when ${counterexampleSummary(counterexample, plan)}`
      : ` with seed ${counterexample.seed}`;
  return `"${check.name}" is not met${when}: ${counterexample.violation}${note}`;
}

function maskedSettingsOf({ configuration }: Trial): RequestedSetting[] {
  return configuration.settings.map((each) => ({
    ...each,
    value: each.placeholder ?? shownChangeValue(each),
  }));
}

/** The command that shows the run with `runSeed`, or else the failure, or else the first run. */
export function commandOf(trial: Trial, { fault, require }: FaultStudy, runSeed?: number): string {
  const { configuration, results } = trial;
  const { source } = configuration;
  const { plan } = results.at(-1)!;
  const unmet = runSeed === undefined ? trial.unmetFindings[0] : undefined;
  const target = {
    ...source.reading,
    target: source.path,
    fault: faultsIn(configuration, fault),
    change: [...(source.reading.change ?? []), ...maskedSettingsOf(trial)],
  };
  const named = unmet?.check.requirement?.faults;
  const isTest = plan.space.kind === 'single' && !named;
  const seed = isTest ? plan.seed : (runSeed ?? unmet?.counterexample?.seed ?? plan.seed);
  // The fault that one threshold names must not be judged by the general ones.
  const suitsRun = (text: string) => fitsOneRun(text) && (!named || parseRequirement(text)?.when);
  return suggestedCommand(isTest ? 'test' : 'run', { ...target, fault: named ?? target.fault }, [
    ...requireArgs({ require: isTest ? require : require.filter(suitsRun) }),
    ...(seed === 1 ? [] : ['--seed', String(seed)]),
  ]);
}

function currentValuesOf({ prepared }: Trial, { configurations }: FaultStudy): Record<string, string> {
  const entries = configurations.at(-1)!.settings.flatMap(({ name }) => {
    const values = valuesOf(prepared.scenario, name);
    return values.length === 1 ? [[standardName(name), valueText(name, values[0]!)]] : [];
  });
  return Object.fromEntries(entries);
}

export function describeTrial(trial: Trial, study: FaultStudy): FaultVariant {
  const { configuration, results, seeds } = trial;
  const [unmet] = trial.unmetFindings;
  const { name, isCurrent, varied } = configuration;
  const { summary, plan } = results.at(-1)!;
  return {
    name,
    configuration: name,
    settings: maskedSettingsOf(trial).map(settingOf),
    ...(varied?.length && { varied }),
    ...(name === 'current' && study.range === null && { currentValues: currentValuesOf(trial, study) }),
    value: null,
    isCurrent,
    verdict: unmet === undefined ? 'PASS' : unmet.verdict === 'falsified' ? 'FAIL' : 'INCONCLUSIVE',
    failure: failureOf(trial),
    ...(unmet?.counterexample && { briefFailure: failureClauses(unmet, plan).what }),
    command: commandOf(trial, study),
    seeds,
    runs: results.reduce((sum, each) => sum + each.summary.runs, 0),
    runsWithFailover: results.reduce((sum, each) => sum + each.summary.reached.failover, 0),
    figures: [
      figureOf(trial, 'takes-over', THRESHOLDS.downtime, 0),
      figureOf(trial, 'lost-writes', THRESHOLDS.lostWrites, null),
    ],
    ...(study.range === null && results.at(-1)!.afterRun()),
    requirements: summary.findings.flatMap((each) =>
      each.check.requirement === null ? [] : thresholdOf(trial, each),
    ),
  };
}
