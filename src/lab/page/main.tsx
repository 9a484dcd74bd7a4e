/** Entry point of the lab page. */

import { type JSX, render } from 'preact';
import { Assumptions } from './Assumptions.tsx';
import { isLecture } from './briefView.ts';
import { ClusterDiagram } from './diagram/ClusterDiagram.tsx';
import { EditorSlot } from './EditorSlot.tsx';
import { ErrorPanel } from './ErrorPanel.tsx';
import { Header } from './Header.tsx';
import { keepFocus } from './keepFocus.ts';
import { listenForShortcuts } from './keyboardShortcuts.ts';
import { LastEvents } from './LastEvents.tsx';
import { isPanelShown, keepStepAcrossEdits, lessonSteps, trackProgress } from './lessonProgress.ts';
import { keepForecastCurrent } from './liveForecast.ts';
import { installLabGlobal, trackPosition } from './loadInput.ts';
import { Meters } from './Meters.tsx';
import { Headline, Narration } from './Narration.tsx';
import { listenForDrops } from './openFiles.ts';
import { PlaybackControls } from './PlaybackControls.tsx';
import { Popover } from './Popover.tsx';
import { keepFailoverInView } from './playback.ts';
import { ActionList, keepSandboxAhead, LiveSentence, trackEdits } from './Sandbox.tsx';
import { StartPage } from './StartPage.tsx';
import { showFirstScreen } from './screens.ts';
import {
  errorMessage,
  followForeignEdits,
  isEditorShown,
  isLive,
  isRecorded,
  layoutInput,
  screen,
  shownView,
} from './store.ts';
import { applyTheme } from './theme.ts';
import { Timeline } from './timeline/Timeline.tsx';
import { followOtherTabs } from './work.ts';

function Page(): JSX.Element {
  if (screen.value === 'start' || screen.value === 'files') return <StartPage />;
  const hasRun = shownView.value !== null && !isEditorShown.value;
  // A lesson's steps are its only narrator.
  const isNarrated = lessonSteps.value.length === 0;
  return (
    <>
      <div class="text-column">
        <Header />
        {hasRun && isLecture.value && (
          <aside class="wide">
            <Meters />
          </aside>
        )}
        {hasRun && isLive.value && <ActionList />}
        {hasRun &&
          !isLecture.value &&
          (isNarrated ? (
            <aside>
              <Narration />
              <Assumptions />
            </aside>
          ) : (
            <aside class="wide">
              <Meters />
            </aside>
          ))}
      </div>
      {isLecture.value && <LiveSentence />}
      {errorMessage.value.includes('\n') ? (
        <ErrorPanel />
      ) : isEditorShown.value ? (
        <EditorSlot input={layoutInput.value!} />
      ) : isRecorded.value ? (
        <LastEvents />
      ) : (
        hasRun && <ClusterDiagram />
      )}
      {hasRun && (
        <footer>
          <Meters />
          {isPanelShown('timeline') && (
            <>
              <PlaybackControls />
              {isNarrated && !isLecture.value && <Headline />}
              <Timeline />
            </>
          )}
        </footer>
      )}
      <Popover />
    </>
  );
}

applyTheme();
installLabGlobal();
listenForShortcuts();
listenForDrops();
keepFailoverInView();
keepStepAcrossEdits();
keepSandboxAhead();
keepForecastCurrent();
trackEdits();
trackProgress();
trackPosition();
followOtherTabs();
followForeignEdits();
// Start loading the first input while the empty page renders.
void showFirstScreen();
const page = document.getElementById('page')!;
page.replaceChildren();
render(<Page />, page);
keepFocus(page);
