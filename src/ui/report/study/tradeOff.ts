/** What is paid for what: every variant between the two measures that speak against each other. */
import type { Answer, VariantAnswer } from '../../../analysis/study/answer.ts';
import { type Axis, axisOf } from '../../../util/html/axis.ts';
import { html, type Markup } from '../../../util/html/markup.ts';
import { section } from '../../../util/html/page.ts';
import { axes, type Box, boxOf, type Frame, picture, pixels, placer, text } from '../../../util/html/plot.ts';
import { figuresTable } from './figuresTable.ts';
import { groundMarkup, groundOf, spotsOn } from './ground.ts';
import { COLOURS, type Look, looksOf } from './looks.ts';
import { limitOf, type Measure, opposed, type Range } from './measures.ts';
import { groupsOf, nameMarkup, spotsBeside } from './names.ts';

interface Point {
  readonly variant: VariantAnswer;
  readonly across: Range;
  readonly up: Range;
}

interface Plot {
  readonly answer: Answer;
  readonly measures: readonly [Measure, Measure];
  readonly points: readonly Point[];
}

/** A point and its uncertainty, in pixels. */
interface Mark {
  readonly variant: VariantAnswer;
  readonly x: number;
  readonly y: number;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** What is so uncertain that it would press all others together is cut off at the edge. */
const MOST_STRETCHED = 1.5;

function axisFor({ answer, measures, points }: Plot, place: 0 | 1, most: number): Axis {
  const measure = measures[place];
  const values = points.flatMap((point) => {
    const { value, high } = place === 0 ? point.across : point.up;
    return [value, Math.min(high, MOST_STRETCHED * value)];
  });
  const limit = limitOf(answer, measure)?.limit;
  return axisOf(limit === undefined ? values : [...values, limit], measure.unit, most);
}

function markOf(
  { variant, across, up }: Point,
  frame: Frame,
  [horizontal, vertical]: readonly [Axis, Axis],
): Mark {
  const x = (value: number) => pixels(frame.x(Math.min(1, horizontal.at(value))));
  const y = (value: number) => pixels(frame.y(Math.min(1, vertical.at(value))));
  return {
    variant,
    x: x(across.value),
    y: y(up.value),
    left: x(across.low),
    right: x(across.high),
    top: y(up.high),
    bottom: y(up.low),
  };
}

/** Among so many points their lines are faint, and names may cross them. */
const MANY = 8;

/** Names keep clear of these. */
function boxesOf({ x, y, left, right, top, bottom }: Mark, _: number, { length }: readonly Mark[]): Box[] {
  const disc = { left: x - 6, right: x + 6, top: y - 6, bottom: y + 6 };
  if (length > MANY) return [disc];
  return [disc, { left, right, top: y - 1, bottom: y + 1 }, { left: x - 1, right: x + 1, top, bottom }];
}

function markMarkup(mark: Mark, look: Look, isFaint: boolean): Markup {
  const { variant, x, y, left, right, top, bottom } = mark;
  const colour = COLOURS[look];
  const radius = look === 'good' ? 8 : 5.5;
  return html`<path d="M${left} ${y}H${right}M${x} ${bottom}V${top}" stroke="${colour}" stroke-width="1.5" fill="none"${isFaint ? html` opacity=".25"` : null}/><circle cx="${x}" cy="${y}" r="${radius}" fill="${colour}" stroke="var(--bg)" stroke-width="2"><title>${variant.name}</title></circle>`;
}

/** One setting and numbers for it: the points are places on a way. */
function wayOf(marks: readonly Mark[]): readonly Mark[] {
  const isWay = marks.every(
    ({ variant: { settings } }) => settings.length === 1 && /^\d+$/.test(settings[0]!.value),
  );
  return isWay ? marks : [];
}

function wayMarkup(way: readonly Mark[]): Markup | null {
  if (way.length < 2) return null;
  const places = way.map(({ x, y }) => `${x} ${y}`).join('L');
  return html`<path d="M${places}" fill="none" stroke="var(--muted)" stroke-dasharray="2 4"/>`;
}

const STEPS = 16;

function wayBoxes(way: readonly Mark[]): Box[] {
  return way.slice(1).flatMap((to, place) => {
    const from = way[place]!;
    return Array.from({ length: STEPS }, (_, step): Box => {
      const [x, y] = [from.x + ((to.x - from.x) * step) / STEPS, from.y + ((to.y - from.y) * step) / STEPS];
      return { left: x, right: x + (to.x - from.x) / STEPS, top: y - 1, bottom: y + 1 };
    });
  });
}

function drawn(plot: Plot, frame: Frame): Markup {
  const { answer, measures, points } = plot;
  const scales = [axisFor(plot, 0, frame.isNarrow ? 5 : 10), axisFor(plot, 1, 4)] as const;
  const marks = points.map((point) => markOf(point, frame, scales));
  const looks = looksOf(answer);
  const ranked = looks.byRank.flatMap((variant) => marks.filter((mark) => mark.variant === variant));
  const way = wayOf(marks);
  const title = boxOf({ x: 0, y: 14, anchor: 'start' }, measures[1].axis);
  const place = placer(frame, [title, ...marks.flatMap(boxesOf), ...wayBoxes(way)]);
  const reach = marks.length > MANY ? 40 : 10;
  const groups = groupsOf(ranked, (a, b) => Math.hypot(a.x - b.x, a.y - b.y) < reach);
  const names = groups.map((group) => {
    const { variant, x, y } = group[0]!;
    const variants = group.map((mark) => mark.variant);
    return nameMarkup(place, variants, looks.of(variant), spotsBeside(x, y), true);
  });
  const limits = measures.map((measure) => limitOf(answer, measure));
  const ground = groundOf(limits, frame, scales);
  const corner = ground && place(ground.words, spotsOn(ground, frame));
  const [first, second] = measures;
  const below = frame.isNarrow ? first.axis : `${first.axis}: ${first.spread}`;
  return html`${ground && groundMarkup(ground, frame)}${axes(frame, ...scales, [second.axis, below])}${wayMarkup(way)}${ranked
    .map((mark) =>
      markMarkup(mark, looks.of(mark.variant), marks.length > MANY && looks.of(mark.variant) === 'name'),
    )
    .reverse()}${names}${corner && text(corner.x, corner.y, ground!.words, corner.anchor, 'good halo')}`;
}

export function tradeOff(answer: Answer): Markup | null {
  const reference = answer.variants.find(({ name }) => name === answer.reference)!;
  const measures = opposed(answer, reference);
  if (measures === null) return null;
  const [first, second] = measures;
  const points = answer.variants.flatMap((variant) => {
    const [across, up] = measures.map((measure) => measure.of(variant, reference));
    return across && up ? [{ variant, across, up }] : [];
  });
  const title = `${first.less}, ${second.more}`;
  return section(
    {
      title,
      about: `${first.about[0]!.toUpperCase()}${first.about.slice(1)}, against ${second.about}. Down and to the left is better.`,
    },
    picture(title, { wide: 390, narrow: 340 }, (frame) => drawn({ answer, measures, points }, frame)),
    figuresTable(
      title,
      measures.map(({ axis }) => axis),
      points.map(({ variant, across, up }) => ({
        variant,
        texts: [across, up].map(({ value, low, high }, place) => {
          const { text: worded } = measures[place]!;
          return low === high ? worded(value) : `${worded(value)} (${worded(low)} to ${worded(high)})`;
        }),
      })),
    ),
  );
}
