/** The timeline: lanes along a time axis, with a playhead that the user can drag. */
import { effect, signal, useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { formatTime } from '../../../util/text/format.ts';
import { focusedMasterAt } from '../nodeViewModels.ts';
import { formatSeconds } from './Narration.tsx';
import {
  fromAutoScreen,
  isStretched,
  narrationSteps,
  now,
  seek,
  toAutoScreen,
  visibleRange,
  zoom,
} from './playback.ts';
import { recordedLanes } from './recordedLanes.ts';
import { shortenNames } from './shortNames.ts';
import { changedView, endAt, isRecorded, originalView, shownView, startAt } from './store.ts';
import { isPresentationMode, uiScale } from './theme.ts';
import { actionMarkersOf, type Lane, lanesOf, type Span } from './timelineLanes.ts';

/** Width of the timeline in SVG units, which equal pixels except in full-screen mode. */
const width = signal(1200);
const RIGHT_MARGIN = 8;

interface Axis {
  readonly left: number;
  readonly right: number;
  readonly isPhone: boolean;
  /** Whether there are so many Sentinels that their lanes are drawn thinner. */
  readonly isCrowded: boolean;
  x(t: number): number;
  /** Like `x`, but clamped to the visible range. */
  clipped(t: number): number;
  t(x: number): number;
}

function axisOf(
  pixels: number,
  [from, to]: readonly [number, number],
  stretched: boolean,
  isPhone: boolean,
  isCrowded: boolean,
): Axis {
  const left = isPhone ? 0 : 140;
  const right = pixels - RIGHT_MARGIN;
  const toAxis = stretched ? toAutoScreen : (t: number) => t;
  const fromAxis = stretched ? fromAutoScreen : (t: number) => t;
  const [a, b] = [toAxis(from), toAxis(to)];
  const x = (t: number) => left + ((toAxis(t) - a) / (b - a || 1)) * (right - left);
  return {
    left,
    right,
    isPhone,
    isCrowded,
    x,
    clipped: (t) => Math.min(right, Math.max(left, x(Math.min(to, Math.max(from, t))))),
    t: (at) => fromAxis(a + ((at - left) / (right - left)) * (b - a)),
  };
}

const HEIGHTS: Readonly<Record<Lane['kind'], readonly [number, number]>> = {
  master: [20, 4],
  opinion: [12, 6],
  writes: [16, 7],
  phases: [10, 8],
};
const PHONE_HEIGHTS: typeof HEIGHTS = { master: [16, 4], opinion: [8, 4], writes: [13, 5], phases: [0, 0] };

export function Timeline(): JSX.Element {
  const container = useRef<HTMLDivElement>(null);
  const xOf = ({ clientX }: MouseEvent) =>
    (clientX - container.current!.getBoundingClientRect().left) / uiScale.peek();
  useEffect(() => {
    const measure = () => {
      width.value = container.current!.clientWidth / uiScale.value;
    };
    const observer = new ResizeObserver(measure);
    observer.observe(container.current!);
    const stop = effect(measure);
    const onWheel = (event: WheelEvent) => {
      event.preventDefault();
      zoom(Math.exp(event.deltaY * 0.0015), axis.peek().t(xOf(event)));
    };
    container.current!.addEventListener('wheel', onWheel, { passive: false });
    return () => {
      stop();
      observer.disconnect();
    };
  }, []);
  const isCrowded = useComputed(
    () => Object.keys(shownView.value?.trace.sentinels ?? {}).length > MAX_FULL_HEIGHT_SENTINELS,
  );
  const axis = useComputed(() =>
    axisOf(width.value, visibleRange.value, isStretched.value, innerWidth <= 800, isCrowded.value),
  );
  const master = useComputed(() =>
    shownView.value === null ? '' : focusedMasterAt(shownView.value.trace, now.value),
  );
  const lanes = useComputed(() => {
    if (shownView.value === null) return [];
    if (isRecorded.value) return recordedLanes(shownView.value.trace.document, startAt.value);
    const isChanged = changedView.value !== null && shownView.value === changedView.value;
    const all = lanesOf(shownView.value, isChanged ? originalView.value : null, master.value, startAt.value);
    if (isPresentationMode.value) return all.filter(({ kind }) => kind === 'master' || kind === 'writes');
    return width.value <= 760 ? all.filter(({ kind }) => kind !== 'phases') : all;
  });
  const drawing = useComputed(() => <Drawing lanes={lanes.value} axis={axis.value} />);
  const description = useComputed(() => describeLanes(lanes.value));
  const height = heightOf(lanes.value, axis.value);
  const scrub = (event: PointerEvent) => {
    if (event.buttons === 0) return;
    seek(axis.value.t(Math.max(axis.value.left, Math.min(axis.value.right, xOf(event)))));
  };
  return (
    <div
      class="lanes"
      ref={container}
      role="slider"
      tabIndex={0}
      aria-label="Time"
      aria-valuemin={startAt.value}
      aria-valuemax={endAt.value}
      aria-valuenow={Math.round(now.value)}
      aria-valuetext={formatTime(now.value)}
      aria-description={description.value}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        scrub(event);
      }}
      onPointerMove={scrub}
    >
      {/* biome-ignore lint/a11y/noSvgWithoutTitle: a title would show as a tooltip over the whole SVG */}
      <svg width="100%" height={height * uiScale.value} viewBox={`0 0 ${width.value} ${height}`}>
        {drawing}
        <Playhead axis={axis.value} height={height} />
      </svg>
    </div>
  );
}

