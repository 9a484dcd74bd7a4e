/** Keeps passwords out of a saved scenario that refers to a deployment, without changing how it runs. */

import { sha256 } from '../../../models/acl/sha256.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { passwordReferences } from '../../domain/secrets/passwordReferences.ts';
import { replaceSecrets, secretsOf } from '../../domain/secrets/secretFields.ts';
import { standInsOf } from '../../domain/secrets/standIns.ts';
import { deploymentsOf } from '../../domain/secrets/userScripts.ts';
import { clientWithoutFreeText } from '../../domain/secrets/withoutSecrets.ts';
import { withDefaultCredentials } from '../topology/defaultCredentials.ts';

/** Leaves out a password that the client gets from its deployment again when the file is read. */
function withoutAssumedPassword(client: ClientPlan, deployment: Deployment): ClientPlan {
  const bare = { ...client, user: null, password: null };
  const { user, password } = withDefaultCredentials(bare, deployment, false);
  return user === client.user && password === client.password ? bare : client;
}

interface ReferringScenario {
  readonly scenario: Scenario;
  /** False if it uses a password that has no reference, such as one of which the deployment has only the digest. */
  readonly isExact: boolean;
}

/** Replaces the deployment's secrets in the clients and the timeline by references, and others by stand-ins. */
export function withPasswordReferences(scenario: Scenario): ReferringScenario {
  const { deployment, timeline } = scenario;
  const own = {
    clients: scenario.clients.map((client) =>
      clientWithoutFreeText(withoutAssumedPassword(client, deployment)),
    ),
    timeline,
  };
  const references = new Map(
    [...passwordReferences(deployment)].reverse().map(([reference, password]) => [password, reference]),
  );
  const deployed = new Set(secretsOf(deploymentsOf(scenario)).flatMap((secret) => [secret, sha256(secret)]));
  const others = secretsOf(own, deployment).filter((secret) => !references.has(secret));
  const replacements = new Map([...standInsOf(others), ...references]);
  return {
    scenario: { ...scenario, ...replaceSecrets(own, replacements, deployment) },
    isExact: !others.some((secret) => deployed.has(secret) || deployed.has(sha256(secret))),
  };
}
