/** A server, Sentinel or client in the diagram: a card with its symbol and labels. */
import type { JSX } from 'preact';
import { pluralize } from '../../../util/text/format.ts';
import {
  clientViewModel,
  focusedMasterAt,
  type NodeViewModel,
  type SentinelViewModel,
  type ServerViewModel,
  sentinelViewModel,
  serverViewModel,
  trackEntryAt,
} from '../../nodeViewModels.ts';
import { isLecture } from '../briefView.ts';
import { highlightedNames } from '../lessonProgress.ts';
import { colourClassOf } from '../masterColours.ts';
import { openNodeMenu } from '../nodeMenu.tsx';
import { svgButtonProps } from '../Popover.tsx';
import { sandboxScript } from '../pageScripts.ts';
import { now } from '../playback.ts';
import { shortenNames } from '../shortNames.ts';
import { isQuizOpen, shownView } from '../store.ts';
import { firstFitting, textWidth } from '../textWidth.ts';
import type { DiagramLayout, NodePosition } from './diagramLayout.ts';
import { partitionNow } from './Partitions.tsx';

interface NodeProps {
  readonly place: NodePosition;
  readonly layout: DiagramLayout;
}

interface Label {
  /** Wordings, from the longest to the shortest. */
  readonly texts: readonly string[];
  readonly look: 'title' | 'plain' | 'bad';
}

const SYMBOL_WIDTH = 56;

/** Whether a name is short enough to be drawn inside a server's symbol. */
const fitsInSymbol = (name: string) => name.length <= 3;

function sideNoteOf(name: string): string {
  const { sides, sharedClients } = partitionNow.value;
  if (sharedClients.includes(name))
    return sides.length > 2 ? ', reaches several sides' : ', reaches both sides';
  return sides.slice(1).some((side) => side.includes(name)) ? ', partitioned' : '';
}

function labelsOf(
  { place: { name, kind }, layout: { isCompact } }: NodeProps,
  { head, detail, brief, briefest = brief, tone, epoch }: NodeViewModel,
): Label[] {
  const look = tone === 'bad' ? 'bad' : 'plain';
  const title = (text: string, shortest = text): Label => ({
    texts: [isCompact ? text : text + sideNoteOf(name), text, shortest],
    look: 'title',
  });
  const status = (...texts: string[]): Label => ({
    texts: [...texts, brief, briefest],
    look,
  });
  if (epoch !== undefined) {
    const short = `epoch ${epoch.number}`;
    if (isCompact) return [{ texts: [`${head}, ${short}`, head, name], look: 'title' }, status(detail)];
    return [title(head, name), status(detail), { texts: [epoch.text, short], look: 'plain' }];
  }
  if (kind !== 'server') return [title(head, name), status(detail)];
  const data = trackEntryAt(shownView.value!.trace.data[name]!, now.value).snapshot;
  const keys: Label[] =
    data.keys === null ? [] : [{ texts: [pluralize(data.keys, 'key'), ''], look: 'plain' }];
  if (isCompact) return fitsInSymbol(name) ? [status(), ...keys] : [title(name), status()];
  const whole = [head, detail].filter(Boolean).join(head === 'down' ? ' ' : ', ');
  return fitsInSymbol(name)
    ? [title(head), status(detail), ...keys]
    : [title(name), status(whole, detail), ...keys];
}

function contentOf(props: NodeProps): readonly [NodeViewModel, JSX.Element | null] {
  const { name, kind, width } = props.place;
  const { trace } = shownView.value!;
  if (kind === 'client') return [clientViewModel(trace, name, now.value), null];
  const radius = Math.min(props.layout.isCompact ? 17 : 20, width * 0.42);
  if (kind === 'server') {
    const server = serverViewModel(trace, name, now.value, !isQuizOpen.value);
    return [server, serverSymbol(name, server, radius)];
  }
  const sentinel = sentinelViewModel(trace, name, focusedMasterAt(trace, now.value), now.value);
  return [sentinel, sentinelSymbol(props, sentinel, radius * (props.layout.isCompact ? 0.6 : 0.72))];
}

