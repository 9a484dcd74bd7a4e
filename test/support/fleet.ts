import { writeFiles } from './inputFiles.ts';

/** Config files for groups of three servers, and three Sentinels that monitor them all. `added` maps a node to a line. */
export function writeFleet(masters: number, added: Record<string, string> = {}): string {
  const groups = Array.from({ length: masters }, (_, index) => index + 1);
  const monitors = groups.map(
    (m) =>
      `sentinel monitor m${m} 10.7.${m}.1 6379 2\nsentinel down-after-milliseconds m${m} 5000\nsentinel failover-timeout m${m} 20000`,
  );
  const nodes = [1, 2, 3].flatMap((n) => [
    [`sentinel-${n}`, `bind 10.7.0.${n}`, ...monitors],
    ...groups.map((m) => [
      `redis-${m}-${n}`,
      `bind 10.7.${m}.${n}\nprotected-mode no\nappendonly yes`,
      n === 1 ? '' : `replicaof 10.7.${m}.1 6379`,
    ]),
  ]);
  return writeFiles(
    Object.fromEntries(
      nodes.map(([name, ...lines]) => [`${name}.conf`, [...lines, added[name] ?? '', ''].join('\n')]),
    ),
  );
}
