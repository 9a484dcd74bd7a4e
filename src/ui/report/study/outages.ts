/** How long a crash stops the writes: the whole distribution of each variant. */
import type {
  Answer,
  Estimate,
  Outages,
  StudyRequirement,
  VariantAnswer,
} from '../../../analysis/study/answer.ts';
import { type Axis, axisOf } from '../../../util/html/axis.ts';
import { html, type Markup } from '../../../util/html/markup.ts';
import { section } from '../../../util/html/page.ts';
import {
  axes,
  type Box,
  boxOf,
  type Frame,
  picture,
  pixels,
  placer,
  type Spot,
  text,
} from '../../../util/html/plot.ts';
import { count, setting, span } from '../../../util/text/numbers.ts';
import { figuresTable } from './figuresTable.ts';
import { COLOURS, type Look, looksOf } from './looks.ts';
import { groupsOf, nameMarkup } from './names.ts';

interface Curve {
  readonly variant: VariantAnswer;
  readonly look: Look;
  readonly crash: Outages;
}

/** The rarest outages may lie beyond the edge, so that the others have room. */
const MOST_SHOWN = 0.99;

const PERCENT: Axis = {
  at: (value) => value / 100,
  ticks: [0, 50, 100].map((value) => ({ value, text: String(value) })),
};

function isAboutOutages({ limits, isYearly }: StudyRequirement): boolean {
  return limits === 'withoutWrites' && !isYearly;
}

/** The outage that this share of all crashes stays below. */
function outageAt(share: number, { ms }: Outages): number {
  return ms[Math.round(share * (ms.length - 1))]!;
}

function wayOf({ ms }: Outages, { x, y, width }: Frame, across: Axis): string {
  const shown = ms.filter((each) => across.at(each) <= 1);
  const steps = shown.map(
    (each, place) => `H${pixels(x(across.at(each)))}V${pixels(y((place + 1) / ms.length))}`,
  );
  return `M${x(0)} ${y(0)}${steps.join('')}H${width}`;
}

/** Where curves run, in steps as high as a line of text. */
function boxesOf({ crash }: Curve, { x, y }: Frame, across: Axis): Box[] {
  const steps = 24;
  return Array.from({ length: steps }, (_, place) => ({
    left: x(across.at(outageAt(place / steps, crash))) - 2,
    right: x(across.at(outageAt((place + 1) / steps, crash))) + 2,
    top: y((place + 1) / steps),
    bottom: y(place / steps),
  }));
}

/** Beside the curve, or on top of it. */
function spotsAlong({ crash }: Curve, { x, y }: Frame, across: Axis): Spot[] {
  const beside = [0.24, 0.4, 0.6, 0.8, 0.1].flatMap((share): Spot[] => {
    const at = x(across.at(outageAt(share, crash)));
    return [
      { x: at + 8, y: y(share), anchor: 'start' },
      { x: at - 8, y: y(share), anchor: 'end' },
    ];
  });
  return [...beside, { x: x(across.at(outageAt(MOST_SHOWN, crash))), y: y(1) - 8, anchor: 'middle' }];
}

/** Some crashes that take much longer than most of the same variant. */
function tailText({
  crash: { ms, median },
}: Curve): { readonly text: string; readonly share: number } | null {
  const from = ms.findIndex((each) => each > 2.5 * median.value);
  const share = from < 0 ? 0 : (ms.length - from) / ms.length;
  if (share < 0.01 || share > 0.3) return null;
  return { text: `1 crash in ${Math.round(1 / share)} takes over ${span(ms[from]!)}`, share };
}

interface Limit {
  readonly at: number;
  readonly words: string;
  readonly spot: Spot;
}

function limitsOf({ requirements }: Answer, { x, y, isNarrow }: Frame, across: Axis): Limit[] {
  return requirements.filter(isAboutOutages).map(({ limit, text: required }) => {
    const at = pixels(x(across.at(limit)));
    const anchor = at > x(0.6) ? 'end' : at < x(0.25) ? 'start' : 'middle';
    const words = isNarrow ? setting(limit) : `required: ${required}`;
    return { at, words, spot: { x: at, y: y(1) - 12, anchor } };
  });
}