/** Describes the lanes as text, for screen readers. */
function describeLanes(lanes: readonly Lane[]): string {
  const labelled = lanes.map(({ label, spans }) => ({
    label,
    texts: spans.map(({ text }) => text).filter(Boolean),
  }));
  return labelled
    .filter(({ texts }) => texts.length > 0)
    .map(({ label, texts }) => `${label}: ${texts.join(', ')}`)
    .join('. ');
}

function Playhead({ axis, height }: { readonly axis: Axis; readonly height: number }): JSX.Element {
  return (
    <g class="head" transform={`translate(${axis.clipped(now.value)} 0)`}>
      <path d={`M0 8V${height - 20}`} />
      <circle cy={5} r={5} />
    </g>
  );
}

/** With more Sentinels than this, lanes of normal height would leave no room for the cluster diagram. */
const MAX_FULL_HEIGHT_SENTINELS = 5;

const laneSizes = ({ isPhone, isCrowded }: Axis) => {
  const standard = isPhone ? PHONE_HEIGHTS : HEIGHTS;
  return isCrowded ? { ...standard, opinion: isPhone ? ([4, 2] as const) : ([8, 4] as const) } : standard;
};
const topMargin = ({ isPhone }: Axis) => (isPhone ? 14 : 26);

function heightOf(lanes: readonly Lane[], axis: Axis): number {
  const heights = lanes.map(({ kind }) => laneSizes(axis)[kind].reduce((sum, each) => sum + each, 0));
  return topMargin(axis) + heights.reduce((sum, each) => sum + each, 0) + 26;
}

interface DrawingProps {
  readonly lanes: readonly Lane[];
  readonly axis: Axis;
}

function Drawing({ lanes, axis }: DrawingProps): JSX.Element {
  let y = topMargin(axis);
  const rows = lanes.map((lane, index) => {
    const [height, gap] = laneSizes(axis)[lane.kind];
    const row = <Row key={`${lane.label}${index}`} lane={lane} axis={axis} y={y} height={height} />;
    y += height + gap;
    return row;
  });
  return (
    <>
      <defs>
        {['good', 'bad'].map((hue) => (
          <pattern
            key={hue}
            id={`hatch-${hue}`}
            width={6}
            height={6}
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)"
          >
            <rect width={2} height={6} fill={`var(--${hue})`} />
          </pattern>
        ))}
      </defs>
      {rows}
      <ActionMarkers axis={axis} height={y} />
      <Ticks axis={axis} y={y + 2} />
    </>
  );
}

function Row({
  lane,
  axis,
  y,
  height,
}: {
  readonly lane: Lane;
  readonly axis: Axis;
  readonly y: number;
  readonly height: number;
}): JSX.Element {
  const isSentinelLane = lane.kind === 'opinion';
  const [from, to] = visibleRange.value;
  return (
    <g>
      {!axis.isPhone && (
        <text class="label" x={axis.left - 12} y={y + height / 2 + 4} text-anchor="end">
          {labelOf(lane)}
        </text>
      )}
      {isSentinelLane && <path class="base" d={`M${axis.left} ${y + height + 0.5}H${axis.right}`} />}
      {lane.spans
        .filter((span) => span.to > from && span.from < to)
        .map((span) => (
          <Bar key={`${span.from}${span.look}`} span={span} axis={axis} y={y} height={height} />
        ))}
    </g>
  );
}

const MAX_LABEL_LENGTH = 21;

/** Shortens a long label to its last word, which is the part that distinguishes lanes. */
function labelOf(lane: Lane): string {
  const text = shortenNames.value(lane.label);
  if (text.length <= MAX_LABEL_LENGTH) return text;
  const last = text.slice(text.lastIndexOf(' ') + 1);
  return last.length <= MAX_LABEL_LENGTH ? last : `…${last.slice(last.length - MAX_LABEL_LENGTH + 1)}`;
}

const FILLS: Readonly<Partial<Record<Span['look'], string>>> = {
  good: 'var(--good)',
  'good hatched': 'url(#hatch-good)',
  'good soft': 'var(--good-soft)',
  bad: 'var(--bad)',
  'bad hatched': 'url(#hatch-bad)',
  grey: 'var(--line)',
};

