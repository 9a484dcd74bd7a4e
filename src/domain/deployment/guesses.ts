/** Lists the guesses of a deployment, and turns another choice into options. */

import { uniqBy } from 'es-toolkit';
import type { Deployment } from './deployment.ts';
import type { Guess, LoadOptions, StatedChoice } from './loadOptions.ts';
import {
  formatVersion,
  type ServerVersion,
  SIMULATED_VERSION,
  serverName,
} from './versions/serverVersion.ts';
import { seriesOf } from './versions/versions.ts';

type GuessedNodes = Pick<Deployment, 'redis' | 'sentinels'>;

/** Two that Linux distributions ship, and a recent one. The directives of each are known, so that none accepts a typo. */
const OTHER_VERSIONS = ['redis:6.2', 'redis:6.0', 'redis:8.8'];

const asChange = (value: string): StatedChoice => ({ change: [{ name: 'server', value }] });

const isGuessed = ({ isGuess, version }: ServerVersion): boolean => isGuess ?? version.length === 0;

/** They follow from the nodes, whose version a change can state. */
function versionGuessesOf(nodes: GuessedNodes): Guess[] {
  const servers = uniqBy(
    [...nodes.redis, ...nodes.sentinels].map(({ server }) => server),
    (server) => JSON.stringify(server),
  );
  // The option gives all nodes one version, so a node with a version of its own rules out every other.
  const others = servers.every((server) => server === undefined) ? OTHER_VERSIONS.map(asChange) : [];
  return servers.flatMap((server): Guess[] => {
    if (server !== undefined && !isGuessed(server)) return [];
    const isLatest = server?.version.length === 0;
    const chosen = isLatest ? seriesOf(server) : (server ?? SIMULATED_VERSION);
    return [
      {
        subject: isLatest ? 'latest' : 'version',
        chosen: formatVersion(chosen),
        stated: asChange(serverName(chosen)),
        others,
      },
    ];
  });
}

export const guessesOf = (deployment: GuessedNodes & Pick<Deployment, 'guesses'>): Guess[] => [
  ...versionGuessesOf(deployment),
  ...(deployment.guesses ?? []),
];

export function withChoice<Options extends LoadOptions>(options: Options, choice: StatedChoice): Options {
  return {
    ...options,
    ...(choice.change && { change: [...choice.change, ...(options.change ?? [])] }),
    ...(choice.set && { set: [...(options.set ?? []), ...choice.set] }),
    ...(choice.hosts && { hosts: choice.hosts }),
  };
}
