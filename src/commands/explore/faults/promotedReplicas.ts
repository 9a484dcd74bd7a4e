/** Says so if variants differ in which replica Sentinel promotes. */

import { DECISIVE_PAIRS } from '../../../domain/metrics/pairedComparison.ts';
import { groupBy } from '../../../util/sorted.ts';
import { formatList } from '../../../util/text/format.ts';
import type { FaultVariant } from '../shared/faultAnswer.ts';
import type { Judged } from './searchRange.ts';
import { fullNameOf } from './sentences.ts';
import { namesOf } from './variantNames.ts';

interface Promotions {
  readonly master: string;
  readonly variant: FaultVariant;
  readonly servers: readonly string[];
  readonly replicaBySeed: ReadonlyMap<number, string>;
}

/** One entry for each master that most runs replace. A rare failover shows no preference. */
function promotionsIn({ trial, variant }: Judged): Promotions[] {
  const endings = trial.results[0]!.outcomes.flatMap(({ ending }) => ending ?? []);
  const all = endings.flatMap(({ seed, promoted }) => promoted.map((each) => ({ ...each, seed })));
  return [...groupBy(all, ({ master }) => master)]
    .filter(([, runs]) => runs.length > endings.length / 2)
    .map(([master, runs]) => ({
      master,
      variant,
      servers: trial.prepared.scenario.deployment.redis.map(({ name }) => name),
      replicaBySeed: new Map(runs.map(({ seed, to }) => [seed, to!])),
    }));
}

/** Sentinel chooses among equal replicas by chance, so only a replica that `one` has and never promotes counts. */
function excludesChoiceOf(one: Promotions, other: Promotions): boolean {
  const chosen = new Set(one.replicaBySeed.values());
  const shared = [...other.replicaBySeed].filter(([seed]) => one.replicaBySeed.has(seed));
  const count = shared.filter(([, replica]) => one.servers.includes(replica) && !chosen.has(replica)).length;
  return count > 0 && count >= Math.min(DECISIVE_PAIRS, shared.length / 3);
}

const replicasText = ({ replicaBySeed }: Promotions): string =>
  [...new Set(replicaBySeed.values())].sort().join(' or ');

const MAX_NAMED_VALUES = 3;

function placeOf(some: readonly FaultVariant[], all: readonly FaultVariant[]): string {
  if (some[0]!.value === null) return `with ${namesOf(some, all)}`;
  const names = some.map(fullNameOf);
  if (names.length <= MAX_NAMED_VALUES) return `at ${formatList(names)}`;
  return `at ${names.length} values from ${names[0]} to ${names.at(-1)}`;
}

/** `judged` are the listed variants, or the values of one range. */
export function promotionSentences(judged: readonly Judged[]): string[] {
  const variants = judged.map(({ variant }) => variant);
  const masters = groupBy(judged.flatMap(promotionsIn), ({ master }) => master);
  return [...masters].flatMap(([master, all]) => {
    if (!all.some((one) => all.some((other) => excludesChoiceOf(one, other)))) return [];
    const clauses = [...groupBy(all, replicasText)].map(([replicas, alike]) => {
      const some = alike.map(({ variant }) => variant);
      return `${replicas} ${placeOf(some, variants)}`;
    });
    const scope = masters.size === 1 ? '' : ` of ${master}`;
    return `The promoted replica${scope} differs: ${clauses.join('; ')}.`;
  });
}
