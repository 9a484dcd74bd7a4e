/** Refuses a deployment that is too large, before the checks whose time grows with the square of its size. */
import { LIMITS } from '../../../util/limits.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, type Problems, toInputError } from '../../../util/parsing/problems.ts';
import { formatNumber } from '../../../util/text/format.ts';
import type { DeploymentDraft } from '../deploymentDraft.ts';

/** @throws InputError if `count` exceeds `limit`. */
export function assertAtMost(count: number, limit: number, things: string, placeOf: () => Position): void {
  if (count <= limit) return;
  const problems: Problems = [];
  addError(problems, placeOf(), `the deployment is too large: it has ${formatNumber(count)} ${things}`, {
    code: 'no-deployment',
    expected: `at most ${formatNumber(limit)} ${things} (the limit of sentinelsim)`,
    hint: 'simulate a part of it, such as one master with its replicas and Sentinels',
  });
  throw toInputError(problems);
}

export function assertDeploymentSize({ redis, sentinels }: DeploymentDraft): void {
  const nodes = [...redis, ...sentinels];
  assertAtMost(nodes.length, LIMITS.nodes, 'nodes', () => nodes[LIMITS.nodes]!.node.at);
  assertAtMost(sentinels.length, LIMITS.sentinels, 'Sentinels', () => sentinels[LIMITS.sentinels]!.node.at);
  const monitors = new Map(
    sentinels.flatMap(({ node }) => node.config.masters.map(({ name }) => [name, node.at])),
  );
  assertAtMost(
    monitors.size,
    LIMITS.masters,
    'monitored masters',
    () => [...monitors.values()][LIMITS.masters]!,
  );
}
