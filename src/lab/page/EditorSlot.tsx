/** The place of the layout editor, which is a bundle of its own and renders itself. */

import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { LayoutInput } from '../labInput.ts';
import type { ClusterLayout } from '../layout/clusterLayout.ts';
import { loadedEditor } from './loadInput.ts';
import { nextInput } from './menus.tsx';
import { showLayoutRun } from './screens.ts';
import { prepared } from './store.ts';
import { foreignEdits, updateWork, type Work, workKey, workOf } from './work.ts';

export function EditorSlot({ input }: { readonly input: LayoutInput }): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const next = nextInput.value;
  const [key, edits] = [workKey.value, foreignEdits.value];
  const layoutsOf = ({ layouts = [input.layout] }: Work): readonly ClusterLayout[] => layouts;
  useLayoutEffect(
    () =>
      loadedEditor()!.mount(element.current!, input, {
        showRun: showLayoutRun,
        next,
        onSolved: () => updateWork(key, () => ({ isDone: true })),
        updateHistory(change) {
          updateWork(key, (stored) => {
            const before = layoutsOf(stored);
            const layouts = change(before);
            return layouts === before ? {} : { layouts };
          });
          return layoutsOf(workOf(key));
        },
        lastScenario: prepared.peek()?.scenario ?? null,
      }),
    [input, next, key, edits],
  );
  return <div id="editor" ref={element} />;
}
