/** The texts of the survival table, shared by the terminal and HTML reports. */

import type { SurvivalRow } from '../../../analysis/survive/survivalRows.ts';
import type { Range, SurvivalSummary } from '../../../analysis/survive/survivalSummary.ts';
import type { Score, Scores, Survival } from '../../../analysis/survive/survive.ts';
import { configuredMastersOf } from '../../../simulation/run/masterGroups.ts';
import {
  formatList,
  formatNumber,
  formatRoughTime,
  formatTimeRange,
  pluralize,
} from '../../../util/text/format.ts';

/** A column of the survival table. */
export interface SurvivalColumn {
  readonly title: string;
  readonly cell: (row: SurvivalRow, survival: Survival) => string;
}

const MAX_NAMES = 6;

const timeText = ([from, to]: Range) =>
  formatRoughTime(from) === formatRoughTime(to) ? formatRoughTime(to) : formatTimeRange(from, to);

const inRuns = (matching: number, { runs }: SurvivalSummary) =>
  `in ${formatNumber(matching)} of ${pluralize(runs, 'run')}`;

function failoverText({ summary, isMasterLost }: SurvivalRow): string {
  const { replaced, runs, failoverMs } = summary;
  if (failoverMs === null) return isMasterLost ? 'never' : 'not needed';
  return replaced === runs ? timeText(failoverMs) : `${inRuns(replaced, summary)}: ${timeText(failoverMs)}`;
}

const UNTIL_BACK = 'until it is back';

function downtimeText({ summary }: SurvivalRow): string {
  const { stopped, runs, withoutWritesMs } = summary;
  if (withoutWritesMs === null) return UNTIL_BACK;
  const usual = withoutWritesMs[1] === 0 ? '–' : timeText(withoutWritesMs);
  return stopped === 0 ? usual : `${UNTIL_BACK} ${inRuns(stopped, { ...summary, runs })}, else ${usual}`;
}

function lostWritesText({ summary }: SurvivalRow, { hasRdbOnlyServer }: Survival): string {
  const { emptied, inVain, runs, lostWrites } = summary;
  const all = hasRdbOnlyServer ? 'all that is in no dump' : 'all data';
  if (emptied > 0) return emptied === runs ? all : `${all}, ${inRuns(emptied, summary)}`;
  if (inVain > 0)
    return inVain === runs ? 'all from then on' : `all from then on, ${inRuns(inVain, summary)}`;
  const [from, to] = lostWrites;
  if (to === 0) return '–';
  return from === to ? formatNumber(to) : `${formatNumber(from)} to ${formatNumber(to)}`;
}

function recoveryText({ summary, isSurvived }: SurvivalRow, { hasRdbOnlyServer }: Survival): string {
  if (isSurvived) return 'nothing';
  if (summary.emptied > 0 && !hasRdbOnlyServer) return 'restore a backup';
  return summary.stuck > 0 ? 'mend it by hand' : 'bring it back';
}

export function failureNamesText({ what }: SurvivalRow): string {
  const more = what.length - MAX_NAMES;
  const names = more > 1 ? [...what.slice(0, MAX_NAMES), `${more} more like these`] : what;
  return names.join('; ');
}

export const RESULT_COLUMNS: readonly SurvivalColumn[] = [
  { title: 'new master in', cell: failoverText },
  { title: 'no writes for', cell: downtimeText },
  { title: 'lost writes', cell: lostWritesText },
  { title: 'you have to', cell: recoveryText },
];

const scoreText = ({ survived, all }: Score, what: string) =>
  survived === all
    ? `every loss of ${what}`
    : `${formatNumber(survived)} of ${formatNumber(all)} losses of ${what}`;

export function scoresText({ one, two }: Scores): string {
  const scores = [scoreText(one, 'one'), ...(two.all === 0 ? [] : [scoreText(two, 'two at once')])];
  return formatList(scores);
}

/**
 * Describes the benefit of a suggested change to the deployment. It compares the numbers of fatal failures,
 * not of survived ones, because added machines also add failures to survive.
 */
function changeText(before: Scores, after: Scores): string {
  const fatalCount = ({ survived, all }: Score) => all - survived;
  const improvesSingle = fatalCount(after.one) < fatalCount(before.one);
  const [old, now] = improvesSingle ? [before.one, after.one] : [before.two, after.two];
  const singular = improvesSingle ? 'loss of one' : 'loss of two at once';
  if (fatalCount(now) === 0) return `every ${singular} is then survived`;
  const plural = improvesSingle ? 'losses of one' : 'losses of two at once';
  return `${formatNumber(fatalCount(now))} ${fatalCount(now) === 1 ? singular : plural} ${fatalCount(now) === 1 ? 'is' : 'are'} then not survived, instead of ${formatNumber(fatalCount(old))}`;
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
  if (lines.every(({ isSurvived }) => isSurvived)) return null;
  return change === null
    ? 'no single change that was tried helps'
    : `${change.text}: ${changeText(change.before, change)}.`;
}

export function methodText({ runs, seed, change }: Survival): string {
  return `each loss ${pluralize(runs, 'time')}${change === null || change.runs === runs ? '' : ` (with a change ${change.runs} times)`}, from seed ${seed} on; an application on a machine of its own writes ten times a second; one on the master’s machine is not played: cut off together with the master, it can lose more`;
}
