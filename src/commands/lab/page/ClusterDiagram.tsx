/** The SVG diagram of the cluster at the current playback time. */

import { signal, useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { pluralize } from '../../../util/text/format.ts';
import { discardsOf } from '../dataNotes.ts';
import { domainStateAt } from '../failureDomains.ts';
import {
  clientViewModel,
  focusedMasterAt,
  isolationAt,
  type NodeViewModel,
  sentinelViewModel,
  serverViewModel,
  type Tone,
  trackEntryAt,
} from '../nodeViewModels.ts';
import { DataStrips } from './DataStrips.tsx';
import { DomainFrames } from './DomainFrames.tsx';
import {
  CLIENT_FONT_SIZE,
  FULL_SCREEN_SCALE_RANGE,
  type Layout,
  layoutOf,
  NORMAL_SCALE_RANGE,
  type NodePosition,
  type Point,
  routeBetween,
  svgPathOf,
} from './diagramLayout.ts';
import { highlightedNames } from './lessonProgress.ts';
import { MessageCanvas } from './MessageCanvas.tsx';
import { openNodeMenu } from './nodeMenu.tsx';
import { svgButtonProps } from './Popover.tsx';
import { now } from './playback.ts';
import { shortenNames } from './shortNames.ts';
import { shownRun, shownView } from './store.ts';
import { firstFitting, shortenToWidth, textWidth } from './textWidth.ts';
import { isPresentationMode } from './theme.ts';

const containerSize = signal<Point>([880, 390]);

export function ClusterDiagram(): JSX.Element {
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const measure = () => {
      containerSize.value = [container.current!.clientWidth, container.current!.clientHeight];
    };
    const observer = new ResizeObserver(measure);
    observer.observe(container.current!);
    measure();
    return () => observer.disconnect();
  }, []);
  const layout = useComputed(() =>
    shownRun.value === null
      ? null
      : layoutOf(
          shownRun.value.scenario,
          containerSize.value,
          isPresentationMode.value ? FULL_SCREEN_SCALE_RANGE : NORMAL_SCALE_RANGE,
        ),
  );
  const currentLayout = layout.value;
  return (
    <main class="diagram" aria-label="Cluster diagram">
      <div class="stage" ref={container} style={{ minHeight: `${currentLayout?.minHeightPx ?? 250}px` }}>
        {currentLayout !== null && shownView.value !== null && (
          <>
            <MessageCanvas layout={currentLayout} />
            {/* biome-ignore lint/a11y/noSvgWithoutTitle: a title would show as a tooltip over the whole SVG */}
            <svg viewBox={`0 0 ${currentLayout.width} ${currentLayout.height}`}>
              <DomainFrames layout={currentLayout} />
              <ReplicationLinks layout={currentLayout} />
              <IsolationOutlines layout={currentLayout} />
              {[...currentLayout.places.values()].map((place) => (
                <Node key={place.name} place={place} layout={currentLayout} />
              ))}
            </svg>
          </>
        )}
      </div>
      {shownView.value !== null && <DataStrips widthPx={containerSize.value[0]} />}
    </main>
  );
}

const TONE_COLOURS: Readonly<Record<Tone, string>> = {
  plain: 'var(--muted)',
  good: 'var(--muted)',
  bad: 'var(--bad)',
};

/** Draws a line from each master to every replica that currently receives its replication stream. */
function ReplicationLinks({ layout }: { readonly layout: Layout }): JSX.Element {
  const { servers } = shownView.value!.trace;
  const links = Object.entries(servers).flatMap(([name, track]) => {
    const { snapshot } = trackEntryAt(track, now.value);
    const { master } = snapshot;
    if (master === null || servers[master] === undefined) return [];
    if (snapshot.status !== 'running' || snapshot.link !== 'up' || !snapshot.isMasterReachable) return [];
    return [svgPathOf(routeBetween(layout.places.get(master)!, layout.places.get(name)!, layout))];
  });
  return (
    <g class="links">
      {links.map((path) => (
        <path key={path} d={path} />
      ))}
    </g>
  );
}