export function NodeCard(props: NodeProps): JSX.Element {
  const { place, layout } = props;
  const { name, x, y, width, height } = place;
  const [viewModel, symbol] = contentOf(props);
  const labels = labelsOf(props, viewModel);
  const state = isLecture.value
    ? sandboxScript().cardStateAt(shownView.value!.trace, name, now.value)
    : undefined;
  const votedFor = isLecture.value && state === undefined ? viewModel.epoch?.votedFor : undefined;
  const isCentred = layout.isCompact || symbol === null;
  const fontSize = layout.isCompact ? 13 : 13.5;
  const lineHeight = fontSize + 3.5;
  const firstY = layout.isCompact
    ? height - 8 - lineHeight
    : height / 2 + 4.5 - ((labels.length - 1) * lineHeight) / 2;
  const maxWidth = width - (isCentred ? 3 : SYMBOL_WIDTH + 4);
  return (
    <g
      class={`node ${place.kind === 'server' ? colourClassOf(name) : ''}`}
      transform={`translate(${x} ${y})`}
      aria-description={shortenNames.value(
        [...new Set([name, viewModel.head, viewModel.detail, viewModel.epoch?.text])]
          .filter(Boolean)
          .join(', '),
      )}
      data-node={name}
      data-state={state}
      data-highlighted={highlightedNames.value.has(name)}
      {...svgButtonProps((anchor) => openNodeMenu(place, anchor))}
    >
      <rect class="card" width={width} height={height} rx={symbol === null ? height / 2.6 : 9} />
      <g
        transform={
          layout.isCompact
            ? `translate(${width / 2} ${height / 2 - 15})`
            : `translate(${SYMBOL_WIDTH / 2} ${height / 2})`
        }
      >
        {symbol}
        {state === 'down' && <path class="cross" d="M-17-17-9-9M17-17 9-9M-17 17-9 9M17 17 9 9" />}
      </g>
      <g font-size={fontSize} text-anchor={isCentred ? 'middle' : 'start'}>
        {labels.map(({ texts, look }, index) => (
          <text
            key={index}
            class={look}
            x={isCentred ? width / 2 : SYMBOL_WIDTH}
            y={firstY + index * lineHeight}
          >
            {firstFitting(texts.map(shortenNames.value), maxWidth, fontSize, look === 'title' ? 600 : 400)}
          </text>
        ))}
      </g>
      {votedFor !== undefined && <VoteBadge candidate={votedFor} {...props} />}
    </g>
  );
}

/** On the upper right corner of a Sentinel's card. */
function VoteBadge({ candidate, place, layout }: NodeProps & { readonly candidate: string }): JSX.Element {
  const fontSize = layout.isCompact ? 13 : 16;
  const name = shortenNames.value(candidate);
  const text = firstFitting([`voted ${name}`, `✓${name}`, '✓'], place.width / 2 - 22, fontSize, 600);
  const width = textWidth(text, fontSize, 600) + 12;
  return (
    <g class="vote" transform={`translate(${place.width - width} ${layout.isCompact ? 0 : -12})`}>
      <rect width={width} height={fontSize + 6} rx={6} />
      <text x={width / 2} y={fontSize} font-size={fontSize}>
        {text}
      </text>
    </g>
  );
}

function serverSymbol(name: string, { shape }: ServerViewModel, radius: number): JSX.Element {
  return (
    <g class={`symbol ${shape} ${colourClassOf(name)}`}>
      <circle r={radius - 1} />
      {fitsInSymbol(name) && <text y={5}>{name}</text>}
    </g>
  );
}

/** An eye that looks at the node that the Sentinel reports as master, in that master's colour. The ring fills while no reply arrives. */
function sentinelSymbol(
  { place, layout }: NodeProps,
  { isUp, isLeading, silence, host }: SentinelViewModel,
  radius: number,
): JSX.Element {
  if (!isUp)
    return (
      <g class="symbol dead">
        <circle r={radius} />
      </g>
    );
  const target = layout.places.get(host) ?? place;
  const [dx, dy] = [target.x - place.x, target.y - place.y];
  const shift = (radius * 0.35) / (Math.hypot(dx, dy) || 1);
  return (
    <g class={colourClassOf(host)} fill="none" stroke-width={3.5}>
      <circle r={radius} stroke="var(--frame)" />
      {isLeading && <circle r={radius + 4.5} stroke="var(--ink)" stroke-width={1.5} />}
      {silence > 0 && (
        <circle
          r={radius}
          stroke="var(--bad)"
          transform="rotate(-90)"
          pathLength={100}
          stroke-dasharray={silence >= 1 ? 'none' : `${silence * 100} 100`}
        />
      )}
      <circle r={radius * 0.36} fill="var(--good)" cx={dx * shift} cy={dy * shift} />
    </g>
  );
}
