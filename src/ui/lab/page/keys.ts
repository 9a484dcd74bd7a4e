/** The lab's keyboard shortcuts. */
import { changePace, isPlaying, isStretched, nudge, play, seek, step, view, zoom } from './clock.ts';
import { openKeys, openList } from './menus.tsx';
import { close, opened } from './Popover.tsx';
import { altered, changes, endAt, otherLuck, seed, showsOriginal, startAt, undo } from './theatre.ts';
import { enlarge, isDark, isLarge } from './theme.ts';

const elementById = (id: string) => document.getElementById(id) ?? document.body;

const SHORTCUTS: Readonly<Record<string, () => void>> = {
  ' ': () => play(!isPlaying.value),
  ArrowRight: () => step(1),
  ArrowLeft: () => step(-1),
  '.': () => nudge(0.1),
  ',': () => nudge(-0.1),
  '[': () => changePace(-1),
  ']': () => changePace(1),
  '+': () => zoom(0.6),
  '=': () => zoom(0.6),
  '-': () => zoom(1.7),
  '0': () => {
    view.value = [startAt.value, endAt.value];
  },
  t: () => {
    isStretched.value = !isStretched.value;
  },
  o: () => {
    if (altered.value !== null) showsOriginal.value = !showsOriginal.value;
  },
  u: () => {
    if (changes.value.length > 0) void undo();
  },
  n: () => void otherLuck(seed.value + 1),
  l: () => openList(elementById('list')),
  d: () => {
    isDark.value = !isDark.value;
  },
  f: () => enlarge(!isLarge.value),
  '?': () => openKeys(elementById('keys')),
  Home: () => seek(startAt.value),
  End: () => seek(endAt.value),
};

export function listenToKeys(): void {
  addEventListener('keydown', (event) => {
    if (event.key === 'Escape') close();
    if (opened.value !== null || event.ctrlKey || event.metaKey || event.altKey) return;
    // Space activates a button that was focused by keyboard. After a mouse click it toggles playback instead.
    if (event.key === ' ' && event.target instanceof HTMLButtonElement) {
      if (event.target.matches(':focus-visible')) return;
      event.target.blur();
    }
    const handler = SHORTCUTS[event.key.length === 1 ? event.key.toLowerCase() : event.key];
    if (handler === undefined) return;
    event.preventDefault();
    handler();
  });
}
