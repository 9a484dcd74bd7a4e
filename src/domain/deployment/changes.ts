/** A deployment with something else in it than its files say: any directive, or another number of nodes. */
import { canonicalDirective, describeDirective, setDirective } from '../../../models/redis/directives.ts';
import { durationMs } from '../../util/parsing/goDuration.ts';
import { splitWords } from './confFile.ts';
import type { Deployment, RedisNode, SentinelNode } from './deployment.ts';
import { type Changed, COUNTED, changeCount, refuse } from './nodeChanges.ts';
import { atoi, type DraftSentinel, MASTER_DIRECTIVES, setForMaster } from './sentinelMasters.ts';

/** `down-after-milliseconds`, `2000`. */
export interface Change {
  readonly name: string;
  readonly value: string;
}

/** Directives in milliseconds, which people write as durations, too. */
const IN_MS = ['down-after-milliseconds', 'failover-timeout', 'master-reboot-down-after-period'];

/** `2s` is 2000 there; Sentinel itself would read 2. Null: no time. */
function timeText(value: string): string | null {
  const ms = /^-?\d+$/.test(value) ? Number(value) : durationMs(value);
  return ms === null ? null : String(ms);
}

/** Of every master of every Sentinel. */
function withMasterDirective(deployment: Deployment, { name, value }: Change): Changed {
  const sentinels: SentinelNode[] = [];
  for (const node of deployment.sentinels) {
    const masters = node.config.masters.map((master) => ({ ...master }));
    const draft: DraftSentinel = { ...node.config, masters };
    for (const master of masters) {
      const refusal = setForMaster(draft, [name, master.name, ...value.split(' ')]);
      if (refusal !== null)
        return refuse(`Sentinel refuses the value: '${refusal.error}'`, refusal.expected ?? '');
    }
    sentinels.push({ ...node, config: draft });
  }
  return { deployment: { ...deployment, sentinels } };
}

function withQuorum(deployment: Deployment, value: string): Changed {
  const quorum = atoi(value);
  if (quorum <= 0) return refuse("Sentinel refuses the value: 'Quorum must be 1 or greater.'", '1 or more');
  const sentinels = deployment.sentinels.map((node) => ({
    ...node,
    config: { ...node.config, masters: node.config.masters.map((master) => ({ ...master, quorum })) },
  }));
  return { deployment: { ...deployment, sentinels } };
}

/** Of every server. */
function withDirective(deployment: Deployment, { name, value }: Change): Changed {
  const words = splitWords(value)?.map(({ text }) => text) ?? null;
  const redis: RedisNode[] = [];
  for (const node of deployment.redis) {
    const config = { ...node.config, unmodelled: { ...node.config.unmodelled } };
    const error = words === null ? 'Unbalanced quotes' : setDirective(config, name, words);
    if (error !== null) return refuse(`Redis refuses the value: '${error}'`, describeDirective(name));
    redis.push({ ...node, config });
  }
  return { deployment: { ...deployment, redis } };
}

/** Everything that can be changed by its name, for suggestions. */
export const CHANGEABLE: readonly string[] = [...COUNTED, 'quorum', ...MASTER_DIRECTIVES];

export function isChangeable(name: string): boolean {
  return CHANGEABLE.includes(name) || canonicalDirective(name) !== null;
}

/** Of every node that has such a directive; `name` is {@link isChangeable}. */
export function change(deployment: Deployment, asked: Change): Changed {
  const time = IN_MS.includes(asked.name) ? timeText(asked.value) : asked.value;
  if (time === null) return refuse('this is no time', 'milliseconds, or a time such as 2s');
  const wanted = { ...asked, value: time };
  const counted = COUNTED.find((name) => name === wanted.name);
  if (counted !== undefined)
    return changeCount(deployment, counted, /^\d+$/.test(wanted.value) ? Number(wanted.value) : Number.NaN);
  if (wanted.name === 'quorum') return withQuorum(deployment, wanted.value);
  return MASTER_DIRECTIVES.includes(wanted.name)
    ? withMasterDirective(deployment, wanted)
    : withDirective(deployment, wanted);
}
