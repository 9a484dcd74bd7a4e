/** The boundaries between the sides of a partition. They run in the gaps between the cards. */

import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import { clamp } from '../../../../util/clamp.ts';
import { trackEntryAt } from '../../nodeViewModels.ts';
import { isNodeShown } from '../lessonProgress.ts';
import { now } from '../playback.ts';
import { shownView } from '../store.ts';
import type { Layout, NodePosition, Point } from './diagramLayout.ts';
import { routeBetween, svgPathOf } from './routes.ts';

/** Only a partition between nodes on display can be drawn. */
const shownPartition = computed(() => {
  const { sides, cuts } = trackEntryAt(shownView.value!.trace.partitions, now.value).snapshot;
  return {
    enclosed: sides
      .map((side) => side.filter(isNodeShown))
      .filter(({ length }) => length > 0)
      .slice(1),
    cuts: cuts.filter((pair) => pair.every(isNodeShown)),
  };
});

/** The outline of the area that these cards and half of the gaps around them cover. */
function outlineOf(cards: readonly NodePosition[], { gutters, rows, gap, width, height }: Layout): string {
  const pitch = gutters[1]! - gutters[0]!;
  const within = (value: number, max: number): number => Math.round(clamp(value + 0.001, 1, max - 1));
  const cells = cards.map((card) => ({
    xs: [-pitch, pitch].map((reach) => within(card.x + (card.width + reach) / 2, width)),
    ys: [rows[card.row]!.top - gap / 2, rows[card.row]!.bottom + gap / 2].map((y) => within(y, height)),
  }));
  const [xs, ys] = (['xs', 'ys'] as const).map((axis) =>
    [...new Set(cells.flatMap((cell) => cell[axis]))].sort((a, b) => a - b),
  ) as [number[], number[]];
  const isInside = (x: number, y: number): boolean =>
    cells.some((cell) => cell.xs[0]! <= x && x < cell.xs[1]! && cell.ys[0]! <= y && y < cell.ys[1]!);
  const edges: Point[][] = [];
  for (const [column, x] of xs.entries())
    for (const [row, y] of ys.entries()) {
      if (isInside(x, y) !== isInside(x - 1, y))
        edges.push([
          [x, y],
          [x, ys[row + 1]!],
        ]);
      if (isInside(x, y) !== isInside(x, y - 1))
        edges.push([
          [x, y],
          [xs[column + 1]!, y],
        ]);
    }
  return edges.map(svgPathOf).join('');
}

export function Partitions({ layout }: { readonly layout: Layout }): JSX.Element {
  const { enclosed, cuts } = shownPartition.value;
  const cardsOf = (names: readonly string[]): NodePosition[] =>
    names.flatMap((name) => layout.places.get(name) ?? []);
  return (
    <g class="partition">
      {enclosed.map((side) => (
        <path key={side.join()} data-side={side.join(' ')} d={outlineOf(cardsOf(side), layout)} />
      ))}
      {cuts
        .map(cardsOf)
        .map(
          ([a, b]) =>
            a &&
            b && <path key={`${a.name} ${b.name}`} class="cut" d={svgPathOf(routeBetween(a, b, layout))} />,
        )}
    </g>
  );
}

export function PartitionLegend(): JSX.Element {
  const { enclosed, cuts } = shownPartition.value;
  const entry = (label: string, look?: string): JSX.Element => (
    <li>
      <svg class="partition" viewBox="-6 -6 12 12" aria-hidden="true">
        <path class={look} d="M-6 0H6" />
      </svg>
      {label}
    </li>
  );
  return (
    <>
      {enclosed.length > 0 && entry('partition')}
      {cuts.length > 0 && entry('blocked link', 'cut')}
    </>
  );
}
