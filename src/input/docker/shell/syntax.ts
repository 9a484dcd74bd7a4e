/**
 * Types for the in-memory shell's syntax tree, used by the plugins that transform scripts before they run.
 */
import type { Bash } from 'just-bash/browser';

export type Plugin = Parameters<Bash['registerTransformPlugin']>[0];
export type Script = Parameters<Plugin['transform']>[0]['ast'];
export type Node = Readonly<Record<string, unknown>>;

export function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null;
}
