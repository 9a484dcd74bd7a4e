/** Finds Sentinels whose logs name different masters under one name, without a failover between them. */

import { isNumeric, leadsBack } from '../../../../../models/network/address.ts';
import { MONITOR_ANEW, stepsText } from '../../../../domain/causes/manualRepairs.ts';
import { sortSteps, step } from '../../../../explain/explanation.ts';
import { adviceWith } from '../../../../explain/replies/diagnosis/advice.ts';
import type { DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { formatList } from '../../../../util/text/format.ts';
import type { NodeLog } from '../causes/nodeLogs.ts';
import { type LoggedSpan, spansOf } from '../history/history.ts';

/** A quiet Sentinel logs nothing, so logs that end this close together are taken to be of one time. */
const SAME_TIME_MS = 60_000;

interface Monitored {
  readonly sentinel: string;
  /** The last that the Sentinel has logged for a name. */
  readonly span: LoggedSpan;
}

function lastMastersOf({ node, history }: NodeLog): Monitored[] {
  const byName = groupBy(spansOf(history, 'master'), ({ event }) => event?.master);
  return [...byName.values()].map((spans) => ({ sentinel: node, span: spans.at(-1)! }));
}

/** A hostname or a loopback address can stand for the server that another log names by its IP. */
function isComparable({ span: { event } }: Monitored): boolean {
  return event !== undefined && isNumeric(event.masterHost) && !leadsBack(event.masterHost);
}

function findingOf(name: string, all: readonly Monitored[]): DraftFinding[] {
  const byAddress = groupBy(all, ({ span }) => span.value);
  const fromT = Math.max(...all.map(({ span }) => span.line.t));
  if (byAddress.size < 2 || all.some(({ span }) => span.toT + SAME_TIME_MS < fromT)) return [];
  const sides = [...byAddress].map(
    ([address, own]) => `${address} (${formatList(own.map(({ sentinel }) => sentinel).sort())})`,
  );
  return [
    {
      kind: 'cause',
      subject: name,
      title: `The Sentinels monitor different masters as ${name}: ${formatList(sides)}`,
      at: fromT,
      until: null,
      steps: sortSteps(
        all.map(({ sentinel, span }) =>
          step(span.line.t, sentinel, `monitors ${span.value} as ${name}`, { importance: 'high' }),
        ),
      ),
      ahead: null,
      follows: ['Clients get a different address, depending on the Sentinel that they ask'],
      toChange: [
        adviceWith(
          MONITOR_ANEW,
          `if they are of one cluster, choose the master that the replicas follow. Run ${stepsText(MONITOR_ANEW)}`,
          { name },
        ),
      ],
      unknown: [
        'whether these are different servers, and which has the newest writes. INFO replication on each would settle it',
      ],
    },
  ];
}

export function differentMasterFindings(logs: readonly NodeLog[]): DraftFinding[] {
  const sentinels = logs.filter(({ isSentinel, node }) => isSentinel && node !== '');
  const switched = sentinels.flatMap(({ events }) => events.get('+switch-master') ?? []);
  const monitored = sentinels.flatMap(lastMastersOf).filter(isComparable);
  return [...groupBy(monitored, ({ span }) => span.event!.master)]
    .filter(([name]) => switched.every(({ master }) => master !== name))
    .flatMap(([name, all]) => findingOf(name, all));
}
