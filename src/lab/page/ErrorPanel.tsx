/** Shows errors in the user's files. It hides the diagram, which still belongs to the previous input. */
import type { JSX } from 'preact';
import { errorMessage } from './store.ts';

export function ErrorPanel(): JSX.Element {
  return (
    <main class="stage refusal">
      <pre class="trouble" role="alert">
        {errorMessage.value}
      </pre>
      <button
        type="button"
        onClick={() => {
          errorMessage.value = '';
        }}
      >
        Back
      </button>
    </main>
  );
}
