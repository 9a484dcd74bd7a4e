/** The words for faults. Commands keep their internal names, which determine the draws, and translate with this table. */

import type { ActionName } from './actionTable.ts';
import { ACTION_NAMES, actionRowOf } from './actionTable.ts';

interface FaultRow {
  /** Other words for the same fault. Where an option has a fault of that very name, it means only that one. */
  readonly synonyms: readonly string[];
  readonly action: ActionName;
  /** The random faults of `test --faults` and the library. */
  readonly kinds: readonly string[];
  /** The faults of `alerts`. */
  readonly alerts: readonly string[];
  /** The faults of a preset of yearly rates. */
  readonly rates: readonly string[];
  /** The kind of a custom fault in a file of rates. */
  readonly does: string;
}

/** The faults by the words that reports use. These are also keys of a timeline. */
export const FAULTS = {
  crash: {
    synonyms: ['kill'],
    action: 'kill',
    kinds: ['kill-master', 'kill', 'power-off', 'crash-container'],
    alerts: ['crash'],
    rates: ['crash'],
    does: 'crash',
    summary: 'SIGKILL',
  },
  shutdown: {
    synonyms: ['stop'],
    action: 'stop',
    kinds: ['shutdown'],
    alerts: [],
    rates: [],
    does: 'shutdown',
    summary: 'SIGTERM',
  },
  pause: {
    synonyms: ['hang', 'stall'],
    action: 'pause',
    kinds: ['pause'],
    alerts: ['hang'],
    rates: ['stall'],
    does: 'pause',
    summary: 'SIGSTOP',
  },
  down: {
    synonyms: ['host-down', 'power-off', 'reboot', 'host-loss', 'node-loss'],
    action: 'power-off',
    kinds: ['power-off'],
    alerts: ['node'],
    rates: ['reboot', 'lost'],
    does: 'power-off',
    summary: 'the whole host loses power',
  },
  partition: {
    synonyms: ['isolate', 'isolated', 'unreachable'],
    action: 'isolate',
    kinds: ['isolate', 'cut', 'cut-one-way'],
    alerts: ['unreachable'],
    rates: ['isolated'],
    does: 'isolate',
    summary: 'from everything else',
  },
  failover: {
    synonyms: [],
    action: 'command',
    kinds: ['failover'],
    alerts: [],
    rates: [],
    does: 'failover',
    summary: 'SENTINEL FAILOVER',
  },
} as const satisfies Record<string, FaultRow & { readonly summary: string }>;

const ALL_FAULTS = {
  ...FAULTS,
  'link-down': {
    synonyms: ['cut', 'split'],
    action: 'cut',
    kinds: ['cut'],
    alerts: ['split'],
    rates: ['cut'],
    does: 'cut',
  },
  'packet-loss': {
    synonyms: ['loss'],
    action: 'network',
    kinds: ['network', 'link'],
    alerts: [],
    rates: ['loss'],
    does: 'loss',
  },
  'disk-full': {
    synonyms: ['disk'],
    action: 'disk',
    kinds: ['disk'],
    alerts: ['disk'],
    rates: ['disk'],
    does: 'disk-full',
  },
  'crash-container': {
    synonyms: ['container-crash'],
    action: 'crash-container',
    kinds: ['crash-container'],
    alerts: ['crash'],
    rates: ['crash'],
    does: 'crash',
  },
  'delete-pod': {
    synonyms: ['deletion'],
    action: 'delete-pod',
    kinds: ['delete-pod'],
    alerts: [],
    rates: ['deletion'],
    does: 'delete-pod',
  },
  drain: { synonyms: [], action: 'drain', kinds: ['drain'], alerts: [], rates: ['drain'], does: 'drain' },
  rollout: {
    synonyms: ['rolling-update', 'upgrade'],
    action: 'rollout',
    kinds: ['rollout'],
    alerts: [],
    rates: ['upgrade'],
    does: 'upgrade',
  },
} as const satisfies Record<string, FaultRow>;

/** How many packets `packet-loss` drops. */
export const ASSUMED_LOSS_PERCENT = 7;

export type FaultName = keyof typeof FAULTS;

export const FAULT_NAMES = Object.keys(FAULTS) as readonly FaultName[];

export function isFaultName(word: string): word is FaultName {
  return Object.hasOwn(FAULTS, word);
}

type StandardWord = keyof typeof ALL_FAULTS;
type NamedFault = (typeof ALL_FAULTS)[StandardWord] & { readonly name: StandardWord };
export type FaultWord = StandardWord | NamedFault['synonyms'][number];

/** One word for each fault, for messages. */
export const STANDARD_FAULT_WORDS = Object.keys(ALL_FAULTS) as readonly StandardWord[];

/** Every option that takes a fault accepts all of these words. */
export const FAULT_BY_WORD: ReadonlyMap<string, NamedFault> = new Map(
  STANDARD_FAULT_WORDS.flatMap((name) =>
    [name, ...ALL_FAULTS[name].synonyms].map((word) => [word, { ...ALL_FAULTS[name], name }] as const),
  ),
);

/** The kinds of `--fault` that `--help` and the what-if guide name, each with a few words. */
export const LISTED_FAULTS: readonly (readonly [name: string, summary: string])[] = [
  ...FAULT_NAMES.map((name) => [name, FAULTS[name].summary] as const),
  ['packet-loss', `${ASSUMED_LOSS_PERCENT} %`],
  ['disk-full', 'saves fail'],
  ...ACTION_NAMES.flatMap((name) => {
    const { summary } = actionRowOf(name);
    return summary === undefined ? [] : [[name, summary] as const];
  }),
];
