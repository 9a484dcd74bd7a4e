/** The marks along the time axis: the scenario's actions above the lanes, and the ticks below them. */
import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import { formatSeconds } from '../Narration.tsx';
import { isStretched, revealedSteps, visibleRange } from '../playback.ts';
import { shortenNames } from '../shortNames.ts';
import { shownRun, shownView } from '../store.ts';
import { textWidth } from '../textWidth.ts';
import { FONT_SIZE, type TimeAxis } from './axis.ts';
import { actionMarkersOf } from './timelineLanes.ts';

const LABEL_MARGIN = 12;
const markers = computed(() => actionMarkersOf(shownView.value!.trace.document, shownRun.value?.scenario));

/** Returns as many words of `text` as fit into `maxWidth`. */
function leadingWords(text: string, maxWidth: number): string {
  const words = text.split(' ');
  let shown = text;
  while (words.pop() !== undefined && textWidth(shown, FONT_SIZE) > maxWidth) shown = `${words.join(' ')} …`;
  return shown;
}

/**
 * Vertical markers for the scenario's actions. Where labels would overlap, the earlier action keeps its
 * label.
 */
export function ActionMarkers({
  axis,
  height,
}: {
  readonly axis: TimeAxis;
  readonly height: number;
}): JSX.Element {
  const [from, to] = visibleRange.value;
  const marks = markers.value
    .filter(({ t }) => t >= from && t <= to)
    .map(({ t, text }) => ({ t, text: shortenNames.value(text) }));
  let nextFreeX = 0;
  return (
    <g class="marks">
      {marks.map(({ t, text }, index) => {
        const x = axis.x(t);
        const fitsRight = x + textWidth(text, FONT_SIZE) + LABEL_MARGIN <= axis.right;
        const isLeft = !fitsRight && x > (axis.left + axis.right) / 2;
        const label = leadingWords(text, (isLeft ? x - axis.left : axis.right - x) - LABEL_MARGIN);
        const labelWidth = textWidth(label, FONT_SIZE) + LABEL_MARGIN;
        const isFree = (isLeft ? x - labelWidth : x) >= nextFreeX;
        if (isFree) nextFreeX = isLeft ? x : x + labelWidth;
        return (
          <g key={`${t}${text}${index}`}>
            <path d={`M${x} ${isFree ? 8 : 22}V${height}`} />
            {isFree && (
              <text x={x + (isLeft ? -7 : 7)} y={17} text-anchor={isLeft ? 'end' : 'start'}>
                {label}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}

const MIN_TICK_DISTANCE = 52;
const TICK_STEPS_MS = [
  5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 60_000, 120_000, 600_000,
];

export function Ticks({ axis, y }: { readonly axis: TimeAxis; readonly y: number }): JSX.Element {
  const [from, to] = visibleRange.value;
  const maxTicks = Math.min(13, (axis.right - axis.left) / MIN_TICK_DISTANCE);
  const stepMs = TICK_STEPS_MS.find((step) => (to - from) / step <= maxTicks) ?? 3_600_000;
  const first = Math.ceil(from / stepMs);
  const times = isStretched.value
    ? revealedSteps.value.map(({ t }) => t).filter((t) => t >= from && t <= to)
    : Array.from({ length: Math.floor(to / stepMs) - first + 1 }, (_, index) => (first + index) * stepMs);
  let last = Number.NEGATIVE_INFINITY;
  return (
    <g class="ticks">
      {times.map((t) => {
        const x = axis.x(t);
        const isFree = x - last >= MIN_TICK_DISTANCE && x < axis.right - 14;
        if (isFree) last = x;
        return (
          <g key={t}>
            <path d={`M${x} ${y}v4`} />
            {isFree && (
              <text x={x} y={y + 17} text-anchor="middle">
                {isStretched.value ? formatSeconds(t) : `${t / 1000} s`}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}
