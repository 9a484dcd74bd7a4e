/** Keeps passwords out of a saved scenario that refers to a deployment, without changing how it runs. */

import { sha256 } from '../../../models/acl/sha256.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { passwordReferences } from '../../domain/secrets/passwordReferences.ts';
import { newCommandNamesIn } from '../../domain/secrets/renamedCommands.ts';
import { standInsOf } from '../../domain/secrets/standIns.ts';
import { replaceSecrets, secretsOf } from '../../domain/secrets/withoutSecrets.ts';
import { withDefaultCredentials } from '../topology/defaultCredentials.ts';

/** Leaves out a password that the client gets from its deployment again when the file is read. */
function withoutAssumedPassword(client: ClientPlan, deployment: Deployment): ClientPlan {
  const bare = { ...client, user: null, password: null };
  const { user, password } = withDefaultCredentials(bare, deployment, false);
  return user === client.user && password === client.password ? bare : client;
}

/**
 * Replaces the deployment's passwords in the clients and the timeline by references, and other passwords by
 * placeholders. Null if they use a password of the deployment that has no reference, such as one of which the
 * deployment has only the digest, or the new name of a command.
 */
export function withPasswordReferences(scenario: Scenario): Scenario | null {
  const { deployment, timeline } = scenario;
  const own = {
    clients: scenario.clients.map((client) => withoutAssumedPassword(client, deployment)),
    timeline,
  };
  const commands = JSON.stringify(timeline).toLowerCase();
  if (newCommandNamesIn(deployment).some((name) => commands.includes(name.toLowerCase()))) return null;
  const references = new Map(
    [...passwordReferences(deployment)].reverse().map(([reference, password]) => [password, reference]),
  );
  const deployed = new Set(secretsOf(deployment).flatMap((secret) => [secret, sha256(secret)]));
  const used = secretsOf(own, deployment);
  const others = used.filter((secret) => !references.has(secret));
  if (others.some((secret) => deployed.has(secret) || deployed.has(sha256(secret)))) return null;
  const replacements = new Map([...standInsOf(others).replacements, ...references]);
  return { ...scenario, ...replaceSecrets(own, replacements, deployment) };
}
