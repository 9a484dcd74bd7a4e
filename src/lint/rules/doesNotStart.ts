import { decapitalizeWord } from '../../util/text/format.ts';
import { attachFault, hitsFromDiagnostics, oncePerLine } from '../hits.ts';
import { failedServices, type LintContext } from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';
import { faultForMissingNodes, findNodesFailingToStart } from '../startupFailures.ts';

/** The errors of a file that was rejected as a whole name no node. */
function asFileError(hit: SimulatedHit): SimulatedHit {
  return {
    ...hit,
    message: `The deployment does not start: ${decapitalizeWord(hit.message)}`,
    fix: hit.fix ?? 'Correct the file.',
  };
}

function rulesAboutMissingNodes(context: LintContext): string[] {
  const lacksMaster =
    failedServices(context, 'redis').length > 0 &&
    context.draft.redis.every(({ node }) => node.config.replicaof !== null);
  return [
    ...(lacksMaster ? ['master-not-found', 'replica-unusable'] : []),
    ...(failedServices(context, 'sentinel').length > 0 ? ['no-sentinel'] : []),
  ];
}

export const doesNotStart: SimulatedRule = {
  id: 'does-not-start',
  severity: 'error',
  when: 'Compose rejects the file, or a container exits before its server starts.',
  costs: 'Nodes are missing, so a failover may be impossible.',
  fix: 'Correct the error that stops the container.',
  source: 'Compose specification; docker-entrypoint.sh of the official image',
  find: (context) =>
    attachFault(
      oncePerLine(hitsFromDiagnostics(context, 'does-not-start')).map((hit) => ({
        ...hit,
        entails: hit.severity === 'error' ? rulesAboutMissingNodes(context) : [],
      })),
      faultForMissingNodes(context, findNodesFailingToStart(context)),
    ).map((hit) => (context.draft.isRejected ? asFileError(hit) : hit)),
};
