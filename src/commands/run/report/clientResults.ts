/** The section of a run report that shows what each client saw. */

import { lookUp } from '../../../../models/lookUp.ts';
import { isWriter } from '../../../domain/metrics/writeOutage.ts';
import { lossTextsOf } from '../../../domain/runResult/outcomeTexts.ts';
import type { RunClient, RunReceived } from '../../../domain/runResult/runDocument.ts';
import { formatMs, formatNumber, formatTimeRange, pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrapItems } from '../../../util/text/wrap.ts';

const MAX_GAPS = 3;

/** `waits` gives, by client name, what the client was waiting for during its outages, where known. */
export function clientsText(
  clients: readonly RunClient[],
  waits: ReadonlyMap<string, readonly string[]>,
  labelWidth: number,
  paint: Paint,
): string[] {
  return clients.flatMap((client) => clientText(client, waits.get(client.name) ?? [], labelWidth, paint));
}

function clientText(client: RunClient, waits: readonly string[], labelWidth: number, paint: Paint): string[] {
  const refusals = refusalPieces(client);
  const width = PAGE_WIDTH - labelWidth;
  const details = [
    writerPieces(client),
    receiverPieces(client),
    poolPieces(client),
    waits.slice(0, MAX_GAPS),
  ];
  const lines = details.flatMap((pieces) => (pieces.length === 0 ? [] : wrapItems(pieces, width)));
  if (refusals.length > 0)
    lines.push(...wrapItems([`failed requests: ${refusals[0]}`, ...refusals.slice(1)], width));
  const reasons = Object.entries(client.lost?.reasons ?? {});
  if (reasons.length > 0) {
    lines.push(
      ...wrapItems(
        reasons.map(([reason, writes]) => `lost: ${formatNumber(writes)} because ${lossReasonText(reason)}`),
        width,
      ),
    );
  }

  // A name that is too long for the label column gets its own line.
  const isLong = client.name.length >= labelWidth;
  const text = withLabelColumn(isLong ? '' : client.name, lines, labelWidth);
  const all = isLong ? [client.name, ...text] : text;
  if (!client.lost?.count) return all;
  // Colour codes have no width, so they are added after wrapping.
  const loss = lossText(client.lost.count);
  return all.map((line) => line.replace(loss, paint.red));
}

const lossText = (count: number): string => `${formatNumber(count)} lost`;

/** Describes why writes were lost, with the rule id. */
export function lossReasonText(reason: string): string {
  const { because, rule } = lossTextsOf(reason);
  return rule === null ? because : `${because} (${rule})`;
}

function writerPieces(client: RunClient): string[] {
  const { acked, gaps, sends = 'write' } = client;
  if (!isWriter(client)) return client.received === undefined ? readerPieces(client) : [];
  // Pub/sub messages are not stored, so they cannot count as lost.
  const lost = sends === 'message' ? [] : [lostPiece(client)];
  return [`${pluralize(acked, sends)} acknowledged`, ...gapPieces(gaps), ...lost];
}

/** Describes a read-only client when the run result, such as a recording, has no data about its reads. */
function readerPieces({ refused }: RunClient): string[] {
  return ['reads only', ...(Object.keys(refused).length === 0 ? ['none refused'] : [])];
}

const RECEIVED_VERBS: Readonly<Record<RunReceived['wanted'], string>> = {
  read: 'answered',
  job: 'received',
  message: 'received',
};

function receiverPieces({ received }: RunClient): string[] {
  if (received === undefined) return [];
  const { wanted, gaps, missed, again } = received;
  return [
    `${pluralize(received.count, wanted)} ${RECEIVED_VERBS[wanted]}`,
    ...gapPieces(gaps),
    ...(missed === 0 ? [] : [`${formatNumber(missed)} missed`]),
    ...(again === 0 ? [] : [`${formatNumber(again)} delivered twice`]),
  ];
}

function poolPieces({ connections }: RunClient): string[] {
  if (connections === undefined) return [];
  const { count: all, hanging, wellAt } = connections;
  const recovery = wellAt === null ? [] : [`the others recovered by ${formatMs(wellAt)}`];
  if (hanging > 0) return [`${hanging} of ${all} connections are still blocked at the end`, ...recovery];
  return [`all ${all} connections work${wellAt === null ? '' : ` again at ${formatMs(wellAt)}`}`];
}

function gapPieces(gaps: RunClient['gaps']): string[] {
  if (gaps.length === 0) return ['no gap over 0.3 s'];
  const shown = gaps.slice(0, MAX_GAPS);
  const pieces = shown.map(([from, to]) => `gap of ${formatMs(to - from)} (${formatTimeRange(from, to)})`);
  const rest = gaps.length - shown.length;
  if (rest > 0) pieces.push(`${pluralize(rest, 'more gap')} over 0.3 s`);
  return pieces;
}

function lostPiece(client: RunClient): string {
  const { lost } = client;
  if (lost === null) return 'lost writes unknown: no single master at the end';
  if (lost.count === 0 || lost.first === null || lost.last === null) return lossText(lost.count);
  return `${lossText(lost.count)}, acknowledged ${formatTimeRange(lost.first, lost.last)}`;
}

function refusalPieces(client: RunClient): string[] {
  return Object.entries(client.refused).map(([kind, times]) => {
    const when = lookUp(client.refusedAt, kind);
    const span =
      when === undefined ? '' : when[0] === when[1] ? '' : ` (${formatTimeRange(when[0], when[1])})`;
    return `${formatNumber(times)} × ${kind}${span}`;
  });
}
