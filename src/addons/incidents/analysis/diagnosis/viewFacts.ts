/** The facts in how several Sentinels see one master. */

import type { Fact, MemberEntry } from '../../../../explain/replies/diagnosis/fact.ts';
import { factsIf } from '../../../../explain/replies/diagnosis/sentinelFacts.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { formatMs } from '../../../../util/text/format.ts';

/** The Sentinels of a group are at least this many, so fewer do not speak for all. */
export const USUAL_SENTINELS = 3;

function compare(views: readonly MemberEntry[]): Fact[] {
  const { name, address, quorum = Number.POSITIVE_INFINITY } = views[0]!;
  const countOf = (state: MemberEntry['state']) => views.filter((each) => each.state === state).length;
  const [down, up] = [countOf('down'), countOf('up')];
  const timesMs = views.flatMap(({ downAfterMs }) => downAfterMs ?? []).sort((a, b) => a - b);
  const [shortestMs = 0] = timesMs;
  const neededMs = timesMs[quorum - 1] ?? 0;
  const marks = `shows that ${down} of ${views.length} Sentinels mark ${address} as down`;
  return factsIf({ node: 'the input', name }, [
    [down > 1 && down >= quorum, 'quorum-marks-down', marks],
    [down > 0 && up > 0, 'views-differ', `${marks}, and ${up} as up`],
    [
      neededMs > 2 * shortestMs,
      'others-wait-longer',
      `shows a down-after-milliseconds of ${formatMs(shortestMs)} and one of ${formatMs(neededMs)}`,
    ],
    [
      timesMs.length >= USUAL_SENTINELS && timesMs.at(-1) === shortestMs,
      'down-after-equal',
      'shows one down-after-milliseconds for all Sentinels',
    ],
  ]);
}

export function viewFacts(memberEntries: readonly MemberEntry[]): Fact[] {
  const masters = memberEntries.filter(
    ({ role, downAfterMs }) => role === 'master' && downAfterMs !== undefined,
  );
  const latest = new Map(masters.map((each) => [`${each.sharedName ?? each.node} ${each.name}`, each]));
  return [
    ...groupBy(
      [...latest.values()],
      ({ name, address, isReply }) => `${name} ${address} ${isReply}`,
    ).values(),
  ].flatMap(compare);
}
