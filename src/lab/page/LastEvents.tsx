/**
 * Replaces the cluster diagram for a recorded run, which has no trace: shows each node's latest event at the
 * current time.
 */
import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { eventDescription } from '../../cli/explanation/eventGlossary.ts';
import type { RunEvent } from '../../domain/runResult/runDocument.ts';
import type { Track } from '../../explain/trace/recordTrace.ts';
import { formatTime } from '../../util/text/format.ts';
import { trackEntryAt } from '../nodeViewModels.ts';
import { now, seek } from './playback.ts';
import { shownView } from './store.ts';

/** Groups the events by node, keeping their order. */
function eventsByNode(events: readonly RunEvent[]): Map<string, Track<RunEvent>> {
  const tracks = new Map<string, Track<RunEvent>>();
  for (const event of events) {
    const track = tracks.get(event.node) ?? [];
    tracks.set(event.node, track);
    track.push({ t: event.t, snapshot: event });
  }
  return new Map([...tracks].sort(([a], [b]) => a.localeCompare(b)));
}

export function LastEvents(): JSX.Element {
  const tracks = useComputed(() => eventsByNode(shownView.value?.trace.document.events ?? []));
  return (
    <main class="records" aria-label="Latest event of each node">
      {[...tracks.value].map(([node, track]) => (
        <LastEvent key={node} node={node} track={track} />
      ))}
    </main>
  );
}

function LastEvent({ node, track }: { readonly node: string; readonly track: Track<RunEvent> }): JSX.Element {
  const { t, snapshot } = trackEntryAt(track, now.value);
  const isLater = t > now.value;
  return (
    <section data-node={node} data-later={isLater ? '' : undefined}>
      <h2>{node}</h2>
      {isLater ? (
        <p>Its first event is at {formatTime(t)}.</p>
      ) : (
        <>
          <p>{eventDescription(snapshot.event) || snapshot.event}</p>
          <button
            type="button"
            class="rule"
            onClick={() => seek(t)}
            title={`${snapshot.event} ${snapshot.message}`}
          >
            {formatTime(t)} {snapshot.event} {snapshot.message}
          </button>
        </>
      )}
    </section>
  );
}
