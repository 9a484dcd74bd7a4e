/** Each library as it comes, and with the options that are worth trying. */
import { findLibrary, LIBRARIES } from '../../models/client/libraries/index.ts';
import { MENDS } from '../../src/domain/clients/mends.ts';

export type Options = Readonly<Record<string, unknown>>;

export interface Configuration {
  /** Its name in the runs. */
  readonly client: string;
  readonly library: string;
  readonly version: string;
  /** None: as the library comes. */
  readonly options: Options;
}

export const CONFIGURATIONS: readonly Configuration[] = Object.keys(LIBRARIES).flatMap((library) => {
  const { version } = findLibrary(library)!;
  return [{}, ...(MENDS[library] ?? [])].map((options, place) => ({
    client: `${library}-${place}`,
    library,
    version,
    options,
  }));
});

/** Each library as it comes. */
export const PLAIN = CONFIGURATIONS.filter(({ options }) => Object.keys(options).length === 0);
