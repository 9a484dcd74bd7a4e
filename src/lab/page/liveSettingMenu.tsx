/** Changes a setting of the running Sentinels at the playback time, with SENTINEL SET. */
import type { JSX } from 'preact';
import { formatTime } from '../../util/text/format.ts';
import { LIVE_SETTINGS, type LiveSetting, sentinelsByValueAt, settingTextAt } from '../liveSettings.ts';
import { focusedMasterAt, isDownAt } from '../nodeViewModels.ts';
import { parameterChoices } from '../parameters.ts';
import { itemRenderer, type MenuAction } from './actionItems.tsx';
import { openPopover } from './Popover.tsx';
import { now } from './playback.ts';
import { shortenNames } from './shortNames.ts';
import { changedView, originalView, prepared } from './store.ts';

/** One item for each setting, with its value. */
export function liveSettingItems(anchor: Element): JSX.Element[] {
  const { trace } = changedView.value ?? originalView.value!;
  return LIVE_SETTINGS.map((setting) => (
    <button type="button" key={setting.name} onClick={() => openLiveSettingMenu(setting, anchor)}>
      {setting.label} … <small>{shortenNames.value(settingTextAt(trace, setting, now.value))}</small>
    </button>
  ));
}

export function openLiveSettingMenu(setting: LiveSetting, anchor: Element): void {
  const { name, label, text } = setting;
  const { trace } = changedView.value ?? originalView.value!;
  const target = Object.keys(trace.sentinels).filter((each) => !isDownAt(trace, each, now.value));
  const words = ['SENTINEL', 'SET', focusedMasterAt(trace, now.value), label];
  const current = sentinelsByValueAt(trace, setting, now.value);
  const noteOf = (value: number): string => {
    if (!current.has(value)) return '';
    return current.size === 1
      ? 'current'
      : `current on ${shortenNames.value(current.get(value)!.join(', '))}`;
  };
  const items = itemRenderer()(
    parameterChoices(name, prepared.value!.scenario).map(
      (value): MenuAction => ({
        label: text(value),
        note: noteOf(value),
        isChosen: current.has(value),
        action: { do: 'command', target, words: [...words, String(value)] },
      }),
    ),
  );
  openPopover(anchor, `Set ${label} on every running Sentinel, at ${formatTime(now.value)}`, () =>
    target.length === 0 ? (
      <p class="why" id="why">
        No Sentinel is running.
      </p>
    ) : (
      items
    ),
  );
}
