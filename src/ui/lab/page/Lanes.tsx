/** The axis of time with its lanes: where one is, and the way anywhere. */
import { effect, signal, useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { moment } from '../../../util/text/numbers.ts';
import { subjectAt } from '../sights.ts';
import { beats, byEvents, fromEvents, isStretched, now, seek, view, zoom } from './clock.ts';
import { type Lane, lanesOf, marksOf, type Span } from './lanes.ts';
import { called } from './names.ts';
import { clock } from './Story.tsx';
import { altered, endAt, isTold, original, showing, startAt } from './theatre.ts';
import { isLarge, size } from './theme.ts';
import { toldLanes } from './toldLanes.ts';

/** In units of the picture, which are pixels unless it is enlarged. */
const width = signal(1200);
const RIGHT = 8;

interface Axis {
  readonly left: number;
  readonly right: number;
  readonly isPhone: boolean;
  /** Many opinions: they are thinner. */
  readonly isCrowded: boolean;
  x(t: number): number;
  /** Kept between the ends. */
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
  const right = pixels - RIGHT;
  const there = stretched ? byEvents : (t: number) => t;
  const back = stretched ? fromEvents : (t: number) => t;
  const [a, b] = [there(from), there(to)];
  const x = (t: number) => left + ((there(t) - a) / (b - a || 1)) * (right - left);
  return {
    left,
    right,
    isPhone,
    isCrowded,
    x,
    clipped: (t) => Math.min(right, Math.max(left, x(Math.min(to, Math.max(from, t))))),
    t: (at) => back(a + ((at - left) / (right - left)) * (b - a)),
  };
}

const HEIGHTS: Readonly<Record<Lane['kind'], readonly [number, number]>> = {
  master: [20, 4],
  opinion: [12, 6],
  writes: [16, 7],
  phases: [10, 8],
};
const PHONE_HEIGHTS: typeof HEIGHTS = { master: [16, 4], opinion: [8, 4], writes: [13, 5], phases: [0, 0] };

export function Lanes(): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  const xOf = ({ clientX }: MouseEvent) =>
    (clientX - box.current!.getBoundingClientRect().left) / size.peek();
  useEffect(() => {
    const measure = () => {
      width.value = box.current!.clientWidth / size.value;
    };
    const observer = new ResizeObserver(measure);
    observer.observe(box.current!);
    const stop = effect(measure);
    const onWheel = (event: WheelEvent) => {
      event.preventDefault();
      zoom(Math.exp(event.deltaY * 0.0015), axis.peek().t(xOf(event)));
    };
    box.current!.addEventListener('wheel', onWheel, { passive: false });
    return () => {
      stop();
      observer.disconnect();
    };
  }, []);
  const isCrowded = useComputed(
    () => Object.keys(showing.value?.film.sentinels ?? {}).length > MOST_OPINIONS,
  );
  const axis = useComputed(() =>
    axisOf(width.value, view.value, isStretched.value, innerWidth <= 800, isCrowded.value),
  );
  const subject = useComputed(() => (showing.value === null ? '' : subjectAt(showing.value.film, now.value)));
  const lanes = useComputed(() => {
    if (showing.value === null) return [];
    if (isTold.value) return toldLanes(showing.value.film.document, startAt.value);
    const isChanged = altered.value !== null && showing.value === altered.value;
    const all = lanesOf(showing.value, isChanged ? original.value : null, subject.value, startAt.value);
    if (isLarge.value) return all.filter(({ kind }) => kind === 'master' || kind === 'writes');
    return width.value <= 760 ? all.filter(({ kind }) => kind !== 'phases') : all;
  });
  const picture = useComputed(() => <Drawing lanes={lanes.value} axis={axis.value} />);
  const words = useComputed(() => wordsOf(lanes.value));
  const height = heightOf(lanes.value, axis.value);
  const scrub = (event: PointerEvent) => {
    if (event.buttons === 0) return;
    seek(axis.value.t(Math.max(axis.value.left, Math.min(axis.value.right, xOf(event)))));
  };
  return (
    <div
      class="lanes"
      ref={box}
      role="slider"
      tabIndex={0}
      aria-label="Time"
      aria-valuemin={startAt.value}
      aria-valuemax={endAt.value}
      aria-valuenow={Math.round(now.value)}
      aria-valuetext={moment(now.value)}
      aria-description={words.value}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        scrub(event);
      }}
      onPointerMove={scrub}
    >
      {/* biome-ignore lint/a11y/noSvgWithoutTitle: its title would follow the pointer everywhere */}
      <svg width="100%" height={height * size.value} viewBox={`0 0 ${width.value} ${height}`}>
        {picture}
        <Head axis={axis.value} height={height} />
      </svg>
    </div>
  );
}

/** What stands on them, for whoever does not see them. */
function wordsOf(lanes: readonly Lane[]): string {
  const told = lanes.map(({ label, spans }) => ({
    label,
    texts: spans.map(({ text }) => text).filter(Boolean),
  }));
  return told
    .filter(({ texts }) => texts.length > 0)
    .map(({ label, texts }) => `${label}: ${texts.join(', ')}`)
    .join('. ');
}

