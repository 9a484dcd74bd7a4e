/** The topology inside a scenario file → {@link Deployment}. */
import { defaultRedisConfig } from '../../../models/redis/config.ts';
import { readBoxes, reportTaken } from '../../domain/deployment/boxes.ts';
import { type ConfLine, expandIncludes, type FileView, parseLine } from '../../domain/deployment/confFile.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import { checkAddresses } from '../../domain/deployment/fixedAddresses.ts';
import { applyRedisLines } from '../../domain/deployment/redisConf.ts';
import { readSentinelLines } from '../../domain/deployment/sentinelConf.ts';
import { checkStructure } from '../../domain/deployment/structure.ts';
import { distinct, hasErrors, type Problems } from '../../util/parsing/problems.ts';
import { child, entriesOf, type YamlEntry, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { tellFindings } from '../lint/tell.ts';
import { type Container, readContainers } from './containers.ts';
import { readWiring } from './wiring.ts';

/** Lines in a scenario belong to no machine whose files could be included. */
const NO_FILES: FileView = {
  open: () => ({ error: 'No such file or directory', hint: 'a scenario has no files: write the lines out' }),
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

/** Protected mode is off, as in the official container image. */
function readRedis(name: string, entry: YamlEntry, container: Container, problems: Problems): RedisDraft {
  const config = defaultRedisConfig();
  config.protectedMode = false;
  const places = applyRedisLines(config, confLines(entry.value, problems), problems, container.server);
  return { node: { kind: 'redis', name, config, ...container, at: entry.keyAt }, places };
}

function readSentinel(
  name: string,
  entry: YamlEntry,
  container: Container,
  problems: Problems,
): SentinelDraft {
  const lines = confLines(entry.value, problems);
  const { config, places } = readSentinelLines(lines, problems, container.server);
  return { node: { kind: 'sentinel', name, config, ...container, at: entry.keyAt }, places };
}

/** Reads and checks the topology. An explicit empty `sentinels` says that none are meant. */
export function readTopology(node: YamlNode, name: string, problems: Problems): Deployment {
  const written = { redis: entriesOf(child(node, 'redis')), sentinels: entriesOf(child(node, 'sentinels')) };
  const names = [...written.redis, ...written.sentinels].map(([host]) => host);
  const containers = child(node, 'containers');
  const containerOf = readContainers(containers, names, problems);
  const redis = written.redis.map(([host, entry]) => readRedis(host, entry, containerOf(host), problems));
  const beforeSentinels = problems.length;
  const sentinels = written.sentinels.map(([host, entry]) => {
    if (redis.some((known) => known.node.name === host)) reportTaken(entry, host, problems);
    return readSentinel(host, entry, containerOf(host), problems);
  });
  const sentinelsRead = !hasErrors(problems.slice(beforeSentinels));
  const wired = readWiring(child(node, 'wiring'), names, problems);
  const read: DeploymentDraft = {
    file: node.at.file,
    redis,
    sentinels,
    ...wired,
    problems,
  };
  const boxes = readBoxes(child(node, 'boxes'), names, problems);
  const draft = checkStructure(read, sentinelsRead, child(node, 'sentinels') === undefined);
  if (!hasErrors(problems)) {
    checkAddresses(draft);
    tellFindings(draft, boxes, null);
  }
  return {
    name,
    redis: draft.redis.map((known) => known.node),
    sentinels: sentinels.map((known) => known.node),
    boxes,
    ...wired,
    containers: containers !== undefined,
    ...(child(node, 'keepsNames') === undefined ? {} : { keepsNames: true }),
    notes: distinct(problems).filter((problem) => problem.severity !== 'error'),
  };
}
