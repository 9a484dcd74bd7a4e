/** Formats the result of `sentinelsim survive` as one JSON document. */

import type { Line } from '../../../analysis/survive/lines.ts';
import type { Survival } from '../../../analysis/survive/survive.ts';
import { groupsOf } from '../../../simulation/run/groups.ts';

function rowJson({ what, isSurvived, why, fate, losses }: Line) {
  return {
    what,
    isSurvived,
    why,
    ...fate,
    losses: losses.map(({ parts, form }) => ({
      form,
      parts: parts.map(({ kind, name }) => ({ kind, name })),
    })),
  };
}

function survivalJson({ ground, one, two, lines, change }: Survival) {
  const [group] = groupsOf(ground.deployment);
  return {
    master: group?.name ?? null,
    machines: [...ground.deployment.boxes.values()],
    one,
    two,
    lines: lines.map(rowJson),
    change,
  };
}

export function surviveJson(survivals: readonly Survival[]): string {
  const { ground, runs, seed } = survivals[0]!;
  return JSON.stringify({
    schema: 'sentinelsim/survival/1',
    deployment: ground.deployment.name,
    runs,
    seed,
    masters: survivals.map(survivalJson),
  });
}
