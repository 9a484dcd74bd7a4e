/** The deployment as it is played: without what does not start, and forgetful where restarts are. */
import type { Deployment, RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import { fileOf, keptBy } from '../../input/lint/rewriting.ts';
import { type LintContext, nameOf } from '../../input/lint/site.ts';
import { refusedIn } from '../../input/lint/starting.ts';
import type { Group } from '../../simulation/run/groups.ts';

/** What a start script writes anew is lost by a restart, as in a file that cannot be written. */
function withLoss<Draft extends RedisDraft | SentinelDraft>(site: LintContext, draft: Draft): Draft['node'] {
  const { node } = draft;
  const { loss } = keptBy(site, draft);
  const isLost = node.configFile === 'writable' && loss !== null;
  return isLost ? { ...node, configFile: 'not-replaceable' } : node;
}

/** Sentinels with one file have the id that the first of them wrote there. */
function withId(node: SentinelNode, file: string, files: readonly string[]): SentinelNode {
  const place = files.indexOf(file);
  const isShared = file !== '' && files.lastIndexOf(file) !== place && node.config.myId === '';
  const myId = (place + 1).toString(16).padStart(40, '0');
  return isShared ? { ...node, config: { ...node.config, myId } } : node;
}

/** Of `masters` the others know, and go on looking for them. */
export function without(
  deployment: Deployment,
  names: readonly string[],
  masters: readonly string[],
): Deployment {
  if (names.length === 0) return deployment;
  const lost = masters.filter((name) => names.includes(name));
  const isThere = ({ name }: RedisNode | SentinelNode) => !names.includes(name) || lost.includes(name);
  return {
    ...deployment,
    redis: deployment.redis.filter(isThere).map((node) => deaf(node, lost)),
    sentinels: deployment.sentinels.filter(isThere),
  };
}

/** Null: nobody knows what would run. */
export function deploymentOf(site: LintContext): Deployment | null {
  const { draft, boxes, compose } = site;
  const refused = refusedIn(site);
  if (refused === null) return null;
  const files = draft.sentinels.map((each) => fileOf(site, each));
  const whole: Deployment = {
    name: 'check',
    redis: draft.redis.map((each) => withLoss(site, each) as RedisNode),
    sentinels: draft.sentinels.map((each, place) =>
      withId(withLoss(site, each) as SentinelNode, files[place]!, files),
    ),
    boxes,
    aliases: draft.aliases,
    addresses: draft.addresses,
    containers: compose !== null,
    wiring: draft.wiring,
    notes: [],
  };
  const masters = site.groups.map(({ master }) => nameOf(master)).filter((name) => refused.includes(name));
  const rest = without(whole, refused, masters);
  // Without Sentinels applications ask the master, wherever it is.
  const isAsked = rest.redis.length > 0 && (masters.length === 0 || rest.sentinels.length > 0);
  return isAsked ? rest : null;
}

/** A master that does not start is where nobody asks. */
function deaf(node: RedisNode, names: readonly string[]): RedisNode {
  return names.includes(node.name) ? { ...node, config: { ...node.config, port: 1 } } : node;
}

/** Of these, one that Sentinels may choose, or the master. */
export function heirIn(
  { redis }: Deployment,
  { master, servers, sentinels }: Group,
  wanted: readonly string[],
): string | undefined {
  if (wanted.includes(master)) return master;
  const fit = redis.filter(
    ({ name, config }) => name !== master && servers.includes(name) && config.replicaPriority > 0,
  );
  const least = Math.min(...fit.map(({ config }) => config.replicaPriority));
  return sentinels.length === 0
    ? undefined
    : fit.find(({ name, config }) => wanted.includes(name) && config.replicaPriority === least)?.name;
}

/** Among equals it is luck who is chosen. */
export function withHeir(
  deployment: Deployment,
  { master, heir }: { readonly master: string; readonly heir: string },
): Deployment {
  if (heir === master) return deployment;
  const behind = (node: RedisNode): RedisNode => ({
    ...node,
    config: { ...node.config, replicaPriority: node.config.replicaPriority + 1 },
  });
  const isOther = ({ name, config }: RedisNode) => name !== heir && config.replicaPriority > 0;
  return { ...deployment, redis: deployment.redis.map((node) => (isOther(node) ? behind(node) : node)) };
}
