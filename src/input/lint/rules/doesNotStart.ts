import { about, oncePerMessage, saidOf } from '../reading.ts';
import type { PlayedHit, PlayedRule } from '../rule.ts';
import { missing, refusedIn } from '../starting.ts';

/**
 * Matches messages that name the failing server, container or image. All other messages are about the Compose
 * file.
 */
const NAMES_CULPRIT = /\bstarts?\b|refuses|cannot be built|finds no settings/;

function asComposeFileError(hit: PlayedHit): PlayedHit {
  const message = hit.message.replace(/^(?:The|This|There|No|A) /, (word) => word.toLowerCase());
  return {
    ...hit,
    message: `Docker refuses to start this: ${message}`,
    fix: hit.fix ?? 'Change the file until docker compose config accepts it.',
  };
}

export const doesNotStart: PlayedRule = {
  id: 'does-not-start',
  severity: 'error',
  when: 'Docker Compose refuses the file, or a container ends before its server starts.',
  costs: 'Nothing runs, or no Sentinel does: nobody takes over.',
  fix: 'See what the container says: its last words are in the message.',
  source: 'Compose specification; docker-entrypoint.sh of the official image',
  find: (context) =>
    about(oncePerMessage(saidOf(context, 'does-not-start')), missing(context, refusedIn(context))).map(
      (hit) => (NAMES_CULPRIT.test(hit.message) ? hit : asComposeFileError(hit)),
    ),
};
