/** The question of a lesson, and its answer in the run on display. */

import type { JSX } from 'preact';
import type { Prediction, QuizChoice } from '../labInput.ts';
import { acceptedChoices, choiceTextOf } from '../lessonRun.ts';
import { plainTextOf } from '../richText.ts';
import { LessonText, withValues } from './LessonText.tsx';
import { lessonSteps } from './lessonProgress.ts';
import { NextButton } from './menus.tsx';
import { setPlaying } from './playback.ts';
import { renderRichText } from './renderRichText.tsx';
import { isOriginalRun, quizChoice, shownView, wasAnswerRight } from './store.ts';
import { updateWork, workKey } from './work.ts';

const focusOnMount = (element: HTMLElement | null) => {
  // Stepping back to the answer must not take the focus from the player.
  if (element !== null && !document.activeElement?.closest('.steps, footer')) element.focus();
};

/** The choices come before the buttons that lead to them, so Tab would pass them by. */
function takeFocusFromSteps(element: HTMLElement | null): void {
  if (document.activeElement?.closest('.steps')) element?.focus();
}

const acceptedNow = (prediction: Prediction): number[] =>
  acceptedChoices(prediction, shownView.value!.heldConditions, isOriginalRun.value);

function choose(prediction: Prediction, chosen: QuizChoice | null): void {
  const isRight = acceptedNow(prediction).some((each) => each === chosen);
  updateWork(workKey.value, () => ({ choice: choiceTextOf(prediction, chosen), wasAnswerRight: isRight }));
}

/** An answer that was stored without its mark was given for the lesson's own run or for the one on display. */
const isMarkedRight = (prediction: Prediction, chosen: number): boolean =>
  wasAnswerRight.value ?? (prediction.choices[chosen]?.isTrue || acceptedNow(prediction).includes(chosen));

/** The mark stays, whatever is edited later. */
export function Mark({ prediction }: { readonly prediction: Prediction }): JSX.Element | null {
  const chosen = quizChoice.value;
  if (typeof chosen !== 'number' || prediction.choices[chosen] === undefined) return null;
  const isRight = isMarkedRight(prediction, chosen);
  return (
    <div class="chosen" data-right={isRight}>
      <b>{isRight ? '✓ Correct.' : '✗ Wrong.'}</b> You chose:{' '}
      {withValues(plainTextOf(prediction.choices[chosen].text))}{' '}
    </div>
  );
}

function Answer({
  prediction,
  chosen,
}: {
  readonly prediction: Prediction;
  readonly chosen: QuizChoice;
}): JSX.Element {
  const accepted = acceptedNow(prediction);
  const index = accepted.find((each) => each === chosen) ?? accepted[0];
  const right = prediction.choices[index ?? -1];
  const isRight = index === chosen;
  const hasChanged = chosen !== 'skipped' && isRight !== isMarkedRight(prediction, chosen);
  const lead = hasChanged ? 'The answer is now' : 'Correct answer';
  const correction = [
    hasChanged ? 'The run has changed since you answered.' : '',
    right === undefined ? 'None of the answers fits this run.' : `${lead}: ${plainTextOf(right.text)}.`,
  ]
    .join(' ')
    .trim();
  return (
    <>
      <Mark prediction={prediction} />
      {(!isRight || hasChanged) && <b>{withValues(correction)}</b>}{' '}
      <LessonText text={right?.answer ?? ((right?.isTrue ?? isOriginalRun.value) ? prediction.answer : [])} />
    </>
  );
}

/**
 * The lesson's quiz. Choosing starts playback, unless there are steps; the answer replaces the buttons and takes focus, so screen
 * readers announce it.
 */
export function Quiz({ prediction }: { readonly prediction: Prediction }): JSX.Element {
  const chosen = quizChoice.value;
  const hasSteps = lessonSteps.value.length > 0;
  if (chosen !== null)
    return (
      <div class="guess prose" tabIndex={-1} ref={focusOnMount}>
        <Answer prediction={prediction} chosen={chosen} /> {!hasSteps && <NextButton />}
        {chosen === 'skipped' && (
          <button type="button" id="reopen" onClick={() => choose(prediction, null)}>
            Answer it after all
          </button>
        )}
      </div>
    );
  return (
    <fieldset class="guess" aria-label="Choose an answer" tabIndex={-1} ref={takeFocusFromSteps}>
      {prediction.choices.map(({ text }, index) => (
        <button
          type="button"
          key={index}
          onClick={() => {
            choose(prediction, index);
            setPlaying(!hasSteps);
          }}
        >
          {renderRichText(text, withValues)}
        </button>
      ))}
      <button type="button" id="skip" onClick={() => choose(prediction, 'skipped')}>
        Skip
      </button>
    </fieldset>
  );
}
