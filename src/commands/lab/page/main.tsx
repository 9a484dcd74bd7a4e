/** Entry point of the lab page. The same script also runs as the Web Worker that simulates. */

import { type JSX, render } from 'preact';
import { Assumptions } from './Assumptions.tsx';
import { ClusterDiagram } from './ClusterDiagram.tsx';
import { EditorSlot } from './EditorSlot.tsx';
import { ErrorPanel } from './ErrorPanel.tsx';
import { Header } from './Header.tsx';
import { listenForShortcuts } from './keyboardShortcuts.ts';
import { LastEvents } from './LastEvents.tsx';
import { installLabGlobal, showInitialInput } from './loadInput.ts';
import { Meters } from './Meters.tsx';
import { openShortcutHelp } from './menus.tsx';
import { Headline, Narration } from './Narration.tsx';
import { listenForDrops } from './openFiles.ts';
import { PlaybackControls } from './PlaybackControls.tsx';
import { Popover } from './Popover.tsx';
import { keepFailoverInView } from './playback.ts';
import { errorMessage, isEditorShown, isRecorded, layoutInput, setWorkerClient, shownView } from './store.ts';
import { applyTheme, isDark, isPresentationMode, setPresentationMode } from './theme.ts';
import { Timeline } from './timeline/Timeline.tsx';
import { serveWorkerRequests, WorkerClient } from './workerClient.ts';

function Page(): JSX.Element {
  const hasRun = shownView.value !== null && !isEditorShown.value;
  return (
    <>
      <Header />
      {errorMessage.value.includes('\n') ? (
        <ErrorPanel />
      ) : isEditorShown.value ? (
        <EditorSlot input={layoutInput.value!} />
      ) : isRecorded.value ? (
        <LastEvents />
      ) : (
        <ClusterDiagram />
      )}
      <aside>
        <div class="tools">
          <button
            type="button"
            id="keys"
            hidden={!hasRun}
            class="wide"
            onClick={(event) => openShortcutHelp(event.currentTarget)}
          >
            Keyboard shortcuts
          </button>
          <button type="button" class="wide" onClick={() => setPresentationMode(!isPresentationMode.value)}>
            {isPresentationMode.value ? 'Exit full screen' : 'Full screen'}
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
        {hasRun && <Narration />}
        {hasRun && <Assumptions />}
      </aside>
      {hasRun && (
        <footer>
          <PlaybackControls />
          <Meters />
          <Headline />
          <Timeline />
        </footer>
      )}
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
  const page = document.getElementById('page')!;
  page.replaceChildren();
  render(<Page />, page);
}

if (typeof document === 'undefined') serveWorkerRequests();
else openPage(document.currentScript!.textContent!);
