/** The client configurations of docs/reference/clients.md: each version with its defaults and its recommended options. */
import { findLibrary } from '../../../models/client/libraries/index.ts';
import { mergeOptions, planOfUsed } from '../../../src/domain/clients/libraryChoice.ts';
import { adviceFor, recommendedFirst } from '../../../src/domain/clients/optionFixes.ts';
import { PROFILES } from '../../../src/domain/clients/profiles.ts';
import type { LibraryPlan } from '../../../src/domain/scenario/scenario.ts';

export interface Configuration {
  /** The client's name in the simulated scenarios. */
  readonly client: string;
  readonly library: LibraryPlan;
}

export interface Subject {
  /** The heading of its section: the name of the library or framework. */
  readonly section: string;
  readonly defaults: Configuration;
  /** Null if no options are recommended. */
  readonly tuned: Configuration | null;
}

/** The versions to show besides the current release, because they behave differently or are widely used. */
const OLDER_VERSIONS: Readonly<Record<string, readonly string[]>> = {
  'redis-py': ['8.1', '7.4', '4.3'],
  'go-redis': ['9.22'],
  lettuce: ['6.6'],
};

function subjectOf(section: string, library: LibraryPlan): Subject {
  const client = `${section}-${findLibrary(library.like)!.version}`;
  const [advised] = recommendedFirst(adviceFor(library));
  const tuned = advised && {
    client: `${client}-tuned`,
    library: { ...library, options: mergeOptions(library.options, advised) },
  };
  return { section, defaults: { client, library }, tuned: tuned ?? null };
}

/** A framework gets rows only if it sets options of its own. Otherwise its figures are the library's. */
export const SUBJECTS: readonly Subject[] = Object.entries(PROFILES).flatMap(
  ([library, { frameworks = {} }]) => [
    subjectOf(library, planOfUsed({ library })),
    ...(OLDER_VERSIONS[library] ?? []).map((version) => subjectOf(library, planOfUsed({ library, version }))),
    ...Object.entries(frameworks)
      .filter(([, { defaults }]) => defaults !== undefined)
      .map(([framework]) => subjectOf(framework, planOfFramework(library, framework))),
  ],
);

/** The framework's current release, with the version of the library that it brings. */
export function planOfFramework(library: string, framework: string): LibraryPlan {
  const version = PROFILES[library]!.frameworks![framework]!.libraryVersion?.(null) ?? null;
  return planOfUsed({ library, framework, ...(version === null ? {} : { version }) });
}

export const DEFAULT_CONFIGURATIONS = SUBJECTS.map(({ defaults }) => defaults);

export const CONFIGURATIONS = SUBJECTS.flatMap(({ defaults, tuned }) =>
  tuned === null ? [defaults] : [defaults, tuned],
);
