/** The lab's keyboard shortcuts. */

import { advance } from './lessonProgress.ts';
import { openInputList, openShortcutHelp } from './menus.tsx';
import { currentPopover, hasJustServed } from './Popover.tsx';
import {
  changeSpeed,
  isPlaying,
  isStretched,
  nudge,
  seek,
  setPlaying,
  visibleRange,
  zoom,
} from './playback.ts';
import {
  addNextSeed,
  canUndo,
  changedView,
  endAt,
  screen,
  shownView,
  showsOriginal,
  startAt,
  undo,
} from './store.ts';
import { isDark, isPresentationMode, setPresentationMode } from './theme.ts';

const elementById = (id: string) => document.getElementById(id) ?? document.body;

const SHORTCUTS: Readonly<Record<string, () => void>> = {
  ' ': () => setPlaying(!isPlaying.value),
  ArrowRight: () => advance(1),
  ArrowLeft: () => advance(-1),
  PageDown: () => advance(1),
  PageUp: () => advance(-1),
  '.': () => nudge(0.1),
  ',': () => nudge(-0.1),
  '[': () => changeSpeed(-1),
  ']': () => changeSpeed(1),
  '+': () => zoom(0.6),
  '=': () => zoom(0.6),
  '-': () => zoom(1.7),
  '0': () => {
    visibleRange.value = [startAt.value, endAt.value];
  },
  t: () => {
    isStretched.value = !isStretched.value;
  },
  o: () => {
    if (changedView.value !== null) showsOriginal.value = !showsOriginal.value;
  },
  u: () => {
    if (canUndo.value) void undo();
  },
  n: addNextSeed,
  l: () => openInputList(elementById('list')),
  d: () => {
    isDark.value = !isDark.value;
  },
  f: () => setPresentationMode(!isPresentationMode.value),
  '?': () => openShortcutHelp(elementById('menu')),
  Home: () => seek(startAt.value),
  End: () => seek(endAt.value),
};

export function listenForShortcuts(): void {
  addEventListener('keydown', (event) => {
    if (screen.value !== 'run' || shownView.value === null) return;
    if (currentPopover.value !== null || event.ctrlKey || event.metaKey || event.altKey) return;
    // Space activates a button that was focused by keyboard. After a click or a choice in its menu, it toggles playback instead.
    if (event.key === ' ' && event.target instanceof HTMLButtonElement) {
      if (event.target.matches(':focus-visible') && !hasJustServed(event.target)) return;
      event.target.blur();
    }
    const handler = SHORTCUTS[event.key.length === 1 ? event.key.toLowerCase() : event.key];
    if (handler === undefined) return;
    event.preventDefault();
    handler();
  });
}
