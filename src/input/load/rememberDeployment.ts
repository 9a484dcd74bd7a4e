/** Tells the escapers the passwords of a deployment, wherever in its files and scripts they came from. */

import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import { settingTextsOf } from '../../domain/secrets/publicWords.ts';
import { newCommandNamesIn } from '../../domain/secrets/renamedCommands.ts';
import { secretsOf } from '../../domain/secrets/withoutSecrets.ts';
import { rememberNames, rememberPasswords } from '../../util/text/knownPasswords.ts';

export function rememberDeployment(name: string, { file, redis, sentinels, aliases }: DeploymentDraft): void {
  const nodes = [...redis, ...sentinels].map(({ node }) => node);
  rememberNames([name, file, ...aliases.keys(), ...new Set(settingTextsOf(nodes))]);
  rememberPasswords(secretsOf(nodes.map(({ config }) => config)));
  rememberPasswords(
    newCommandNamesIn(nodes).flatMap((each) => [each, each.toUpperCase(), each.toLowerCase()]),
  );
}
