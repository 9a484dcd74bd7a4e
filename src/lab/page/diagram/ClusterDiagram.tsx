/** The SVG diagram of the cluster at the current playback time, with the panels on its data. */

import { computed, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { dividingSideOf } from '../../diagramColumns.ts';
import { focusedMasterAt, sentinelViewModel, trackEntryAt } from '../../nodeViewModels.ts';
import { BacklogPanel } from '../BacklogPanel.tsx';
import { isLecture } from '../briefView.ts';
import { DataStrips } from '../DataStrips.tsx';
import { isNodeShown, isPanelShown, lessonSteps, visibleParts } from '../lessonProgress.ts';
import { colourClassOf } from '../masterColours.ts';
import { fromScreen, narrationSteps, now, playbackRate, toScreen } from '../playback.ts';
import { SentinelTables } from '../SentinelTables.tsx';
import { shortenNames } from '../shortNames.ts';
import { shownRounds } from '../shownRounds.ts';
import { isLive, shownRun, shownView, startAt } from '../store.ts';
import { textWidth } from '../textWidth.ts';
import { isPresentationMode } from '../theme.ts';
import { LABEL_FONT_SIZE, layOutArrows } from './arrowLayout.ts';
import { DomainFrames } from './DomainFrames.tsx';
import { type DiagramLayout, layoutOf, type Point } from './diagramLayout.ts';
import { MessageLegend, Messages } from './Messages.tsx';
import { MessageAnimator } from './messageAnimation.ts';
import { NodeCard } from './NodeCard.tsx';
import { Partitions, partitionNow } from './Partitions.tsx';
import { messageRoute, sideAreasOf } from './partitionAreas.ts';
import { svgPathOf } from './routes.ts';
import { StepArrows } from './StepArrows.tsx';

const containerSize = signal<Point>([880, 390]);

const liveSides = computed(() => {
  if (!isLive.value || shownView.value === null) return undefined;
  return trackEntryAt(shownView.value.trace.partitions, now.value).snapshot.sides;
});

const dividingSide = computed(
  () => liveSides.value && dividingSideOf(shownRun.value!.scenario, liveSides.value),
);

const currentLayout = computed(() =>
  shownRun.value === null
    ? null
    : layoutOf(shownRun.value.scenario, containerSize.value, {
        maxScale: isPresentationMode.value || isLive.value ? 2.4 : 1.35,
        hasFrames: isPanelShown('hosts'),
        hasArrows: isLecture.value || lessonSteps.value.some((step) => step.arrows !== undefined),
        last: dividingSide.value,
        isShown: isNodeShown,
      }),
);

const previousStepTime = (t: number): number =>
  narrationSteps.value.findLast((step) => step.t < t - 0.5)?.t ?? startAt.value;

const animator = computed(
  () =>
    currentLayout.value &&
    new MessageAnimator(shownView.value!.trace, currentLayout.value, {
      toScreen,
      fromScreen,
      previousStepTime,
    }),
);

const arrows = computed(() => {
  const layout = currentLayout.value;
  if (layout === null || shownRounds.value.rounds.length === 0) return [];
  const { rounds, t } = shownRounds.value;
  const partition = trackEntryAt(shownView.value!.trace.partitions, t).snapshot;
  return layOutArrows(rounds, layout, sideAreasOf(partition, layout), (text) =>
    textWidth(shortenNames.value(text), LABEL_FONT_SIZE),
  );
});

const dots = computed(() =>
  (animator.value?.dotsAt(now.value, playbackRate.value) ?? []).filter(
    ({ group, row }) =>
      (visibleParts.value.messages?.includes(group) ?? true) &&
      !arrows.value.some(({ message }) => message.row === row),
  ),
);

export function ClusterDiagram(): JSX.Element {
  const container = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = container.current!;
    const measure = () => {
      containerSize.value = [element.clientWidth, element.clientHeight];
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);
  const layout = currentLayout.value!;
  return (
    <main class="diagram" aria-label="Cluster diagram">
      <div class="stage" ref={container} style={{ minHeight: `${layout.minHeightPx}px` }}>
        {/* biome-ignore lint/a11y/noSvgWithoutTitle: a title would show as a tooltip over the whole SVG */}
        <svg viewBox={`0 0 ${layout.width} ${layout.height}`}>
          <Partitions layout={layout} />
          <DomainFrames layout={layout} />
          <ReplicationLinks layout={layout} />
          <ClientLinks layout={layout} />
          <Messages layout={layout} dots={dots} arrows={arrows.value} />
          <StepArrows arrows={arrows.value} />
          {[...layout.places.values()].map((place) => (
            <NodeCard key={place.name} place={place} layout={layout} />
          ))}
        </svg>
      </div>
      <RingNote />
      <MessageLegend dots={dots} arrows={arrows.value} />
      {isPanelShown('data') && <DataStrips widthPx={containerSize.value[0]} />}
      {isPanelShown('backlog') && <BacklogPanel />}
      <SentinelTables />
    </main>
  );
}

/** Explains the ring of a Sentinel while one is filling. */
function RingNote(): JSX.Element {
  const { trace } = shownView.value!;
  const master = focusedMasterAt(trace, now.value);
  const isFilling = Object.keys(trace.sentinels)
    .filter(isNodeShown)
    .some((name) => {
      const { silence } = sentinelViewModel(trace, name, master, now.value);
      return silence > 0 && silence < 1;
    });
  return <p class="ring-note">{isFilling && 'A ring fills while the master gives no valid reply.'}</p>;
}

/** Draws a line from each master to every replica that currently receives its replication stream or snapshot. */
function ReplicationLinks({ layout }: { readonly layout: DiagramLayout }): JSX.Element {
  const areas = sideAreasOf(partitionNow.value, layout);
  const links = Object.entries(shownView.value!.trace.servers).map(([name, track]) => {
    const { master, status, link, isMasterReachable, isResyncing } = trackEntryAt(track, now.value).snapshot;
    const [from, to] = [layout.places.get(master ?? ''), layout.places.get(name)];
    if (from === undefined || to === undefined || from === to) return null;
    if (status !== 'running' || !isMasterReachable || (link !== 'up' && !isResyncing)) return null;
    return (
      <path
        key={name}
        class={colourClassOf(from.name)}
        data-resync={isResyncing}
        d={svgPathOf(messageRoute(from, to, layout, areas))}
      />
    );
  });
  return <g class="links">{links}</g>;
}

/** Draws a line from each client to its server. While it has none, the line to its last one is dashed. */
function ClientLinks({ layout }: { readonly layout: DiagramLayout }): JSX.Element {
  const areas = sideAreasOf(partitionNow.value, layout);
  const links = Object.entries(shownView.value!.trace.clients).map(([name, track]) => {
    const {
      t: sinceMs,
      snapshot: { server, failure },
    } = trackEntryAt(track, now.value);
    const last =
      server ??
      track.findLast(({ t, snapshot }) => t <= sinceMs && snapshot.server !== null)?.snapshot.server;
    const [from, to] = [layout.places.get(name), layout.places.get(last ?? '')];
    return (
      from &&
      to && (
        <path
          key={name}
          data-client={name}
          data-failing={server === null || failure !== null}
          d={svgPathOf(messageRoute(from, to, layout, areas))}
        />
      )
    );
  });
  return <g class="links">{links}</g>;
}
