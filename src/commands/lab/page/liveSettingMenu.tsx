/** Changes a setting of the running Sentinels at the playback time, with SENTINEL SET. */
import { formatTime } from '../../../util/text/format.ts';
import { focusedMasterAt, isDownAt } from '../nodeViewModels.ts';
import { PARAMETERS, type ParameterName, parameterChoices } from '../parameters.ts';
import { itemRenderer, type MenuAction } from './actionItems.tsx';
import { openPopover } from './Popover.tsx';
import { now } from './playback.ts';
import { changedView, originalView, prepared } from './store.ts';

/** Their labels are the names that SENTINEL SET takes. */
export const LIVE_SETTINGS: readonly ParameterName[] = ['quorum', 'down-after', 'failover-timeout'];

export function openLiveSettingMenu(name: ParameterName, anchor: Element): void {
  const { label, text } = PARAMETERS[name];
  const { trace } = changedView.value ?? originalView.value!;
  const target = Object.keys(trace.sentinels).filter((each) => !isDownAt(trace, each, now.value));
  const words = ['SENTINEL', 'SET', focusedMasterAt(trace, now.value), label];
  const items = itemRenderer()(
    parameterChoices(name, prepared.value!.scenario).map(
      (value): MenuAction => ({
        label: text(value),
        note: '',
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
