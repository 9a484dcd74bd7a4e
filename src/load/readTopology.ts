/** Reads the inline `topology:` of a scenario file into a {@link Deployment}. */

import { defaultRedisConfig } from '../../models/redis/config/config.ts';
import { type TlsSettings, tlsOf } from '../../models/tls.ts';
import { allowField } from '../domain/deployment/allowedRules.ts';
import {
  type ConfLine,
  expandIncludes,
  type FileView,
  parseLine,
} from '../domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../domain/deployment/config/redisConf.ts';
import { readSentinelLines } from '../domain/deployment/config/sentinelConf.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../domain/deployment/deploymentDraft.ts';
import { readPlacement, reportDuplicateName } from '../domain/deployment/hostGroups.ts';
import { proxiesWithTls, sentinelWithTls } from '../domain/deployment/legacyTls.ts';
import { siteFieldsOf } from '../domain/deployment/placement.ts';
import type { ProxyFrontend } from '../domain/deployment/platforms/proxy.ts';
import { checkStructure } from '../domain/deployment/validation/checkStructure.ts';
import { checkFixedAddresses } from '../domain/deployment/validation/fixedAddresses.ts';
import { addVersionNotes } from '../domain/deployment/versions/versionNote.ts';
import { readFrontends } from '../domain/haproxy/readFrontends.ts';
import { splitAddress, splitCfgLines } from '../domain/haproxy/sections.ts';
import { findNode } from '../input/haproxy/readProxies.ts';
import { type ContainerSettings, readContainers } from '../input/topology/topologyContainers.ts';
import { readTopologyScripts } from '../input/topology/topologyScripts.ts';
import { readWiring } from '../input/topology/topologyWiring.ts';
import { reportLoadTimeFindings } from '../lint/loadTimeRules.ts';
import { readAllowKey } from '../lint/readAllowed.ts';
import { addError, hasErrors, type Problems, uniqueDiagnostics } from '../util/parsing/problems.ts';
import {
  child,
  childText,
  entriesOf,
  itemsOf,
  toPlain,
  type YamlEntry,
  type YamlNode,
} from '../util/parsing/yamlTree.ts';
import { hasPortClash } from './tlsFiles.ts';
import { reportUncertainStarts } from './uncertainStarts.ts';

/** Inline configuration lines have no file system, so every `include` fails to find its file. */
const NO_FILES: FileView = {
  open: () => ({
    error: 'No such file or directory',
    hint: 'write the lines inline (a topology cannot refer to files)',
  }),
  expand: () => [],
};

function confLines(node: YamlNode, problems: Problems): readonly ConfLine[] {
  const lines: ConfLine[] = [];
  for (const item of node.kind === 'list' ? node.items : []) {
    if (item.kind === 'list') lines.push(...confLines(item, problems));
    if (item.kind !== 'scalar') continue;
    const line = parseLine(item.text, { ...item.at, column: item.textColumn }, problems);
    if (line !== null) lines.push(line);
  }
  return expandIncludes(lines, NO_FILES, problems);
}

/** Reads a Redis node. Protected mode defaults to off, as in the official container image. */
function readRedis(
  name: string,
  entry: YamlEntry,
  container: ContainerSettings,
  problems: Problems,
): RedisDraft {
  const config = defaultRedisConfig();
  config.protectedMode = false;
  const places = applyRedisLines(config, confLines(entry.value, problems), problems, container.server);
  return { node: { kind: 'redis', name, config, ...container, at: entry.keyAt }, places };
}

function readSentinel(
  name: string,
  entry: YamlEntry,
  container: ContainerSettings,
  problems: Problems,
): SentinelDraft {
  const lines = confLines(entry.value, problems);
  const { config, places } = readSentinelLines(lines, problems, container.server);
  return { node: { kind: 'sentinel', name, config, ...container, at: entry.keyAt }, places };
}

/** Earlier releases saved a TLS-only server with equal `port` and `tls-port`. */
function legacyTlsOf([first]: readonly RedisDraft[]): TlsSettings | undefined {
  return first && hasPortClash(first) ? tlsOf(first.node.config) : undefined;
}

