/** Reads `x-sentinelsim.clientOptions`: the options that an application passes to its client library. */

import { findLibrary } from '../../../models/client/libraries/index.ts';
import { planOfUsed } from '../../domain/clients/libraryChoice.ts';
import type { UsedLibrary } from '../../domain/deployment/deployment.ts';
import { checkOptions } from '../../domain/scenario/clientLibrary.ts';
import { addError, addWarning, type Problems, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { child, entriesOf, toPlain } from '../../util/parsing/yamlTree.ts';
import type { ComposeProject, ComposeService } from './composeProject.ts';
import { usedLibraries } from './usedLibraries.ts';

/** The libraries of the applications, with the options that the Compose file declares. */
export function librariesWithOptions(
  { extension, inactive }: ComposeProject,
  applications: readonly ComposeService[],
  problems: Problems,
): UsedLibrary[] {
  const declared = entriesOf(child(extension ?? undefined, 'clientOptions'));
  const withOptions = declared.flatMap(([name, { keyAt, value }]): UsedLibrary[] => {
    if (inactive.some((service) => service.name === name)) return [];
    const own = applications.filter((service) => service.name === name);
    if (own.some(({ build }) => build !== null && pathKind(build.context) === 'missing')) {
      addWarning(
        problems,
        keyAt,
        `the build folder of ${name} is missing, so its client library is not simulated`,
        {
          hint: 'add that folder',
          notChecked: 'clientOptions',
        },
      );
      return [];
    }
    const [used, ...others] = usedLibraries(own);
    if (used === undefined) {
      const names = applications.map((service) => service.name);
      addError(problems, keyAt, `no simulated client library was found for ${name}`, {
        shown: name,
        expected: 'a service whose build folder lists the library as a dependency',
        hint:
          (names.includes(name) ? '' : typoSuggestion(name, names)) || 'remove the entry, and use --client',
        rule: UNSUPPORTED_RULE,
      });
      return [];
    }
    checkOptions(value, findLibrary(planOfUsed(used).like)!.options, problems);
    return [{ ...used, options: toPlain(value) as NonNullable<UsedLibrary['options']> }, ...others];
  });
  const undeclared = applications.filter((service) => !declared.some(([name]) => name === service.name));
  return [...withOptions, ...usedLibraries(undeclared)];
}
