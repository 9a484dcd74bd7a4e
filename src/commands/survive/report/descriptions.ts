/** The texts of the survival table, shared by the terminal and HTML reports. */

import type { Footer } from '../../../cli/footer.ts';
import { libraryLabel } from '../../../domain/clients/libraryChoice.ts';
import { formatLibraryOptions } from '../../../domain/clients/optionFixes.ts';
import { howToAllowDataLoss } from '../../../domain/deployment/allowedRules.ts';
import { hasUnknownRoles } from '../../../domain/verdict/notChecked.ts';
import { colocatedNodeOf } from '../../../simulation/run/machineLayout.ts';
import { configuredMastersOf, masterGroupsOf } from '../../../simulation/run/masterGroups.ts';
import {
  formatList,
  formatNumber,
  formatRoughTime,
  formatTimeRange,
  pluralize,
} from '../../../util/text/format.ts';
import { machineName, type Topology } from '../failures.ts';
import { hasFatalLoss, longDowntimeMs, type MinMax, type SurvivalSummary } from '../survivalSummary.ts';
import type { Score, Scores, SuggestedChange, Survival } from '../survive.ts';
import type { TableRow } from './tableRows.ts';

/** A column of the survival table. */
export interface SurvivalColumn {
  readonly title: string;
  readonly cell: (row: TableRow, survival: Survival) => string;
}

const MINUTES_FROM_MS = 120_000;

function timeText([from, to]: MinMax): string {
  const format = (ms: number) =>
    ms < MINUTES_FROM_MS ? formatRoughTime(ms) : `${Math.round(ms / 60_000)} min`;
  if (format(from) === format(to)) return format(to);
  return to < MINUTES_FROM_MS ? formatTimeRange(from, to) : `${format(from)} to ${format(to)}`;
}

const inRuns = (matching: number, { runs }: SurvivalSummary) =>
  `in ${formatNumber(matching)} of ${pluralize(runs, 'run')}`;

function failoverText({ summary, isMasterLost }: TableRow): string {
  const { replaced, runs, failoverMs } = summary;
  if (failoverMs === null) return !isMasterLost ? 'not needed' : summary.stopped === 0 ? 'none' : 'never';
  return replaced === runs ? timeText(failoverMs) : `${inRuns(replaced, summary)}: ${timeText(failoverMs)}`;
}

const UNTIL_REPAIRED = 'until repaired';

function downtimeText({ summary }: TableRow): string {
  const { stopped, runs, withoutWritesMs } = summary;
  if (withoutWritesMs === null) return UNTIL_REPAIRED;
  const usual = withoutWritesMs[1] === 0 ? 'none' : timeText(withoutWritesMs);
  return stopped === 0 ? usual : `${UNTIL_REPAIRED} ${inRuns(stopped, { ...summary, runs })}, else ${usual}`;
}

export const hasPods = ({ topology }: Survival) => topology.deployment.kubernetes !== undefined;

function lostWritesText({ summary }: TableRow): string {
  const { emptied, rolledBack, splitBrainRuns, runs, lostWrites } = summary;
  if (emptied > 0) return emptied === runs ? 'all data' : `all data, ${inRuns(emptied, summary)}`;
  if (rolledBack !== undefined)
    return rolledBack === runs
      ? 'all since last save'
      : `all since last save, ${inRuns(rolledBack, summary)}`;
  if (splitBrainRuns > 0)
    return splitBrainRuns === runs
      ? 'all after the fault'
      : `all after the fault, ${inRuns(splitBrainRuns, summary)}`;
  const [from, to] = lostWrites;
  if (to === 0) return '0';
  return from === to ? formatNumber(to) : `${formatNumber(from)} to ${formatNumber(to)}`;
}

function recoveryText({ summary, isSurvived }: TableRow): string {
  if (isSurvived) return 'automatic';
  if (summary.emptied > 0) return 'from backup';
  if (summary.rolledBack !== undefined && summary.stuck + summary.stopped === 0) return 'data is lost';
  return summary.stuck > 0 ? 'reconfigure' : 'manual';
}

export const RESULT_COLUMNS: readonly SurvivalColumn[] = [
  { title: 'Failover', cell: failoverText },
  { title: 'Write downtime', cell: downtimeText },
  { title: 'Lost writes', cell: lostWritesText },
  { title: 'Recovery', cell: recoveryText },
];

const scoreText = ({ survived, all }: Score, size: string) =>
  survived === all
    ? `all ${pluralize(all, `${size} failure`)}`
    : `${formatNumber(survived)} of ${pluralize(all, `${size} failure`)}`;

/** The verdict, as a sentence. */
export function scoresText({ one, two }: Scores): string {
  const scores = [scoreText(one, 'single'), ...(two.all === 0 ? [] : [scoreText(two, 'double')])];
  return `Recovers automatically from ${formatList(scores)}.`;
}

/**
 * Describes the benefit of a suggested change to the deployment. It compares the numbers of fatal failures,
 * not of survived ones, because added machines also add failures to survive.
 */
