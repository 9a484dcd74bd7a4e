/** Finds the settings of a CONFIG SET whose effect the simulation lacks. */

import { cloneRedisConfig } from '../../../../models/redis/config/config.ts';
import { getDirectives, setDirective } from '../../../../models/redis/config/directives.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';
import { SERVER_DIRECTIVE_COVERAGE } from '../../deployment/config/directiveCoverage.ts';
import { uncheckedDirectivesOf } from '../../deployment/config/uncheckedDirectives.ts';
import type { Deployment } from '../../deployment/deployment.ts';

/** A simulated server opens its ports only when it starts. */
const LISTENER_DIRECTIVE = /^(?:port|bind|tls-(?:port|replication|auth-clients))$/;

/** Those that would not be checked in a file either, and changes of a listener. */
export function uncheckedSettingsOf(pairs: readonly string[], deployment: Deployment): string[] {
  const names = pairs.filter((_, index) => index % 2 === 0).map((name) => name.toLowerCase());
  const redis = deployment.redis.map(({ lines: _, ...node }) => {
    const config = cloneRedisConfig(node.config);
    for (const [index, name] of names.entries()) setDirective(config, name, [pairs[2 * index + 1]!]);
    return { ...node, config };
  });
  const unchecked = uncheckedDirectivesOf({ ...deployment, redis }).map(({ notChecked }) => notChecked);
  const isChanged = (name: string): boolean =>
    redis.some(
      ({ config }, index) =>
        `${getDirectives(config, name)}` !== `${getDirectives(deployment.redis[index]!.config, name)}`,
    );
  // A value that the run has not recorded may be a risky one.
  const mayBeRisky = (name: string, index: number): boolean =>
    pairs[2 * index + 1] === OMITTED && SERVER_DIRECTIVE_COVERAGE.get(name)?.class === 'not-checked';
  return names.filter(
    (name, index) =>
      mayBeRisky(name, index) ||
      unchecked.includes(name) ||
      (LISTENER_DIRECTIVE.test(name) && isChanged(name)),
  );
}
