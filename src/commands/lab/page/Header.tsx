/**
 * The page header: title, introduction with editable parameters, quiz, and the effect of the user's changes.
 */

import type { JSX } from 'preact';
import { formatRoughTime } from '../../../util/text/format.ts';
import { isLesson, type Prediction } from '../labInput.ts';
import { detectionOutageOf } from '../outcomeSummary.ts';
import { isParameterName, PARAMETERS, type ParameterName } from '../parameters.ts';
import { PLACEHOLDER, plainTextOf, type RichText } from '../richText.ts';
import { describeChange } from '../scenarioChanges.ts';
import { advance, isExploring, lessonStep, lessonStepIndex, lessonSteps } from './lessonProgress.ts';
import { showEditor } from './loadInput.ts';
import { NextButton, openInputList, openMainMenu, openParameterMenu } from './menus.tsx';
import { setPlaying } from './playback.ts';
import { renderRichText } from './renderRichText.tsx';
import { openShareMenu } from './ShareMenu.tsx';
import { shortenNames } from './shortNames.ts';
import {
  changes,
  errorMessage,
  inputList,
  inputListKind,
  isEditorShown,
  isLoading,
  isQuizOpen,
  isRecorded,
  labInput,
  layoutInput,
  listIndex,
  originalView,
  outcomeChange,
  prepared,
  quizChoice,
  seed,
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
      <h1 tabIndex={-1}>
        {input === null ? (layout?.title ?? 'sentinelsim lab') : shortenNames.value(input.title)}
      </h1>
      {isEditorShown.value && <div class="ask prose">{renderRichText(layout!.ask)}</div>}
      {input !== null && (
        <div class="lesson">
          <div class="ask prose" aria-live={step === undefined ? 'off' : 'polite'} aria-atomic="true">
            <TextWithParameters text={step?.text ?? input.ask} />
            {step?.text != null && !isOriginalRun() && (
              <p class="muted">
                {step.isMissing ? 'This does not happen in the edited run.' : ORIGINAL_NOTE}
              </p>
            )}
          </div>
          {input.prediction !== null && step?.text == null && <Quiz prediction={input.prediction} />}
        </div>
      )}
      <div class="actions">
        {step !== undefined && <StepButtons />}
        {input !== null && layout !== null && (
          <button type="button" id="back" onClick={() => showEditor(layout)}>
            Back to the layout
          </button>
        )}
        {input !== null && <ExploreButton />}
        {(input !== null || errorMessage.value !== '') && <StatusLine />}
      </div>
    </header>
  );
}

const ORIGINAL_NOTE = 'This refers to the original settings and seed.';
const isOriginalRun = () => changes.value.length === 0 && seed.value === labInput.value!.seed;

/** Offers the whole run after the last step, and the way back. */
function ExploreButton(): JSX.Element | null {
  const isAtEnd = !isQuizOpen.value && lessonStepIndex.value === lessonSteps.value.length - 1;
  if (!labInput.value!.steps?.length || !(isExploring.value || isAtEnd)) return null;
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
  return (
    <nav class="steps" aria-label="Lesson steps">
      <button type="button" aria-disabled={index === 0} onClick={() => advance(-1)}>
        Back
      </button>
      <span class="muted">
        Step {index + 1} of {count}
      </span>
      {index < count - 1 || isAsking ? (
        <button type="button" id="continue" aria-disabled={isAsking} onClick={() => advance(1)}>
          Continue
        </button>
      ) : (
        <NextButton />
      )}
    </nav>
  );
}

/** Links of earlier releases hold a lesson's text as a string, with `**terms**` in it. */
const withBoldTerms = (text: string) =>
  text.split(/\*\*(\w[\w -]*)\*\*/).map((part, index) => (index % 2 === 0 ? part : <b key={part}>{part}</b>));

/** Renders text with a button for each `{parameter}` placeholder. */
function TextWithParameters({ text }: { readonly text: RichText }): JSX.Element {
  const renderPiece = (piece: string, index: number) => {
    if (index % 2 === 0) return typeof text === 'string' ? withBoldTerms(piece) : piece;
    return isParameterName(piece) ? <ParameterButton name={piece} /> : `{${piece}}`;
  };
  return (
    <>{renderRichText(text, (plain) => shortenNames.value(plain).split(PLACEHOLDER).map(renderPiece))}</>
  );
}

