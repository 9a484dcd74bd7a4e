/** What the rollout of a change means for `--baseline`, in words. */

import type { CauseAndFix } from '../../../../cli/causeAndFix.ts';
import { linesText } from '../../../../cli/positionText.ts';
import { diagnoseCause } from '../../../../diagnosis/cause.ts';
import { causeText } from '../../../../diagnosis/causeText.ts';
import { replay } from '../../../../diagnosis/replay.ts';
import { operatorCredentials } from '../../../../domain/deployment/credentials.ts';
import type { Deployment } from '../../../../domain/deployment/deployment.ts';
import { nodeIn } from '../../../../domain/deployment/deployment.ts';
import { type PlatformName, platformOf, SURVIVES_ROLLOUT } from '../../../../domain/scenario/operations.ts';
import type { RolloutObstacle } from '../../../../domain/scenario/rolloutObstacle.ts';
import { WAITS_MS } from '../../../../domain/scenario/timeSpans.ts';
import { operationCaseText } from '../../../../experiment/runner/operationRuns.ts';
import { masterGroupsOf } from '../../../../simulation/run/masterGroups.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { capitalize, formatList } from '../../../../util/text/format.ts';
import { durationCell } from '../../../../verdict/measuredValues.ts';
import { saveRun } from '../../../../verdict/search/saveCounterexamples.ts';
import type { ChangedLines } from '../changedLines.ts';
import type { BaselineDifference } from '../differences.ts';
import type { UncheckedChange } from './changes/comparison.ts';
import { keepsNoData } from './dataFiles.ts';
import { downgrade, newAof } from './rolloutCauses.ts';
import { type RolloutPlan, rolloutPlanOf, withoutRestarts } from './rolloutPlan.ts';
import { type RolloutOptions, type SimulatedRollout, simulateRollout } from './simulateRollout.ts';
import { type ChangeFacts, locateObstacle, uncheckedChangesOf } from './uncheckedChanges.ts';
import type { Version } from './versions.ts';

export interface Rollout {
  readonly status: 'passed' | 'failed' | 'not-checked' | 'not-needed';
  /** The nodes that are replaced or restarted. */
  readonly nodes: readonly string[];
  readonly downtimeMs: number | null;
  /** Whole sentences. They do not decide the verdict. */
  readonly notes: readonly string[];
  /** The command that replays the saved run. */
  readonly replay: string | null;
  /** What fails, takes long or was not checked, unless that is allowed. */
  readonly differences: readonly BaselineDifference[];
}

const METHODS: Readonly<Record<PlatformName, string>> = {
  containers: 'docker compose up -d',
  pods: 'A rolling update',
  hosts: 'Restarting one node at a time',
};

export const UNNEEDED_ROLLOUT: Rollout = {
  status: 'not-needed',
  nodes: [],
  downtimeMs: null,
  notes: [],
  replay: null,
  differences: [],
};

const ROW = { label: SURVIVES_ROLLOUT, before: '-', status: 'new-warning' } as const;

function uncheckedDifference({ text, at }: UncheckedChange): BaselineDifference {
  const place = at.length === 0 ? '' : ` (${linesText(at)})`;
  return {
    ...ROW,
    after: 'not checked',
    text: `Rollout not checked: ${text}${place}.`,
    ...(at[0] && { at: at[0] }),
  };
}

const NO_DATA_KEPT = 'No server keeps its volume or data folder, so each starts without its data.';

function withUnchecked(rollout: Rollout, changes: readonly UncheckedChange[]): Rollout {
  return {
    ...rollout,
    status: changes.length === 0 || rollout.status === 'failed' ? rollout.status : 'not-checked',
    differences: [...rollout.differences, ...changes.map(uncheckedDifference)],
  };
}

/** Names the risks that the files show without a run. */
function unsimulated(obstacle: UncheckedChange, old: Version, next: Version): Rollout {
  const difference = uncheckedDifference(obstacle);
  const risks = [newAof, downgrade].flatMap(
    (find) => find({ old: old.scenario.deployment, next: next.scenario.deployment }) || [],
  );
  const text = [
    difference.text,
    ...(keepsNoData(old, next) ? [NO_DATA_KEPT] : []),
    ...risks.flatMap((each) => [each.text, each.remedy?.text ?? []].flat()),
  ].join(' ');
  const outcome = risks.length > 0 || keepsNoData(old, next) ? 'data-lost' : undefined;
  return { ...UNNEEDED_ROLLOUT, status: 'not-checked', differences: [{ ...difference, text, outcome }] };
}

