/** Draws one lane of the timeline: its label, its spans and their captions. */
import type { JSX } from 'preact';
import { colourClassOf } from '../masterColours.ts';
import { visibleRange } from '../playback.ts';
import { shortenNames } from '../shortNames.ts';
import { shortenToWidth, textWidth } from '../textWidth.ts';
import { FONT_SIZE, LABEL_GAP, type TimeAxis, type TimelineRow } from './axis.ts';
import type { LaneSpan } from './timelineLanes.ts';

const FILLS: Readonly<Partial<Record<LaneSpan['look'], string>>> = {
  good: 'var(--good)',
  'good hollow': 'var(--bg)',
  'good partitioned': 'var(--good)',
  neutral: 'var(--frame)',
  'good soft': 'var(--good-soft)',
  bad: 'var(--bad)',
  'bad hatched': 'url(#hatch-bad)',
  lost: 'url(#hatch-lost)',
  cause: 'var(--bad-soft)',
  grey: 'var(--line)',
};

/** The fill patterns of the lanes and the legend. */
export function HatchPatterns(): JSX.Element {
  return (
    <defs>
      {['bad', 'lost'].map((name) => (
        <pattern
          key={name}
          id={`hatch-${name}`}
          width={6}
          height={6}
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <path d={name === 'lost' ? 'M0 0h6v1.5H1.5V6H0z' : 'M0 0h2v6H0z'} fill="var(--bad)" />
        </pattern>
      ))}
    </defs>
  );
}

interface ShapeProps {
  readonly look: LaneSpan['look'];
  readonly left: number;
  readonly right: number;
  readonly y: number;
  readonly height: number;
  /** The heights of a wedge at its two ends, as fractions of the lane's height. */
  readonly rise?: readonly [number, number];
}

export function SpanShape({ look, left, right, y, height, rise = [0, 1] }: ShapeProps): JSX.Element {
  const [middle, bottom] = [y + height / 2, y + height];
  if (look === 'wedge')
    return (
      <path
        d={`M${left} ${bottom}v${-height * rise[0]}L${right} ${bottom - height * rise[1]}V${bottom}Z`}
        fill="var(--bad-soft)"
      />
    );
  if (look === 'gone') return <path class="gone" d={`M${left} ${middle}H${right}`} />;
  if (look === 'gap' || look === 'grey gap')
    return <path class={look} d={`M${left + 1} ${middle - 5}v10m0-5H${right - 1}m0-5v10`} />;
  return (
    <rect
      data-look={look}
      x={left}
      y={y}
      width={Math.max(1.5, right - left)}
      height={height}
      fill={FILLS[look]}
    />
  );
}

interface Caption {
  readonly look: LaneSpan['look'];
  readonly text: string;
  readonly x: number;
  readonly width: number;
  readonly master: string | undefined;
}

const CAPTION_PADDING = 4;
/** The caption of these spans is a figure, so it stands beside a span that is too short for it. */
const FIGURE_LOOKS: readonly LaneSpan['look'][] = ['gap', 'grey gap', 'lost'];
const isSolid = (look: LaneSpan['look']) => FILLS[look]?.startsWith('var') ?? false;

/** Places the captions that fit their spans. Where two would overlap, the span drawn on top keeps its caption. */
function captionsOf(spans: readonly LaneSpan[], axis: TimeAxis): Caption[] {
  const captions: Caption[] = [];
  for (const { from, to, look, master, brief, text: fullText } of spans.toReversed()) {
    const [left, right] = [axis.clipped(from), axis.clipped(to)];
    const fitsSpan = (each: string): boolean =>
      right - left > textWidth(each, FONT_SIZE) + 3 * CAPTION_PADDING;
    const whole = shortenNames.value(fullText);
    const text = fitsSpan(whole) ? whole : (brief ?? whole);
    const width = textWidth(text, FONT_SIZE) + 2 * CAPTION_PADDING;
    const inside = isSolid(look) ? left + CAPTION_PADDING : (left + right - width) / 2;
    const beside = FIGURE_LOOKS.includes(look) ? [right + 2, left - width - 2] : [];
    const isFree = (at: number): boolean =>
      at >= axis.left &&
      at + width <= axis.right &&
      captions.every((other) => at + width <= other.x || other.x + other.width <= at);
    const x = (fitsSpan(text) ? [inside, ...beside] : beside).find(isFree);
    if (text !== '' && x !== undefined) captions.push({ look, master, text, x, width });
  }
  return captions;
}

interface RowProps {
  readonly row: TimelineRow;
  readonly axis: TimeAxis;
}

function visibleSpans({ spans }: TimelineRow['lane']): LaneSpan[] {
  const [from, to] = visibleRange.value;
  return spans.filter((span) => span.to > from && span.from < to);
}

export function LaneRow({ row: { lane, y, height }, axis }: RowProps): JSX.Element {
  const middle = y + height / 2;
  return (
    <g>
      <text class="label" x={axis.left - LABEL_GAP} y={middle + 4} text-anchor="end">
        {shortenToWidth(lane.label, axis.left - LABEL_GAP, FONT_SIZE, 400)}
      </text>
      {lane.kind === 'opinion' && <path class="base" d={`M${axis.left} ${y + height + 0.5}H${axis.right}`} />}
      {visibleSpans(lane).map((span) => {
        const [left, right] = [axis.clipped(span.from), axis.clipped(span.to)];
        const riseAt = (x: number) => (axis.t(x) - span.from) / (span.to - span.from || 1);
        return (
          <g key={`${span.from}${span.look}${span.text}`} class={colourClassOf(span.master)}>
            {span.text !== '' && <title>{shortenNames.value(span.text)}</title>}
            <SpanShape
              look={span.look}
              left={left}
              right={right}
              y={y}
              height={height}
              rise={[riseAt(left), riseAt(right)]}
            />
          </g>
        );
      })}
    </g>
  );
}

/** Drawn last and on an opaque ground, so that the playhead passes behind them. */
export function LaneCaptions({ row: { lane, y, height }, axis }: RowProps): JSX.Element {
  const middle = y + height / 2;
  return (
    <g>
      {captionsOf(visibleSpans(lane), axis).map(({ look, master, text, x, width }) => (
        <g key={x} class={`caption ${colourClassOf(master)}`} data-look={look}>
          <rect
            x={x}
            y={middle - 6}
            width={width}
            height={12}
            fill={isSolid(look) ? FILLS[look] : 'var(--bg)'}
          />
          <text x={x + CAPTION_PADDING} y={middle + 4}>
            {text}
          </text>
        </g>
      ))}
    </g>
  );
}
