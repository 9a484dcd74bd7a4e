/** What a table of losses says, on a terminal and on a page. */

import type { Range, SurvivalSummary } from '../../../analysis/survive/fates.ts';
import type { Line } from '../../../analysis/survive/lines.ts';
import type { Score, Scores, Survival } from '../../../analysis/survive/survive.ts';
import { mastersOf } from '../../../simulation/run/groups.ts';
import { between, count, list, roughly, thousands } from '../../../util/text/numbers.ts';

/** What is said of a line, after what is lost. */
export interface Column {
  readonly title: string;
  readonly cell: (line: Line, survival: Survival) => string;
}

const MOST_NAMES = 6;

const timeText = ([from, to]: Range) => (roughly(from) === roughly(to) ? roughly(to) : between(from, to));

const inRuns = (some: number, { runs }: SurvivalSummary) => `in ${thousands(some)} of ${count(runs, 'run')}`;

function masterText({ fate, isMasterLost }: Line): string {
  const { replaced, runs, failoverMs } = fate;
  if (failoverMs === null) return isMasterLost ? 'never' : 'not needed';
  return replaced === runs ? timeText(failoverMs) : `${inRuns(replaced, fate)}: ${timeText(failoverMs)}`;
}

const UNTIL_BACK = 'until it is back';

function pauseText({ fate }: Line): string {
  const { stopped, runs, withoutWritesMs } = fate;
  if (withoutWritesMs === null) return UNTIL_BACK;
  const usual = withoutWritesMs[1] === 0 ? '–' : timeText(withoutWritesMs);
  return stopped === 0 ? usual : `${UNTIL_BACK} ${inRuns(stopped, { ...fate, runs })}, else ${usual}`;
}

function lostText({ fate }: Line, { hasDumps }: Survival): string {
  const { emptied, inVain, runs, lostWrites } = fate;
  const all = hasDumps ? 'all that is in no dump' : 'all data';
  if (emptied > 0) return emptied === runs ? all : `${all}, ${inRuns(emptied, fate)}`;
  if (inVain > 0) return inVain === runs ? 'all from then on' : `all from then on, ${inRuns(inVain, fate)}`;
  const [from, to] = lostWrites;
  if (to === 0) return '–';
  return from === to ? thousands(to) : `${thousands(from)} to ${thousands(to)}`;
}

function actText({ fate, isSurvived }: Line, { hasDumps }: Survival): string {
  if (isSurvived) return 'nothing';
  if (fate.emptied > 0 && !hasDumps) return 'restore a backup';
  return fate.stuck > 0 ? 'mend it by hand' : 'bring it back';
}

export function whatText({ what }: Line): string {
  const more = what.length - MOST_NAMES;
  const names = more > 1 ? [...what.slice(0, MOST_NAMES), `${more} more like these`] : what;
  return names.join('; ');
}

export const FIGURES: readonly Column[] = [
  { title: 'new master in', cell: masterText },
  { title: 'no writes for', cell: pauseText },
  { title: 'lost writes', cell: lostText },
  { title: 'you have to', cell: actText },
];

const scoreText = ({ survived, all }: Score, what: string) =>
  survived === all
    ? `every loss of ${what}`
    : `${thousands(survived)} of ${thousands(all)} losses of ${what}`;

export function scoresText({ one, two }: Scores): string {
  const scores = [scoreText(one, 'one'), ...(two.all === 0 ? [] : [scoreText(two, 'two at once')])];
  return list(scores);
}

/** What it is good for: numbers of losses that end writes, as more machines can be lost in more ways. */
function changeText(before: Scores, after: Scores): string {
  const failed = ({ survived, all }: Score) => all - survived;
  const isAboutOne = failed(after.one) < failed(before.one);
  const [old, now] = isAboutOne ? [before.one, after.one] : [before.two, after.two];
  const what = isAboutOne ? 'loss of one' : 'loss of two at once';
  if (failed(now) === 0) return `every ${what} is then survived`;
  const many = isAboutOne ? 'losses of one' : 'losses of two at once';
  return `${thousands(failed(now))} ${failed(now) === 1 ? what : many} ${failed(now) === 1 ? 'is' : 'are'} then not survived, instead of ${thousands(failed(old))}`;
}

export function membersText({ ground }: Survival): string {
  const { deployment } = ground;
  const masters = mastersOf(deployment).length;
  return list([
    count(masters, 'master'),
    count(deployment.redis.length - masters, 'replica'),
    count(deployment.sentinels.length, 'Sentinel'),
  ]);
}

/** What would let it survive more; null: it survives everything that was tried. */
export function betterText(survival: Survival): string | null {
  const { change, lines } = survival;
  if (lines.every(({ isSurvived }) => isSurvived)) return null;
  return change === null
    ? 'no single change that was tried helps'
    : `${change.text}: ${changeText(change.before, change)}.`;
}

export function playedText({ runs, seed, change }: Survival): string {
  return `each loss ${count(runs, 'time')}${change === null || change.runs === runs ? '' : ` (with a change ${change.runs} times)`}, from seed ${seed} on; an application on a machine of its own writes ten times a second; one on the master’s machine is not played: cut off together with the master, it can lose more`;
}
