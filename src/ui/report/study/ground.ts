/** The shaded region of the trade-off chart in which the requirements are met. */
import type { StudyRequirement } from '../../../analysis/study/answer.ts';
import type { Axis } from '../../../util/html/axis.ts';
import { html, type Markup } from '../../../util/html/markup.ts';
import { type Frame, pixels, type Spot } from '../../../util/html/plot.ts';

interface RequirementRegion {
  readonly right: number;
  readonly top: number;
  readonly words: string;
}

/** `limits` has the requirement for each axis. Returns null if neither axis has one. */
export function groundOf(
  limits: readonly (StudyRequirement | undefined)[],
  { x, y, isNarrow }: Frame,
  scales: readonly Axis[],
): RequirementRegion | null {
  const defined = limits.filter((limit) => limit !== undefined);
  if (defined.length === 0) return null;
  const [right = 1, top = 1] = scales.map((axis, index) =>
    Math.min(1, axis.at(limits[index]?.limit ?? Number.POSITIVE_INFINITY)),
  );
  const both = isNarrow ? 'meets both' : 'meets both requirements';
  return {
    right: pixels(x(right)),
    top: pixels(y(top)),
    words: defined.length === 2 ? both : `meets “${defined[0]!.text}”`,
  };
}

export function groundMarkup({ right, top }: RequirementRegion, { x, y }: Frame): Markup {
  return html`<rect x="${x(0)}" y="${top}" width="${pixels(right - x(0))}" height="${pixels(y(0) - top)}" fill="var(--good-soft)"/>`;
}

/** Candidate positions for the region's label: in a corner, or above the region. */
export function spotsOn({ right, top }: RequirementRegion, { x, y }: Frame): Spot[] {
  return [
    { x: x(0) + 10, y: y(0) - 12, anchor: 'start' },
    { x: right - 10, y: y(0) - 12, anchor: 'end' },
    { x: x(0) + 10, y: top + 20, anchor: 'start' },
    { x: right - 10, y: top - 8, anchor: 'end' },
    { x: x(0) + 10, y: top - 8, anchor: 'start' },
  ];
}
