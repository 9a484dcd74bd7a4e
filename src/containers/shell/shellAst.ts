/**
 * Types for the in-memory shell's syntax tree, used by the plugins that transform scripts before they run.
 */
import type { Bash } from 'just-bash/browser';

export type Plugin = Parameters<Bash['registerTransformPlugin']>[0];
export type Script = Parameters<Plugin['transform']>[0]['ast'];
export type AstNode = Readonly<Record<string, unknown>>;

export function isAstNode(value: unknown): value is AstNode {
  return typeof value === 'object' && value !== null;
}
