/** Reads the `healthcheck:` section of a service and the `depends_on` conditions. */

import {
  type HealthCheckSettings,
  healthCheckCommand,
} from '../../../platforms/containers/images/healthCheck.ts';
import { parseGoDurationMs } from '../../../util/parsing/goDuration.ts';
import { child, entriesOf, itemsOf, type YamlMapping } from '../../../util/parsing/yamlTree.ts';
import { isTrue, textOf } from './yamlNodes.ts';

const DURATIONS = {
  intervalMs: 'interval',
  timeoutMs: 'timeout',
  startPeriodMs: 'start_period',
  startIntervalMs: 'start_interval',
} as const;

export function readHealthCheck(service: YamlMapping): HealthCheckSettings {
  const check = child(service, 'healthcheck');
  if (isTrue(child(check, 'disable'))) return { words: [] };
  const test = child(check, 'test');
  const words = test?.kind === 'list' ? itemsOf(test).map(textOf) : ['CMD-SHELL', textOf(test)];
  const retries = Number(textOf(child(check, 'retries')));
  const durations = Object.entries(DURATIONS).map(([name, key]) => [
    name,
    parseGoDurationMs(textOf(child(check, key))) ?? 0,
  ]);
  return {
    ...(test === undefined ? {} : { words: healthCheckCommand(words) }),
    ...(Number.isInteger(retries) ? { retries } : {}),
    ...Object.fromEntries(durations),
  };
}

/** The dependencies that must meet `condition` before this service starts. */
export function dependenciesWithCondition(
  service: YamlMapping,
  condition: 'service_healthy' | 'service_completed_successfully',
): readonly string[] {
  return entriesOf(child(service, 'depends_on'))
    .filter(([, { value }]) => textOf(child(value, 'condition')) === condition)
    .map(([name]) => name);
}

export function healthyDependencies(service: YamlMapping): readonly string[] {
  return dependenciesWithCondition(service, 'service_healthy');
}

/** The only dependencies that `docker compose restart` follows. */
export function restartDependencies(service: YamlMapping): readonly string[] {
  return entriesOf(child(service, 'depends_on')).flatMap(([name, { value }]) =>
    isTrue(child(value, 'restart')) ? name : [],
  );
}
