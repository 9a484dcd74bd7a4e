/** Draws a master's replication stream by offset, with its backlog as a window, and how far each replica has come. */
import type { JSX } from 'preact';
import { decidePsync } from '../../../models/redis/replication/psync.ts';
import type { ReplicationSnapshot } from '../../explain/trace/replicationSnapshot.ts';
import { formatBytes } from '../../util/text/format.ts';
import { trackEntryAt } from '../nodeViewModels.ts';
import { isNodeShown } from './lessonProgress.ts';
import { colourClassOf } from './masterColours.ts';
import { now, visibleRange } from './playback.ts';
import { shortenNames } from './shortNames.ts';
import { shownView } from './store.ts';

const serverAt = (name: string) => trackEntryAt(shownView.value!.trace.servers[name]!, now.value).snapshot;
const streamAt = (name: string) =>
  trackEntryAt(shownView.value!.trace.replication[name]!, now.value).snapshot;

export function BacklogPanel(): JSX.Element {
  const names = Object.keys(shownView.value!.trace.servers).filter(
    (name) => isNodeShown(name) && streamAt(name) !== null,
  );
  return (
    <>
      {names
        .filter((name) => serverAt(name).role === 'master')
        .map((master) => (
          <Stream
            key={master}
            master={master}
            replicas={names.filter((name) => serverAt(name).master === master)}
          />
        ))}
    </>
  );
}

/** The part of the master's stream that a replica has. Null if its data has another history. */
function progressOf(
  name: string,
  stream: ReplicationSnapshot,
): { readonly offset: number | null; readonly text: string } {
  const { replId, offset } = streamAt(name)!;
  const verdict = decidePsync(stream, replId, offset + 1);
  if (verdict === 'id-mismatch' || verdict === 'second-id-too-far')
    return { offset: null, text: 'has no place in this stream' };
  const missingBytes = stream.offset - offset;
  const { link, isMasterReachable } = serverAt(name);
  const isBuffered = stream.replicas.some((each) => each.name === name && each.bufferBytes > 0);
  const keepsUp = missingBytes <= 0 || (link === 'up' && isMasterReachable && !isBuffered);
  const rest = keepsUp ? '' : `, ${formatBytes(missingBytes)} missing`;
  return { offset, text: `offset ${formatBytes(offset)}${rest}` };
}

function Stream({
  master,
  replicas,
}: {
  readonly master: string;
  readonly replicas: readonly string[];
}): JSX.Element {
  const short = shortenNames.value;
  const stream = streamAt(master)!;
  const { offset, backlog, bufferLimitBytes } = stream;
  // The scale covers the timeline's range, so that the window slides while the run plays.
  const endOffset = shownView.value!.trace.replication[master]!.reduce(
    (most, { t, snapshot }) => (t > visibleRange.value[1] ? most : Math.max(most, snapshot?.offset ?? 0)),
    offset || 1,
  );
  const span = (from: number, to: number, whole = endOffset) => ({
    left: `${(100 * from) / whole}%`,
    width: `${(100 * (Math.min(to, whole) - from)) / whole}%`,
  });
  const backlogWindow = backlog && <i class="window" style={span(backlog.firstOffset, offset)} />;
  return (
    <section class={`backlog ${colourClassOf(master)}`} aria-label={`Replication stream of ${master}`}>
      <p class="key">
        <span>
          <i class="held" /> stream of writes
        </span>
        <span>
          <i class="window" /> backlog of {short(master)}
        </span>
        <span>
          <i class="missing" /> missing
        </span>
      </p>
      <p>
        <b>{short(master)}</b> offset {formatBytes(offset)},{' '}
        {backlog === null ? 'no backlog' : `backlog ${formatBytes(backlog.histlen)}`}
      </p>
      <div class="track">
        <i class="held" style={span(0, offset)} />
        {backlogWindow}
      </div>
      {replicas.map((name) => {
        const progress = progressOf(name, stream);
        const resync = stream.replicas.find((each) => each.name === name && each.phase !== 'online');
        return (
          <div key={name} data-replica={name}>
            <p>
              <b>{short(name)}</b> {progress.text}
            </p>
            <div class="track">
              <i class="held" style={span(0, progress.offset ?? 0)} />
              <i class="missing" style={span(progress.offset ?? 0, offset)} />
              {backlogWindow}
            </div>
            {resync !== undefined && bufferLimitBytes > 0 && (
              <>
                <p>
                  Output buffer: {formatBytes(resync.bufferBytes)} of {formatBytes(bufferLimitBytes)}
                </p>
                <div class="track buffer">
                  <i style={span(0, resync.bufferBytes, bufferLimitBytes)} />
                </div>
              </>
            )}
          </div>
        );
      })}
    </section>
  );
}
