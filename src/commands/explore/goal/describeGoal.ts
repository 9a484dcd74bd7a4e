/** Turns the result of a goal search into the lines to change, what they cost, and the verdict. */

import { uniqBy } from 'es-toolkit';
import { findLibrary } from '../../../../models/client/libraries/index.ts';
import { fittingWording } from '../../../cli/screen.ts';
import { costSentences } from '../../../cli/testAdvice.ts';
import { repairCostsOf } from '../../../diagnosis/repair/repairCosts.ts';
import { libraryLabel } from '../../../domain/clients/libraryChoice.ts';
import { formatLibraryOptions } from '../../../domain/clients/optionFixes.ts';
import { PROFILES } from '../../../domain/clients/profiles.ts';
import { moveBetween } from '../../../domain/deployment/changes/settingMoves.ts';
import { describeTradeOff, type SettingMove } from '../../../domain/deployment/changes/tradeOffs.ts';
import { lineOfSetting, settingChangesOf } from '../../../domain/deployment/config/nodeSettings.ts';
import { type Deployment, maxMasterSetting } from '../../../domain/deployment/deployment.ts';
import type { Change } from '../../../domain/deployment/loadOptions.ts';
import { compareFigure } from '../../../domain/metrics/pairedComparison.ts';
import { isLibraryOption } from '../../../domain/scenario/conditionSettings.ts';
import { shownChangeValue } from '../../../domain/scenario/shownOptions.ts';
import { hasUnknownRoles, refutingInputOf } from '../../../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { decideVerdict, type Verdict } from '../../../domain/verdict/verdict.ts';
import { assumptionsOf } from '../../../experiment/assumptions.ts';
import { withTestClients } from '../../../experiment/faults/testClients.ts';
import { withChanges } from '../../../library/defineCluster.ts';
import { instructionFor } from '../../../lint/repairs/instruction.ts';
import { repairClause } from '../../../lint/repairs/repair.ts';
import { asLowerBound, formatDowntime, formatList, pluralize } from '../../../util/text/format.ts';
import { failedWorstFirst, failureText } from '../../../verdict/faultSummary.ts';
import { measuredText } from '../../../verdict/measuredValues.ts';
import { howToExercise } from '../../../verdict/search/checkAdvice.ts';
import { type SearchFinding, verdictOfSearch } from '../../../verdict/search/search.ts';
import { type SearchPlan, titleOf } from '../../../verdict/search/searchPlan.ts';
import { brokenThresholdText } from '../../../verdict/search/splitVote.ts';
import { isCountSetting, settingOf } from '../shared/dimensions.ts';
import type { GoalAnswer, GoalCheck, GoalEdit } from '../shared/goalAnswer.ts';
import { failureOfFiles, isBesideQuestion, isInFiles } from '../shared/studyFailures.ts';
import { narrowThresholdsOf } from './nearThresholds.ts';
import { type GoalResult, isMet } from './searchGoal.ts';
import { tieMsOf } from './settingChooser.ts';

interface DescribedEdit extends GoalEdit {
  readonly move?: SettingMove | undefined;
  readonly cost?: string | undefined;
}

function editOf(change: Change, { repaired, prepared }: GoalResult): DescribedEdit {
  const { name, value } = change;
  const library = prepared.scenario.clients[0]?.library;
  if (name === 'wait')
    return {
      text: `In the client, send WAIT ${value} after each write, and treat a lower reply as a failed write`,
      at: [],
      cost: 'WAIT adds a round trip to each write.',
    };
  if (isCountSetting(name)) return { text: `Run ${settingOf(change).text}, each on another host`, at: [] };
  if (library !== undefined && isLibraryOption(library, name)) {
    const options = name.split('.').reduceRight((inner, key) => ({ [key]: inner }), JSON.parse(value));
    const text = `In ${libraryLabel(library)}, set ${formatLibraryOptions(library, options).join(', ')}`;
    const cost = PROFILES[findLibrary(library.like)!.library]!.costs[name];
    return { text, at: [], cost: cost?.replaceAll('`', '') };
  }
  const { context } = repaired;
  const { redis, sentinels } = withChanges(repaired.prepared()!, [change]).scenario.deployment;
  const written = repaired.prepared()!.scenario.deployment;
  const olds = [...written.redis, ...written.sentinels];
  const settings = [...redis, ...sentinels].flatMap((node, index) =>
    settingChangesOf(olds[index]!, node).map((each) => ({
      node: node.name,
      name: each.name,
      value: each.after ?? value,
      at: lineOfSetting(olds[index]!, each.name),
      move: moveBetween(olds[index]!, node),
    })),
  );
  const steps = name === 'appendonly' ? (['enable-aof'] as const) : [];
  return {
    text: repairClause({ text: repaired.read(() => instructionFor(context, settings)), steps }),
    at: uniqBy(
      settings.map(({ at }) => at),
      ({ file, line }) => `${file} ${line}`,
    ),
    move: settings[0]?.move,
  };
}

