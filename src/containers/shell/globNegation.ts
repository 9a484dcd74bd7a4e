/**
 * A shell plugin that rewrites `[!a-z]` to `[^a-z]` in globs, because the in-memory shell treats the `!` as a
 * literal character.
 */
import { isAstNode, type Plugin, type Script } from './shellAst.ts';

function fixNegations(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(fixNegations);
  if (!isAstNode(value)) return value;
  if (value.type === 'Glob') return { ...value, pattern: String(value.pattern).replaceAll('[!', '[^') };
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, fixNegations(part)]));
}

export const globNegationPlugin: Plugin = {
  name: 'patterns',
  transform: ({ ast }) => ({ ast: fixNegations(ast) as Script }),
};
