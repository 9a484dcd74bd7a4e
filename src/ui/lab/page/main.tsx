/** Entry point of the lab page. The same script also runs as the Web Worker that simulates. */
import { type JSX, render } from 'preact';
import { Header } from './Ask.tsx';
import { PlaybackControls } from './Controls.tsx';
import { keepFailoverInView } from './clock.ts';
import { listenForDrops } from './drops.ts';
import { installLabGlobal, showInitialInput } from './exhibits.ts';
import { listenForShortcuts } from './keys.ts';
import { Timeline } from './Lanes.tsx';
import { openShortcutHelp } from './menus.tsx';
import { Popover } from './Popover.tsx';
import { LastEvents } from './Records.tsx';
import { ClusterDiagram } from './Stage.tsx';
import { Headline, Narration } from './Story.tsx';
import { serveWorkerRequests, WorkerClient } from './stageHand.ts';
import { ErrorPanel } from './Trouble.tsx';
import { setWorkerClient, isRecorded, shownView, errorMessage } from './theatre.ts';
import { applyTheme, setPresentationMode, isDark, isPresentationMode } from './theme.ts';

function Page(): JSX.Element {
  return (
    <>
      <Header />
      {errorMessage.value.includes('\n') ? <ErrorPanel /> : isRecorded.value ? <LastEvents /> : <ClusterDiagram />}
      <aside>
        <div class="tools">
          <button type="button" id="keys" class="wide" onClick={(event) => openShortcutHelp(event.currentTarget)}>
            Keys
          </button>
          <button type="button" class="wide" onClick={() => setPresentationMode(!isPresentationMode.value)}>
            {isPresentationMode.value ? 'Usual size' : 'Full screen'}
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
        {shownView.value !== null && <Narration />}
      </aside>
      <footer>
        {shownView.value !== null && (
          <>
            <Headline />
            <PlaybackControls />
            <Timeline />
          </>
        )}
      </footer>
      <Popover />
    </>
  );
}

function openPage(script: string): void {
  applyTheme();
  setWorkerClient(new WorkerClient(script));
  installLabGlobal();
  listenForShortcuts();
  listenForDrops();
  keepFailoverInView();
  // Start loading the first input while the empty page renders.
  void showInitialInput();
  render(<Page />, document.getElementById('page')!);
}

if (typeof document === 'undefined') serveWorkerRequests();
else openPage(document.currentScript!.textContent!);
