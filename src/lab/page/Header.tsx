/**
 * The page header: title, introduction with editable parameters, quiz, and the effect of the user's changes.
 */

import type { JSX } from 'preact';
import { SECRETS_NOTICE } from '../../domain/secrets/secretsNotice.ts';
import { isLesson } from '../labInput.ts';
import { PARAMETERS } from '../parameters.ts';
import { pricesOf } from '../prices.ts';
import { describeChange } from '../scenarioChanges.ts';
import { isLecture } from './briefView.ts';
import { LessonText } from './LessonText.tsx';
import {
  advance,
  isExploring,
  isGoalMet,
  lessonStep,
  lessonStepIndex,
  lessonSteps,
} from './lessonProgress.ts';
import { isSingleClick, NextButton, openInputList, openMainMenu } from './menus.tsx';
import { Mark, Quiz } from './Quiz.tsx';
import { renderRichText } from './renderRichText.tsx';
import { openShareMenu } from './ShareMenu.tsx';
import { showLayout } from './screens.ts';
import { shortenNames } from './shortNames.ts';
import {
  canUndo,
  changedRun,
  changes,
  currentChapter,
  errorMessage,
  fitsLesson,
  inputList,
  inputListKind,
  isEditorShown,
  isLive,
  isLoading,
  isQuizOpen,
  labInput,
  layoutInput,
  listIndex,
  outcomeChange,
  question,
  shownView,
  showsOriginal,
  undo,
} from './store.ts';

export function Header(): JSX.Element {
  const layout = layoutInput.value;
  const input = isEditorShown.value ? null : labInput.value;
  const step = lessonStep.value;
  return (
    <header data-step={step === undefined ? undefined : step.text === null ? 'question' : 'text'}>
      <div class="crumb">
        {inputList.value.length > 0 && (
          <button
            type="button"
            id="list"
            aria-haspopup="dialog"
            onClick={(event) => openInputList(event.currentTarget)}
          >
            {listIndex.value < 0
              ? `${inputListKind.value}s`
              : `${inputListKind.value} ${listIndex.value + 1} of ${inputList.value.length}`}{' '}
            <span aria-hidden="true">▾</span>
          </button>
        )}
        {input !== null && (
          <button
            type="button"
            id="keep"
            aria-haspopup="dialog"
            onClick={(event) => openShareMenu(event.currentTarget)}
          >
            Share
          </button>
        )}
        <button
          type="button"
          id="menu"
          aria-haspopup="dialog"
          onClick={(event) => openMainMenu(event.currentTarget)}
        >
          Menu
        </button>
      </div>
      <p class="loading" role="status">
        {isLoading.value ? 'Loading …' : null}
      </p>
      {input?.prepared && input.withSecrets && (
        <p class="trouble" id="secrets">
          {SECRETS_NOTICE}
        </p>
      )}
      {currentChapter.value !== undefined && <p class="chapter">{currentChapter.value}</p>}
      <h1 tabIndex={-1}>
        {input === null ? (layout?.title ?? 'sentinelsim lab') : shortenNames.value(input.title)}
      </h1>
      {isEditorShown.value && <div class="ask prose">{renderRichText(layout!.ask)}</div>}
      {input !== null && !isLecture.value && (
        <div class="lesson">
          <div class="ask prose" aria-live={step === undefined ? 'off' : 'polite'} aria-atomic="true">
            <LessonText text={step?.text ?? input.ask} />
            {isGoalMet.value !== null && (
              <p class="goal" data-met={isGoalMet.value}>
                {isGoalMet.value ? '✓ Solved.' : 'Not solved yet. Change an underlined value.'}
              </p>
            )}
            {isGoalMet.value && <Prices />}
            {step?.text == null &&
              isLesson(input) &&
              (!fitsLesson.value || question.value !== input.prediction) && (
                <p class="muted">The lesson has no answer for this edited run.</p>
              )}
          </div>
          {question.value !== null && step?.text == null && <Quiz prediction={question.value} />}
          {question.value === null && step?.text == null && input.prediction !== null && (
            <Mark prediction={input.prediction} />
          )}
        </div>
      )}
      <div class="actions">
        {step !== undefined && <StepButtons />}
        {input !== null && layout !== null && (
          <button type="button" id="back" onClick={showLayout}>
            Back to the layout
          </button>
        )}
        {input !== null && <ExploreButton />}
        {(input !== null || errorMessage.value !== '') && <StatusLine />}
      </div>
      {input !== null && <Notices />}
    </header>
  );
}

