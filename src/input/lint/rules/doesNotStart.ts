import { about, oncePerMessage, saidOf } from '../reading.ts';
import type { PlayedHit, PlayedRule } from '../rule.ts';
import { missing, refusedIn } from '../starting.ts';

/** Of a server, a container or an image that is named; all else is about the file. */
const SAYS_WHO = /\bstarts?\b|refuses|cannot be built|finds no settings/;

function ofTheFile(hit: PlayedHit): PlayedHit {
  const message = hit.message.replace(/^(?:The|This|There|No|A) /, (word) => word.toLowerCase());
  return {
    ...hit,
    message: `Docker refuses to start this: ${message}`,
    mend: hit.mend ?? 'Change the file until docker compose config accepts it.',
  };
}

export const doesNotStart: PlayedRule = {
  id: 'does-not-start',
  severity: 'error',
  when: 'Docker Compose refuses the file, or a container ends before its server starts.',
  costs: 'Nothing runs, or no Sentinel does: nobody takes over.',
  mend: 'See what the container says: its last words are in the message.',
  source: 'Compose specification; docker-entrypoint.sh of the official image',
  find: (site) =>
    about(oncePerMessage(saidOf(site, 'does-not-start')), missing(site, refusedIn(site))).map((hit) =>
      SAYS_WHO.test(hit.message) ? hit : ofTheFile(hit),
    ),
};
