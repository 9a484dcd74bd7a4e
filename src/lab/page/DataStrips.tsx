/** Each server's key count and replication stream. A write has the same position in every strip: the time of its acknowledgement. */

import type { JSX } from 'preact';
import type { StreamPart } from '../../explain/trace/serverData.ts';
import { formatNumber, formatTimeRange, pluralize } from '../../util/text/format.ts';
import { dataNotesOf, discardsOf } from '../dataNotes.ts';
import { trackEntryAt } from '../nodeViewModels.ts';
import { isNodeShown, isPanelShown } from './lessonProgress.ts';
import { colourClassOf } from './masterColours.ts';
import { now, visibleRange } from './playback.ts';
import { shortenNames } from './shortNames.ts';
import { shownView } from './store.ts';
import { textWidth } from './textWidth.ts';
import { uiScale } from './theme.ts';

/** These follow data.css. */
const FONT_SIZE = 13;
const COUNT_WIDTH = 100;
const INITIAL_SHARE = 0.2;

const fillOf = (master: string) => `held ${colourClassOf(master)}`;

function describePart({ count, master, from, to, status }: StreamPart): string {
  const fate = status === 'held' ? '' : ', discarded';
  return `${pluralize(count, 'write')} accepted by ${master} from ${formatTimeRange(from, to)}${fate}`;
}

/** Discarded writes must not cover those that another master accepted at the same time. */
const needsTwoRows = (parts: readonly StreamPart[]): boolean =>
  parts.some(
    (lost) =>
      lost.status !== 'held' &&
      parts.some(({ status, from, to }) => status === 'held' && from < lost.to && to > lost.from),
  );

export function DataStrips({ widthPx }: { readonly widthPx: number }): JSX.Element {
  const short = shortenNames.value;
  const servers = Object.entries(shownView.value!.trace.data).map(([name, track]) => ({
    name,
    ...trackEntryAt(track, now.value).snapshot,
  }));
  const parts = servers.flatMap((server) => server.parts);
  const start = Math.min(visibleRange.value[0], ...parts.map(({ from }) => from));
  const end = Math.max(now.value, visibleRange.value[1]);
  const percent = (ms: number) => `${(100 * ms) / (end - start)}%`;
  // Without the timeline, nothing on the page explains the times.
  const extent = isPanelShown('timeline') ? formatTimeRange(start, end) : 'oldest first';
  const hasInitial = servers.some(({ initial }) => initial.count > 0);
  const nameWidth = Math.max(...servers.map(({ name }) => textWidth(short(name), FONT_SIZE)));
  const stripWidth = widthPx / uiScale.value - nameWidth - COUNT_WIDTH;
  const label = (share: number, ...texts: string[]) => (
    <span>{texts.find((text) => textWidth(text, FONT_SIZE, 400) + 6 < share * stripWidth)}</span>
  );
  const partLabel = ({ master, status, count, from, to }: StreamPart) => {
    const share = ((to - from) / (end - start)) * (hasInitial ? 1 - INITIAL_SHARE : 1);
    if (status !== 'held') return label(share, `${formatNumber(count)} discarded`, formatNumber(count));
    return label(
      share,
      `${short(master)}: ${pluralize(count, 'write')}`,
      `${short(master)}: ${formatNumber(count)}`,
      short(master),
    );
  };
  return (
    <section class="data" aria-label="Data of each server">
      <p class="key">
        <span>
          <span class="wide">Each server’s data, {extent}. </span>
          {parts.length === 0 ? 'No client writes stored' : 'Writes accepted by'}
        </span>
        {[...new Set(parts.map(({ master }) => master))].map((master) => (
          <span key={master}>
            <i class={fillOf(master)} /> {short(master)}
          </span>
        ))}
        {servers.flatMap(discardsOf).length > 0 && (
          <span>
            <i class="discarded" /> discarded
          </span>
        )}
      </p>
      {servers
        .filter(({ name }) => isNodeShown(name))
        .map(({ name, keys, initial, parts: own }) => (
          <div key={name} data-server={name} data-offline={keys === null}>
            <b>{short(name)}</b>
            <span class="count">{keys === null ? 'offline' : pluralize(keys, 'key')}</span>
            <div class="strip" role="img" aria-label={own.map(describePart).join('; ') || 'No writes'}>
              {hasInitial && (
                <i class={initial.count === 0 ? '' : initial.status === 'held' ? 'initial' : 'discarded'}>
                  {initial.count > 0 &&
                    label(INITIAL_SHARE, pluralize(initial.count, 'initial key'), 'initial')}
                </i>
              )}
              <div data-two-rows={needsTwoRows(own)}>
                {own.map((part, index) => (
                  <i
                    key={index}
                    class={part.status === 'held' ? fillOf(part.master) : 'discarded'}
                    title={describePart(part)}
                    style={{ left: percent(part.from - start), width: percent(part.to - part.from) }}
                  >
                    {partLabel(part)}
                  </i>
                ))}
              </div>
            </div>
          </div>
        ))}
      <p class="notes">{short(dataNotesOf(servers).join(' '))}</p>
    </section>
  );
}
