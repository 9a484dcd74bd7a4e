/** The shaded region of the trade-off chart in which the requirements are met. */

import type { Axis } from '../../../util/html/axis.ts';
import { html, type Markup } from '../../../util/html/markup.ts';
import { type ChartFrame, type LabelPosition, roundPixels } from '../../../util/html/plot.ts';
import type { StudyRequirement } from '../studyResult.ts';

interface RequirementRegion {
  readonly right: number;
  readonly top: number;
  readonly words: string;
}

/** `limits` has the requirement for each axis. Returns null if neither axis has one. */
export function requirementRegionOf(
  limits: readonly (StudyRequirement | undefined)[],
  { x, y, isNarrow }: ChartFrame,
  scales: readonly Axis[],
): RequirementRegion | null {
  const defined = limits.filter((limit) => limit !== undefined);
  if (defined.length === 0) return null;
  const [right = 1, top = 1] = scales.map((axis, index) =>
    Math.min(1, axis.at(limits[index]?.limit ?? Number.POSITIVE_INFINITY)),
  );
  const both = isNarrow ? 'meets both' : 'meets both requirements';
  return {
    right: roundPixels(x(right)),
    top: roundPixels(y(top)),
    words: defined.length === 2 ? both : isNarrow ? 'meets the requirement' : `meets “${defined[0]!.text}”`,
  };
}

export function regionMarkup({ right, top }: RequirementRegion, { x, y }: ChartFrame): Markup {
  return html`<rect x="${x(0)}" y="${top}" width="${roundPixels(right - x(0))}" height="${roundPixels(y(0) - top)}" fill="var(--good-soft)"/>`;
}

/** Candidate positions for the region's label: in a corner, or above the region. */
export function regionLabelSpots({ right, top }: RequirementRegion, { x, y }: ChartFrame): LabelPosition[] {
  return [
    { x: x(0) + 10, y: y(0) - 12, anchor: 'start' },
    { x: right - 10, y: y(0) - 12, anchor: 'end' },
    { x: x(0) + 10, y: top + 20, anchor: 'start' },
    { x: right - 10, y: top - 8, anchor: 'end' },
    { x: x(0) + 10, y: top - 8, anchor: 'start' },
  ];
}