function Head({ axis, height }: { readonly axis: Axis; readonly height: number }): JSX.Element {
  return (
    <g class="head" transform={`translate(${axis.clipped(now.value)} 0)`}>
      <path d={`M0 8V${height - 20}`} />
      <circle cy={5} r={5} />
    </g>
  );
}

/** More opinions than this would leave no room for the picture. */
const MOST_OPINIONS = 5;

const sizes = ({ isPhone, isCrowded }: Axis) => {
  const usual = isPhone ? PHONE_HEIGHTS : HEIGHTS;
  return isCrowded ? { ...usual, opinion: isPhone ? ([4, 2] as const) : ([8, 4] as const) } : usual;
};
const top = ({ isPhone }: Axis) => (isPhone ? 14 : 26);

function heightOf(lanes: readonly Lane[], axis: Axis): number {
  const heights = lanes.map(({ kind }) => sizes(axis)[kind].reduce((sum, each) => sum + each, 0));
  return top(axis) + heights.reduce((sum, each) => sum + each, 0) + 26;
}

interface DrawingProps {
  readonly lanes: readonly Lane[];
  readonly axis: Axis;
}

function Drawing({ lanes, axis }: DrawingProps): JSX.Element {
  let y = top(axis);
  const rows = lanes.map((lane, index) => {
    const [height, gap] = sizes(axis)[lane.kind];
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
      <Marks axis={axis} height={y} />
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
  const isOpinion = lane.kind === 'opinion';
  const [from, to] = view.value;
  return (
    <g>
      {!axis.isPhone && (
        <text class="label" x={axis.left - 12} y={y + height / 2 + 4} text-anchor="end">
          {labelOf(lane)}
        </text>
      )}
      {isOpinion && <path class="base" d={`M${axis.left} ${y + height + 0.5}H${axis.right}`} />}
      {lane.spans
        .filter((span) => span.to > from && span.from < to)
        .map((span) => (
          <Bar key={`${span.from}${span.look}`} span={span} axis={axis} y={y} height={height} />
        ))}
    </g>
  );
}

const LONGEST_LABEL = 21;

/** The last words tell lanes apart. */
function labelOf(lane: Lane): string {
  const text = called.value(lane.label);
  if (text.length <= LONGEST_LABEL) return text;
  const last = text.slice(text.lastIndexOf(' ') + 1);
  return last.length <= LONGEST_LABEL ? last : `…${last.slice(last.length - LONGEST_LABEL + 1)}`;
}

const FILLS: Readonly<Partial<Record<Span['look'], string>>> = {
  good: 'var(--good)',
  'good hatched': 'url(#hatch-good)',
  'good soft': 'var(--good-soft)',
  bad: 'var(--bad)',
  'bad hatched': 'url(#hatch-bad)',
  grey: 'var(--line)',
};

/** About as wide as a letter. */
const LETTER = 6.7;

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
  const text = called.value(span.text);
  const [a, b] = [axis.clipped(span.from), axis.clipped(span.to)];
  const middle = y + height / 2;
  const fits = text !== '' && b - a > text.length * LETTER + 14;
  if (look === 'wedge') {
    const grown = (x: number) => y + height * (1 - (axis.t(x) - span.from) / (span.to - span.from));
    return (
      <path d={`M${a} ${y + height}V${grown(a)}L${b} ${grown(b)}V${y + height}Z`} fill="var(--bad-soft)" />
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

/** Words with paper behind them. */
function Tag({ x, y, text }: { readonly x: number; readonly y: number; readonly text: string }): JSX.Element {
  const width = text.length * LETTER + 8;
  return (
    <>
      <rect x={x - width / 2} y={y - 6} width={width} height={12} fill="var(--bg)" />
      <text class="tag" x={x} y={y + 4} text-anchor="middle">
        {text}
      </text>
    </>
  );
}

/** What was done to the cluster: the cause comes first. */
function Marks({ axis, height }: { readonly axis: Axis; readonly height: number }): JSX.Element {
  const [from, to] = view.value;
  const marks = marksOf(showing.value!.film.document)
    .filter(({ t }) => t >= from && t <= to)
    .map(({ t, text }) => ({ t, text: called.value(text) }));
  let free = 0;
  return (
    <g class="marks">
      {marks.map(({ t, text }, index) => {
        const x = axis.x(t);
        const long = text.length * LETTER + 16;
        const isLeft = x + long > axis.right;
        const isFree = !axis.isPhone && (isLeft ? x - long : x) >= free;
        if (isFree) free = isLeft ? x : x + long;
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

const STEPS = [5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 60_000, 120_000, 600_000];

function Ticks({ axis, y }: { readonly axis: Axis; readonly y: number }): JSX.Element {
  const [from, to] = view.value;
  const most = axis.isPhone ? 5 : 13;
  const every = STEPS.find((step) => (to - from) / step <= most) ?? 3_600_000;
  const first = Math.ceil(from / every);
  const times = isStretched.value
    ? beats.value.map(({ t }) => t).filter((t) => t >= from && t <= to)
    : Array.from({ length: Math.floor(to / every) - first + 1 }, (_, index) => (first + index) * every);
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
                {isStretched.value ? clock(t) : `${t / 1000} s`}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}
