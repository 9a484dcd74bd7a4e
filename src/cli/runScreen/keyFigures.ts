/** The key figures of a run: write downtime, lost writes, split brain and replication. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { clientsWithCountedLoss, storesWrites, whoseLossText } from '../../domain/metrics/countedLoss.ts';
import {
  countResyncs,
  fullResyncReasonOf,
  inSyncAtMs,
  lostLoadOf,
  lostLoadText,
  mainFullResyncOf,
  resyncCountText,
} from '../../domain/metrics/resyncs.ts';
import { lostWritesOf } from '../../domain/metrics/runMetrics.ts';
import { totalsOf } from '../../domain/metrics/runTotals.ts';
import { MIN_SPLIT_BRAIN_MS, splitBrainMs, unmeasuredLossText } from '../../domain/metrics/splitBrain.ts';
import { applicationClientsOf, isWriter, writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { RunClient, RunDocument } from '../../domain/runResult/runDocument.ts';
import { staleReadsText } from '../../experiment/runner/staleReads.ts';
import type { MasterVerdict } from '../../simulation/run/failoverTestVerdicts.ts';
import { configuredMastersOf } from '../../simulation/run/masterGroups.ts';
import { asLowerBound, formatDowntime, formatList, formatNumber, pluralize } from '../../util/text/format.ts';
import { clientDowntimesText } from '../clientDowntimes.ts';
import { podRestartFigures } from './podRestartTexts.ts';
import type { ReportContext } from './reportContext.ts';
import { hangingLines } from './screenLayout.ts';

const LABEL_WIDTH = 17;

type LabelledFigure = readonly [label: string, text: string];

/** `hasLibraries`: a table of client libraries follows, so the figures must say which client they are for. */
function keyFiguresOf(
  document: RunDocument,
  { tests, podRestarts = [], deployment, staleReads }: ReportContext,
  hasLibraries: boolean,
): LabelledFigure[] {
  const writers = document.clients.filter(isWriter);
  const downtime = downtimeText(document) + (hasLibraries ? ' with the generic client' : '');
  const { totalDowntimeMs, outages } = totalsOf(document);
  const total = asLowerBound(formatDowntime(totalDowntimeMs ?? 0), writeDowntimeOf(document)?.isOpen);
  const stale = staleReadsText(staleReads ?? null, document);
  const splitMs = splitBrainMs(document);
  const unmeasured = document.unmeasuredSplitBrain?.[0];
  const caveat = unmeasured ? `; ${unmeasuredLossText(unmeasured.node)}` : '';
  const splitBrain: LabelledFigure[] =
    splitMs < MIN_SPLIT_BRAIN_MS
      ? []
      : [['Split brain', `${formatDowntime(splitMs)} with two masters${caveat}`]];
  return [
    ['Write downtime', downtime + (outages! > 1 ? `; ${total} in total, in ${outages} outages` : '')],
    ...lostWritesFigure(writers, tests),
    ...receiversFigure(document),
    ...(stale === null ? [] : [['Stale reads', stale] as const]),
    ...splitBrain,
    ...replicationFigures(document, deployment),
    ...podRestartFigures(podRestarts),
  ];
}

export const keyFigureLines = (...args: Parameters<typeof keyFiguresOf>): string[] =>
  figureLines(keyFiguresOf(...args));

/** The figures that the headline lacks, and that matter in this run. */
export function notableFigureLines(document: RunDocument, context: ReportContext): string[] {
  const { datasetKeys = 0, staleReads, tests } = context;
  const hasData = (tests.length === 0 && datasetKeys > 0) || Boolean(document.load?.length);
  const isNotable: Readonly<Record<string, boolean>> = {
    'Write downtime': applicationClientsOf(document).filter(isWriter).length !== 1,
    'Lost writes': false,
    'Lost load': Boolean(lostLoadOf(document)?.bytes),
    'Split brain': lostWritesOf(document.clients) !== 0 || Boolean(document.unmeasuredSplitBrain?.length),
    'Stale reads': Boolean(staleReads?.client),
    Replication:
      hasData ||
      (countResyncs(document).full > 0 && !writeDowntimeOf(document)?.gap && !lostWritesOf(document.clients)),
  };
  return figureLines(keyFiguresOf(document, context, false).filter(([label]) => isNotable[label] ?? true));
}

