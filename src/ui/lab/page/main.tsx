/** Entry point of the lab page. The same script also runs as the Web Worker that simulates. */
import { type JSX, render } from 'preact';
import { Ask } from './Ask.tsx';
import { Controls } from './Controls.tsx';
import { followOutcomes } from './clock.ts';
import { takeDrops } from './drops.ts';
import { awaitExhibits, showFirst } from './exhibits.ts';
import { listenToKeys } from './keys.ts';
import { Lanes } from './Lanes.tsx';
import { openKeys } from './menus.tsx';
import { Popover } from './Popover.tsx';
import { Records } from './Records.tsx';
import { Stage } from './Stage.tsx';
import { Headline, Story } from './Story.tsx';
import { serveOrders, WorkerClient } from './stageHand.ts';
import { Trouble } from './Trouble.tsx';
import { engage, isTold, showing, trouble } from './theatre.ts';
import { applyTheme, enlarge, isDark, isLarge } from './theme.ts';

function Page(): JSX.Element {
  return (
    <>
      <Ask />
      {trouble.value.includes('\n') ? <Trouble /> : isTold.value ? <Records /> : <Stage />}
      <aside>
        <div class="tools">
          <button type="button" id="keys" class="wide" onClick={(event) => openKeys(event.currentTarget)}>
            Keys
          </button>
          <button type="button" class="wide" onClick={() => enlarge(!isLarge.value)}>
            {isLarge.value ? 'Usual size' : 'Full screen'}
          </button>
          <button
            type="button"
            onClick={() => {
              isDark.value = !isDark.value;
            }}
          >
            {isDark.value ? 'Light' : 'Dark'}
          </button>
        </div>
        {showing.value !== null && <Story />}
      </aside>
      <footer>
        {showing.value !== null && (
          <>
            <Headline />
            <Controls />
            <Lanes />
          </>
        )}
      </footer>
      <Popover />
    </>
  );
}

function openPage(script: string): void {
  applyTheme();
  engage(new WorkerClient(script));
  awaitExhibits();
  listenToKeys();
  takeDrops();
  followOutcomes();
  // Start loading the first input while the empty page renders.
  void showFirst();
  render(<Page />, document.getElementById('page')!);
}

if (typeof document === 'undefined') serveOrders();
else openPage(document.currentScript!.textContent!);