/** Reads the nodes and their placement. An explicitly empty `sentinels` declares a deployment without Sentinels. */
export function readTopologyDraft(
  node: YamlNode,
  problems: Problems,
  needsSentinels = child(node, 'sentinels') === undefined,
): { readonly draft: DeploymentDraft; readonly boxes: Deployment['boxes'] } {
  const entries = { redis: entriesOf(child(node, 'redis')), sentinels: entriesOf(child(node, 'sentinels')) };
  const names = [...entries.redis, ...entries.sentinels].map(([host]) => host);
  const containerOf = readContainers(node, names, problems);
  const redis = entries.redis.map(([host, entry]) => readRedis(host, entry, containerOf(host), problems));
  const beforeSentinels = problems.length;
  const sentinels = entries.sentinels.map(([host, entry]) => {
    if (redis.some((each) => each.node.name === host)) reportDuplicateName(entry, host, problems);
    return readSentinel(host, entry, containerOf(host), problems);
  });
  const sentinelsRead = !hasErrors(problems.slice(beforeSentinels));
  for (const [host, { keyAt, value }] of entriesOf(child(node, 'aclFiles'))) {
    const config = [...redis, ...sentinels].find((each) => each.node.name === host)?.node.config;
    if (config === undefined)
      addError(problems, keyAt, `unknown node ${host}`, { expected: `one of ${names.join(', ')}` });
    else Object.assign(config, { aclFile: toPlain(value) });
  }
  const network = readWiring(child(node, 'wiring'), names, problems);
  const unchecked: DeploymentDraft = {
    file: node.at.file,
    redis,
    sentinels: sentinels.map((each) => ({ ...each, node: sentinelWithTls(each.node, legacyTlsOf(redis)) })),
    ...network,
    isTopology: true,
    allowed: readAllowKey(child(node, 'allow')),
    problems,
  };
  const { boxes, ...siteFields } = readPlacement(node, names, unchecked);
  reportUncertainStarts(unchecked, child(node, 'containers') !== undefined);
  const draft = checkStructure({ ...unchecked, ...siteFields }, sentinelsRead, needsSentinels);
  return { draft, boxes };
}

/** Reads and writes `topology.proxies` of a scenario file. */
function readTopologyProxies(
  node: YamlNode | undefined,
  draft: DeploymentDraft,
): Pick<Deployment, 'proxies'> {
  const proxies = entriesOf(node).flatMap(([name, entry]): ProxyFrontend[] => {
    const { keyAt, value } = entry;
    const listed = entriesOf(child(value, 'instances')).map(([instance]) => ({
      name: instance,
      machine: childText(child(value, 'instances')!, instance)!,
    }));
    const instances = listed.length > 0 ? listed : [{ name, machine: name }];
    const taken = [...draft.redis, ...draft.sentinels].map((each) => each.node.name);
    for (const each of new Set([name, ...instances.map((instance) => instance.name)]))
      if (taken.includes(each)) reportDuplicateName(entry, each, draft.problems);
    const lines = splitCfgLines(
      itemsOf(child(value, 'config')).filter((item) => item.kind === 'scalar'),
      {},
    );
    const { machine } = instances[0]!;
    const frontends = readFrontends(lines, (endpoint) => findNode(draft, endpoint, machine), draft.problems);
    if (frontends.length !== 1) {
      addError(
        draft.problems,
        keyAt,
        `the proxy ${name} has ${frontends.length} frontends that can be simulated`,
        {
          expected: 'one frontend or listen section, whose servers are Redis nodes of the topology',
        },
      );
      return [];
    }
    const { host, port } = splitAddress(childText(value, 'address') ?? machine);
    return [
      { ...frontends[0]!, name, instances, endpoint: { host, port: port ?? frontends[0]!.config.port } },
    ];
  });
  return proxies.length === 0 ? {} : { proxies };
}

/** Reads and validates the topology. */
export function readTopology(node: YamlNode, name: string, problems: Problems): Deployment {
  const { draft, boxes } = readTopologyDraft(node, problems);
  const { sentinels, aliases, addresses, wiring } = draft;
  if (!hasErrors(problems)) {
    checkFixedAddresses(draft);
    addVersionNotes(draft);
    reportLoadTimeFindings(draft, boxes, null);
  }
  return {
    name,
    redis: draft.redis.map((each) => each.node),
    sentinels: sentinels.map((each) => each.node),
    boxes,
    ...siteFieldsOf(draft),
    aliases,
    addresses,
    wiring,
    containers: child(node, 'containers') !== undefined,
    ...(child(node, 'keepsNames') === undefined ? {} : { keepsNames: true }),
    ...(child(node, 'isRandom') === undefined ? {} : { isRandom: true }),
    ...readTopologyScripts(node, problems),
    ...proxiesWithTls(readTopologyProxies(child(node, 'proxies'), draft), legacyTlsOf(draft.redis)),
    ...allowField(draft.allowed),
    notes: uniqueDiagnostics(problems).filter((problem) => problem.severity !== 'error'),
  };
}
