/** Menu items that add an action to the run. */

import type { JSX } from 'preact';
import type { Action } from '../../domain/scenario/scenario.ts';
import { LIMIT_MS } from '../sandbox.ts';
import { isExploring } from './lessonProgress.ts';
import { MenuItem } from './Popover.tsx';
import { now, prefersReducedMotion, seek, setPlaying } from './playback.ts';
import { addChange, isLive } from './store.ts';

export interface MenuAction {
  readonly label: string;
  readonly note: string;
  readonly isChosen?: boolean;
  readonly action: Action;
  /** A second action, applied one second later. */
  readonly followUp?: Action;
}

export const FAULT_DURATION_US = 20_000_000;
/** By then a command has arrived, so that even a paused diagram shows the action. */
const EFFECT_MS = 3;
const RESTART_DELAY_US = 1_000_000;

/** Returns a function that renders menu items, which act at the present playback time even if playback goes on. */
export function itemRenderer(): (items: readonly MenuAction[]) => JSX.Element[] {
  const atUs = Math.round((isLive.value ? Math.max(0, now.value) : now.value) * 1000) + 1;
  const inject = async ({ action, followUp }: MenuAction) => {
    const later = followUp === undefined ? [] : [{ atUs: atUs + RESTART_DELAY_US, verb: followUp }];
    if (!(await addChange({ kind: 'entries', entries: [{ atUs, verb: action }, ...later] }))) return;
    if (isLive.value) {
      seek(atUs / 1000 + EFFECT_MS);
      setPlaying(!prefersReducedMotion());
      return;
    }
    // The steps of a lesson do not describe a run with other faults.
    isExploring.value = true;
    seek(atUs / 1000);
  };
  if (isLive.value && now.value >= LIMIT_MS) return () => [];
  return (items) =>
    items.map((item) => (
      <MenuItem
        key={item.label}
        label={item.label}
        note={item.note}
        isChosen={item.isChosen ?? false}
        onSelect={() => void inject(item)}
      />
    ));
}
