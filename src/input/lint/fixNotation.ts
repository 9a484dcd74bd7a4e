/**
 * Phrases a fix in the notation that the deployment uses: a config line, an image's environment variable or a
 * Helm value.
 */

import { bitnamiVariableFor } from '../../containers/bitnami/directiveVariables.ts';
import type { RedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import { chartValueFor } from '../helm/chartConfig.ts';
import { type LintContext, type MonitorSet, nameOf } from './lintContext.ts';

/** Phrases a fix that sets an option on all Sentinels of a master. */
export function sentinelOptionFix(
  context: LintContext,
  { name, monitors }: MonitorSet,
  directive: string,
  value: number,
): string {
  const line = `sentinel ${directive} ${name} ${value}`;
  if (context.draft.chart !== undefined) return `Set ${chartValueFor(line)}: ${value}.`;
  const image = context.compose?.origins.get(nameOf(monitors[0].sentinel))?.image;
  const variable = image?.vendor === 'bitnami' ? bitnamiVariableFor(line, image.server!.product) : null;
  return `Set ${variable === null ? line : `${variable}=${value}`} on every Sentinel.`;
}

/** Phrases a fix that adds a redis.conf line to one server. */
export function fixOnNode(line: string, server: RedisDraft, context: LintContext): string {
  const image = context.compose?.origins.get(nameOf(server))?.image;
  const variable = image?.vendor === 'bitnami' ? bitnamiVariableFor(line, image.server!.product) : null;
  const [, value] = line.split(' ');
  return `Set ${variable === null ? line : `${variable}=${value}`} on ${nameOf(server)}.`;
}

/** Phrases a fix that adds redis.conf lines to all servers. */
export function fixOnAllNodes(lines: readonly string[], server: RedisDraft, context: LintContext): string {
  if (context.draft.chart !== undefined) return `Add ${lines.join(' and ')} under replica.configuration.`;
  const image = context.compose?.origins.get(nameOf(server))?.image;
  if (image?.vendor !== 'bitnami') return `Set ${lines.join(' and ')} on every server.`;
  const flags = lines.map((line) => `--${line}`).join(' ');
  return `Set ${image.server!.product.toUpperCase()}_EXTRA_FLAGS="${flags}" on every server.`;
}
