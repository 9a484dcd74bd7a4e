/** Shortens node names for display by removing the prefix that all nodes of the deployment share. */

import { computed } from '@preact/signals';
import { escapeRegExp } from 'es-toolkit';
import { prepared } from './store.ts';

function commonPrefix(names: readonly string[]): string {
  const [first = '', ...others] = names;
  let length = first.length;
  for (const name of others) while (!name.startsWith(first.slice(0, length))) length--;
  const prefix = /^.*[-_.]/.exec(first.slice(0, length))?.[0] ?? '';
  // A pod keeps the word before its ordinal.
  return names.some((name) => /^\d/.test(name.slice(prefix.length)))
    ? prefix.replace(/[^-_.]*.$/, '')
    : prefix;
}

/** A name is not shortened to a bare role, which would mislead once roles change in a failover. */
const ROLE = /^(master|primary|slave|replica|sentinel)$/i;

/** A function that replaces the full node names in a text with the short ones. */
export const shortenNames = computed((): ((text: string) => string) => {
  const { redis = [], sentinels = [] } = prepared.value?.scenario.deployment ?? {};
  const names = [...redis, ...sentinels].map(({ name }) => name);
  const prefix = names.length < 2 ? '' : commonPrefix(names);
  const suffixes = names.map((name) => name.slice(prefix.length));
  const shortNames = suffixes.filter((suffix) => !ROLE.test(suffix)).map(escapeRegExp);
  if (prefix === '' || shortNames.length === 0) return (text) => text;
  const prefixPattern = new RegExp(
    `(?<![\\w-])${escapeRegExp(prefix)}(?=(?:${shortNames.join('|')})(?![\\w-]))`,
    'g',
  );
  return (text) => text.replaceAll(prefixPattern, '');
});