function ParameterButton({ name }: { readonly name: ParameterName }): JSX.Element | null {
  const { label, read, text } = PARAMETERS[name];
  const value = read(prepared.value!.scenario);
  if (value === null) return null;
  const isChanged = changes.value.some((each) => each.kind === 'value' && each.dial === name);
  return (
    <button
      type="button"
      class="dial"
      data-dial={name}
      data-changed={isChanged ? '' : undefined}
      aria-label={`${label}: ${text(value)}. Change it`}
      onClick={(event) => openParameterMenu(name, event.currentTarget)}
    >
      {text(value)}
    </button>
  );
}

const focusOnMount = (element: HTMLElement | null) => {
  // Stepping back to the answer must not take the focus from the player.
  if (element !== null && !document.activeElement?.closest('.steps, footer')) element.focus();
};

/**
 * The lesson's quiz. Choosing starts playback, unless there are steps; the answer replaces the buttons and takes focus, so screen
 * readers announce it.
 */
function Quiz({ prediction: { choices, answer } }: { readonly prediction: Prediction }): JSX.Element {
  const chosen = quizChoice.value;
  const hasSteps = lessonSteps.value.length > 0;
  if (chosen !== null)
    return (
      <div class="guess prose" tabIndex={-1} ref={focusOnMount}>
        <b>
          {chosen !== 'skipped' && choices[chosen]?.isTrue
            ? 'Correct.'
            : `Correct answer: ${plainTextOf(choices.find(({ isTrue }) => isTrue)?.text ?? '')}.`}
        </b>{' '}
        {isOriginalRun() ? <TextWithParameters text={answer} /> : ORIGINAL_NOTE} {!hasSteps && <NextButton />}
      </div>
    );
  return (
    <fieldset class="guess" aria-label="Choose an answer">
      {choices.map(({ text }, index) => (
        <button
          type="button"
          key={index}
          onClick={() => {
            quizChoice.value = index;
            setPlaying(!hasSteps);
          }}
        >
          {renderRichText(text)}
        </button>
      ))}
      <button
        type="button"
        id="skip"
        onClick={() => {
          quizChoice.value = 'skipped';
        }}
      >
        Skip
      </button>
    </fieldset>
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
        {isShort && (errorMessage.value || (isCompared ? <Comparison /> : <Hint />))}
      </span>
      {isCompared && (
        <>
          <button
            type="button"
            id="swap"
            onClick={() => {
              showsOriginal.value = !showsOriginal.value;
            }}
          >
            {showsOriginal.value ? 'Show the edited run' : 'Show the original'}
          </button>
          <button type="button" id="undo" onClick={() => void undo()}>
            Undo
          </button>
        </>
      )}
    </div>
  );
}

/** Shows the write downtime and a usage hint. A lesson has its own text for both. */
function Hint(): JSX.Element {
  const outage =
    isLesson(labInput.value!) || originalView.value === null ? null : detectionOutageOf(originalView.value);
  const hint =
    isRecorded.value || isLesson(labInput.value!)
      ? ''
      : 'Edit an underlined value, or click a node, host or message.';
  return (
    <>
      {outage !== null && (
        <>
          <b>Write downtime {formatRoughTime(outage.ms)}.</b> The first Sentinel marks{' '}
          {shortenNames.value(outage.master)} as down after {formatRoughTime(outage.silentMs)}.{' '}
        </>
      )}
      <span class="muted wide">{hint}</span>
    </>
  );
}

function Comparison(): JSX.Element {
  const { now, before } = outcomeChange.value!;
  const edits = shortenNames.value(changes.value.map((each) => describeChange(each)).join(', '));
  if (isQuizOpen.value) return <span class="muted">Edited: {edits}</span>;
  return (
    <>
      <span class="muted wide">{edits}: </span>
      <b>{now === '' ? 'No change in write downtime, lost writes or failovers' : now}</b>
      {now !== '' && <span class="muted"> instead of {before}</span>}
    </>
  );
}
