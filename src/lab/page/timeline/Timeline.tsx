/** The timeline: lanes along a time axis, with a playhead that the user can drag. */

import { computed, effect, signal, useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { formatTime } from '../../../util/text/format.ts';
import { focusedMasterAt } from '../../nodeViewModels.ts';
import { isBrief, isLecture } from '../briefView.ts';
import { isLaneShown, isNodeShown } from '../lessonProgress.ts';
import { isStretched, now, seek, visibleRange, zoom } from '../playback.ts';
import { shortenNames } from '../shortNames.ts';
import { changedView, endAt, isQuizOpen, isRecorded, originalView, shownView, startAt } from '../store.ts';
import { projectorScale, uiScale } from '../theme.ts';
import { axisOf, stackLanes, type TimeAxis } from './axis.ts';
import { ActionMarkers, Ticks } from './axisMarks.tsx';
import { DowntimeParts } from './DowntimeParts.tsx';
import { HatchPatterns, LaneCaptions, LaneRow } from './LaneRow.tsx';
import { Legend } from './Legend.tsx';
import { recordedLanes } from './recordedLanes.ts';
import { type Lane, lanesOf, lanesUntil } from './timelineLanes.ts';

/** Width of the timeline in SVG units, which equal pixels except in full-screen mode and the sandbox. */
const width = signal(1200);
const scale = computed(() => (isLecture.value && innerWidth > 800 ? projectorScale.value : uiScale.value));

/** The lanes of the whole run on display. */
function shownLanes(master: string): Lane[] {
  if (shownView.value === null) return [];
  if (isRecorded.value) return recordedLanes(shownView.value.trace.document, startAt.value);
  const isChanged = changedView.value !== null && shownView.value === changedView.value;
  // A run in which nothing happens is not worth a lane.
  const isCompared = isChanged && originalView.value!.trace.document.actions.length > 0;
  return lanesOf(shownView.value, isCompared ? originalView.value : null, master, startAt.value).filter(
    ({ kind, node }) =>
      (isBrief.value ? kind === 'master' || kind === 'writes' : isLaneShown(kind)) &&
      (node === undefined || isNodeShown(node)),
  );
}

export function Timeline(): JSX.Element {
  const container = useRef<HTMLDivElement>(null);
  const xOf = ({ clientX }: MouseEvent) =>
    (clientX - container.current!.getBoundingClientRect().left) / scale.peek();
  useEffect(() => {
    const measure = () => {
      // The effect ends only after the next paint, when the timeline may be gone.
      const factor = scale.value;
      if (container.current !== null) width.value = container.current.clientWidth / factor;
    };
    const observer = new ResizeObserver(measure);
    observer.observe(container.current!);
    const stop = effect(measure);
    const onWheel = (event: WheelEvent) => {
      event.preventDefault();
      zoom(Math.exp(event.deltaY * 0.0015), axis.peek().t(xOf(event)));
    };
    container.current!.addEventListener('wheel', onWheel, { passive: false });
    return () => {
      stop();
      observer.disconnect();
    };
  }, []);
  const master = useComputed(() =>
    shownView.value === null ? '' : focusedMasterAt(shownView.value.trace, now.value),
  );
  const allLanes = useComputed(() =>
    shownLanes(master.value).map((lane) => ({ ...lane, label: shortenNames.value(lane.label) })),
  );
  const lanes = useComputed(() =>
    isQuizOpen.value || isLecture.value
      ? lanesUntil(allLanes.value, now.value, isLecture.value)
      : allLanes.value,
  );
  const axis = useComputed(() =>
    axisOf(
      width.value,
      visibleRange.value,
      allLanes.value,
      isStretched.value,
      innerWidth <= 800 || innerHeight < 860,
    ),
  );
  const drawing = useComputed(() => <Drawing lanes={lanes.value} axis={axis.value} />);
  const legend = useComputed(() => <Legend lanes={lanes.value} />);
  const description = useComputed(() => describeLanes(lanes.value));
  const { height } = stackLanes(lanes.value, axis.value);
  const scrub = (event: PointerEvent) => {
    if (event.buttons === 0) return;
    seek(axis.value.t(Math.max(axis.value.left, Math.min(axis.value.right, xOf(event)))));
  };
  return (
    <>
      <div
        class="lanes"
        ref={container}
        role="slider"
        tabIndex={0}
        aria-label="Time"
        aria-valuemin={startAt.value}
        aria-valuemax={endAt.value}
        aria-valuenow={Math.round(now.value)}
        aria-valuetext={formatTime(now.value)}
        aria-description={description.value}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          scrub(event);
        }}
        onPointerMove={scrub}
      >
        {/* biome-ignore lint/a11y/noSvgWithoutTitle: a title would show as a tooltip over the whole SVG */}
        <svg width="100%" height={height * scale.value} viewBox={`0 0 ${width.value} ${height}`}>
          {drawing}
        </svg>
      </div>
      {legend}
      <DowntimeParts />
    </>
  );
}

/** Describes the lanes as text, for screen readers. */
function describeLanes(lanes: readonly Lane[]): string {
  const labelled = lanes.map(({ label, spans }) => ({
    label,
    texts: spans.map(({ text }) => text).filter(Boolean),
  }));
  return labelled
    .filter(({ texts }) => texts.length > 0)
    .map(({ label, texts }) => `${label}: ${texts.join(', ')}`)
    .join('. ');
}

function Playhead({ axis, height }: { readonly axis: TimeAxis; readonly height: number }): JSX.Element {
  return (
    <g class="head" transform={`translate(${axis.clipped(now.value)} 0)`}>
      <path d={`M0 22V${height - 20}`} />
      <circle cy={24} r={3.5} />
    </g>
  );
}

function Drawing({ lanes, axis }: { readonly lanes: readonly Lane[]; readonly axis: TimeAxis }): JSX.Element {
  const { rows, bottom, height } = stackLanes(lanes, axis);
  return (
    <>
      <HatchPatterns />
      <ActionMarkers axis={axis} height={bottom} />
      {rows.map((row) => (
        <LaneRow key={row.y} row={row} axis={axis} />
      ))}
      <Ticks axis={axis} y={bottom + 2} />
      <Playhead axis={axis} height={height} />
      {rows.map((row) => (
        <LaneCaptions key={row.y} row={row} axis={axis} />
      ))}
    </>
  );
}
