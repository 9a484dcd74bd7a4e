/** One line on what the simulation assumed, with a button that runs the next seed. */
import type { JSX } from 'preact';
import { isLesson } from '../labInput.ts';
import { changeSeed, labInput, seed, shownView } from './store.ts';

export function Assumptions(): JSX.Element | null {
  const items = shownView.value?.assumptions ?? [];
  if (items.length === 0) return null;
  const line = (
    <p class="assumes">
      Assumes {items.join(' · ')}.{' '}
      <button type="button" id="seed" onClick={() => void changeSeed(seed.value + 1)}>
        Next seed
      </button>
    </p>
  );
  if (!isLesson(labInput.value!)) return line;
  return (
    <details class="assumes">
      <summary>Assumptions</summary>
      {line}
    </details>
  );
}