function figureText(finding: SearchFinding | undefined): string {
  if (finding === undefined || finding.verdict === 'not tested') return 'not measured';
  const { requirement } = finding.check;
  const figure = finding.atPercentile ?? finding.worst;
  if (requirement === null || figure === null) return finding.verdict === 'held' ? 'passes' : 'fails';
  return asLowerBound(measuredText(requirement.expectation, figure.value), figure.isOpen);
}

function checksOf({ before, after }: GoalResult): GoalCheck[] {
  return after.summary.findings.flatMap((finding) => {
    const { check, verdict } = finding;
    const old = before.summary.findings.find((each) => each.check.name === check.name);
    if (check.requirement === null && verdict !== 'falsified' && old?.verdict !== 'falsified') return [];
    return {
      text: titleOf(check),
      before: figureText(old),
      after: figureText(finding),
      isMet: verdict === 'held',
    };
  });
}

function tieSentences({ before, prepared, splitVote, knownFailures }: GoalResult): string[] {
  const { space } = before.plan;
  const written = space.kind === 'clusters' ? prepared : space.base;
  const [old, now] = [written, prepared].map(({ scenario }) => scenario.deployment) as [
    Deployment,
    Deployment,
  ];
  const isLowered =
    tieMsOf(old) > 0 &&
    maxMasterSetting(now, 'failoverTimeoutMs') < maxMasterSetting(old, 'failoverTimeoutMs');
  const isWarnedOf = knownFailures.some(({ code }) => code === 'split-vote');
  return [
    ...(isLowered
      ? [`With the present failover-timeout, a split vote takes at least ${formatDowntime(tieMsOf(old))}.`]
      : []),
    ...(splitVote?.breaks.length && !isWarnedOf ? [brokenThresholdText(splitVote)] : []),
  ];
}

const goalTextOf = ({ requirements, requiresRestarts }: SearchPlan): string =>
  ['the threshold', 'both thresholds'][requirements.length + Number(requiresRestarts === true) - 1] ??
  'all thresholds';

/** Empty if the answer says so itself, or if no run has measured a threshold. */
function currentSentences(result: GoalResult, end: GoalAnswer['end'], hasEdits: boolean): string[] {
  const { plan, summary } = result.before;
  const thresholds = summary.findings.filter(({ check }) => check.requirement !== null);
  const missed = thresholds.filter(({ verdict }) => verdict === 'falsified');
  const lead = 'The current configuration';
  if (hasUnknownRoles(result.prepared.scenario.deployment)) return [];
  if (missed.length > 0) {
    const names = formatList(missed.map(({ check }) => `"${titleOf(check)}"`));
    return [
      fittingWording(
        `${lead} does not meet ${names}.`,
        `${lead} misses ${pluralize(missed.length, 'threshold')}.`,
      ),
    ];
  }
  if (
    end !== 'firm' ||
    !hasEdits ||
    thresholds.length === 0 ||
    thresholds.some(({ verdict }) => verdict !== 'held')
  )
    return [];
  const [failed] = failedWorstFirst(summary.findings);
  const reason = failed ? `fails the check "${titleOf(failed.check)}"` : 'further runs may fail';
  return [`${lead} meets ${goalTextOf(plan)} in one test, but ${reason}.`];
}