/** Approximate width of one character, in SVG units. */
const CHAR_WIDTH = 6.7;

function Bar({
  span,
  axis,
  y,
  height,
}: {
  readonly span: Span;
  readonly axis: Axis;
  readonly y: number;
  readonly height: number;
}): JSX.Element | null {
  const { look } = span;
  const text = shortenNames.value(span.text);
  const [a, b] = [axis.clipped(span.from), axis.clipped(span.to)];
  const middle = y + height / 2;
  const fits = text !== '' && b - a > text.length * CHAR_WIDTH + 14;
  if (look === 'wedge') {
    const wedgeTop = (x: number) => y + height * (1 - (axis.t(x) - span.from) / (span.to - span.from));
    return (
      <path
        d={`M${a} ${y + height}V${wedgeTop(a)}L${b} ${wedgeTop(b)}V${y + height}Z`}
        fill="var(--bad-soft)"
      />
    );
  }
  if (look === 'gone') return <path class="gone" d={`M${a} ${middle}H${b}`} />;
  if (look === 'phase')
    return (
      <g class="phase">
        <path d={`M${a + 1} ${middle}H${Math.max(a + 1.5, b - 1)}`}>
          <title>{text}</title>
        </path>
        {fits && <Tag x={(a + b) / 2} y={middle} text={text} />}
      </g>
    );
  if (look === 'gap' || look === 'grey gap')
    return (
      <g class={look}>
        <path d={`M${a + 1} ${middle - 5}v10m0-5H${b - 1}m0-5v10`} />
        {fits && <Tag x={(a + b) / 2} y={middle} text={text} />}
        {!fits && look === 'grey gap' && (
          <text x={b + 8} y={middle + 4}>
            {text}
          </text>
        )}
      </g>
    );
  const isHatched = look.endsWith('hatched');
  return (
    <g class={`bar-${look.replace(' ', '-')}`}>
      <rect x={a} y={y} width={Math.max(1.5, b - a)} height={height} fill={FILLS[look]} />
      {fits && isHatched && <Tag x={(a + b) / 2} y={middle} text={text} />}
      {fits && !isHatched && (
        <text x={a + 8} y={middle + 4}>
          {text}
        </text>
      )}
    </g>
  );
}

/** A text label on an opaque background. */
function Tag({ x, y, text }: { readonly x: number; readonly y: number; readonly text: string }): JSX.Element {
  const width = text.length * CHAR_WIDTH + 8;
  return (
    <>
      <rect x={x - width / 2} y={y - 6} width={width} height={12} fill="var(--bg)" />
      <text class="tag" x={x} y={y + 4} text-anchor="middle">
        {text}
      </text>
    </>
  );
}

/**
 * Vertical markers for the scenario's actions. Where labels would overlap, the earlier action keeps its
 * label.
 */
function ActionMarkers({ axis, height }: { readonly axis: Axis; readonly height: number }): JSX.Element {
  const [from, to] = visibleRange.value;
  const marks = actionMarkersOf(shownView.value!.trace.document)
    .filter(({ t }) => t >= from && t <= to)
    .map(({ t, text }) => ({ t, text: shortenNames.value(text) }));
  let nextFreeX = 0;
  return (
    <g class="marks">
      {marks.map(({ t, text }, index) => {
        const x = axis.x(t);
        const labelWidth = text.length * CHAR_WIDTH + 16;
        const isLeft = x + labelWidth > axis.right;
        const isFree = !axis.isPhone && (isLeft ? x - labelWidth : x) >= nextFreeX;
        if (isFree) nextFreeX = isLeft ? x : x + labelWidth;
        return (
          <g key={`${t}${text}${index}`}>
            <path d={`M${x} 8V${height}`} />
            {isFree && (
              <text x={x + (isLeft ? -7 : 7)} y={17} text-anchor={isLeft ? 'end' : 'start'}>
                {text}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}

const TICK_STEPS_MS = [
  5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 60_000, 120_000, 600_000,
];

function Ticks({ axis, y }: { readonly axis: Axis; readonly y: number }): JSX.Element {
  const [from, to] = visibleRange.value;
  const maxTicks = axis.isPhone ? 5 : 13;
  const stepMs = TICK_STEPS_MS.find((step) => (to - from) / step <= maxTicks) ?? 3_600_000;
  const first = Math.ceil(from / stepMs);
  const times = isStretched.value
    ? narrationSteps.value.map(({ t }) => t).filter((t) => t >= from && t <= to)
    : Array.from({ length: Math.floor(to / stepMs) - first + 1 }, (_, index) => (first + index) * stepMs);
  let last = Number.NEGATIVE_INFINITY;
  return (
    <g class="ticks">
      {times.map((t) => {
        const x = axis.x(t);
        const isFree = x - last >= 52 && x < axis.right - 14;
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
