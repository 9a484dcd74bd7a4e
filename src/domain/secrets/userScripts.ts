/** The commands, variables and files of containers are the user's own text, so they are stored only on request. */

import { uniq } from 'es-toolkit';
import { formatList } from '../../util/text/format.ts';
import type { Deployment, OmittedScripts } from '../deployment/deployment.ts';
import type { ContainerDefinition } from '../deployment/platforms/containerSetup.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { isSecretName } from '../shown/redactCommands.ts';

const MAX_NAMED_FILES = 3;

export function deploymentsOf({ deployment, next }: Scenario): Deployment[] {
  return next === undefined ? [deployment] : [deployment, next.deployment];
}

export function hasUserScripts({ containerSetup }: Deployment): boolean {
  return containerSetup !== undefined && !containerSetup.isShipped;
}

/** The scripts of a built-in example log in with the passwords in its variables, which are public. */
export function shippedPasswordsOf({ containerSetup }: Deployment): string[] {
  if (!containerSetup?.isShipped) return [];
  const variables = containerSetup.containers.flatMap(({ environment }) => Object.entries(environment));
  return variables.filter(([name]) => isSecretName(name)).map(([, value]) => value);
}

/** Whether the script has ended by time zero, and left the server alone in its container. */
function hasEnded({ firstStart }: ContainerDefinition): boolean {
  return firstStart?.calls.every(({ isAlone }) => isAlone) === true;
}

export function withoutScripts({ containerSetup, kubernetes, ...deployment }: Deployment): Deployment {
  const { containers } = containerSetup!;
  // The probes of pods run all the time.
  const runsWithout = kubernetes === undefined && containers.every(hasEnded);
  const omittedScripts: OmittedScripts = {
    files: uniq(containers.map(({ at }) => at.file)),
    nodes: runsWithout ? containers.flatMap(({ nodes }) => nodes) : null,
  };
  return { ...deployment, omittedScripts };
}

/** Such as "the scripts of compose.yaml". */
export function scriptsText({ files }: OmittedScripts): string {
  const others = files.length > MAX_NAMED_FILES ? ['other files'] : [];
  return `the scripts of ${formatList([...files.slice(0, MAX_NAMED_FILES), ...others])}`;
}
