/** Formats the result of `sentinelsim survive` as one JSON document. */

import { withRenamedKey } from '../../../cli/withRenamedKey.ts';
import { type KnownFailure, verdictFields } from '../../../domain/verdict/verdict.ts';
import { masterGroupsOf } from '../../../simulation/run/masterGroups.ts';
import type { SurvivalRow } from '../survivalRows.ts';
import { type Survival, survivalVerdictOf } from '../survive.ts';

function rowJson({ what, isSurvived, kinds, summary, failures }: SurvivalRow) {
  return {
    what,
    isSurvived,
    why: kinds[0]?.why?.() ?? null,
    causes: kinds.map(({ why }) => why?.() ?? null),
    ...withRenamedKey(summary, 'splitBrainRuns', 'inVain'),
    losses: failures.map(({ parts, form }) => ({
      form,
      parts: parts.map(({ kind, name }) => ({ kind, name })),
    })),
  };
}

function survivalJson({ topology, client, one, two, doubleRuns, lines, change }: Survival) {
  const [group] = masterGroupsOf(topology.deployment);
  return {
    master: group?.name ?? null,
    client,
    machines: [...topology.deployment.boxes.values()],
    one,
    two,
    doubleRuns,
    lines: lines.map(rowJson),
    change,
  };
}

export function surviveJson(
  survivals: readonly Survival[],
  knownFailures: readonly KnownFailure[] = [],
  operations: readonly object[] = [],
): string {
  const { topology, runs, seed } = survivals[0]!;
  return JSON.stringify({
    schema: 'sentinelsim/survival/1',
    ...verdictFields(survivalVerdictOf(survivals, knownFailures), knownFailures),
    deployment: topology.deployment.name,
    runs,
    seed,
    masters: survivals.map(survivalJson),
    operations,
  });
}