function changeText(survival: Survival, after: SuggestedChange): string {
  const { before } = after;
  const fatalCount = ({ survived, all }: Score) => all - survived;
  const improvesSingle = fatalCount(after.one) < fatalCount(before.one);
  const [old, now] = improvesSingle ? [before.one, after.one] : [before.two, after.two];
  // A change gets fewer runs, which can miss a failure that is only sometimes fatal.
  const isSameCount = fatalCount(old) === fatalCount(improvesSingle ? survival.one : survival.two);
  const basis = isSameCount ? '' : `, counting only ${pluralize(after.runs, 'run')} of each`;
  return `${improvesSingle ? 'Single' : 'Double'} failures that need manual recovery drop from ${formatNumber(fatalCount(old))} to ${formatNumber(fatalCount(now))}${basis}.`;
}

/** Warns that automatic recovery takes minutes. Null if it never does. */
function slowRecoveryText(survivals: readonly Survival[]): string | null {
  const downtimesMs = survivals.flatMap(({ lines }) =>
    lines.flatMap(({ summary }) => longDowntimeMs(summary) ?? []),
  );
  const worstMs = Math.max(...downtimesMs);
  return downtimesMs.length === 0
    ? null
    : `Automatic recovery can mean ${timeText([worstMs, worstMs])} of write downtime.`;
}

/** The paragraphs under the verdict. */
export function verdictNotes(survivals: readonly Survival[]): string[] {
  const losing = survivals.find(({ lines }) =>
    lines.some(({ kinds }) => kinds.some(({ isSingle, summary }) => isSingle && hasFatalLoss(summary))),
  );
  const loss =
    losing && `A single failure loses earlier data. ${howToAllowDataLoss(losing.scenario.deployment)}`;
  return [slowRecoveryText(survivals), loss].flatMap((text) => text ?? []);
}

export function nodeCountsText({ topology }: Survival): string {
  const { deployment } = topology;
  const masters = configuredMastersOf(deployment).length;
  return formatList([
    pluralize(masters, 'master'),
    pluralize(deployment.redis.length - masters, 'replica'),
    pluralize(deployment.sentinels.length, 'Sentinel'),
  ]);
}

/** Describes the suggested change. Null if the cluster survives every simulated failure. */
export function suggestionText(survival: Survival): string | null {
  const { change, lines } = survival;
  if (lines.every(({ isSurvived }) => isSurvived) || hasUnknownRoles(survival.scenario.deployment))
    return null;
  return change === null
    ? `None of the single changes that were tried helps.${hasPods(survival) ? ' The check command looks for flaws in the manifests.' : ''}`
    : `${change.text}. ${changeText(survival, change)} ${change.tradeOff ?? ''}`.trimEnd();
}

export function surviveAssumptions(
  survivals: readonly Survival[],
): Required<Pick<Footer, 'assumptions' | 'alsoAssumes'>> {
  const first = survivals[0]!;
  const sameMaster = survivals.filter(
    ({ topology }) => survivalMaster(topology) === survivalMaster(first.topology),
  );
  const clients = sameMaster.flatMap(({ assumptions }) => assumptions.clients);
  return {
    assumptions: { ...first.assumptions, clients },
    alsoAssumes: [...methodItems(first), runsItem(survivals)],
  };
}

const survivalMaster = ({ deployment }: Topology): string => masterGroupsOf(deployment)[0]?.name ?? '';

function methodItems(survival: Survival): string[] {
  const { deployment } = survival.scenario;
  const isApart = colocatedNodeOf({ at: null }, deployment) === null;
  return [`client on ${isApart ? 'its own' : 'the same'} ${hasPods(survival) ? 'node' : 'host'}`];
}

function runsItem(survivals: readonly Survival[]): string {
  const { runs, seed } = survivals[0]!;
  const isFull = survivals.every(({ doubleRuns, two }) => doubleRuns === runs * two.all);
  const failures = isFull ? 'failure' : `single and 1 to ${runs} per double failure`;
  return `${pluralize(runs, 'run')} per ${failures} from seed ${seed}`;
}

/** The hosts with their nodes. */
export function hostItems({ topology }: Survival): string[] {
  const isNamed = topology.hostGroupNames.size > 0;
  return [...topology.deployment.boxes.values()].map(
    (nodes) => `${isNamed ? `${machineName(topology, nodes)}: ` : ''}${nodes.join(' + ')}`,
  );
}

/** What tells the results of one command apart: the master's name, the client library, or both. */
export function survivalLabel(survival: Survival, all: readonly Survival[]): string {
  const masterOf = ({ topology }: Survival) => survivalMaster(topology);
  const clientOf = ({ client }: Survival) =>
    client === null ? '' : [libraryLabel(client), ...formatLibraryOptions(client, client.options)].join(', ');
  return [masterOf, clientOf]
    .filter((labelOf) => new Set(all.map(labelOf)).size > 1)
    .map((labelOf) => labelOf(survival))
    .join(' with ');
}
