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
  const verdict =
    right === undefined
      ? 'None of the answers fits this run.'
      : index === chosen
        ? `Correct${isOriginalRun.value ? '' : `: ${plainTextOf(right.text)}`}.`
        : `Correct answer: ${plainTextOf(right.text)}.`;
  return (
    <>
      <b>{withValues(verdict)}</b>{' '}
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
    <fieldset class="guess" aria-label="Choose an answer">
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
