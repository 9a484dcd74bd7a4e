/** The in-memory shell takes the `!` of `[!a-z]` for one of the characters; `[^a-z]` it understands. */
import { isNode, type Plugin, type Script } from './syntax.ts';

function mended(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(mended);
  if (!isNode(value)) return value;
  if (value.type === 'Glob') return { ...value, pattern: String(value.pattern).replaceAll('[!', '[^') };
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, mended(part)]));
}

export const mendPatterns: Plugin = {
  name: 'patterns',
  transform: ({ ast }) => ({ ast: mended(ast) as Script }),
};
