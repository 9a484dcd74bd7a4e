/** The figures by which a fix is judged, and the text of its effect. */

import { failedServersOf } from '../domain/metrics/failedServers.ts';
import { lostKeysOf } from '../domain/metrics/lostDataset.ts';
import { compareFigure, type Difference, type FigureUnit } from '../domain/metrics/pairedComparison.ts';
import { countResyncs, lostLoadOf } from '../domain/metrics/resyncs.ts';
import {
  countFalseFailovers,
  failoverTimeMs,
  lostWritesOf,
  promotionsOf,
} from '../domain/metrics/runMetrics.ts';
import { totalsOf } from '../domain/metrics/runTotals.ts';
import { longestGap, writeDowntimeOf } from '../domain/metrics/writeOutage.ts';
import type { NextCrash } from '../domain/runResult/nextCrash.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { ThresholdName } from '../domain/scenario/thresholdTable.ts';
import type { MasterVerdict } from '../simulation/run/failoverTestVerdicts.ts';
import {
  asLowerBound,
  formatBytes,
  formatDowntime,
  formatNumber,
  formatSeconds,
  MINUTES_FROM_MS,
} from '../util/text/format.ts';

/** The most important first. */
const FIGURES = {
  lostKeys: { label: 'lost keys', unit: 'count', format: formatNumber },
  lostWrites: { label: 'lost writes', unit: 'count', format: formatNumber },
  strandedWrites: { label: 'writes only on the old master', unit: 'count', format: formatNumber },
  lostLoadBytes: { label: 'lost load', unit: 'count', format: formatBytes },
  failedSteps: { label: 'failed checks', unit: 'count', format: formatNumber },
  downtimeMs: { label: 'write downtime', unit: 'ms', format: formatDowntime },
  readDowntimeMs: { label: 'read downtime', unit: 'ms', format: formatDowntime },
  fullResyncs: { label: 'full resyncs', unit: 'count', format: formatNumber },
  failoverMs: { label: 'failover time', unit: 'ms', format: formatDowntime },
  falseFailovers: { label: 'false failovers', unit: 'count', format: formatNumber },
  unsyncedReplicas: { label: 'replicas that stay out of sync', unit: 'count', format: formatNumber },
  unhealthyNodes: { label: 'nodes that have not recovered', unit: 'count', format: formatNumber },
  undoneFailovers: { label: 'undone planned failovers', unit: 'count', format: formatNumber },
  totalDowntimeMs: { label: 'downtime in total', unit: 'ms', format: formatDowntime },
  spoiltFailover: {
    label: 'next failover',
    unit: 'count',
    format: (count) => (count > 0 ? 'degraded' : 'not degraded'),
  },
  failedNextCrash: {
    label: 'next crash',
    unit: 'count',
    format: (count) => (count > 0 ? 'not survived' : 'survived'),
  },
} as const satisfies Record<string, { label: string; unit: FigureUnit; format(value: number): string }>;

export type FigureName = keyof typeof FIGURES;
const ALL_NAMES = Object.keys(FIGURES) as FigureName[];

/** The others count only for a change that is meant for them. */
export const FIGURE_NAMES = ALL_NAMES.slice(0, ALL_NAMES.indexOf('failoverMs'));
export const NEXT_CRASH_FIGURES: readonly FigureName[] = ['spoiltFailover', 'failedNextCrash'];
export const LOSS_FIGURES: readonly FigureName[] = [
  'lostKeys',
  'lostWrites',
  'strandedWrites',
  'lostLoadBytes',
];

export interface Figure {
  readonly value: number;
  /** Set if the outage lasts to the end of the run. */
  readonly isOpen?: true;
}

/** Null for what the run does not measure. */
export type Figures = Readonly<Record<FigureName, Figure | null>>;

export interface Effect {
  readonly figure: FigureName;
  readonly before: Figure | null;
  readonly after: Figure | null;
}

