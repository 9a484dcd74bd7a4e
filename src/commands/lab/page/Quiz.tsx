/** The question of a lesson, and its answer in the run on display. */

import type { JSX } from 'preact';
import type { Prediction, QuizChoice } from '../labInput.ts';
import { acceptedChoices } from '../lessonRun.ts';
import { plainTextOf } from '../richText.ts';
import { LessonText, withValues } from './LessonText.tsx';
import { lessonSteps } from './lessonProgress.ts';
import { NextButton } from './menus.tsx';
import { setPlaying } from './playback.ts';
import { renderRichText } from './renderRichText.tsx';
import { isOriginalRun, quizChoice, shownView } from './store.ts';

const focusOnMount = (element: HTMLElement | null) => {
  // Stepping back to the answer must not take the focus from the player.
  if (element !== null && !document.activeElement?.closest('.steps, footer')) element.focus();
};

/** The choices come before the buttons that lead to them, so Tab would pass them by. */
function takeFocusFromSteps(element: HTMLElement | null): void {
  if (document.activeElement?.closest('.steps')) element?.focus();
}

function Answer({
  prediction,
  chosen,
}: {
  readonly prediction: Prediction;
  readonly chosen: QuizChoice;
}): JSX.Element {
  const accepted = acceptedChoices(prediction, shownView.value!.heldConditions, isOriginalRun.value);
  const index = accepted.find((each) => each === chosen) ?? accepted[0];
  const right = prediction.choices[index ?? -1];
  const own = chosen === 'skipped' ? undefined : prediction.choices[chosen];
  const isRight = index === chosen;
  const correction =
    right === undefined
      ? 'None of the answers fits this run.'
      : `Correct answer: ${plainTextOf(right.text)}.`;
  return (
    <>
      {own !== undefined && (
        <div class="chosen" data-right={isRight}>
          <b>{isRight ? '✓ Correct.' : '✗ Wrong.'}</b> You chose: {withValues(plainTextOf(own.text))}{' '}
        </div>
      )}
      {!isRight && <b>{withValues(correction)}</b>}{' '}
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
      </div>
    );
  return (
    <fieldset class="guess" aria-label="Choose an answer" tabIndex={-1} ref={takeFocusFromSteps}>
      {prediction.choices.map(({ text }, index) => (
        <button
          type="button"
          key={index}
          onClick={() => {
            quizChoice.value = index;
            setPlaying(!hasSteps);
          }}
        >
          {renderRichText(text, withValues)}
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
