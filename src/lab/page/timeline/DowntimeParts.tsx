/** Below the timeline: the condition that stops writes at the playhead, and the parts of that outage. */

import type { JSX } from 'preact';
import { formatDowntime, formatRoughTime } from '../../../util/text/format.ts';
import { partAt } from '../../outages.ts';
import { isBrief } from '../briefView.ts';
import { isLaneShown, isNodeShown } from '../lessonProgress.ts';
import { isPlaying, now, seek } from '../playback.ts';
import { shortenNames } from '../shortNames.ts';
import { isQuizOpen, shownView } from '../store.ts';

export function DowntimeParts(): JSX.Element | null {
  const { outages } = shownView.value!;
  const outage = outages.findLast(({ fromMs }) => fromMs <= now.value) ?? outages[0];
  if (outage === undefined || isQuizOpen.value || !isNodeShown(outage.client)) return null;
  const current = partAt(outage, now.value);
  return (
    <div class="downtime">
      <p class="unmet" aria-live={isPlaying.value ? 'off' : 'polite'}>
        {current && (
          <>
            <b>Downtime for {shortenNames.value(outage.client)}:</b> {current.text}.
          </>
        )}
      </p>
      {isLaneShown('causes') && !isBrief.value && (
        <ul aria-label="Parts of the downtime">
          {outages.length > 1 && <li>Outage from {formatRoughTime(Math.max(0, outage.fromMs))}:</li>}
          {outage.parts.map((part) => {
            if (part.number === null) return null;
            const [from, to] = part.spans[0]!;
            return (
              <li key={part.number}>
                <button type="button" aria-current={part === current} onClick={() => seek((from + to) / 2)}>
                  <i>{part.number}</i> <b>{part.time}</b> {part.text}
                </button>
              </li>
            );
          })}
          {outage.restMs >= 50 && (
            <li>
              <b>{formatDowntime(outage.restMs)}</b> shorter parts
            </li>
          )}
        </ul>
      )}
    </div>
  );
}
