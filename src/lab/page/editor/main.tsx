/** Entry point of `editor.js`. The page calls it through the global `sentinelsimEditor`. */
import { render } from 'preact';
import type { LayoutInput } from '../../labInput.ts';
import { currentPopover, Popover } from '../Popover.tsx';
import { Board } from './Board.tsx';
import { Goals } from './Goals.tsx';
import { Results, ResultsLink, VerdictLine } from './Results.tsx';
import { Settings } from './Settings.tsx';
import { openLayout, type PageServices } from './state.ts';
import { Toolbar } from './Toolbar.tsx';

export { isClusterLayout } from '../../layout/clusterLayout.ts';

/** Shows the editor in `element`, and returns the function that removes it. */
export function mount(element: HTMLElement, input: LayoutInput, page: PageServices): () => void {
  openLayout(page);
  render(
    <>
      <main aria-label="Layout editor">
        {input.exercise !== null && (
          <Goals initial={input.layout} exercise={input.exercise} next={page.next} onSolved={page.onSolved} />
        )}
        <Toolbar input={input} lastScenario={page.lastScenario} />
        <Board />
        <ResultsLink />
        <Settings />
      </main>
      <section class="results" aria-label="Single failures">
        <VerdictLine isExercise={input.exercise !== null} />
        <Results exercise={input.exercise} showRun={page.showRun} />
      </section>
      <Popover />
    </>,
    element,
  );
  return () => {
    currentPopover.value = null;
    render(null, element);
  };
}
