/** Lines of configuration files that mend something. Only a line that stands in its file as it was read is ever touched. */
import type { ConfLine } from '../../domain/deployment/confFile.ts';
import type { RedisDraft } from '../../domain/deployment/draft.ts';
import type { Edit } from './rule.ts';
import type { Watcher } from './site.ts';

export function replace(line: ConfLine, ...lines: readonly string[]): Edit {
  return { at: line.at, found: line.text, lines };
}

/** A value of a master: in its line, or in one below that which names the master. */
export function setFor({ sentinel, master }: Watcher, directive: string, value: number): readonly Edit[] {
  const line = `sentinel ${directive} ${master.name} ${value}`;
  const own = sentinel.places.get(`${directive} ${master.name}`);
  if (own !== undefined) return [replace(own, line)];
  const monitor = sentinel.places.get(master.name);
  return monitor === undefined ? [] : [replace(monitor, monitor.text, line)];
}

const FENCE = [
  ['min-replicas-to-write', '1'],
  ['min-replicas-max-lag', '3'],
] as const;

/** How old a replica's last word may be, on each server that asks for replicas. */
export function lagFor(servers: readonly RedisDraft[]): readonly Edit[] {
  const [, lag] = FENCE.map((words) => words.join(' '));
  return servers.flatMap(({ places }) => {
    const own = places.get('min-replicas-max-lag');
    if (own !== undefined) return [replace(own, lag!)];
    const asks = places.get('min-replicas-to-write');
    return asks === undefined ? [] : [replace(asks, asks.text, lag!)];
  });
}

/** The two lines on each server, in place of those that it has. */
export function fenceFor(servers: readonly RedisDraft[]): readonly Edit[] {
  return servers.flatMap(({ places }) => {
    const own = FENCE.flatMap(([name, value]) => {
      const line = places.get(name);
      return line === undefined ? [] : [replace(line, `${name} ${value}`)];
    });
    const missing = FENCE.filter(([name]) => !places.has(name)).map((words) => words.join(' '));
    const last = [...places].filter(([name]) => !FENCE.some(([fence]) => fence === name)).at(-1)?.[1];
    return last === undefined || missing.length === 0 ? own : [...own, replace(last, last.text, ...missing)];
  });
}
