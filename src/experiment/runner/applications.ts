/**
 * Selects the client libraries to simulate: the requested ones, those that the deployment uses, or all
 * modelled ones.
 */

import { uniqBy } from 'es-toolkit';
import { LIBRARIES } from '../../../models/client/libraries/index.ts';
import {
  clientArgumentOf,
  libraryLabel,
  type NameOrigin,
  planOfUsed,
} from '../../domain/clients/libraryChoice.ts';
import { shownClientText } from '../../domain/clients/shownClient.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { parseLibrary } from '../../domain/scenario/conditionSettings.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, LibraryPlan } from '../../domain/scenario/scenario.ts';

export interface ApplicationUnderTest {
  /** The name shown in reports. */
  readonly name: string;
  /** The value of `--client` that selects it, which may hold passwords. */
  readonly text: string;
  readonly library: LibraryPlan;
  /** True if the user requested the library or the deployment uses it. */
  readonly isOwn: boolean;
  /** The Compose service that uses it. */
  readonly service?: string;
}

/** @throws InputError if the library or an option of this `--client` value is invalid. */
export function parseApplication(text: string, origin: NameOrigin): ApplicationUnderTest {
  const { library, optionsText } = parseLibrary(text, origin);
  return {
    name: `${libraryLabel(library)} ${shownClientText(optionsText)}`.trim(),
    text,
    library,
    isOwn: true,
  };
}

/** The origin of a name on the command line, for a deployment. */
export const originIn = ({ libraries = [] }: Deployment): NameOrigin => ({ used: libraries });

/** The requested libraries, or else the deployment's own, or else all modelled ones. */
export function selectApplications(
  requested: readonly ApplicationUnderTest[],
  { libraries: all = [], pinned = [] }: Deployment,
): readonly ApplicationUnderTest[] {
  if (requested.length > 0) return requested;
  const applicationOf = (library: LibraryPlan, service?: string): ApplicationUnderTest => ({
    name: libraryLabel(library) + (service === undefined ? '' : ` (${service})`),
    text: clientArgumentOf(library),
    library,
    isOwn: service !== undefined,
    ...(service !== undefined && { service }),
  });
  // Skip services that connect to one fixed server, because they do not use their library's Sentinel support.
  const libraries = all.filter((each) => !pinned.some(({ service }) => service === each.service));
  return libraries.length > 0
    ? libraries.map((used) => applicationOf(planOfUsed(used), used.service))
    : Object.keys(LIBRARIES).map((library) => applicationOf(planOfUsed({ library })));
}

/** The deployment's own libraries, unless a client of the run has one already. */
export function untestedLibrariesOf({
  scenario: { deployment, clients },
}: PreparedRun): ApplicationUnderTest[] {
  if (deployment.sentinels.length === 0 || clients.some(({ library }) => library)) return [];
  const own = selectApplications([], deployment).filter(({ isOwn }) => isOwn);
  return uniqBy(own, ({ library }) => JSON.stringify(library));
}

/** Replaces each client of the scenario with one copy per library. */
export function withClientLibraries(
  prepared: PreparedRun,
  applications: readonly ApplicationUnderTest[],
): PreparedRun {
  if (applications.length === 0) return prepared;
  const { scenario, namedFaultClients } = prepared;
  const copiesOf = (client: ClientPlan): ClientPlan[] =>
    applications.map(({ library }, index) => {
      const uniqueName = `${client.name}-${library.like.replace('@', '-')}-${index + 1}`;
      return { ...client, name: applications.length === 1 ? client.name : uniqueName, library };
    });
  return {
    ...prepared,
    ...(namedFaultClients && { namedFaultClients: namedFaultClients.flatMap(copiesOf) }),
    scenario: { ...scenario, clients: scenario.clients.flatMap(copiesOf) },
  };
}
