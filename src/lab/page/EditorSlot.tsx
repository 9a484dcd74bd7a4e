/** The place of the layout editor, which is a bundle of its own and renders itself. */

import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { LayoutInput } from '../labInput.ts';
import { loadedEditor, showLayoutRun } from './loadInput.ts';
import { nextInput } from './menus.tsx';
import { markDone } from './savedPlace.ts';
import { prepared } from './store.ts';

export function EditorSlot({ input }: { readonly input: LayoutInput }): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const next = nextInput.value;
  useLayoutEffect(
    () =>
      loadedEditor()!.mount(element.current!, input, {
        showRun: showLayoutRun,
        next,
        onSolved: () => markDone(input.title),
        lastScenario: prepared.peek()?.scenario ?? null,
      }),
    [input, next],
  );
  return <div id="editor" ref={element} />;
}
