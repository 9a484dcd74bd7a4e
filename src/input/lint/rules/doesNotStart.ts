import { attachFault, hitsFromDiagnostics, oncePerMessage } from '../hits.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';
import { faultForMissingNodes, findNodesFailingToStart } from '../startupFailures.ts';

/**
 * Matches messages that name the failing server, container or image. All other messages are about the Compose
 * file.
 */
const NAMES_CULPRIT = /\bstarts?\b|refuses|cannot be built|finds no settings/;

function asComposeFileError(hit: SimulatedHit): SimulatedHit {
  const message = hit.message.replace(/^(?:The|This|There|No|A) /, (word) => word.toLowerCase());
  return {
    ...hit,
    message: `Docker refuses to start this: ${message}`,
    fix: hit.fix ?? 'Change the file until docker compose config accepts it.',
  };
}

export const doesNotStart: SimulatedRule = {
  id: 'does-not-start',
  severity: 'error',
  when: 'Docker Compose refuses the file, or a container ends before its server starts.',
  costs: 'Nothing runs, or no Sentinel does: nobody takes over.',
  fix: 'See what the container says: its last words are in the message.',
  source: 'Compose specification; docker-entrypoint.sh of the official image',
  find: (context) =>
    attachFault(
      oncePerMessage(hitsFromDiagnostics(context, 'does-not-start')),
      faultForMissingNodes(context, findNodesFailingToStart(context)),
    ).map((hit) => (NAMES_CULPRIT.test(hit.message) ? hit : asComposeFileError(hit))),
};
