/**
 * Everything that is stored to be simulated again passes through here: saved scenarios, run results, lab pages and
 * links, and study jobs. It keeps what was parsed. Each distinct secret gets its own stand-in, so that authentication
 * succeeds and fails exactly as before.
 */

import type { LibraryPlan } from '../clients/libraryPlan.ts';
import type { Deployment, UsedLibrary } from '../deployment/deployment.ts';
import type { PreparedRun } from '../scenario/preparedRun.ts';
import type { ClientPlan, Scenario } from '../scenario/scenario.ts';
import { optionsWithoutFreeText, serverWithoutFreeText, usersWithoutFreeText } from './freeText.ts';
import { replaceSecrets, secretsOf } from './secretFields.ts';
import { standInsOf } from './standIns.ts';
import { storedOptions } from './storedOptions.ts';
import { deploymentsOf, hasUserScripts, shippedPasswordsOf, withoutScripts } from './userScripts.ts';

type StoredRun = Pick<PreparedRun, 'scenario' | 'reading' | 'namedFaultClients'>;

function storedLibrary(library: LibraryPlan): LibraryPlan {
  return { ...library, options: optionsWithoutFreeText(library.like, library.options) };
}

function storedUse(used: UsedLibrary): UsedLibrary {
  if (used.options === undefined) return used;
  const like = used.version === undefined ? used.library : `${used.library}@${used.version}`;
  return { ...used, options: optionsWithoutFreeText(like, used.options) };
}

export function clientWithoutFreeText(client: ClientPlan): ClientPlan {
  return client.library === undefined ? client : { ...client, library: storedLibrary(client.library) };
}

/** It still has its passwords. */
function parsedPartOf(deployment: Deployment): Deployment {
  const { redis, sentinels, libraries, conditions, source } = deployment;
  return {
    ...(hasUserScripts(deployment) ? withoutScripts(deployment) : deployment),
    redis: redis.map(serverWithoutFreeText),
    sentinels: sentinels.map((node) => ({
      ...node,
      config: { ...node.config, users: usersWithoutFreeText(node.config.users) },
    })),
    ...(libraries && { libraries: libraries.map(storedUse) }),
    ...(conditions?.library && { conditions: { ...conditions, library: storedLibrary(conditions.library) } }),
    ...(source && { source: { ...source, reading: storedOptions(source.reading, deployment) } }),
    notes: [],
  };
}

/** For a run, and whatever else must get the same stand-ins, such as further actions. */
export function withoutSecrets<Value extends StoredRun>(value: Value): Value {
  const { reading, namedFaultClients } = value;
  const { deployment, next, clients } = value.scenario;
  const scenario: Scenario = {
    ...value.scenario,
    deployment: parsedPartOf(deployment),
    ...(next && { next: { ...next, deployment: parsedPartOf(next.deployment) } }),
    clients: clients.map(clientWithoutFreeText),
  };
  const parsed: Value = {
    ...value,
    scenario,
    ...(reading && { reading: storedOptions(reading, deployment) }),
    ...(namedFaultClients && { namedFaultClients: namedFaultClients.map(clientWithoutFreeText) }),
  };
  const shipped = new Set(deploymentsOf(scenario).flatMap(shippedPasswordsOf));
  return replaceSecrets(parsed, standInsOf(secretsOf(parsed).filter((each) => !shipped.has(each))));
}