export interface MeasuredRun {
  readonly document: RunDocument;
  readonly tests: readonly MasterVerdict[];
  readonly datasetKeys: number;
  /** The acknowledged writes that only a second master has at the end. */
  readonly strandedWrites: number;
  /** Those that have not recovered at the end, unless the timeline leaves them down. */
  readonly unhealthyNodes: number;
  /** The earlier keys that the master would not have evicted without the timeline. */
  evictedKeys(): number;
  /** Takes further runs. Undefined without a Sentinel. */
  nextCrash(): NextCrash | undefined;
}

const figureOf = (value: number | null | undefined, isOpen = false): Figure | null =>
  value == null ? null : { value, ...(isOpen && { isOpen }) };

/** With a client's name, the downtimes are those of that client. */
export function figuresOf(
  { document, tests, datasetKeys, strandedWrites, unhealthyNodes, evictedKeys, nextCrash }: MeasuredRun,
  client: string | null = null,
): Figures {
  const downtime = writeDowntimeOf(document, client);
  const readGaps = document.clients.flatMap(({ name, received }) =>
    (client ?? name) === name ? (received?.gaps ?? []) : [],
  );
  const [from, to] = longestGap(readGaps) ?? [0, 0];
  const [failover] = promotionsOf(document);
  const lostKeys = lostKeysOf(document, datasetKeys);
  const totals = totalsOf(document, client);
  return {
    lostKeys: figureOf(lostKeys === null ? null : lostKeys + evictedKeys()),
    lostWrites: figureOf(lostWritesOf(document.clients)),
    // Once the old master has rejoined, they are lost.
    strandedWrites: figureOf(lostWritesOf(document.clients) === null ? strandedWrites : null),
    lostLoadBytes: figureOf(lostLoadOf(document)?.bytes),
    failedSteps: figureOf(
      tests.flatMap(({ steps }) => steps).filter(({ verdict }) => verdict === false).length,
    ),
    downtimeMs: figureOf(downtime?.ms, downtime?.isOpen),
    readDowntimeMs: figureOf(
      to - from,
      readGaps.some(([, end]) => end >= document.durationMs),
    ),
    fullResyncs: figureOf(countResyncs(document).full),
    failoverMs: figureOf(failover && failoverTimeMs(failover, document)),
    falseFailovers: figureOf(countFalseFailovers(document)),
    unsyncedReplicas: figureOf(
      document.final.filter((view) => 'link' in view && view.link === 'down').length +
        failedServersOf(document).length,
    ),
    unhealthyNodes: figureOf(unhealthyNodes),
    undoneFailovers: figureOf(
      document.ineffectiveActions?.filter(({ reason }) => reason === 'demoted').length ?? 0,
    ),
    totalDowntimeMs: figureOf(totals.totalDowntimeMs, downtime?.isOpen),
    get spoiltFailover() {
      const next = nextCrash();
      return figureOf(next?.trial ? Number(next.isSpoilt) : null);
    },
    get failedNextCrash() {
      const next = nextCrash();
      return figureOf(next?.trial ? Number(!next.survives) : null);
    },
  };
}

/** An outage without an end is worse than any other. A loss that cannot be counted has not been shown. */
export const sizeOf = (figure: Figure | null): number => (figure?.isOpen ? Infinity : (figure?.value ?? 0));

export const unitOf = (name: FigureName): FigureUnit => FIGURES[name].unit;

export function differenceIn(name: FigureName, before: Figures, after: Figures): Difference {
  return compareFigure(sizeOf(before[name]), sizeOf(after[name]), unitOf(name));
}

/** A fix that leaves more than this share of a figure is not worth the change. */
const MAX_REMAINING_SHARE = 0.8;

