/** Names as the page has them: what all of a deployment begin with says nothing. */
import { computed } from '@preact/signals';
import { prepared } from './theatre.ts';

function commonStart(names: readonly string[]): string {
  const [first = '', ...others] = names;
  let length = first.length;
  for (const name of others) while (!name.startsWith(first.slice(0, length))) length--;
  return /^.*[-_.]/.exec(first.slice(0, length))?.[0] ?? '';
}

/** Who is a master or a replica changes, and a name stays: one that were only such a word would mislead. */
const ROLE = /^(master|primary|slave|replica|sentinel)$/i;

const escaped = (text: string) => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** A text with such names in place of the full ones. */
export const called = computed((): ((text: string) => string) => {
  const { redis = [], sentinels = [] } = prepared.value?.scenario.deployment ?? {};
  const names = [...redis, ...sentinels].map(({ name }) => name);
  const start = names.length < 2 ? '' : commonStart(names);
  const ends = names.map((name) => name.slice(start.length));
  const rest = ends.filter((end) => !ROLE.test(end)).map(escaped);
  if (start === '' || rest.length === 0) return (text) => text;
  const whole = new RegExp(`(?<![\\w-])${escaped(start)}(?=(?:${rest.join('|')})(?![\\w-]))`, 'g');
  return (text) => text.replaceAll(whole, '');
});
