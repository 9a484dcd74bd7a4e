/** Changes the version of all servers and Sentinels of a deployment, as an upgrade with the same files would. */

import { defaultRedisConfig, type RedisConfig } from '../../../../models/redis/config/config.ts';
import { allDirectives, setDirective } from '../../../../models/redis/config/directives.ts';
import { memoize } from '../../../util/memoize.ts';
import type { Deployment, RedisNode } from '../deployment.ts';
import type { DeploymentDraft } from '../deploymentDraft.ts';
import {
  EXPECTED_SERVER,
  formatVersion,
  parseServerName,
  type ServerVersion,
  SIMULATED_VERSION,
} from '../versions/serverVersion.ts';
import { introducedIn, supportsName } from '../versions/versionSupport.ts';
import { applyVersionDefaults, serverHas } from '../versions/versions.ts';
import { type ChangeResult, refuseChange } from './changeResult.ts';

/** The name of the setting in `--change` and `--vary`. */
export const SERVER = 'server';

function directivesOf(config: RedisConfig): ReadonlyMap<string, string> {
  return new Map(allDirectives(config).map(([name, words]) => [name, words.join(' ')]));
}

const defaultsOf = memoize((server: ServerVersion): ReadonlyMap<string, string> => {
  const config = defaultRedisConfig();
  applyVersionDefaults(config, server);
  return directivesOf(config);
});

/** The directives that a node's files set, as far as they are known. */
function explicitDirectives(
  { config, server = SIMULATED_VERSION }: RedisNode,
  lines?: ReadonlyMap<string, unknown>,
): readonly string[] {
  const defaults = defaultsOf(server);
  const values = new Map([...Object.entries(config.unmodelled), ...directivesOf(config)]);
  return [...values.keys()].filter((name) => lines?.has(name) || values.get(name) !== defaults.get(name));
}

function withVersion(
  node: RedisNode,
  lines: ReadonlyMap<string, unknown> | undefined,
  server: ServerVersion,
): RedisNode {
  const config = { ...node.config, unmodelled: { ...node.config.unmodelled } };
  const [before, explicit] = [defaultsOf(node.server ?? SIMULATED_VERSION), explicitDirectives(node, lines)];
  for (const [name, value] of defaultsOf(server))
    if (value !== before.get(name) && !explicit.includes(name)) setDirective(config, name, [value]);
  if (explicit.includes('bind') && !serverHas(server, 'protectedModeDespiteBind'))
    config.protectedMode = false;
  return { ...node, config, server };
}

/** Refuses a directive that is newer than Redis 7.0, or Valkey's own, on a server that does not have it. */
export function refuseUnknownDirective(server: ServerVersion | undefined, name: string): ChangeResult | null {
  const isUnknown = [undefined, server].every((each) => supportsName(each, 'redis.conf', name) === false);
  if (!isUnknown) return null;
  const subject = server === undefined ? 'Redis 7.0' : formatVersion(server);
  return refuseChange(`${subject} has no directive ${name}`, `${introducedIn('redis.conf', name)} or later`);
}

export function withServer(deployment: Deployment, text: string): ChangeResult {
  const server = parseServerName(text);
  if (server === null) return refuseChange('invalid server version', EXPECTED_SERVER);
  for (const name of deployment.redis.flatMap((node) => explicitDirectives(node, node.lines))) {
    const refusal = refuseUnknownDirective(server, name);
    if (refusal !== null) return refusal;
  }
  return {
    deployment: {
      ...deployment,
      redis: deployment.redis.map((node) => withVersion(node, node.lines, server)),
      sentinels: deployment.sentinels.map((node) => ({ ...node, server })),
    },
  };
}

type Changes = readonly { readonly name: string; readonly value: string }[];

/** Whether the deployment differs from its files. A version is in no config file, so an edit of those still applies. */
export const hasChangedSettings = ({ change = [] }: { readonly change?: Changes }): boolean =>
  change.some(({ name }) => name !== SERVER);

export const changedServerOf = (changes: Changes = []): ServerVersion | null =>
  parseServerName(changes.findLast(({ name }) => name === SERVER)?.value ?? '');

/**
 * Applies a changed version before a deployment is validated, so that warnings and notes are about that
 * version. An invalid one is left to {@link withServer} to report.
 */
export function draftWithServer(draft: DeploymentDraft, changes: Changes = []): DeploymentDraft {
  const server = changedServerOf(changes);
  if (server === null) return draft;
  return {
    ...draft,
    redis: draft.redis.map((each) => ({ ...each, node: withVersion(each.node, each.places, server) })),
    sentinels: draft.sentinels.map((each) => ({ ...each, node: { ...each.node, server } })),
  };
}
