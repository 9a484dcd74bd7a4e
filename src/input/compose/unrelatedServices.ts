/** Tells services apart that have nothing to do with the monitored groups, even if their servers do not start. */
import { join } from 'node:path';
import { type DeploymentDraft, findRedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import { listFolder, pathKind, readText } from '../../util/parsing/readFiles.ts';
import type { ComposeService } from './composeProject.ts';
import { referencedHosts } from './referencedHosts.ts';
import { looksLikeSentinel, ROLE_WORD } from './serverHeuristics.ts';
import { serviceArgs } from './serviceArgs.ts';
import type { ServiceInstance } from './serviceInstances.ts';

const FILES_MAX = 30;
const SETUP_FILE = /\.(?:conf|sh|te?mpl\w*|tpl)$|dockerfile/i;

/** The command and variables of a service, and the config files and scripts that it mounts or builds from. */
function setupTextOf(service: ComposeService): string {
  const { mounts, build, environment } = service;
  const files = [
    ...mounts.flatMap(({ source }) => source ?? []),
    ...(build === null ? [] : [build.context]),
  ].flatMap((path) =>
    pathKind(path) === 'folder'
      ? listFolder(path).flatMap((name) => (SETUP_FILE.test(name) ? join(path, name) : []))
      : path,
  );
  const texts = files.slice(0, FILES_MAX).flatMap((file) => {
    const opened = readText(file);
    return 'text' in opened ? opened.text.replace(/^\s*#.*/gm, '') : [];
  });
  const inline = mounts.flatMap(({ content }) => content ?? []);
  return [...serviceArgs(service), ...environment.values(), ...inline, ...texts].join('\n');
}

export function hostnamesOf({ names, addresses }: ServiceInstance): readonly string[] {
  return [...names, ...[...addresses.values()].map(({ address }) => address)];
}

/** The name without its number: `redis-2` is probably a peer of `redis-1`. */
const stemOf = ({ name }: ComposeService) => name.replace(/[-_]?\d+$|[-_][a-z]$/, '');

/**
 * Returns a test for services that take no part in a failover. It is cautious: while a monitored master or its
 * replicas are missing, any service may be the one.
 * @param members the containers of the Sentinels and of the monitored servers.
 */
export function unrelatedServiceTest(
  draft: DeploymentDraft,
  monitored: ReadonlySet<string>,
  members: readonly ServiceInstance[],
  instances: readonly ServiceInstance[],
): (service: ComposeService) => boolean {
  const monitors = draft.sentinels.flatMap(({ node }) =>
    node.config.masters.map((master) => ({ node, master })),
  );
  const masters = new Set(monitors.map(({ node, master }) => findRedisDraft(draft, master, node.name)));
  if (masters.size === 0 || masters.has(undefined) || monitored.size <= masters.size) return () => false;
  const servers = draft.redis.filter(({ node }) => monitored.has(node.name));
  const referenced = referencedHosts(servers, draft.sentinels, true);
  const memberNames = new Set([...members.flatMap(hostnamesOf), ...referenced]);
  const outsiders = instances.filter(
    (instance) => !members.some(({ service }) => service.name === instance.service.name),
  );
  const mentions = (service: ComposeService, names: ReadonlySet<string>) =>
    [...service.dependsOn, ...setupTextOf(service).split(/[^\w./-]+/)].some((word) => names.has(word));
  const isPairedOutside = (own: ServiceInstance) =>
    outsiders.some(
      (other) =>
        other.service !== own.service &&
        other.service.image === own.service.image &&
        (mentions(own.service, new Set(hostnamesOf(other))) ||
          mentions(other.service, new Set(hostnamesOf(own)))),
    );
  return (service) => {
    const own = outsiders.find((instance) => instance.service.name === service.name);
    if (own === undefined || own.sharesWith !== null || service.unset.length > 0) return false;
    if (looksLikeSentinel(service) || /^\s*sentinel monitor/im.test(setupTextOf(service))) return false;
    const isWanted = members.some((member) => member.service.dependsOn.includes(service.name));
    if (isWanted || hostnamesOf(own).some((name) => referenced.has(name)) || mentions(service, memberNames))
      return false;
    const looksLikeMember =
      ROLE_WORD.test(`${service.name} ${service.image} ${setupTextOf(service)}`) ||
      members.some((member) => stemOf(member.service) === stemOf(service));
    return !looksLikeMember || isPairedOutside(own);
  };
}
