import { DEFAULT_DOWN_AFTER_MS } from '../../../../../models/sentinel/config.ts';
import type { Fact } from '../../../../explain/replies/diagnosis/fact.ts';
import { formatList, formatMs } from '../../../../util/text/format.ts';
import { spansOf } from '../history/history.ts';
import { eventsOf, lastEventsOf, type NodeLog, quorumOf } from './nodeLogs.ts';

/** Whether SENTINEL SET has made so many peers wait longer that this Sentinel lacks the quorum. */
export function downAfterFacts(log: NodeLog, all: readonly NodeLog[]): Fact[] {
  return lastEventsOf(log, '+sdown', 'master').flatMap(({ master, line }): Fact[] => {
    const settingOf = ({ history }: NodeLog) =>
      spansOf(history, 'down-after-milliseconds').findLast(
        (span) => span.event!.master === master && span.line.t <= line.t,
      );
    const ownMs = Number(settingOf(log)?.value ?? DEFAULT_DOWN_AFTER_MS);
    const slower = all.flatMap((each) => settingOf(each) ?? []).filter(({ value }) => Number(value) > ownMs);
    const peers = eventsOf(log, '+sentinel').filter((each) => each.master === master);
    const count = Math.max(
      new Set(peers.map(({ key }) => key)).size + 1,
      all.filter(({ isSentinel }) => isSentinel).length,
    );
    if (slower.length === 0 || !(count - slower.length < quorumOf(log, master))) return [];
    const values = [...new Set(slower.map(({ value }) => formatMs(Number(value))))];
    const text = `waits for ${formatList(slower.map((span) => span.line.node))}, where SENTINEL SET made down-after-milliseconds ${formatList(values)}`;
    const source = { file: slower[0]!.line.file, line: slower[0]!.line.line };
    return [
      { node: log.node, name: master, source, kind: 'others-wait-longer', text, period: [line.t, line.t] },
    ];
  });
}
