/** What the settings that solve a task can cost. */

import { effectsOf, type SettingMove } from '../domain/deployment/changes/tradeOffs.ts';
import type { ParameterName } from './parameters.ts';

export interface ParameterMove {
  readonly dial: ParameterName;
  readonly from: number;
  readonly to: number;
}

const SETTINGS: Partial<Record<ParameterName, SettingMove['setting']>> = {
  'down-after': 'down-after-milliseconds',
  quorum: 'quorum',
  'failover-timeout': 'failover-timeout',
  'parallel-syncs': 'parallel-syncs',
  'min-replicas': 'min-replicas-to-write',
  'max-lag': 'min-replicas-max-lag',
  backlog: 'repl-backlog-size',
  'buffer-limit': 'client-output-buffer-limit',
};

function priceOf({ dial, from, to }: ParameterMove): string | null {
  if (from === to) return null;
  if (dial === 'wait' && to > from)
    return 'each write waits for the replicas, and WAIT times out while too few are up';
  if (dial === 'reboot-period' && to > 0) return 'a restarted master is replaced even if it is almost ready';
  if (dial === 'priority' && to === 0)
    return 'a replica with priority 0 is never promoted, even if it is the last';
  const setting = SETTINGS[dial];
  if (setting === undefined) return null;
  const { cost } = effectsOf({ setting, direction: to > from ? 'raise' : 'lower' });
  return `a ${to > from ? 'higher' : 'lower'} ${setting} risks more ${cost}`;
}

export const pricesOf = (moves: readonly ParameterMove[]): string[] =>
  moves.flatMap((move) => priceOf(move) ?? []).map((price) => `The price: ${price}.`);
