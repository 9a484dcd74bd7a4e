/** Exporters that stand in a compose project beside Redis, each for one node: whom they ask. */

import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { ownWords } from '../../../input/compose/ownWords.ts';
import { readProject } from '../../../input/compose/readProject.ts';

const WORD = /^--?redis\.addr=(.*)$/;

/** Host name of an exporter → the address that it was started with. */
export function exportersIn({ path, isDeployment, reading = {} }: PreparedRun): ReadonlyMap<string, string> {
  if (!isDeployment) return new Map();
  const project = readProject([path, ...(reading.file ?? [])], { isTolerant: true }, []);
  const found = (project?.services ?? []).flatMap((service) => {
    const said = ownWords(service).flatMap((word) => WORD.exec(word)?.[1] ?? [])[0];
    const address = said ?? service.environment.get('REDIS_ADDR');
    if (address === undefined || address === '') return [];
    const { name, containerName, hostname, networks } = service;
    const names = [name, containerName, hostname, ...networks.flatMap(({ aliases }) => aliases)];
    return names.flatMap((each) => (each === null ? [] : [[each, address] as const]));
  });
  return new Map(found);
}
