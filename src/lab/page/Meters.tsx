/** Shows the counts and timers that decide what happens next, each against its threshold. */
import type { JSX } from 'preact';
import { formatExactMs, formatRoughTime } from '../../util/text/format.ts';
import { replicaTalliesAt, talliesAt } from '../tallies.ts';
import { timersAt } from '../timers.ts';
import { isLecture } from './briefView.ts';
import { isPanelShown } from './lessonProgress.ts';
import { sandboxScript } from './pageScripts.ts';
import { now } from './playback.ts';
import { StatusMark } from './StatusMark.tsx';
import { shortenNames } from './shortNames.ts';
import { shownView } from './store.ts';

export function Meters(): JSX.Element | null {
  if (!isPanelShown('meters') && !isLecture.value) return null;
  const { trace } = shownView.value!;
  const sentinelTalliesAt = isLecture.value ? sandboxScript().quorumAndMajorityAt : talliesAt;
  const tallies = [...sentinelTalliesAt(trace, now.value), ...replicaTalliesAt(trace, now.value)];
  const timers = timersAt(trace, now.value);
  if (tallies.length + timers.length === 0) return null;
  return (
    <ul class="meters" aria-label="Counts and timers">
      {tallies.map(({ label, count, known, thresholds, isIdle }) => (
        <li key={label}>
          <b>
            {shortenNames.value(label)}:{' '}
            <span>
              {count} of {known}
            </span>
          </b>{' '}
          <span class="votes" aria-hidden="true">
            {Array.from({ length: known }, (_, index) => (
              <i
                key={index}
                data-cast={index < count}
                data-threshold={thresholds.some((each) => each.count === index + 1)}
              />
            ))}
          </span>
          {thresholds.map((each) => (
            <span key={each.name} class={isIdle || each.isLimit || count >= each.count ? undefined : 'bad'}>
              {each.isLimit && 'limit:'}
              {!each.isLimit && !isIdle && <StatusMark isMet={count >= each.count} />} {each.name}{' '}
              {each.count}{' '}
            </span>
          ))}
        </li>
      ))}
      {timers.map(({ label, elapsedMs, setting, limitMs }) => (
        <li key={label}>
          <b>
            {shortenNames.value(label)}: {formatRoughTime(elapsedMs)}
          </b>{' '}
          <span class="votes" aria-hidden="true">
            <i data-threshold="true" style={{ '--elapsed': `${(100 * elapsedMs) / limitMs}%` }} />
          </span>
          {setting} {formatExactMs(limitMs)}
        </li>
      ))}
    </ul>
  );
}
