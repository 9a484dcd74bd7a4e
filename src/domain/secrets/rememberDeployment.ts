/** Tells the printers the names and passwords of a deployment, wherever in its files and scripts they came from. */

import { rememberNames, rememberPasswords } from '../../util/text/knownPasswords.ts';
import type { DeploymentDraft } from '../deployment/deploymentDraft.ts';
import { isShellScript, textsOf } from './containerTexts.ts';
import { settingTextsOf } from './publicWords.ts';
import { newCommandNamesIn } from './renamedCommands.ts';
import { rememberScript } from './scriptPasswords.ts';
import { secretsOf } from './withoutSecrets.ts';

export function rememberDeployment(name: string, draft: DeploymentDraft): void {
  const { file, redis, sentinels, aliases, containerSetup } = draft;
  const nodes = [...redis, ...sentinels].map(({ node }) => node);
  rememberNames([name, file, ...aliases.keys(), ...new Set(settingTextsOf(nodes))]);
  // The scripts of probes and hooks have not run yet.
  for (const { text } of textsOf(containerSetup).filter(isShellScript)) rememberScript(text);
  rememberPasswords(secretsOf(nodes.map(({ config }) => config)));
  rememberPasswords(
    newCommandNamesIn(nodes).flatMap((each) => [each, each.toUpperCase(), each.toLowerCase()]),
  );
}