function sentencesOf(result: GoalResult, changes: readonly Change[], end: GoalAnswer['end']): string[] {
  const {
    conflict,
    repaired,
    after: { plan, summary },
  } = result;
  const unknownRoles = result.knownFailures.find(({ mayRefute }) => mayRefute === 'any');
  if (unknownRoles && !isMet(result)) return ['No settings were tried.', unknownRoles.text];
  if (end !== 'firm')
    return [
      `The search ${end === 'stopped' ? 'was interrupted' : 'reached its limit'} before it had an answer.`,
      ...(changes.length + repaired.repairs.length === 0
        ? []
        : ['Its best result so far is not confirmed by a whole test.']),
    ];
  if (conflict.length > 0) {
    const names = formatList(conflict.map((check) => `"${titleOf(check)}"`));
    const failed = summary.findings.find(({ verdict }) => verdict === 'falsified');
    return [
      conflict.length > 1
        ? `${names} conflict: no settings were found to meet them together.`
        : `No settings were found to meet ${names}.`,
      failed
        ? `In the nearest result, ${failureText(failed, plan)}.`
        : 'The nearest result passes with some seeds only.',
    ];
  }
  const restarts = result.knownFailures.find(({ required }) => required);
  if (restarts)
    return [restarts.text, 'No setting was tried against this. sentinelsim test names its cause and fix.'];
  const untested = summary.findings.find(
    ({ check, verdict }) => check.requirement && verdict === 'not tested',
  );
  if (untested) return [`"${untested.check.name}" cannot be measured.`, howToExercise(untested.check)];
  const goal = goalTextOf(plan);
  const count = changes.length + repaired.repairs.length;
  const counted = `${pluralize(count, 'change')} ${count === 1 ? 'meets' : 'meet'} ${goal}.`;
  const values = changes.map(
    (each) => `${each.name} to ${isCountSetting(each.name) ? each.value : settingOf(each).text}`,
  );
  const advice =
    repaired.repairs.length > 0
      ? counted
      : fittingWording(`Set ${formatList(values)} to meet ${goal}.`, counted);
  return [
    count === 0 ? `The current configuration meets ${goal}: nothing needs to change.` : advice,
    ...(result.hasLastResort ? ['This is a last resort, because no milder settings were found.'] : []),
    `Confirmed with a whole test on new seeds (${pluralize(summary.runs, 'run')} from seed ${plan.seed}).`,
    ...narrowThresholdsOf(result.after).map(
      (name) => `"${name}" is met with little margin, so a real cluster may exceed it.`,
    ),
    ...tieSentences(result),
  ];
}

/** A change has set these, but the figures without it rest on their defaults. */
function replacedUnknownTexts({ repaired, knownFailures }: GoalResult): string[] {
  return refutingInputOf(repaired.prepared()!.scenario.deployment)
    .filter(({ code }) => knownFailures.every((each) => each.code !== code))
    .map(({ text }) => text);
}

function verdictOf(result: GoalResult, end: GoalAnswer['end']): Verdict {
  if (end !== 'firm') return 'INCONCLUSIVE';
  if (isMet(result)) return verdictOfSearch(result.after.summary, result.knownFailures);
  return decideVerdict([{ status: 'failed' }], result.knownFailures);
}

export function describeGoal(result: GoalResult, end: GoalAnswer['end']): Omit<GoalAnswer, 'command'> {
  const { before, after, repaired, knownFailures } = result;
  const changes = result.changes.filter(({ name }) => name !== 'client');
  const edits: DescribedEdit[] = [
    ...repaired.repairs.map((each) => ({
      text: repairClause(each),
      at: [each.at],
      move: each.move,
    })),
    ...changes.map((each) => editOf(each, result)),
  ].filter(({ text }) => text !== '');
  const isOfFiles = (failure: KnownFailure): boolean => {
    if (!isBesideQuestion(failure)) return false;
    if (!isInFiles(failure)) return result.earlierCodes.includes(failure.code);
    return result.newFindings.every(({ rule }) => rule.id !== failure.code);
  };
  const worse =
    edits.length === 0 || end !== 'firm'
      ? []
      : repairCostsOf(before.summary, after.summary).filter(
          (each) =>
            compareFigure(each.before, each.after, each.figure.endsWith('Ms') ? 'ms' : 'count') === 'worse',
        );
  return {
    verdict: verdictOf(result, end),
    sentences: [
      ...currentSentences(result, end, edits.length > 0),
      ...sentencesOf(result, changes, end).toSpliced(1, 0, ...replacedUnknownTexts(result)),
    ],
    knownFailures: knownFailures.map((each) => (isOfFiles(each) ? failureOfFiles(each) : each)),
    changes: result.changes.map(({ name, value }) => ({ name, value: shownChangeValue({ name, value }) })),
    edits: edits.map(({ text, at }) => ({ text, at })),
    ...(repaired.repairs.length > 0 && { needsRepairs: true }),
    commandLacks: [
      ...repaired.repairs.map(({ text }) => text),
      ...result.changes.flatMap(({ name, value }) =>
        shownChangeValue({ name, value }) === value ? [] : `Put the password into ${name}`,
      ),
    ],
    checks: end === 'firm' ? checksOf(result) : [],
    conflict: end === 'firm' ? result.conflict.map(({ name }) => name) : [],
    costs: [
      ...costSentences(worse),
      ...new Set(edits.flatMap(({ move, cost }) => (move ? describeTradeOff(move) : (cost ?? [])))),
      ...result.newFindings.map(({ rule, message }) => `check then also reports ${rule.id}: ${message}`),
    ],
    end,
    runs: result.runs,
    setup: assumptionsOf(withTestClients(result.prepared).scenario),
  };
}