const downtimeText = (ms: number | null): string =>
  ms ? `${durationCell(ms)} of write downtime` : 'no write downtime';

/** What the run has assumed of those who deploy. */
function assumptionNotesOf({ old, next, replacements }: RolloutPlan): string[] {
  const loginOf = (version: Deployment): string =>
    JSON.stringify([
      masterGroupsOf(version).map(({ name }) => name),
      [...old.redis, ...old.sentinels].map(({ name }) => operatorCredentials(nodeIn(version, name)!)),
    ]);
  const hasOrphans =
    platformOf(old) === 'containers' && Object.values(replacements).some(({ isRemoved }) => isRemoved);
  return [
    ...(hasOrphans ? ['This assumes --remove-orphans; without it, removed services keep running.'] : []),
    ...(loginOf(old) === loginOf(next)
      ? []
      : ['Every application must get the new password or master name as the rollout ends.']),
  ];
}

function effectNotesOf(
  { waiting, replacements }: RolloutPlan,
  { unapplied }: SimulatedRollout,
  platform: PlatformName,
): string[] {
  const why =
    platform === 'pods'
      ? 'the pod template is unchanged'
      : 'docker compose up -d ignores edits of mounted files and of inline configs (which need stop and start)';
  const bySettings = groupBy([...unapplied], ([, settings]) =>
    formatList([...new Set(settings.map((name) => name.split(' ', 2).join(' ')))]),
  );
  const notes = [...bySettings].map(
    ([settings, nodes]) =>
      `The edit of ${settings} does not take effect on ${formatList(nodes.map(([node]) => node))}, because each keeps its own copy of the config.`,
  );
  if (waiting.length === 0) return notes;
  const restart =
    waiting[0]! in replacements
      ? 'A later restart was simulated, one node at a time.'
      : 'The edit does not take effect before a restart.';
  return [...notes, `Nothing re-creates ${formatList(waiting)}, because ${why}. ${restart}`];
}

function adviceOf({ causes, fix, failed, isSlow, run }: SimulatedRollout): CauseAndFix {
  if (causes.length === 0 && (failed?.isDueToChange ?? isSlow))
    return {
      cause: causeText(
        diagnoseCause(replay(run.prepared, run.seed), { missed: failed ? [] : ['downtimeMs'] }),
      ),
    };
  const texts = [
    ...causes.map(({ text }) => text),
    ...(failed?.isDueToChange === false
      ? ['Replacing the same nodes with the baseline fails too; sentinelsim test says why.']
      : []),
  ];
  const cause = texts.join(' ');
  if (fix === null) return { cause };
  const steps = fix.remedies.map(({ text }) => text).join(' ');
  return {
    cause,
    fixes: [{ text: `${steps} Tried: the rollout then passes, with ${downtimeText(fix.downtimeMs)}.` }],
  };
}

/** A new replica that nobody finds takes nothing away, so it is a warning. */
function isRegression({ failed, causes, fix }: SimulatedRollout): boolean {
  return (
    failed?.isDueToChange === true && !(fix !== null && causes.every(({ code }) => code === 'strayReplica'))
  );
}

function saveRollout(
  { run, failed }: SimulatedRollout,
  about: string,
  path: string,
  folder: string,
): string | null {
  const { scenario } = run.prepared;
  // An expectation counts only if the run goes on for a while after the last restart.
  const durationUs = scenario.durationUs + 1000 * WAITS_MS.restart();
  const prepared = { ...run.prepared, path, scenario: { ...scenario, durationUs } };
  return saveRun({ ...run, prepared }, { kind: 'arbitrary' }, folder, {
    name: failed === null ? 'rollout' : `counterexample-${SURVIVES_ROLLOUT}`,
    about,
    expect: [`{ check: ${failed?.failure?.check ?? 'keeps-data'} }`],
  });
}

