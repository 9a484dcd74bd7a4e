/**
 * Finds the Redis exporters of a Compose project that are started with a fixed Redis address (`--redis.addr`
 * or `REDIS_ADDR`).
 */

import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { readProject } from '../../../input/compose/readProject.ts';
import { serviceArgs } from '../../../input/compose/serviceArgs.ts';

const REDIS_ADDR_FLAG = /^--?redis\.addr=(.*)$/;

/** Returns a map from each hostname of an exporter to the Redis address it was started with. */
export function findComposeExporters({
  path,
  isDeployment,
  reading = {},
}: PreparedRun): ReadonlyMap<string, string> {
  if (!isDeployment) return new Map();
  const project = readProject([path, ...(reading.file ?? [])], { isTolerant: true }, []);
  const entries = (project?.services ?? []).flatMap((service) => {
    const flagValue = serviceArgs(service).flatMap((arg) => REDIS_ADDR_FLAG.exec(arg)?.[1] ?? [])[0];
    const address = flagValue ?? service.environment.get('REDIS_ADDR');
    if (address === undefined || address === '') return [];
    const { name, containerName, hostname, networks } = service;
    const names = [name, containerName, hostname, ...networks.flatMap(({ aliases }) => aliases)];
    return names.flatMap((each) => (each === null ? [] : [[each, address] as const]));
  });
  return new Map(entries);
}
