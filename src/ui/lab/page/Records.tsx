/** Of a run that nobody filmed: the last thing that each node had written down by the moment shown. */
import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import type { Track } from '../../../analysis/trace/film.ts';
import type { RunEvent } from '../../../domain/document/runDocument.ts';
import { moment } from '../../../util/text/numbers.ts';
import { meaningOf } from '../../report/explain/glossary.ts';
import { shotAt } from '../sights.ts';
import { now, seek } from './clock.ts';
import { showing } from './theatre.ts';

/** Node → its lines, in order. */
function linesOf(events: readonly RunEvent[]): Map<string, Track<RunEvent>> {
  const lines = new Map<string, Track<RunEvent>>();
  for (const event of events) {
    const own = lines.get(event.node) ?? [];
    lines.set(event.node, own);
    own.push({ t: event.t, shot: event });
  }
  return new Map([...lines].sort(([a], [b]) => a.localeCompare(b)));
}

export function Records(): JSX.Element {
  const lines = useComputed(() => linesOf(showing.value?.film.document.events ?? []));
  return (
    <main class="records" aria-label="What each node wrote down last">
      {[...lines.value].map(([node, track]) => (
        <Last key={node} node={node} track={track} />
      ))}
    </main>
  );
}

function Last({ node, track }: { readonly node: string; readonly track: Track<RunEvent> }): JSX.Element {
  const { t, shot } = shotAt(track, now.value);
  const isLater = t > now.value;
  return (
    <section data-node={node} data-later={isLater ? '' : undefined}>
      <h2>{node}</h2>
      {isLater ? (
        <p>Its first line comes at {moment(t)}.</p>
      ) : (
        <>
          <p>{meaningOf(shot.event) || shot.event}</p>
          <button type="button" class="rule" onClick={() => seek(t)} title={`${shot.event} ${shot.message}`}>
            {moment(t)} {shot.event} {shot.message}
          </button>
        </>
      )}
    </section>
  );
}
