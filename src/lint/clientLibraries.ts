/**
 * Finds client libraries that, with their default options, keep waiting for a dead master long after the
 * failover.
 */

import { howToStateOptions, libraryLabel, planOfUsed } from '../domain/clients/libraryChoice.ts';
import {
  adviceFor,
  evidenceFor,
  formatLibraryOptions,
  formOf,
  recommendedFirst,
} from '../domain/clients/optionFixes.ts';
import type { LibraryPlan } from '../domain/scenario/scenario.ts';
import { librariesWithOptions } from '../input/compose/clientOptions.ts';
import { applicationServices, distinctLibraries } from '../input/compose/usedLibraries.ts';
import { readText } from '../util/parsing/readFiles.ts';
import { listSourceFiles, withoutProxyClients } from './applicationCode.ts';
import { findClientEndpoints } from './composeServices.ts';
import type { FindingFault } from './findingFault.ts';
import { type LintContext, nameOf } from './lintContext.ts';
import type { SimulatedHit } from './rule.ts';

/** Returns the option names in a nested options object, without the names of the enclosing groups. */
function optionNames(options: object): readonly string[] {
  return Object.entries(options).flatMap(([name, value]) =>
    typeof value === 'object' && value !== null
      ? optionNames(value)
      : name === 'connect'
        ? [String(value)]
        : [name],
  );
}

/** Whether an application's code mentions any of the library options that are worth trying. */
function setsRecommendedOption(folder: string, library: LibraryPlan): boolean {
  const { keywords, candidates } = adviceFor(library);
  const names = keywords ?? formOf(library).keywords ?? candidates.flatMap(optionNames);
  return listSourceFiles(folder).some((file) => {
    const opened = readText(file);
    return 'text' in opened && names.some((name) => opened.text.toLowerCase().includes(name.toLowerCase()));
  });
}

/**
 * Whether an application is configured with a Redis server's address. It is then assumed not to follow
 * failovers, whatever options it sets.
 */
function isPinned(context: LintContext, service: string): boolean {
  const servers = context.draft.redis.map(nameOf);
  return findClientEndpoints(context).some(
    (each) => each.service.name === service && each.nodes.some((name) => servers.includes(name)),
  );
}

export function findClientsWithDefaults(context: LintContext): readonly SimulatedHit[] {
  if (context.compose === null) return [];
  const { project, origins } = context.compose;
  // Loading has already reported the problems of the declared options.
  const clients = withoutProxyClients(applicationServices(project.services, origins)).filter(
    ({ name }) => !isPinned(context, name),
  );
  return distinctLibraries(librariesWithOptions(project, clients, [])).flatMap(
    ({ service: name, ...used }): readonly SimulatedHit[] => {
      const library = planOfUsed(used);
      const service = project.services.find((each) => each.name === name)!;
      if (
        !adviceFor(library).isSticky ||
        used.options !== undefined ||
        setsRecommendedOption(service.build!.context, library)
      )
        return [];
      const message = `${name} uses ${libraryLabel(library)} (assumed from its dependencies).`;
      const detail = `With its default options, it can keep waiting for minutes after the master's host goes down, long after the failover.`;
      const options = recommendedFirst(adviceFor(library))[0]!;
      const fix = `Set these options (${evidenceFor(library, options)}): ${formatLibraryOptions(library, options).join(', ')}. ${howToStateOptions(name)}`;
      const fault: FindingFault = {
        outage: 'default-client',
        group: context.groups[0],
        application: name,
        library,
      };
      return [{ at: service.build!.at, message, detail, fix, fault }];
    },
  );
}
