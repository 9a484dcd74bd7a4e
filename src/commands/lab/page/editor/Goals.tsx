/** The goals of an exercise, and its solution. */

import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { type Exercise, goalsOf } from '../../layout/exercise.ts';
import { renderRichText } from '../renderRichText.tsx';
import { StatusMark } from '../StatusMark.tsx';
import { layout, type PageServices, report } from './state.ts';

export function Goals({
  exercise,
  next,
  onSolved,
}: { readonly exercise: Exercise } & Pick<PageServices, 'next' | 'onSolved'>): JSX.Element {
  const isRevealed = useSignal(false);
  const goals = goalsOf(exercise, layout.value, report.value);
  const isSolved = goals.every(({ isMet }) => isMet);
  useEffect(() => {
    if (isSolved) onSolved();
  }, [isSolved, onSolved]);
  const showsSolution = isSolved || isRevealed.value;
  const reveal = () => {
    isRevealed.value = true;
  };
  return (
    <section class="goals" data-solved={isSolved} aria-label="Goals">
      <ul>
        {goals.map(({ text, isMet }) => (
          <li key={text}>
            <StatusMark isMet={isMet} /> {text}
          </li>
        ))}
      </ul>
      <div class="prose" role="status">
        {isSolved && <b>Solved. </b>}
        {showsSolution && renderRichText(exercise.solution)}
      </div>
      <button
        type="button"
        id={showsSolution ? 'next' : 'reveal'}
        class={showsSolution ? undefined : 'link'}
        onClick={showsSolution ? next.show : reveal}
      >
        {showsSolution ? next.label : 'Show a solution'}
      </button>
    </section>
  );
}
