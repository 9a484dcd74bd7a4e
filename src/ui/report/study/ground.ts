/** The part of a picture in which requirements are met. */
import type { StudyRequirement } from '../../../analysis/study/answer.ts';
import type { Axis } from '../../../util/html/axis.ts';
import { html, type Markup } from '../../../util/html/markup.ts';
import { type Frame, pixels, type Spot } from '../../../util/html/plot.ts';

interface Ground {
  readonly right: number;
  readonly top: number;
  readonly words: string;
}

/** `limits`: what is required of each axis. Null: nothing of either. */
export function groundOf(
  limits: readonly (StudyRequirement | undefined)[],
  { x, y, isNarrow }: Frame,
  scales: readonly Axis[],
): Ground | null {
  const told = limits.filter((limit) => limit !== undefined);
  if (told.length === 0) return null;
  const [right = 1, top = 1] = scales.map((axis, place) =>
    Math.min(1, axis.at(limits[place]?.limit ?? Number.POSITIVE_INFINITY)),
  );
  const both = isNarrow ? 'meets both' : 'meets both requirements';
  return {
    right: pixels(x(right)),
    top: pixels(y(top)),
    words: told.length === 2 ? both : `meets “${told[0]!.text}”`,
  };
}

export function groundMarkup({ right, top }: Ground, { x, y }: Frame): Markup {
  return html`<rect x="${x(0)}" y="${top}" width="${pixels(right - x(0))}" height="${pixels(y(0) - top)}" fill="var(--good-soft)"/>`;
}

/** In a corner of the ground, or above it. */
export function spotsOn({ right, top }: Ground, { x, y }: Frame): Spot[] {
  return [
    { x: x(0) + 10, y: y(0) - 12, anchor: 'start' },
    { x: right - 10, y: y(0) - 12, anchor: 'end' },
    { x: x(0) + 10, y: top + 20, anchor: 'start' },
    { x: right - 10, y: top - 8, anchor: 'end' },
    { x: x(0) + 10, y: top - 8, anchor: 'start' },
  ];
}
