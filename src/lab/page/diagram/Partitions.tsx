/** The sides of a partition, each as one tinted area. Their boundaries run in the gaps between the cards. */

import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import { trackEntryAt } from '../../nodeViewModels.ts';
import { isNodeShown } from '../lessonProgress.ts';
import { now } from '../playback.ts';
import { shownView } from '../store.ts';
import type { DiagramLayout, NodePosition } from './diagramLayout.ts';
import { outlineOf, type SideArea, sideAreasOf } from './partitionAreas.ts';
import { routeBetween, svgPathOf } from './routes.ts';

export const partitionNow = computed(
  () => trackEntryAt(shownView.value!.trace.partitions, now.value).snapshot,
);

/** Only a partition between nodes on display can be drawn. */
const shownPartition = computed(() => {
  const { sides, cuts } = partitionNow.value;
  return {
    enclosed: sides
      .map((side) => side.filter(isNodeShown))
      .filter(({ length }) => length > 0)
      .slice(1),
    cuts: cuts.filter((pair) => pair.every(isNodeShown)),
  };
});

const fillOf = ({ cells }: SideArea): string =>
  cells.map(([left, top, right, bottom]) => `M${left} ${top}H${right}V${bottom}H${left}z`).join('');

export function Partitions({ layout }: { readonly layout: DiagramLayout }): JSX.Element {
  const { cuts } = shownPartition.value;
  const areas = sideAreasOf(partitionNow.value, layout);
  const cardsOf = (names: readonly string[]): NodePosition[] =>
    names.flatMap((name) => layout.places.get(name) ?? []);
  // A boundary is open towards the clients that reach both sides.
  const openY = Math.min(
    ...cardsOf(partitionNow.value.sharedClients).map(({ row }) => layout.rows[row]!.top - layout.gap / 2 - 1),
  );
  const boundaryOf = (area: SideArea): string =>
    outlineOf(area)
      .filter(([start]) => start![1] < openY)
      .map(svgPathOf)
      .join('');
  return (
    <>
      <g class="sides">
        {/* The first side is the background of the others. */}
        {areas.length > 0 && <rect width={layout.width} height={Math.min(layout.height, openY + 1)} />}
        {areas.map((area) => (
          <path key={area.names[0]} d={fillOf(area)} />
        ))}
      </g>
      <g class="partition">
        {areas.slice(1).map((area) => (
          <path key={area.names[0]} data-side={area.names.join(' ')} d={boundaryOf(area)} />
        ))}
        {cuts
          .map(cardsOf)
          .map(
            ([a, b]) =>
              a &&
              b && <path key={`${a.name} ${b.name}`} class="cut" d={svgPathOf(routeBetween(a, b, layout))} />,
          )}
      </g>
    </>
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
