/** The sandbox's sentence and its list of actions, and what keeps its run ahead of playback. */

import { computed, effect, signal, untracked } from '@preact/signals';
import type { JSX } from 'preact';
import { timelineEntryText } from '../../domain/runResult/actions/timelineEntryText.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import type { EditDescription } from '../editText.ts';
import type { TracedAnalysis } from '../runView.ts';
import { EVENT_SHOWN_MS, LIMIT_HOURS, LIMIT_MS } from '../sandbox.ts';
import { describeChange, type ScenarioChange } from '../scenarioChanges.ts';
import { isExploring } from './lessonProgress.ts';
import { crashForecast } from './liveForecast.ts';
import { askFirst } from './Popover.tsx';
import { sandboxScript } from './pageScripts.ts';
import { now, seek } from './playback.ts';
import { restartSandbox } from './screens.ts';
import { shortenNames } from './shortNames.ts';
import {
  canUndo,
  changedRun,
  changes,
  errorMessage,
  isLive,
  isSimulating,
  labInput,
  liveDemand,
  liveFromMs,
  refreshRun,
  screen,
  shownView,
  undo,
  whileLoading,
} from './store.ts';

const MIN_AHEAD_MS = 20_000;
const LISTED_ACTIONS = 5;

export function keepSandboxAhead(): void {
  let refreshedView: TracedAnalysis | null = null;
  const refresh = (): Promise<unknown> => {
    refreshedView = shownView.value;
    return refreshRun();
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

/** The latest edit that is no event of the run, and the playback time at which it was made. */
const lastEdit = signal<(EditDescription & { readonly atMs: number }) | null>(null);

export function trackEdits(): void {
  let before = { input: labInput.peek(), all: changedRun.peek()?.edits ?? [] };
  effect(() => {
    const [input, all] = [labInput.value, changedRun.value?.edits ?? []];
    const last = before;
    if (input === last.input && all === last.all) return;
    before = { input, all };
    const isUndone = all.length < last.all.length;
    const change = isUndone ? last.all.at(-1) : all.at(-1);
    lastEdit.value = null;
    if (input !== last.input || change === undefined || (change.kind === 'entries' && !isUndone)) return;
    lastEdit.value = { change, label: labelOf(change), isUndone, atMs: now.peek() };
  });
}

const editSentence = computed(() => {
  const edit = lastEdit.value;
  if (edit === null || now.value < edit.atMs || now.value >= edit.atMs + EVENT_SHOWN_MS) return null;
  return sandboxScript().editText(edit, shownView.value!.trace, now.value);
});

const sentence = computed(() =>
  sandboxScript().liveSentenceAt(shownView.value!, now.value, crashForecast.value),
);
const verdict = computed(() => shortenNames.value(sentence.value.verdict));
const detail = computed(() => shortenNames.value(editSentence.value ?? sentence.value.detail));
const isHarmed = computed(() => sentence.value.isHarmed);

function RestartButton(): JSX.Element {
  const restart = ({ currentTarget }: Event): void => {
    if (canUndo.value) askFirst(currentTarget as Element, 'your actions and settings', restartSandbox);
    else restartSandbox();
  };
  return (
    <button type="button" onClick={restart}>
      Start again
    </button>
  );
}

export function LiveSentence(): JSX.Element {
  return (
    <section class="live-sentence" aria-label="Current event">
      <div role="status">
        <p data-harmed={isHarmed.value}>{verdict.value}</p>
        <p>{isAtLimit.value ? LIMIT_TEXT : detail.value}</p>
      </div>
      {isAtLimit.value && <RestartButton />}
    </section>
  );
}

/** The menu calls a kill a crash. */
const entryText = (entry: TimelineEntry): string =>
  entry.verb.do === 'kill' ? `crash ${entry.verb.target.join(', ')}` : timelineEntryText(entry);

const labelOf = (change: ScenarioChange): string =>
  change.kind === 'entries' ? change.entries.map(entryText).join(', ') : describeChange(change);

function ActionRow({ change }: { readonly change: ScenarioChange }): JSX.Element {
  const text = shortenNames.value(labelOf(change));
  if (change.kind !== 'entries') return <li>{text}</li>;
  const atMs = change.entries[0]!.atUs / 1000;
  return (
    <li>
      <button type="button" title={text} onClick={() => seek(atMs)}>
        <span class="muted">{Math.floor(atMs / 1000)} s</span> <span>{text}</span>
      </button>
    </li>
  );
}

/** A setting applies to the whole run, so it comes first. */
const startUsOf = (change: ScenarioChange): number =>
  change.kind === 'entries' ? change.entries[0]!.atUs : -1;

const showsAllActions = signal(false);

export function ActionList(): JSX.Element {
  const all = changes.value.toSorted((a, b) => startUsOf(a) - startUsOf(b));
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
      <div class="live-list">
        <ol>
          {all.slice(showsAllActions.value ? 0 : -LISTED_ACTIONS).map((change, index) => (
            <ActionRow key={index} change={change} />
          ))}
        </ol>
      </div>
      {isAtLimit.value && isExploring.value && <p>{LIMIT_TEXT}</p>}
      <div class="live-buttons">
        {canUndo.value && (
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