function describe(
  plan: RolloutPlan,
  simulated: SimulatedRollout,
  path: string,
  folder: string | null,
): Rollout {
  const { failed, downtimeMs, isSlow, sharedDowntimeMs, scriptAssumptions } = simulated;
  const nodes = Object.keys(plan.replacements);
  const platform = platformOf(plan.next);
  const method =
    METHODS[
      nodes.every((node) => plan.waiting.includes(node)) && platform === 'containers' ? 'hosts' : platform
    ];
  const cost = `${method} costs ${downtimeText(downtimeMs)}${downtimeMs ? ' in its worst run' : ''}`;
  const about = failed
    ? `${failed.failure!.text} after ${operationCaseText(failed, plan.old)}`
    : 'the rollout of the change';
  const replay = folder === null ? null : saveRollout(simulated, about, path, folder);
  const difference: BaselineDifference = {
    ...ROW,
    ...(isRegression(simulated) && { status: 'newly-fails' }),
    ...(sharedDowntimeMs !== undefined && { status: 'still-fails', before: durationCell(sharedDowntimeMs) }),
    ...(failed?.isDueToChange && { outcome: failed.failure!.outcome }),
    after: failed ? 'fails' : durationCell(downtimeMs!),
    text: failed ? `${capitalize(about)}: ${failed.failure!.state}.` : `${cost}, far more than a failover.`,
    advice: adviceOf(simulated),
    ...(replay && { replay }),
  };
  return {
    status: failed ? 'failed' : 'passed',
    nodes,
    downtimeMs,
    notes: [
      ...(failed || isSlow ? [] : [`${cost}.`]),
      ...assumptionNotesOf(plan),
      ...effectNotesOf(plan, simulated, platform),
      ...scriptAssumptions.slice(0, 1).map((text) => `${capitalize(text)}.`),
    ],
    replay,
    differences: failed || isSlow ? [difference] : [],
  };
}

function rolloutOf(
  old: Version,
  base: Version,
  options: RolloutCheckOptions,
  folder: string | null,
): Rollout {
  const unchecked = uncheckedChangesOf(old, base, options);
  const refused = unchecked.find(({ preventsUpdate }) => preventsUpdate);
  if (refused)
    return withUnchecked(
      unsimulated(refused, old, base),
      unchecked.filter((each) => each !== refused),
    );
  const stoppedBy = (obstacle: RolloutObstacle): Rollout =>
    withUnchecked(unsimulated(locateObstacle(obstacle, options.changedLines ?? []), old, base), unchecked);
  const plan = rolloutPlanOf(old, base);
  if ('text' in plan) return stoppedBy(plan);
  if (Object.keys(plan.replacements).length === 0) return withUnchecked(UNNEEDED_ROLLOUT, unchecked);
  const simulated = simulateRollout(old, plan, options);
  if (simulated === null) return stoppedBy({ text: 'the baseline is not healthy before it' });
  // A restart that nobody may do must not repair the rollout.
  const unattended = isRegression(simulated) ? null : withoutRestarts(plan);
  const early = unattended && simulateRollout(old, unattended, options);
  if (early?.failed && (isRegression(early) || !simulated.failed))
    return withUnchecked(describe(unattended!, early, base.path, folder), unchecked);
  const rollout = describe(plan, simulated, base.path, folder);
  if (simulated.failed) return withUnchecked(rollout, unchecked);
  return withUnchecked(
    { ...rollout, notes: [...rollout.notes, ...(keepsNoData(old, base) ? [NO_DATA_KEPT] : [])] },
    uncheckedChangesOf(old, base, {
      ...options,
      assumesScripts: simulated.scriptAssumptions.length > 0,
      isUnapplied: (node, setting) =>
        plan.waiting.includes(node) || simulated.unapplied.get(node)?.includes(setting) === true,
    }),
  );
}

type RolloutCheckOptions = RolloutOptions &
  Pick<ChangeFacts, 'files'> & { readonly changedLines?: readonly ChangedLines[] };

/** Saves a run in `folder`, unless that is null. */
export function checkRollout(
  old: Version,
  base: Version,
  options: RolloutCheckOptions,
  folder: string | null,
): Rollout {
  const rollout = rolloutOf(old, base, options, folder);
  if (!base.scenario.deployment.allow?.includes(SURVIVES_ROLLOUT)) return rollout;
  const allowed = rollout.differences.map(({ text }) => `Allowed: ${text}`);
  return { ...rollout, notes: [...allowed, ...rollout.notes], differences: [] };
}
