/** The rules of `check` that the user allows for a whole deployment. */

import type { Position } from '../../util/parsing/diagnostic.ts';
import { GUESS_ITEM } from './coverage.ts';
import { type Deployment, isTopology, type SentinelNode } from './deployment.ts';
import { coversId } from './ids.ts';

/** A rule id listed under `allow`, with its position. */
export interface AllowedRule {
  readonly id: string;
  readonly at: Position;
}

export function isAllowed({ allow = [] }: Pick<Deployment, 'allow'>, id: string): boolean {
  return allow.some((allowed) => coversId(allowed, id));
}

/** Allowing this rule declares a cache: no command then fails on the loss of earlier data. */
export const DATA_LOSS_RULE = 'data-loss-on-restart';

export function allowsDataLoss({ allow = [] }: Deployment): boolean {
  return allow.includes(DATA_LOSS_RULE);
}

/** The `allow` field of a deployment, which is omitted if it is empty. */
export function allowField(rules: readonly AllowedRule[] = []): Pick<Deployment, 'allow'> {
  return rules.length === 0 ? {} : { allow: [...new Set(rules.map(({ id }) => id))] };
}

/** A comment declares a cache only if it cannot be meant for just one of several masters. */
export function canDeclareCacheByComment(sentinels: readonly SentinelNode[]): boolean {
  return new Set(sentinels.flatMap(({ config }) => config.masters.map(({ name }) => name))).size <= 1;
}

/** A sentence that says how to allow the loss of earlier data, in the notation of the deployment's files. */
export function howToAllowDataLoss(
  {
    redis,
    sentinels,
    kubernetes,
    containers,
  }: Pick<Deployment, 'redis' | 'sentinels' | 'kubernetes' | 'containers'>,
  isFromTopology = isTopology({ redis }),
): string {
  const [server] = redis;
  const say = (step: string) => `If this Redis is a cache, ${step}.`;
  if (isFromTopology || server === undefined) return say(`add allow: [${DATA_LOSS_RULE}] to the topology`);
  const file = server.at.file.split(/[\\/]/).at(-1)!;
  if (containers && kubernetes === undefined && /\.ya?ml$/.test(file))
    return say(`add x-sentinelsim: { allow: [${DATA_LOSS_RULE}] } to the Compose file`);
  const readsComments = file.endsWith('.conf') || (containers && /\.ya?ml$/.test(file));
  return readsComments && canDeclareCacheByComment(sentinels)
    ? say(`add the line "# sentinelsim: allow ${DATA_LOSS_RULE}" to ${file}`)
    : say(`pass --set allow=${DATA_LOSS_RULE}`);
}

/** The rule for input that is not checked. `not-checked/ITEM` allows one item, and the rule's own id allows all. */
export const NOT_CHECKED_RULE = 'not-checked';

export const notCheckedId = (item: string): string => `${NOT_CHECKED_RULE}/${item}`;

export function allowsNotChecked(deployment: Pick<Deployment, 'allow'>, item: string): boolean {
  return item !== GUESS_ITEM && isAllowed(deployment, notCheckedId(item));
}

/** Captures the rules, with the commas between them. Ids have a hyphen, which tells them from a reason after a comma. */
export const ALLOW_COMMENT = /#\s*sentinelsim\s*:\s*allow:?\s+([\w./-]*\w(?:\s*,\s*[a-z]+-[\w./-]*\w)*)/i;

/** Captures the id of a change that `test --baseline` accepts. */
export const ACCEPT_COMMENT = /#\s*sentinelsim\s*:\s*accept:?\s+([\da-f]{8})\b.*/gi;
