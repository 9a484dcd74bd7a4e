/** What is wrong with somebody's files, in place of the picture, which is of something else. */
import type { JSX } from 'preact';
import { trouble } from './theatre.ts';

export function Trouble(): JSX.Element {
  return (
    <main class="stage refusal">
      <pre class="trouble" role="alert">
        {trouble.value}
      </pre>
      <button
        type="button"
        onClick={() => {
          trouble.value = '';
        }}
      >
        Back to the picture
      </button>
    </main>
  );
}