export function clearlyImproves(name: FigureName, before: Figures, after: Figures): boolean {
  // To split an outage is no gain.
  if (name === 'downtimeMs' && differenceIn('totalDowntimeMs', before, after) !== 'better') return false;
  const [old, now] = [before[name], after[name]];
  return (
    now !== null &&
    differenceIn(name, before, after) === 'better' &&
    sizeOf(now) <= MAX_REMAINING_SHARE * sizeOf(old) &&
    // An open outage might have ended just after the run.
    now.value < old!.value
  );
}

/** True if further outages make the total change clearly otherwise than the longest one does. */
function hasOtherTotal(before: Figures, after: Figures): boolean {
  if (before.downtimeMs?.isOpen || after.downtimeMs?.isOpen) return false;
  const restMsOf = (figures: Figures): number => sizeOf(figures.totalDowntimeMs) - sizeOf(figures.downtimeMs);
  return compareFigure(restMsOf(before), restMsOf(after), 'ms') === 'worse';
}

/** Lost writes and write downtime, and each other figure that has changed. */
export function effectsOf(before: Figures, after: Figures, names = FIGURE_NAMES): Effect[] {
  const total: FigureName[] = hasOtherTotal(before, after) ? ['totalDowntimeMs'] : [];
  return [...names, ...total]
    .filter((name) =>
      name === 'lostWrites' || name === 'downtimeMs'
        ? sizeOf(before[name]) + sizeOf(after[name]) > 0 || (before[name] === null) !== (after[name] === null)
        : after[name] !== null && (total.includes(name) || differenceIn(name, before, after) !== 'undecided'),
    )
    .map((figure) => ({ figure, before: before[figure], after: after[figure] }));
}

function valueText(name: FigureName, figure: Figure): string {
  const { format, unit } = FIGURES[name];
  return unit === 'ms' && figure.value === 0 ? 'none' : asLowerBound(format(figure.value), figure.isOpen);
}

function isInSeconds(name: FigureName, { value, isOpen }: Figure): boolean {
  return FIGURES[name].unit === 'ms' && !isOpen && value > 0 && value < MINUTES_FROM_MS;
}

/** Such as "91.3 → 95.0 s". */
export function valuesText({ figure, before, after }: Effect): string {
  if (after === null) return 'cannot be counted afterwards';
  if (before === null) return `${valueText(figure, after)} afterwards`;
  if (valueText(figure, before) === valueText(figure, after)) return `${valueText(figure, after)}, as before`;
  const sharesUnit = isInSeconds(figure, before) && isInSeconds(figure, after);
  const first = sharesUnit ? formatSeconds(before.value) : valueText(figure, before);
  return `${first} → ${valueText(figure, after)}`;
}

/** Such as "lost writes 448 → 0; write downtime 91.3 → 95.0 s". */
export function effectsText(effects: readonly Effect[]): string {
  const isCompared = ({ before, after }: Effect) => Number(before !== null && after !== null);
  return effects
    .toSorted((a, b) => isCompared(b) - isCompared(a))
    .map((effect) => `${FIGURES[effect.figure].label} ${valuesText(effect)}`)
    .join('; ');
}

/** Lost writes and write downtime, as far as the run measures them. */
export function figuresText(figures: Figures, { unmeasuredSplitBrain }: RunDocument): string[] {
  const texts = (['lostWrites', 'strandedWrites', 'downtimeMs'] as const).flatMap((name) =>
    figures[name] === null || (name === 'strandedWrites' && sizeOf(figures[name]) === 0)
      ? []
      : `${FIGURES[name].label} ${valueText(name, figures[name])}`,
  );
  return unmeasuredSplitBrain ? [...texts, 'the loss in the split brain was not measured'] : texts;
}

/** The harm that a missed threshold stands for. */
export const FIGURE_BY_THRESHOLD: Readonly<Record<ThresholdName, FigureName>> = {
  failover: 'failoverMs',
  failovers: 'falseFailovers',
  fullResyncs: 'fullResyncs',
  inSync: 'fullResyncs',
  lostWrites: 'lostWrites',
  downtime: 'downtimeMs',
};
