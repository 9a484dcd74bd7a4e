/** A deployment carries the secrets that were found in its input, so that saving it needs no state of the process. */
import { stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';
import { knownPasswords, knownPasswordsIn } from '../../util/text/knownPasswords.ts';
import { hasKnownTokens, knownTokenPrefixesIn } from '../../util/text/randomTokens.ts';
import type { Deployment } from '../deployment/deployment.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { secretsOf } from './withoutSecrets.ts';

/** Call it at the end of a load within `withIsolatedSecrets`. `input` is all that was loaded with the deployment. */
export function withValuesToMask(deployment: Deployment, input: unknown = deployment): Deployment {
  if (knownPasswords().length === 0 && !hasKnownTokens()) return deployment;
  const text = stringifyWithMaps(input);
  const settings = new Set(secretsOf(input));
  const passwords = knownPasswordsIn(text).filter((each) => !settings.has(each));
  const tokenPrefixes = knownTokenPrefixesIn(text);
  if (passwords.length + tokenPrefixes.length === 0) return deployment;
  return { ...deployment, valuesToMask: { passwords, tokenPrefixes } };
}

export function scenarioWithValuesToMask(scenario: Scenario): Scenario {
  const deployment = withValuesToMask(scenario.deployment, scenario);
  return deployment === scenario.deployment ? scenario : { ...scenario, deployment };
}
