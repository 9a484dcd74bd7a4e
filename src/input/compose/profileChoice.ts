/** Chooses the Compose profiles under which a project has a master, a replica and Sentinels. */

import {
  addError,
  addNote,
  CHOICE_RULE,
  fileStart,
  hasErrors,
  type Problems,
  throwIfErrors,
  UNSUPPORTED_RULE,
} from '../../util/parsing/problems.ts';
import { mayRunServer } from './applicationErrors.ts';
import { hasMonitoredReplica, isComplete, monitorsAnyServer } from './completeness.ts';
import type { ComposeProject, ComposeService } from './composeProject.ts';
import { suggestName } from './parser/suggestName.ts';
import type { ComposeDeployment } from './readNodes.ts';

/** Each set of profiles costs one emulated start, and the number of pairs grows quadratically. */
const COMBINED_PROFILES_MAX = 5;

function profilesOf(services: readonly ComposeService[]): readonly string[] {
  return [...new Set(services.flatMap(({ profiles }) => profiles))];
}

/** Docker Compose ignores an unknown profile, but here that would silently simulate something else. */
export function assertProfilesExist(
  profiles: readonly string[],
  { file, services, inactive }: ComposeProject,
): void {
  const known = profilesOf([...services, ...inactive]);
  const problems: Problems = [];
  for (const name of profiles.filter((each) => each !== '*' && !known.includes(each))) {
    const hint = known.length === 0 ? 'remove --profile' : suggestName(name, known);
    addError(problems, fileStart(file), `no service has the profile ${name}`, {
      hint,
      rule: UNSUPPORTED_RULE,
    });
  }
  throwIfErrors(problems);
}

/** The sets of profiles to try, smallest first: each profile, each pair, and all that have a server. */
function profileSets({ project: { inactive } }: ComposeDeployment): readonly (readonly string[])[] {
  const withServers = profilesOf(inactive.filter(mayRunServer));
  const combined = withServers.slice(0, COMBINED_PROFILES_MAX);
  return [
    ...profilesOf(inactive).map((profile) => [profile]),
    ...combined.flatMap((one, index) => combined.slice(index + 1).map((other) => [one, other])),
    ...(withServers.length > 2 ? [withServers] : []),
  ];
}

const COMPLETE = 3;

function completenessOf(deployment: ComposeDeployment): number {
  if (!isComplete(deployment)) return 0;
  if (!monitorsAnyServer(deployment)) return 1;
  return hasMonitoredReplica(deployment) ? COMPLETE : 2;
}

/**
 * Returns the project under the smallest set of profiles that makes it as whole as it can be. If no set gives
 * both servers and Sentinels, returns the first one whose errors may explain that. Null if no set improves on
 * `first`.
 * @param read returns null if Compose rejects the project with these profiles.
 * @param isStored takes the first set with servers and Sentinels, which is what scenario files refer to.
 */
export function withBestProfiles(
  first: ComposeDeployment,
  read: (profiles: readonly string[]) => ComposeDeployment | null,
  isStored: boolean,
): ComposeDeployment | null {
  let best = { deployment: first, profiles: [] as readonly string[], completeness: completenessOf(first) };
  // COMPOSE_PROFILES is the user's own choice, and errors may be the reason why a replica is missing.
  const isSettled =
    isStored || profilesOf(first.project.services).length > 0 || hasErrors(first.nodes.problems);
  if (best.completeness > 0 && (isSettled || !first.project.inactive.some(mayRunServer))) return null;
  let failing: ComposeDeployment | null = null;
  for (const profiles of profileSets(first)) {
    if (best.completeness >= (isStored ? 1 : COMPLETE)) break;
    const deployment = read(profiles);
    if (deployment === null) continue;
    const completeness = completenessOf(deployment);
    const isFailing = hasErrors(deployment.nodes.problems);
    // Profiles that exclude each other fail together, for example on a port that both publish.
    const isClash = isFailing && profiles.length > 1 && best.completeness > 0;
    if (completeness > best.completeness && !isClash) best = { deployment, profiles, completeness };
    if (isFailing && profiles.length === 1 && !hasErrors(first.nodes.problems)) failing ??= deployment;
  }
  const { deployment, profiles, completeness } = best;
  if (deployment === first) return completeness === 0 ? failing : null;
  const flags = profiles.map((profile) => `--profile ${profile}`).join(' ');
  const text = `the simulation assumes a start with ${flags}`;
  addNote(deployment.nodes.problems, fileStart(deployment.project.file), text, { rule: CHOICE_RULE });
  return { ...deployment, chosenProfiles: profiles };
}
