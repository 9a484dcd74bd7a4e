/** The advice for a client, chosen by its library, version and framework, so that all commands give the same. */

import { findLibrary } from '../../../models/client/libraries/index.ts';
import { frameworkOf, isSameOptions, type LibraryChoice } from './libraryChoice.ts';
import type { LibraryAdvice, LibraryOptionValues, OptionForm } from './libraryProfile.ts';
import { PROFILES } from './profiles.ts';

export function adviceFor(choice: LibraryChoice): LibraryAdvice {
  const { library, version } = findLibrary(choice.like)!;
  return frameworkOf(choice)?.advice?.(version) ?? PROFILES[library]!.advice(version);
}

/** The form in which the users of a library or framework write options. */
export function formOf(choice: LibraryChoice): OptionForm {
  return frameworkOf(choice) ?? PROFILES[findLibrary(choice.like)!.library]!;
}

/** Formats each option as a separate piece of source code. */
export function formatLibraryOptions(choice: LibraryChoice, options: LibraryOptionValues): string[] {
  return formOf(choice).format(options, findLibrary(choice.like)!.version);
}

/** What the prediction for a set of options rests on. Only the recommended ones of a modelled version are recorded. */
export function evidenceFor(choice: LibraryChoice, options: LibraryOptionValues): LibraryAdvice['evidence'] {
  const advice = adviceFor(choice);
  const isRecommended = isSameOptions(options, recommendedFirst(advice)[0] ?? {});
  // A framework without advice of its own was not run, only its library.
  const framework = frameworkOf(choice);
  const wasRun = framework == null || framework.advice !== undefined;
  return isRecommended && wasRun && findLibrary(choice.like)!.isExact ? advice.evidence : 'read from source';
}

/** Returns the recommended options first, then the alternatives, in case the recommendation does not help. */
export function recommendedFirst({ candidates, recommended }: LibraryAdvice): readonly LibraryOptionValues[] {
  return recommended === undefined
    ? candidates
    : [recommended, ...candidates.filter((each) => each !== recommended)];
}