export function figureLines(figures: readonly LabelledFigure[]): string[] {
  return figures.flatMap(([label, text]) => hangingLines(`  ${label.padEnd(LABEL_WIDTH)}`, text));
}

function downtimeText(document: RunDocument): string {
  const writers = applicationClientsOf(document).filter(isWriter);
  if (writers.length === 0) return 'not measured: no client writes';
  if (writers.some(({ gaps }) => gaps.length > 0)) return clientDowntimesText(writers, document);
  const failed = writers.flatMap(({ refused }) => Object.values(refused)).reduce((a, b) => a + b, 0);
  return failed === 0 ? 'none' : `no gap recorded (${pluralize(failed, 'request')} failed)`;
}

function lostWritesFigure(writers: readonly RunClient[], tests: readonly MasterVerdict[]): LabelledFigure[] {
  const storing = writers.filter(storesWrites);
  if (storing.length === 0) return [];
  const lost = lostWritesOf(storing);
  if (lost === null)
    return [['Lost writes', 'unknown: the run does not end with exactly one running master']];
  const named = clientsWithCountedLoss(storing).filter((client) => lost === 0 || client.lost?.count);
  const whose = whoseLossText(storing);
  const noun = whose === '' ? '' : ` writes${whose}`;
  const acked = named.reduce((sum, client) => sum + client.acked, 0);
  const missing = tests.reduce((sum, test) => sum + test.missing, 0);
  const testKeys = missing === 0 ? '' : `, and ${pluralize(missing, 'key')} of the test data`;
  return [['Lost writes', `${formatNumber(lost)} of ${formatNumber(acked)} acknowledged${noun}${testKeys}`]];
}

function finalSyncText(document: RunDocument, deployment: Deployment | undefined): string {
  const { final, durationMs, load = [] } = document;
  const masters = final.filter((view) => 'role' in view && view.role === 'master').length;
  if (deployment !== undefined && masters !== configuredMastersOf(deployment).length)
    return `; ${pluralize(masters, 'master')} at the end`;
  const isLagging = load.some(({ laggedUntilMs }) => (laggedUntilMs ?? -Infinity) > durationMs - 1000);
  if (isLagging || final.some((view) => 'link' in view && view.link === 'down'))
    return '; not in sync at the end';
  const absent = final.flatMap((view) =>
    'down' in view && deployment?.redis.some(({ name }) => name === view.node) ? view.node : [],
  );
  if (absent.length > 0) return `; ${formatList(absent)} still down or paused at the end`;
  const atMs = inSyncAtMs(document);
  return atMs > 0 ? `; replicas are in sync at ${formatDowntime(atMs)}` : '';
}

function replicationFigures(document: RunDocument, deployment: Deployment | undefined): LabelledFigure[] {
  const { load = [] } = document;
  const lostLoad = lostLoadOf(document);
  const lost: LabelledFigure[] = lostLoad === null ? [] : [['Lost load', lostLoadText(lostLoad)]];
  const { partial, full } = countResyncs(document);
  if (partial + full === 0 && load.length === 0) return [];
  const main = mainFullResyncOf(document.fullResyncs);
  // An old master always needs a full resync.
  const reason =
    main === undefined || main.cause === 'id-mismatch'
      ? ''
      : ` (${main.replica}: ${fullResyncReasonOf(main, document, deployment)})`;
  return [
    ...lost,
    ['Replication', resyncCountText(partial, full) + reason + finalSyncText(document, deployment)],
  ];
}

function receiversFigure(document: RunDocument): LabelledFigure[] {
  const receivers = document.clients.flatMap(({ name, received }) =>
    received === undefined ? [] : [{ name, gaps: received.gaps }],
  );
  return receivers.length === 0 ? [] : [['Read downtime', clientDowntimesText(receivers, document)]];
}
