/** Chooses the client library of the current configuration, and of each variant that names no other. */

import { isLibraryOption } from '../../../domain/scenario/conditionSettings.ts';
import type { LibraryPlan, Scenario } from '../../../domain/scenario/scenario.ts';
import { selectApplications } from '../../../experiment/runner/applications.ts';
import { CLIENT } from './dimensions.ts';
import type { StudyRequest } from './studyFile.ts';

/**
 * The requested library. It has the options that the files state if it is the project's own, which is also the current
 * one if a study varies the client or its options. Null leaves the clients of the target as they are.
 */
export function studyClientOf(
  { deployment, clients }: Scenario,
  { application, dimensions, namedVariants }: StudyRequest,
): StudyRequest['application'] {
  if (deployment.conditions?.library || clients.some(({ library }) => library)) return application;
  const settings = [...dimensions.flat(), ...namedVariants.flatMap((each) => each.settings)];
  const listed = settings.filter(({ name }) => name === CLIENT).map(({ value }) => value);
  const own = selectApplications([], deployment).filter(({ isOwn }) => isOwn);
  const isNamedBy = ({ like, framework }: LibraryPlan, text: string): boolean =>
    [like, like.split('@')[0], framework].includes(text.trim());
  const tuned = own.filter(({ library }) => settings.some(({ name }) => isLibraryOption(library, name)));
  let chosen = tuned[0];
  if (application !== null && !listed.includes(application.text))
    chosen = own.find(({ library }) => isNamedBy(library, application.text));
  else if (listed.length > 0)
    chosen =
      own.find(({ library }) => listed.some((text) => isNamedBy(library, text.split('{')[0]!))) ?? own[0];
  return chosen === undefined ? application : { text: chosen.text, isStored: false };
}