function Prices(): JSX.Element {
  const { scenario } = labInput.value!.prepared!;
  const moves = changes.value
    .filter((change) => change.kind === 'value')
    .map(({ dial, value }) => ({ dial, from: PARAMETERS[dial].read(scenario) ?? value, to: value }));
  return (
    <>
      {pricesOf(moves).map((text) => (
        <p key={text} class="price">
          {text}
        </p>
      ))}
    </>
  );
}

/** Offers the whole run after the last step, and the way back. */
function ExploreButton(): JSX.Element | null {
  const isAtEnd = !isQuizOpen.value && lessonStepIndex.value === lessonSteps.value.length - 1;
  if (!labInput.value!.steps?.length || !fitsLesson.value || !(isExploring.value || isAtEnd)) return null;
  return (
    <button
      type="button"
      id="explore"
      onClick={() => {
        isExploring.value = !isExploring.value;
      }}
    >
      {isExploring.value ? 'Back to the steps' : 'Explore the whole run'}
    </button>
  );
}

function StepButtons(): JSX.Element {
  const [index, count] = [lessonStepIndex.value, lessonSteps.value.length];
  const isAsking = isQuizOpen.value && lessonStep.value!.text === null;
  const goOn = (event: MouseEvent): void => {
    if (isSingleClick(event) || isGoalMet.value !== false) advance(1);
  };
  return (
    <nav class="steps" aria-label="Lesson steps">
      <button type="button" aria-disabled={index === 0} onClick={() => advance(-1)}>
        Back
      </button>
      <span class="muted">
        Step {index + 1} of {count}
      </span>
      {index < count - 1 || isAsking ? (
        <button type="button" id="continue" aria-disabled={isAsking} onClick={goOn}>
          Continue
        </button>
      ) : (
        <NextButton />
      )}
    </nav>
  );
}

/**
 * The status line, which compares the changed run with the original. Screen readers announce changes to its
 * text, but not to its buttons.
 */
function StatusLine(): JSX.Element {
  const isCompared = errorMessage.value === '' && outcomeChange.value !== null;
  // Only a one-line error is shown here. `ErrorPanel` shows a longer one in place of the diagram.
  const isShort = !errorMessage.value.includes('\n');
  return (
    <div class="verdict">
      <span
        aria-live="polite"
        aria-atomic="true"
        class={isShort && errorMessage.value !== '' ? 'trouble' : undefined}
      >
        {isShort && (errorMessage.value || (isCompared && <Comparison />))}
      </span>
      {isCompared && (
        <button
          type="button"
          id="swap"
          onClick={() => {
            showsOriginal.value = !showsOriginal.value;
          }}
        >
          {showsOriginal.value ? 'Show the edited run' : 'Show the original'}
        </button>
      )}
      {canUndo.value && !isLive.value && !isEditorShown.value && (
        <button type="button" id="undo" onClick={() => void undo()}>
          Undo
        </button>
      )}
    </div>
  );
}

function Notices(): JSX.Element {
  const removed = (changedRun.value?.removed ?? []).map((each) => describeChange(each)).join(', ');
  const reasons = isQuizOpen.value ? '' : (shownView.value?.inconclusive.join(' ') ?? '');
  return (
    <div class="notices" role="status">
      {removed !== '' && <p>Removed, because its node no longer exists: {shortenNames.value(removed)}.</p>}
      {reasons !== '' && (
        <p>
          <b class="trouble">INCONCLUSIVE</b> {reasons}
        </p>
      )}
    </div>
  );
}

function Comparison(): JSX.Element {
  const { now, before } = outcomeChange.value!;
  const edits = shortenNames.value(changes.value.map((each) => describeChange(each)).join(', '));
  if (isQuizOpen.value) return <span class="muted">Edited: {edits}</span>;
  return (
    <>
      <span class={changes.value.some(({ kind }) => kind === 'seed') ? 'muted' : 'muted wide'}>
        {edits}:{' '}
      </span>
      <b>{now === '' ? 'No change in write downtime, lost writes or failovers' : now}</b>
      {now !== '' && <span class="muted"> instead of {before}</span>}
    </>
  );
}
