/** One line on what the simulation assumed, with a button that runs the next seed. */
import type { JSX } from 'preact';
import { addNextSeed, shownView } from './store.ts';

export function Assumptions(): JSX.Element | null {
  const items = shownView.value?.assumptions ?? [];
  if (items.length === 0) return null;
  return (
    <details class="assumes">
      <summary>Assumptions</summary>
      <p>
        Assumes {items.join(' · ')}.{' '}
        <button type="button" id="seed" onClick={addNextSeed}>
          Next seed
        </button>
      </p>
    </details>
  );
}
