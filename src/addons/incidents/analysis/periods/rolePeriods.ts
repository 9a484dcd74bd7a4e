/** The periods with no master, two masters or a cycle of replicas. */

import { replicationCycle } from '../../../../domain/causes/replicationCauses.ts';
import { adviceFor } from '../../../../explain/replies/diagnosis/advice.ts';
import type { DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { formatList } from '../../../../util/text/format.ts';
import { addressOf, logAt, type NodeLog } from '../causes/nodeLogs.ts';
import { isSinceStart, type LoggedSpan, PROMOTED, spansOf } from '../history/history.ts';
import { lengthOf, MIN_PERIOD_MS, nodesOf, periodFinding, periodsOf, withSlack } from './periods.ts';

/** Says which of the servers had been a master before the restart with which its span began. */
function restartNotes(logs: readonly NodeLog[], spans: readonly LoggedSpan[]): string[] {
  return spans.flatMap(({ line }) => {
    const { history } = logs.find(({ node }) => node === line.node)!;
    const [before, role] = spansOf(history, 'role')
      .filter((each) => each.line.t <= line.t)
      .slice(-2);
    return before?.value === 'master' && role?.value === 'replica' && isSinceStart(history, role)
      ? [
          `${line.node} had been the master, and restarted as a replica. Its config file or command line has replicaof`,
        ]
      : [];
  });
}

function cycles(logs: readonly NodeLog[], history: readonly LoggedSpan[]): DraftFinding[] {
  const links = spansOf(history, 'master').filter(({ event }) => !event);
  const select = (now: LoggedSpan[]) =>
    now.filter((first) => {
      let link: LoggedSpan | undefined = first;
      return now.some(() => {
        const next = link && logAt(logs, link.value)?.node;
        link = now.find(({ line }) => line.node === next);
        return link === first;
      });
    });
  return periodsOf(links.map(withSlack), select).map((period) => {
    const nodes = nodesOf(period.spans);
    return periodFinding(period, {
      kind: 'cause',
      title: `Cause: a cycle of replicas. ${formatList(nodes)} followed ${nodes.length > 1 ? 'each other' : 'itself'}${lengthOf(period)}`,
      causes: [replicationCycle.id],
      follows: restartNotes(logs, period.spans),
      toChange: [adviceFor(replicationCycle)],
    });
  });
}

/** `members` are the addresses of the servers of one group. It takes a log for each. */
function withoutMaster(
  logs: readonly NodeLog[],
  history: readonly LoggedSpan[],
  name: string,
  members: readonly string[],
): DraftFinding[] {
  const unplaced = logs
    .filter(({ node, isSentinel, addresses }) => node && !isSentinel && !addresses[0])
    .map(({ node }) => node);
  const nodes = members.map((address) => logAt(logs, address)?.node);
  if (members.length < 2 || nodes.filter((node) => !node).length !== unplaced.length) return [];
  const isOwn = ({ aspect, value }: LoggedSpan) => aspect === 'role' || value === 'stopped';
  const relevant = history.filter((span) =>
    isOwn(span) ? [...nodes, ...unplaced].includes(span.line.node) : span.aspect === 'refused-by',
  );
  const select = (now: LoggedSpan[]) => {
    if (now.some(({ value }) => value === 'master')) return [];
    const spare = now.filter(({ line, value }) => value === 'replica' && unplaced.includes(line.node));
    // Where a server's own log says nothing, a replica may find its port closed.
    const proofs = members.map(
      (address, index) =>
        now.find((span) => isOwn(span) && span.line.node === nodes[index]) ??
        now.find(({ value }) => value === address) ??
        spare.pop(),
    );
    return proofs.every((span) => span !== undefined) ? proofs : [];
  };
  return periodsOf(relevant, select).map((period) => {
    const successor = spansOf(history, 'role', 'master').find(
      ({ line }) => PROMOTED.test(line.text) && Math.abs(line.t - period.toT) < MIN_PERIOD_MS,
    );
    return periodFinding(period, {
      title: `${name} had no running master${lengthOf(period)}`,
      subject: name,
      follows: restartNotes(logs, period.spans),
      // Every failover after a crash has such a period.
      ...(successor && period.spans.some(({ value }) => value !== 'replica') && { isMinor: true }),
    });
  });
}

/** `sinceT` is when the two servers were first known to belong together. Each is a master before it is set up. */
function twoMasters(pair: readonly NodeLog[], sinceT: number): DraftFinding[] {
  const roles = pair.flatMap((log) => spansOf(log.history, 'role', 'master'));
  return periodsOf(roles, (now) => (now.length > 1 ? now : []))
    .filter(({ fromT, toT }) => toT - Math.max(fromT, sinceT) >= MIN_PERIOD_MS)
    .map((period) => {
      const demoted = pair.find((log) =>
        spansOf(log.history, 'role', 'replica').some(
          ({ line }) => Math.abs(line.t - period.toT) < MIN_PERIOD_MS,
        ),
      );
      const sync = spansOf(demoted?.history ?? [], 'link').find(({ line }) => line.t >= period.toT)?.line;
      const isKept = sync?.text.includes('partial') ?? false;
      const isPromotion = PROMOTED.test(period.spans[1]!.line.text);
      const loss = sync
        ? `Any writes that only ${sync.node} had accepted were lost in its full resync`
        : 'Writes to the one that becomes a replica may be lost';
      return periodFinding(period, {
        title: `Two masters: ${formatList(nodesOf(period.spans))} both had that role${lengthOf(period)}`,
        masters: nodesOf(period.spans),
        lossNote: isKept
          ? `${sync!.node} then needed only a partial resync, so it discarded no writes`
          : loss,
        ...((isKept || !isPromotion) && period.endedBy && { isMinor: true }),
      });
    });
}

export function rolePeriodFindings(logs: readonly NodeLog[]): DraftFinding[] {
  const history = logs.flatMap((log) => log.history);
  const mentions = logs
    .flatMap((log) => [...log.events.values()].flat())
    .filter(({ type }) => type === 'master' || type === 'slave');
  const groups = [
    ...groupBy(
      mentions.sort((a, b) => b.line.t - a.line.t),
      ({ master }) => master,
    ),
  ].map(([name, events]) => ({
    name,
    firstSeen: new Map(events.map((each) => [addressOf(each), each.line.t])),
  }));
  const followsAt = (one: NodeLog, other: NodeLog) =>
    spansOf(one.history, 'master').find(({ value }) => other.addresses.includes(value))?.line.t ?? Infinity;
  const togetherAt = (a: NodeLog, b: NodeLog) =>
    Math.min(
      followsAt(a, b),
      followsAt(b, a),
      ...groups.map(({ firstSeen }) =>
        Math.max(...[a, b].map(({ addresses }) => firstSeen.get(addresses[0]!) ?? Infinity)),
      ),
    );
  const servers = logs.filter(({ isSentinel, addresses }) => !isSentinel && addresses.length > 0);
  return [
    ...cycles(logs, history),
    ...servers.flatMap((a, index) =>
      servers.slice(index + 1).flatMap((b) => twoMasters([a, b], togetherAt(a, b))),
    ),
    ...groups.flatMap(({ name, firstSeen }) => withoutMaster(logs, history, name, [...firstSeen.keys()])),
  ];
}
