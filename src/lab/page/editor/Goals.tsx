/** The goals of an exercise, and its solution. */

import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { ClusterLayout } from '../../layout/clusterLayout.ts';
import { type Exercise, goalsOf } from '../../layout/exercise.ts';
import { pricesOf } from '../../prices.ts';
import { renderRichText } from '../renderRichText.tsx';
import { StatusMark } from '../StatusMark.tsx';
import { layout, type PageServices, report } from './state.ts';

const DIALS = [
  ['quorum', 'quorum'],
  ['down-after', 'downAfterMs'],
  ['failover-timeout', 'failoverTimeoutMs'],
  ['min-replicas', 'minReplicasToWrite'],
] as const;

export function Goals({
  initial,
  exercise,
  next,
  onSolved,
}: { readonly initial: ClusterLayout; readonly exercise: Exercise } & Pick<
  PageServices,
  'next' | 'onSolved'
>): JSX.Element {
  const isRevealed = useSignal(false);
  const goals = goalsOf(exercise, layout.value, report.value);
  const isSolved = goals.every(({ isMet }) => isMet);
  useEffect(() => {
    if (isSolved) onSolved();
  }, [isSolved, onSolved]);
  const moves = DIALS.map(([dial, key]) => ({
    dial,
    from: initial.settings[key],
    to: layout.value.settings[key],
  }));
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
        {isSolved &&
          pricesOf(moves).map((text) => (
            <p key={text} class="price">
              {text}
            </p>
          ))}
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
