/** What a node is given, and nothing reads. */
import { basename } from 'node:path';
import { defaultRedisConfig } from '../../../models/redis/config.ts';
import { readLines } from '../../domain/deployment/confFile.ts';
import { applyRedisLines } from '../../domain/deployment/redisConf.ts';
import { readSentinelLines } from '../../domain/deployment/sentinelConf.ts';
import { type Problems, startOf } from '../../util/parsing/problems.ts';
import { pathKind, readText } from '../../util/parsing/source.ts';
import { child, entriesOf } from '../../util/parsing/yamlTree.ts';
import { list } from '../../util/text/numbers.ts';
import type { Origin } from '../compose/readNodes.ts';
import { programTakenForFile } from '../compose/takenForFile.ts';
import { isSentinelCall } from '../docker/serverCall.ts';
import { redisCliCheckOf } from './healthChecks.ts';
import { oncePerLine } from './reading.ts';
import { configPathOf } from './rewriting.ts';
import type { Hit } from './rule.ts';
import type { Compose } from './site.ts';

/** What it says holds without it. */
const HARMLESS = /^(?:ALLOW_EMPTY_PASSWORD|TZ|LANG|LC_\w+|TERM|DEBIAN_FRONTEND|\w*(?:DEBUG|LOG_?LEVEL))$/;

/** Of a server that never gets to see what it is given, the reason is said already. */
function started(origins: Compose['origins']): readonly Origin[] {
  return [...origins.values()].filter(({ server }) => programTakenForFile(server) === null);
}

/**
 * Starting the container with another value made no difference. What comes from a file of variables, or is given to several, may be
 * meant for others.
 */
export function idleVariables({ origins }: Compose): readonly Hit[] {
  const all = started(origins);
  const isUsed = (name: string) =>
    all.some(({ idle, place }) => place.service.environment.has(name) && !idle.includes(name));
  const found = new Map<string, { at: Hit['at']; isHarmless: boolean; services: Set<string> }>();
  for (const { idle, place } of all) {
    const { service } = place;
    const check = redisCliCheckOf(service)?.text ?? '';
    const written = new Map(entriesOf(child(service.yaml, 'environment')));
    const names = idle.filter((name) => written.has(name) && !check.includes(name) && !isUsed(name));
    if (names.length === 0) continue;
    const said = list(
      names.map((name) => (/PASS/i.test(name) ? name : `${name}=${service.environment.get(name)}`)),
    );
    const isHarmless = names.every((name) => HARMLESS.test(name));
    const first = found.get(said) ?? { at: written.get(names[0]!)!.keyAt, isHarmless, services: new Set() };
    found.set(said, first);
    first.services.add(service.name);
  }
  const hits = [...found].map(([said, { at, isHarmless, services }]): Hit => {
    const start = services.size === 1 ? 'starts' : 'start';
    const message = `Nothing reads ${said}: ${list([...services])} ${start} in the same way without.`;
    return isHarmless ? { at, message, severity: 'note' } : { at, message };
  });
  return oncePerLine(hits);
}

/** Where the server would refuse the file if it read it: `redis.conf:12`; null: nowhere. */
function refusedLine(source: string, { server, image }: Origin): string | null {
  const problems: Problems = [];
  const view = { open: readText, expand: () => [] };
  const lines = readLines(source, startOf(source), view, problems);
  const version = image.server ?? undefined;
  if (isSentinelCall(server.words)) readSentinelLines(lines, problems, version);
  else applyRedisLines(defaultRedisConfig(), lines, problems, version);
  const refused = problems.find(({ severity, rule }) => severity === 'error' && rule === 'bad-directive');
  return refused === undefined ? null : `${basename(refused.at.file)}:${refused.at.line}`;
}

function mendFor(source: string, target: string, inUse: string | null | undefined, origin: Origin): string {
  const refused = refusedLine(source, origin);
  const first = refused === null ? '' : `mend ${refused}, a line that the server refuses, then `;
  return inUse == null
    ? `${first}add ${target} to the command, after the name of the server`
    : `${first}write its lines into ${inUse}, which is read, or leave it out`;
}

/** Whether the file is one of a Sentinel. */
function isSentinels(source: string): boolean {
  const opened = readText(source);
  return 'text' in opened && /^\s*sentinel\s+monitor\s/im.test(opened.text);
}

/** A configuration file that is mounted, while the server is started without it. */
export function unreadFiles({ origins }: Compose): readonly Hit[] {
  const byContainer = new Map<string, Origin[]>();
  for (const origin of started(origins)) {
    const { name } = origin.place;
    byContainer.set(name, [...(byContainer.get(name) ?? []), origin]);
  }
  const hits = [...byContainer.values()].flatMap((all) => {
    const [first] = all as [Origin];
    const { place } = first;
    const read = new Set(all.flatMap(({ server }) => [...server.files.read]));
    const own = all.map(configPathOf);
    const inUse = own.find((path) => path !== null);
    const hasSentinel = all.some(({ server }) => isSentinelCall(server.words));
    return place.service.mounts
      .filter(
        ({ source, target }) =>
          source !== null &&
          target.endsWith('.conf') &&
          pathKind(source) === 'file' &&
          !read.has(source) &&
          !own.includes(target),
      )
      .map(
        ({ at, source, target }): Hit =>
          !hasSentinel && isSentinels(source!)
            ? {
                at,
                message: `${target} is a file for a Sentinel, and ${place.name} starts none.`,
                mend: `a service of its own for the Sentinel, with the command redis-sentinel ${target}`,
              }
            : {
                at,
                message: `${place.name} never reads ${target}: the command does not name it.`,
                mend: mendFor(source!, target, inUse, first),
              },
      );
  });
  return oncePerLine(hits);
}
