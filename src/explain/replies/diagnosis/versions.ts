/** What the version of a node rules out, and what it calls its settings. */
import { compare, validate } from 'compare-versions';
import type { Fact, Facts } from './fact.ts';
import { factsIf } from './sentinelFacts.ts';

export function versionFacts(subject: Omit<Fact, 'kind' | 'text'>, version: string | undefined): Fact[] {
  if (version === undefined || !validate(version)) return [];
  const text = `has version ${version}`;
  return factsIf(subject, [
    [compare(version, '7', '>='), 'since-redis-7', text],
    [compare(version, '6', '<'), 'before-redis-6', text],
    [compare(version, '5', '<'), 'before-redis-5', text],
    [compare(version, '3.2', '<'), 'before-redis-3.2', text],
  ]);
}

/** Redis 5 introduced the names with "replica". Later versions still accept the old ones. */
export function inTermsOfVersion(fix: string, { facts }: Facts): string {
  if (!facts.some(({ kind }) => kind === 'before-redis-5')) return fix;
  return fix
    .replaceAll('REPLICAOF', 'SLAVEOF')
    .replaceAll(
      /(?<!\+)replica(?=of\b|-priority|-announce-|s-to-write|s-max-lag)|(?<=buffer-limit )replica/g,
      'slave',
    );
}
