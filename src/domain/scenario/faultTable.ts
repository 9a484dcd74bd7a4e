/** The faults by the words that reports use. Flags, timelines and the library all take these. */
import type { ActionName } from './actionSyntax.ts';

interface FaultRow {
  readonly action: ActionName;
  /** The kinds of random fault that the word stands for. Default: the kind of the same name. */
  readonly kinds?: readonly string[];
  readonly summary: string;
}

export const FAULTS = {
  crash: {
    action: 'kill',
    kinds: ['kill-master', 'kill', 'power-off', 'crash-container'],
    summary: 'SIGKILL',
  },
  shutdown: { action: 'stop', summary: 'SIGTERM' },
  pause: { action: 'pause', summary: 'SIGSTOP' },
  down: { action: 'power-off', kinds: ['power-off'], summary: 'the whole host loses power' },
  partition: { action: 'isolate', kinds: ['isolate', 'cut', 'cut-one-way'], summary: 'from everything else' },
  failover: { action: 'command', summary: 'SENTINEL FAILOVER' },
} as const satisfies Record<string, FaultRow>;

export type FaultName = keyof typeof FAULTS;

export const FAULT_NAMES = Object.keys(FAULTS) as readonly FaultName[];

export function isFaultName(word: string): word is FaultName {
  return Object.hasOwn(FAULTS, word);
}
