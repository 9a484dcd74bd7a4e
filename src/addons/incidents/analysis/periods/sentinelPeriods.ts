/** The periods in which Sentinels mark each other as down, or cannot reach their quorum. */

import { majority } from '../../../../../models/sentinel/quorum.ts';
import { nodeUnreachable } from '../../../../domain/causes/accessCauses.ts';
import { tooFewSentinels } from '../../../../domain/causes/sentinelCauses.ts';
import { sentence } from '../../../../explain/replies/diagnosis/notes.ts';
import type { DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { formatList } from '../../../../util/text/format.ts';
import { addressOf, eventsOf, logAt, type NodeLog } from '../causes/nodeLogs.ts';
import { USUAL_SENTINELS } from '../diagnosis/viewFacts.ts';
import { type LoggedSpan, spansOf } from '../history/history.ts';
import {
  lengthOf,
  MIN_PERIOD_MS,
  nodesOf,
  type Period,
  periodFinding,
  periodsOf,
  withSlack,
} from './periods.ts';

const overlaps = ({ line, toT }: LoggedSpan, period: Period) => line.t <= period.toT && toT >= period.fromT;

function partitions(logs: readonly NodeLog[], marks: readonly LoggedSpan[]): DraftFinding[] {
  const nodeById = new Map(logs.flatMap(({ node, ids }) => ids.map((id) => [id, node])));
  const targetOf = ({ event }: LoggedSpan) => nodeById.get(event!.name);
  const select = (now: LoggedSpan[]) =>
    now.filter((a) => now.some((b) => a !== b && targetOf(a) === b.line.node && targetOf(b) === a.line.node));
  return periodsOf(marks.filter(targetOf), select).map((period) => {
    const nodes = nodesOf(period.spans);
    const opposedTo = (node: string) => nodesOf(period.spans.filter((mark) => targetOf(mark) === node));
    const sides = [...groupBy(nodes, (node) => opposedTo(node).join()).values()];
    const lost = sides.map((side) => {
      const own = marks.filter(
        (mark) => mark.event!.type !== 'sentinel' && side.includes(mark.line.node) && overlaps(mark, period),
      );
      return formatList(
        [
          ...new Set(own.map(({ event }) => logAt(logs, addressOf(event!))?.node ?? addressOf(event!))),
        ].sort(),
      );
    });
    // Sentinels that only reject each other's login still agree about the servers.
    const isPartition = new Set(lost).size > 1;
    const cutsMaster =
      isPartition && marks.some((mark) => mark.event!.type === 'master' && overlaps(mark, period));
    return periodFinding(period, {
      title: `${isPartition ? 'Likely a network partition: ' : ''}${formatList(sides.map((side) => `[${side.join(', ')}]`))} marked each other as down${lengthOf(period)}`,
      follows: [
        isPartition
          ? sides
              .map((side, index) => `${formatList(side)} marked ${lost[index] || 'no server'} as down`)
              .join('; ')
          : 'They were running, so they could not reach each other, or rejected each other’s login',
      ],
      ...(cutsMaster && {
        causes: [nodeUnreachable.id],
        lossNote: 'Writes to a master that is cut off are lost if the other side replaces it',
      }),
      ...(!isPartition && { isMinor: true }),
    });
  });
}

function withoutQuorum(
  log: NodeLog,
  logs: readonly NodeLog[],
  name: string,
  spans: readonly LoggedSpan[],
): DraftFinding[] {
  const logged = (event: string, from = logs) =>
    from.flatMap((each) => eventsOf(each, event)).filter(({ master }) => master === name);
  const peers = [...logged('+sentinel'), ...logged('+sdown')].filter(({ type }) => type === 'sentinel');
  const count = new Set(peers.map((peer) => peer.name).filter((id) => !log.ids.includes(id))).size + 1;
  // Without their discovery, the logs name only the Sentinels that failed.
  if (log.gaps.length > 0 || ['+monitor', '+sentinel'].some((event) => logged(event, [log]).length === 0))
    return [];
  const select = (now: LoggedSpan[]) => {
    const [quorum] = spansOf(now, 'quorum');
    const down = now.filter(({ event }) => event!.type === 'sentinel');
    if (quorum === undefined || (down.length === 0 && count < USUAL_SENTINELS)) return [];
    return count - down.length < Math.max(Number(quorum.value), majority(count)) ? [quorum, ...down] : [];
  };
  return periodsOf(spans, select).flatMap((period) => {
    const isWithin = ({ line }: Pick<LoggedSpan, 'line'>) => line.t > period.fromT && line.t < period.toT;
    if (logged('+elected-leader', [log]).some(isWithin)) return [];
    const quorum = Number(period.spans[0]!.value);
    const upCount = count + 1 - period.spans.length;
    const isNeeded =
      spansOf(spans, 'mark').some((mark) => mark.event!.type === 'master' && overlaps(mark, period)) &&
      !logged('+switch-master').some(isWithin);
    return periodFinding(period, {
      title: `${log.node} could not reach ${upCount < quorum ? `its quorum of ${quorum}` : 'a majority'} for ${name}${lengthOf(period)}`,
      follows: [
        `The logs name ${count} Sentinels, and it marked ${count - upCount || 'none'} as down. Unless it knew more, it could lead no failover`,
      ],
      ...(quorum > count && {
        kind: 'cause',
        causes: [tooFewSentinels.id],
        toChange: [sentence(tooFewSentinels.fix, { name })],
      }),
      ...(!isNeeded && { isMinor: true }),
    });
  });
}

export function sentinelPeriodFindings(logs: readonly NodeLog[]): DraftFinding[] {
  const spans = logs
    .flatMap(({ history }) => [...spansOf(history, 'mark', 'down'), ...spansOf(history, 'quorum')])
    .map(withSlack);
  return [...groupBy(spans, ({ event }) => event!.master)].flatMap(([name, own]) => {
    const all = logs.flatMap((log) =>
      withoutQuorum(
        log,
        logs,
        name,
        own.filter(({ line }) => line.node === log.node),
      ),
    );
    const isRepeat = (each: DraftFinding, index: number) =>
      all
        .slice(0, index)
        .some(({ at, isMinor }) => isMinor === each.isMinor && Math.abs(at - each.at) < MIN_PERIOD_MS);
    return [
      ...partitions(logs, spansOf(own, 'mark')),
      ...all.filter((each, index) => !isRepeat(each, index)),
    ];
  });
}
