/** Tells the escapers the passwords of a deployment, wherever in its files and scripts they came from. */

import { rememberNames, rememberPasswords } from '../../util/text/knownPasswords.ts';
import type { DeploymentDraft } from '../deployment/deploymentDraft.ts';
import { settingTextsOf } from './publicWords.ts';
import { newCommandNamesIn } from './renamedCommands.ts';
import { secretsOf } from './withoutSecrets.ts';

export function rememberDeployment(name: string, { file, redis, sentinels, aliases }: DeploymentDraft): void {
  const nodes = [...redis, ...sentinels].map(({ node }) => node);
  rememberNames([name, file, ...aliases.keys(), ...new Set(settingTextsOf(nodes))]);
  rememberPasswords(secretsOf(nodes.map(({ config }) => config)));
  rememberPasswords(
    newCommandNamesIn(nodes).flatMap((each) => [each, each.toUpperCase(), each.toLowerCase()]),
  );
}
