/** The sandbox's sentence and its list of actions, and what keeps its run ahead of playback. */

import { computed, effect, signal, untracked } from '@preact/signals';
import type { JSX } from 'preact';
import { timelineEntryText } from '../../../domain/runResult/actions/timelineEntryText.ts';
import type { TimelineEntry } from '../../../domain/scenario/scenario.ts';
import type { SimulatedInput } from '../labInput.ts';
import { liveSentenceAt } from '../liveSentence.ts';
import type { RunView } from '../runView.ts';
import { LIMIT_HOURS, LIMIT_MS } from '../sandbox.ts';
import { describeChange, type ScenarioChange } from '../scenarioChanges.ts';
import { isExploring } from './lessonProgress.ts';
import { showSandbox } from './loadInput.ts';
import { asHeadline } from './Narration.tsx';
import { now, seek } from './playback.ts';
import { shortenNames } from './shortNames.ts';
import {
  changes,
  errorMessage,
  isLive,
  isSimulating,
  labInput,
  liveDemand,
  liveFromMs,
  refreshLiveView,
  screen,
  shownView,
  undo,
  whileLoading,
} from './store.ts';

const MIN_AHEAD_MS = 20_000;
const LISTED_ACTIONS = 5;

/** The sandbox without its details. */
export const isLecture = computed(() => isLive.value && screen.value === 'run' && !isExploring.value);

export function keepSandboxAhead(): void {
  let refreshedView: RunView | null = null;
  const refresh = (): Promise<boolean> => {
    refreshedView = shownView.value;
    return refreshLiveView();
  };
  effect(() => {
    if (!isLive.value || screen.value !== 'run') return;
    const [atMs, isDetailed, fromMs] = [now.value, isExploring.value, liveFromMs.value];
    liveDemand.value = { atMs, isDetailed };
    // A refresh would close the panel of a long error. A short one cannot be closed, so it must not stop the sandbox.
    if (isSimulating.value || errorMessage.value.includes('\n')) return;
    const hasRefreshFailed = errorMessage.value !== '' && refreshedView === shownView.value;
    if (hasRefreshFailed) return;
    const toMs = shownView.value!.trace.document.durationMs;
    const isMissing = isDetailed !== (fromMs === undefined) || atMs < (fromMs ?? atMs) || atMs > toMs;
    if (isMissing) untracked(() => void whileLoading(refresh()));
    else if (toMs < Math.min(LIMIT_MS, atMs + MIN_AHEAD_MS)) untracked(() => void refresh());
  });
}

const isAtLimit = computed(() => now.value >= LIMIT_MS);
const LIMIT_TEXT = `The sandbox ends after ${LIMIT_HOURS} simulated hours.`;
const sentence = computed(
  () => `${asHeadline(shortenNames.value(liveSentenceAt(shownView.value!, now.value)))}.`,
);

function RestartButton(): JSX.Element {
  return (
    <button type="button" onClick={() => showSandbox(labInput.value as SimulatedInput)}>
      Start again
    </button>
  );
}

export function LiveSentence(): JSX.Element {
  return (
    <section class="live-sentence" aria-label="Current event">
      <p role="status">{isAtLimit.value ? LIMIT_TEXT : sentence.value}</p>
      {isAtLimit.value && <RestartButton />}
    </section>
  );
}

/** The menu calls a kill a crash. */
const entryText = (entry: TimelineEntry): string =>
  entry.verb.do === 'kill' ? `crash ${entry.verb.target.join(', ')}` : timelineEntryText(entry);

function ActionRow({ change }: { readonly change: ScenarioChange }): JSX.Element {
  if (change.kind !== 'entries') return <li>{shortenNames.value(describeChange(change))}</li>;
  const atMs = change.entries[0]!.atUs / 1000;
  const text = shortenNames.value(change.entries.map(entryText).join(', '));
  return (
    <li>
      <button type="button" title={text} onClick={() => seek(atMs)}>
        <span class="muted">{Math.floor(atMs / 1000)} s</span> <span>{text}</span>
      </button>
    </li>
  );
}

const showsAllActions = signal(false);

export function ActionList(): JSX.Element {
  const all = changes.value;
  const earlier = all.length - LISTED_ACTIONS;
  const toggleEarlier = (): void => {
    showsAllActions.value = !showsAllActions.value;
  };
  const toggleDetails = (): void => {
    isExploring.value = !isExploring.value;
  };
  return (
    <section class="live-actions" aria-label="Actions">
      {all.length === 0 && <p>Click a node to crash or partition it, and again to repair it.</p>}
      {earlier > 0 && (
        <button type="button" class="muted" aria-expanded={showsAllActions.value} onClick={toggleEarlier}>
          {showsAllActions.value ? 'Hide' : 'Show'} {earlier} earlier
        </button>
      )}
      <ol>
        {all.slice(showsAllActions.value ? 0 : -LISTED_ACTIONS).map((change, index) => (
          <ActionRow key={index} change={change} />
        ))}
      </ol>
      {isAtLimit.value && isExploring.value && <p>{LIMIT_TEXT}</p>}
      <div>
        {all.length > 0 && (
          <button type="button" id="undo" onClick={() => void undo()}>
            Undo
          </button>
        )}
        <RestartButton />
        <button type="button" id="details" aria-expanded={isExploring.value} onClick={toggleDetails}>
          Settings and details
        </button>
      </div>
    </section>
  );
}
