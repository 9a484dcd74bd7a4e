/** The settings that improve one outcome at the cost of another. Advice that moves one names its trade-off. */

interface TradeOff {
  /** What raising the setting, or turning it on, reduces. Lowering it does the opposite. */
  readonly reduces: string;
  /** What raising the setting can increase. */
  readonly increases: string;
  /** What else raising it reduces, where that is no reason to raise it. */
  readonly alsoReduces?: string;
  /** The directions whose cost the follow-up faults show. */
  readonly measured?: readonly ('raise' | 'lower')[];
  /** Set if the setting is a switch: the feature that it turns on. */
  readonly feature?: string;
  /** Set for a safety setting: the direction that weakens it, and what to try before that. */
  readonly safety?: { readonly weakenedBy: 'raise' | 'lower'; readonly alternative: string };
}

export const TRADE_OFFS = {
  'min-replicas-to-write': {
    reduces: 'lost writes',
    increases: 'write downtime',
    measured: ['raise', 'lower'],
    safety: { weakenedBy: 'lower', alternative: 'add a replica on another host' },
  },
  'min-replicas-max-lag': {
    reduces: 'write downtime',
    increases: 'lost writes',
    measured: ['raise', 'lower'],
    safety: { weakenedBy: 'raise', alternative: 'remove the cause of the lag' },
  },
  'down-after-milliseconds': {
    reduces: 'false failovers',
    alsoReduces: 'replicas excluded for a lost link',
    increases: 'write downtime',
    measured: ['raise'],
  },
  'failover-timeout': {
    reduces: 'aborted failovers',
    alsoReduces: 'resyncs beyond parallel-syncs',
    increases: 'write downtime after a failed attempt',
  },
  quorum: {
    reduces: 'false failovers',
    increases: 'write downtime while Sentinels are down',
    measured: ['raise'],
  },
  'parallel-syncs': { reduces: 'time until all replicas have synced', increases: 'read downtime' },
  appendonly: {
    reduces: 'lost writes',
    increases: 'disk I/O and restart time',
    feature: 'the AOF',
    safety: { weakenedBy: 'lower', alternative: 'use a faster or larger disk' },
  },
  appendfsync: {
    reduces: 'lost writes',
    increases: 'write latency',
    safety: { weakenedBy: 'lower', alternative: 'use a faster disk' },
  },
  'stop-writes-on-bgsave-error': {
    reduces: 'lost writes',
    increases: 'write downtime',
    safety: { weakenedBy: 'lower', alternative: 'free or enlarge the disk' },
  },
  'protected-mode': {
    reduces: 'unauthorized access',
    increases: 'refused connections',
    safety: {
      weakenedBy: 'lower',
      alternative: 'set a password on every node, with requirepass, masterauth and sentinel auth-pass',
    },
  },
  save: { reduces: 'lost writes', increases: 'fork pauses and restart time', feature: 'RDB snapshots' },
  'repl-diskless-sync-delay': {
    reduces: 'forks when several replicas resync',
    increases: 'time until a replica has resynced',
  },
  'repl-backlog-size': { reduces: 'full resyncs', increases: 'memory use' },
  'client-output-buffer-limit': { reduces: 'full resyncs', increases: 'memory use' },
  'maxmemory-policy': { reduces: 'refused writes', increases: 'data loss', feature: 'eviction' },
} as const satisfies Readonly<Record<string, TradeOff>>;

/** A recommended change of a setting. Turning a feature on counts as raising it. */
export interface SettingMove {
  readonly setting: keyof typeof TRADE_OFFS;
  readonly direction: 'raise' | 'lower';
}

export const hasTradeOff = (name: string): name is SettingMove['setting'] => Object.hasOwn(TRADE_OFFS, name);

/** What a move reduces (`gain`) and what it can increase (`cost`). */
export function effectsOf({ setting, direction }: SettingMove): { gain: string; cost: string } {
  const { reduces, alsoReduces, increases }: TradeOff = TRADE_OFFS[setting];
  if (direction === 'raise') return { gain: reduces, cost: increases };
  return { gain: increases, cost: alsoReduces === undefined ? reduces : `${reduces} and ${alsoReduces}` };
}

/** One sentence, such as "Raising quorum reduces false failovers, but can increase ...". */
export function describeTradeOff(move: SettingMove): string {
  const { feature }: TradeOff = TRADE_OFFS[move.setting];
  const [raise, lower] = feature === undefined ? ['Raising', 'Lowering'] : ['Enabling', 'Disabling'];
  const { gain, cost } = effectsOf(move);
  return `${move.direction === 'raise' ? raise : lower} ${feature ?? move.setting} reduces ${gain}, but can increase ${cost}.`;
}

/** The cost alone, to follow advice that states the gain: "Trade-off: risks more write downtime." */
export function briefTradeOff(...moves: readonly SettingMove[]): string {
  return `Trade-off: risks more ${[...new Set(moves.map((move) => effectsOf(move).cost))].join(', and more ')}.`;
}

/** For advice whose cost is measured: what those runs cannot show, without a full stop. */
export function unmeasuredTradeOff(moves: readonly SettingMove[]): string | undefined {
  const rest = moves.filter(
    ({ setting, direction }) => !(TRADE_OFFS[setting] as TradeOff).measured?.includes(direction),
  );
  return rest.length === 0 ? undefined : briefTradeOff(...rest).slice(0, -1);
}

/** Both sides in few words, to follow a remark that names the setting. `subject` stands for the move. */
export function twoSidedTradeOff(subject: string, move: SettingMove): string {
  const { gain, cost } = effectsOf(move);
  return `Trade-off: ${subject} reduces ${gain} but risks ${cost}.`;
}

/** A server that restarts with the AOF newly on ignores its snapshot, and starts empty. */
export const AOF_PRECAUTION = ' (on a running one, with CONFIG SET first)';

/** Advice that ends with the servers to change, and the step without which the change does harm. */
export const withPrecaution = (advice: string, changes: readonly { name: string; value: string }[]): string =>
  advice +
  (changes.some(({ name, value }) => name === 'appendonly' && value === 'yes') ? AOF_PRECAUTION : '');

/** What to try first, if the move weakens a safety setting. An instruction in lower case. */
export function saferAlternativeTo(move: SettingMove | undefined): string | undefined {
  const { safety }: Partial<TradeOff> = move === undefined ? {} : TRADE_OFFS[move.setting];
  return safety?.weakenedBy === move?.direction ? safety?.alternative : undefined;
}