/** Outlines each isolated node, unless the frame around it shows the partition. */
function IsolationOutlines({ layout }: { readonly layout: Layout }): JSX.Element {
  const { trace } = shownView.value!;
  const framed = layout.frames.flatMap(({ domain }) =>
    domainStateAt(trace, domain, now.value) === 'up' ? [] : domain.nodes,
  );
  const hostNodeOf = (name: string) =>
    shownRun.value!.scenario.clients.find((client) => client.name === name)?.at ?? name;
  const isolated = [...layout.places.values()].filter(
    ({ name }) => isolationAt(trace, name, now.value) !== 0 && !framed.includes(hostNodeOf(name)),
  );
  return (
    <g class="fences">
      {isolated.map(({ name, kind, x, y, radius }) => {
        const [dx, dy] = [radius + 7, kind === 'client' ? 21 : radius + 7];
        return <rect key={name} x={x - dx} y={y - dy} width={2 * dx} height={2 * dy} rx={12} />;
      })}
    </g>
  );
}

interface NodeProps {
  readonly place: NodePosition;
  readonly layout: Layout;
}

function Node({ place, layout }: NodeProps): JSX.Element {
  const { name, kind, x, y, radius } = place;
  const { trace } = shownView.value!;
  const master = focusedMasterAt(trace, now.value);
  const shape =
    kind === 'sentinel' ? (
      <SentinelShape place={place} layout={layout} master={master} />
    ) : kind === 'server' ? (
      <ServerShape place={place} />
    ) : (
      <ClientShape place={place} />
    );
  const viewModel =
    kind === 'sentinel'
      ? sentinelViewModel(trace, name, master, now.value)
      : kind === 'server'
        ? serverViewModel(trace, name, now.value)
        : clientViewModel(trace, name, now.value);
  const [head, detail, brief] = [viewModel.head, viewModel.detail, viewModel.brief].map(
    shortenNames.value,
  ) as [string, string, string];
  const shortened = { ...viewModel, head, detail, brief };
  return (
    <g
      class="node"
      transform={`translate(${x} ${y})`}
      aria-description={[...new Set([shortenNames.value(name), head, detail])].filter(Boolean).join(', ')}
      data-node={name}
      data-highlighted={highlightedNames.value.has(name)}
      {...svgButtonProps((anchor) => openNodeMenu(place, anchor))}
    >
      <circle class="focus" r={kind === 'client' ? 0 : radius + 8} />
      {shape}
      <NodeLabels place={place} viewModel={shortened} layout={layout} />
    </g>
  );
}

const LABEL_SIZE = 14;

/** Whether a name is short enough to be drawn inside the node's shape. */
const fitsInShape = (name: string) => name.length <= 3;

function NodeLabels({
  place,
  viewModel,
  layout,
}: NodeProps & { readonly viewModel: NodeViewModel }): JSX.Element {
  const { kind, radius } = place;
  const name = shortenNames.value(place.name);
  const { head, detail, brief, tone } = viewModel;
  const isNamed = kind === 'client' || (kind === 'server' && fitsInShape(name));
  const { trace } = shownView.value!;
  const data = kind === 'server' ? trackEntryAt(trace.data[place.name]!, now.value).snapshot : null;
  const keyCount = (x: number, y: number) =>
    data?.keys != null && (
      <text
        class="second"
        x={x}
        y={y}
        style={{ fill: TONE_COLOURS[discardsOf(data).length > 0 ? 'bad' : 'plain'] }}
      >
        {pluralize(data.keys, 'key')}
      </text>
    );
  if (layout.isCompact) {
    const below = kind === 'client' ? 32 : radius + 18;
    const cellWidth = 2 * (place.right - place.x);
    const isFitting = (text: string, weight: 400 | 600) =>
      textWidth(text, layout.fontSize, weight) < cellWidth - 4;
    const shown = shortenToWidth(name, cellWidth - 4, layout.fontSize);
    return (
      <g class="words tight" text-anchor="middle" font-size={layout.fontSize}>
        {!isNamed && <text y={below}>{shown}</text>}
        <text
          class="second"
          y={below + (isNamed ? 0 : layout.fontSize + 3)}
          style={{ fill: TONE_COLOURS[tone] }}
        >
          {isFitting(brief, 400) ? brief : ''}
        </text>
        {isNamed && isFitting('00,000 keys', 400) && keyCount(0, below + layout.fontSize + 3)}
      </g>
    );
  }
  const labelX = radius + 12;
  const fitting = (weight: 400 | 600, ...texts: string[]) =>
    firstFitting(texts, place.right - place.x - labelX - 3, LABEL_SIZE, weight);
  if (kind === 'client')
    return (
      <text class="words second" x={labelX} y={5} style={{ fill: TONE_COLOURS[tone] }}>
        {fitting(400, detail, brief)}
      </text>
    );
  const isServer = kind === 'server';
  const first = isServer && !isNamed ? name : head;
  const fullText = [head, detail].filter(Boolean).join(head === 'down' ? ' ' : ', ');
  const second = isServer && !isNamed ? fitting(400, fullText, detail, brief) : fitting(400, detail, brief);
  return (
    <g class="words">
      <text
        x={labelX}
        y={isServer ? -13 : -4}
        style={{ fill: head === 'down' && isNamed ? 'var(--bad)' : '' }}
      >
        {fitting(
          600,
          isolationAt(trace, place.name, now.value) === 0 ? first : `${first}, partitioned`,
          first,
          name,
        )}
      </text>
      <text class="second" x={labelX} y={isServer ? 5 : 16} style={{ fill: TONE_COLOURS[tone] }}>
        {second}
      </text>
      {keyCount(labelX, 23)}
    </g>
  );
}