function limitMarkup({ at, words, spot }: Limit, { y }: Frame): Markup {
  return html`<line x1="${at}" x2="${at}" y1="${y(1) - 6}" y2="${y(0)}" stroke="var(--muted)" stroke-dasharray="2 4"/>${text(spot.x, spot.y, words, spot.anchor)}`;
}

function drawn(answer: Answer, curves: readonly Curve[], frame: Frame): Markup {
  const required = answer.requirements.filter(isAboutOutages).map(({ limit }) => limit);
  const values = curves.flatMap(({ crash }) => [crash.median.value, outageAt(MOST_SHOWN, crash)]);
  const across = axisOf([...values, ...required], 'ms', frame.isNarrow ? 5 : 10);
  const limits = limitsOf(answer, frame, across);
  const place = placer(frame, [
    ...curves.flatMap((curve) => boxesOf(curve, frame, across)),
    ...limits.map(({ spot, words }) => boxOf(spot, words)),
  ]);
  const middle = ({ crash }: Curve) => frame.x(across.at(crash.median.value));
  const groups = groupsOf(curves, (a, b) => Math.abs(middle(a) - middle(b)) < 5);
  return html`${axes(frame, across, PERCENT, ['', 'without writes after a crash'])}${limits.map((limit) => limitMarkup(limit, frame))}${[
    ...curves,
  ]
    .reverse()
    .map(({ look, crash }) => {
      const isPlain = look === 'name';
      const colour = isPlain ? 'var(--muted)' : COLOURS[look];
      return html`<path d="${wayOf(crash, frame, across)}" fill="none" stroke="${colour}" stroke-width="${isPlain ? 1.25 : 2.5}" stroke-linejoin="round"/>`;
    })}${groups.map((group) => {
    const variants = group.map(({ variant }) => variant);
    return nameMarkup(place, variants, group[0]!.look, spotsAlong(group[0]!, frame, across));
  })}${curves.map((curve) => {
    const tail = curve.look === 'name' ? null : tailText(curve);
    if (tail === null) return null;
    const y = frame.y(1 - tail.share) + 20;
    const spot = place(tail.text, [{ x: frame.width, y, anchor: 'end' }]);
    return spot && text(spot.x, spot.y, tail.text, spot.anchor, curve.look);
  })}`;
}

function quantileText({ value, low, high }: Estimate): string {
  return `${span(value)} (${high === null ? `at least ${span(low)}` : `${span(low)} to ${span(high)}`})`;
}

export function outages(answer: Answer): Markup | null {
  const looks = looksOf(answer);
  const curves = looks.byRank.flatMap((variant): Curve[] =>
    variant.crash === null ? [] : [{ variant, crash: variant.crash, look: looks.of(variant) }],
  );
  if (curves.length === 0) return null;
  const title = 'How long a crash stops the writes';
  const runs = curves.map(({ crash }) => crash.runs);
  const [least, most] = [Math.min(...runs), Math.max(...runs)];
  const played =
    least === most ? count(most, 'crash', 'crashes') : `${least} to ${most} crashes of each variant`;
  return section(
    {
      title,
      about: `The master dies and does not come back soon. Of ${played}, the percentage after which writes were possible again.`,
    },
    picture(title, { wide: 310, narrow: 270 }, (frame) => drawn(answer, curves, frame)),
    figuresTable(
      title,
      ['half of them within', '99 of 100 within', 'crashes'],
      answer.variants.flatMap((variant) =>
        variant.crash === null
          ? []
          : [
              {
                variant,
                texts: [
                  quantileText(variant.crash.median),
                  quantileText(variant.crash.p99),
                  String(variant.crash.runs),
                ],
              },
            ],
      ),
    ),
  );
}
