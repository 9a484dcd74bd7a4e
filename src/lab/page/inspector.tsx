/** The popover with the state of a node or the fields of a message. */
import type { ComponentChildren } from 'preact';
import type { InspectionTarget } from '../../explain/trace/inspect.ts';
import type { MessageField } from '../../explain/trace/messageFields.ts';
import { openPopover } from './Popover.tsx';
import { now, setPlaying } from './playback.ts';
import { shortenNames } from './shortNames.ts';
import { isLive, liveFromMs, seed, shownRun, shownView, whileLoading } from './store.ts';
import { requestFields } from './workerClient.ts';

/** Pauses playback, so that the diagram and the fields show the same instant. */
export async function openInspector(
  anchor: Element,
  title: string,
  target: InspectionTarget,
  { note, actions }: { readonly note?: ComponentChildren; readonly actions?: ComponentChildren } = {},
): Promise<void> {
  // The sandbox waits by itself while a popover is open.
  if (!isLive.value) setPlaying(false);
  const [{ trace }, t] = [shownView.value!, now.value];
  const fields = await whileLoading(
    requestFields(shownRun.value!, seed.value, target, liveFromMs.value),
  ).catch((error: Error): MessageField[] => [['Error', error.message]]);
  if (trace !== shownView.value?.trace || t !== now.value || !anchor.isConnected) return;
  openPopover(anchor, title, () => (
    <div class="inspector">
      <div id="why">
        <dl class="fields">
          {fields.map(([name, value], index) => (
            <div key={index}>
              <dt>{shortenNames.value(name)}</dt>
              <dd>{shortenNames.value(value)}</dd>
            </div>
          ))}
        </dl>
        {note}
      </div>
      {actions && <div class="faults">{actions}</div>}
    </div>
  ));
}
