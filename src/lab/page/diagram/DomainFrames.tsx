/** The frames of sites, hosts and pods in the cluster diagram. */
import type { JSX } from 'preact';
import { domainLabel, domainStateAt, type SelectableDomain } from '../../failureDomains.ts';
import { openDomainMenu } from '../nodeMenu.tsx';
import { svgButtonProps } from '../Popover.tsx';
import { now } from '../playback.ts';
import { shortenNames } from '../shortNames.ts';
import { shownView } from '../store.ts';
import { firstFitting } from '../textWidth.ts';
import type { DiagramLayout } from './diagramLayout.ts';

const FONT_SIZE = 13;

export function DomainFrames({ layout }: { readonly layout: DiagramLayout }): JSX.Element {
  const padding = layout.isCompact ? 6 : 10;
  const stateOf = (domain: SelectableDomain) => domainStateAt(shownView.value!.trace, domain, now.value);
  // The hosts of a partitioned site still reach each other, so only the outermost frame shows a partition.
  const isInsidePartition = ({ nodes }: SelectableDomain, index: number) =>
    layout.frames
      .slice(0, index)
      .some(({ domain }) => domain.nodes.includes(nodes[0]!) && stateOf(domain) === 'partitioned');
  return (
    <>
      {layout.frames.map(({ domain, x, y, width, height }, index) => {
        const own = stateOf(domain);
        const state = own === 'partitioned' && isInsidePartition(domain, index) ? 'up' : own;
        const label = shortenNames.value(domainLabel(domain));
        const text = state === 'up' ? label : `${label} · ${state}`;
        return (
          <g
            key={label}
            class={`domain ${domain.kind}`}
            data-domain={domain.name}
            data-state={state}
            aria-description={`${text}: ${domain.nodes.join(', ')}`}
            {...svgButtonProps((anchor) => openDomainMenu(domain, anchor))}
          >
            <rect x={x} y={y} width={width} height={height} rx={domain.kind === 'site' ? 12 : 8} />
            <text x={x + padding} y={y + 16} font-size={FONT_SIZE}>
              {firstFitting(
                [`${text} ▾`, text, label, domain.name],
                width - 2 * padding,
                FONT_SIZE,
                domain.kind === 'site' ? 600 : 400,
              )}
            </text>
          </g>
        );
      })}
    </>
  );
}
