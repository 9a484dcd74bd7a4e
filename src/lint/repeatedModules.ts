/** Finds the servers that would load a module twice. */

import { findRepeatedModule, modulesOf } from '../../models/redis/config/modules.ts';
import type { RedisDraft } from '../domain/deployment/deploymentDraft.ts';
import { moduleSpecOf } from '../domain/deployment/versions/addedModules.ts';
import type { LintContext } from './lintContext.ts';

/** When the server's file has a module of its command line. Null if it never does. */
export function whenModuleRepeats(
  { compose }: LintContext,
  { node }: RedisDraft,
): 'now' | 'after-rewrite' | null {
  const { config, addedModules = [] } = moduleSpecOf(node, false);
  if (addedModules.length === 0) return null;
  if (findRepeatedModule([...modulesOf(config), ...addedModules]) !== undefined) return 'now';
  return node.configFile === 'writable' && compose?.origins.get(node.name)?.keepsModules !== false
    ? 'after-rewrite'
    : null;
}
