/** Shows errors in the user's files. It hides the diagram, which still belongs to the previous input. */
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