function ServerShape({ place: { name, radius } }: { readonly place: NodePosition }): JSX.Element {
  const { shape, tone } = serverViewModel(shownView.value!.trace, name, now.value);
  const hue = tone === 'bad' ? 'bad' : 'good';
  const isMaster = shape === 'writable' || shape === 'refuses';
  return (
    <>
      <circle
        r={radius}
        fill={shape === 'writable' ? `var(--${hue})` : 'var(--bg)'}
        stroke={shape === 'dead' ? 'var(--muted)' : isMaster ? `var(--${hue})` : 'var(--ink)'}
        stroke-width={isMaster ? 4 : 2}
        stroke-dasharray={shape === 'dead' ? '3 5' : 'none'}
      />
      {fitsInShape(name) && (
        <text
          class="name"
          y={6}
          style={{
            fill: shape === 'writable' ? `var(--on-${hue})` : shape === 'dead' ? 'var(--muted)' : '',
          }}
        >
          {name}
        </text>
      )}
    </>
  );
}

/** Draws a Sentinel as an eye that looks at the node it reports as master. The ring fills while no reply arrives. */
function SentinelShape({ place, layout, master }: NodeProps & { readonly master: string }): JSX.Element {
  const { name, radius, x, y } = place;
  const { isUp, isLeading, silence, host } = sentinelViewModel(
    shownView.value!.trace,
    name,
    master,
    now.value,
  );
  const target = layout.places.get(host);
  const distance = target === undefined ? 1 : Math.hypot(target.x - x, target.y - y);
  const pupilShift = target === undefined ? 0 : (radius - (layout.isCompact ? 11 : 13)) / distance;
  return (
    <>
      <circle
        r={radius}
        fill="var(--bg)"
        stroke={isUp ? 'var(--line)' : 'var(--muted)'}
        stroke-width={isUp ? 5 : 2}
        stroke-dasharray={isUp ? 'none' : '3 5'}
      />
      {isLeading && <circle r={radius + 7} fill="none" stroke="var(--ink)" stroke-width={2} />}
      {silence > 0 && (
        <circle
          r={radius}
          fill="none"
          stroke="var(--bad)"
          stroke-width={5}
          transform="rotate(-90)"
          pathLength={100}
          stroke-dasharray={silence >= 1 ? 'none' : `${silence * 100} 100`}
        />
      )}
      {isUp && (
        <circle
          r={layout.isCompact ? 6 : 7}
          fill="var(--ink)"
          cx={target === undefined ? 0 : (target.x - x) * pupilShift}
          cy={target === undefined ? 0 : (target.y - y) * pupilShift}
        />
      )}
    </>
  );
}

function ClientShape({ place: { name, radius } }: { readonly place: NodePosition }): JSX.Element {
  const { tone } = clientViewModel(shownView.value!.trace, name, now.value);
  return (
    <>
      <rect
        x={-radius}
        y={-15}
        width={2 * radius}
        height={30}
        rx={6}
        fill="var(--bg)"
        stroke={tone === 'bad' ? 'var(--bad)' : 'var(--ink)'}
        stroke-width={2}
      />
      <text class="name" y={5} style={{ fontSize: `${CLIENT_FONT_SIZE}px` }}>
        {shortenToWidth(name, 2 * radius - 4, CLIENT_FONT_SIZE)}
      </text>
    </>
  );
}
