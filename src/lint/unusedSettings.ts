/** Finds environment variables and config files that are passed to a node but never read. */

import { basename } from 'node:path';
import { defaultRedisConfig } from '../../models/redis/config/config.ts';
import { readConfLines } from '../domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../domain/deployment/config/redisConf.ts';
import { readSentinelLines } from '../domain/deployment/config/sentinelConf.ts';
import { configPathOf } from '../input/compose/lifecycles.ts';
import { findProgramUsedAsConfig } from '../input/compose/programAsConfigFile.ts';
import type { NodeOrigin } from '../input/compose/readNodes.ts';
import { isSentinelCommand } from '../platforms/containers/serverCommandLine.ts';
import { fileStart, type Problems } from '../util/parsing/problems.ts';
import { pathKind, readText, readVerbatim } from '../util/parsing/readFiles.ts';
import { child, entriesOf } from '../util/parsing/yamlTree.ts';
import { groupBy } from '../util/sorted.ts';
import { formatList } from '../util/text/format.ts';
import { shownKey } from '../util/text/shownWords.ts';
import { findRedisCliHealthCheck } from './healthChecks.ts';
import { oncePerLine } from './hits.ts';
import type { ComposeContext } from './lintContext.ts';
import type { Hit } from './rule.ts';

/** Variables that do no harm when unread: the user does not rely on them for any Redis behaviour. */
const HARMLESS_VARIABLES =
  /^(?:ALLOW_EMPTY_PASSWORD|TZ|LANG|LC_\w+|TERM|DEBIAN_FRONTEND|\w*(?:DEBUG|LOG_?LEVEL))$/;

/**
 * Returns the servers that get as far as reading their settings. The failure of the others is reported
 * elsewhere.
 */
function startedServers(origins: ComposeContext['origins']): readonly NodeOrigin[] {
  return [...origins.values()].filter(({ server }) => findProgramUsedAsConfig(server) === null);
}

/**
 * Finds variables for which starting the container with another value made no difference. Variables from an
 * env file, or that another node does read, are skipped: they may be meant for other services.
 */
export function findUnusedVariables({ origins }: ComposeContext): readonly Hit[] {
  const all = startedServers(origins);
  const isUsed = (name: string) =>
    all.some(
      ({ unusedVariables, instance }) =>
        instance.service.environment.has(name) && !unusedVariables.includes(name),
    );
  const byVariables = new Map<string, { at: Hit['at']; isHarmless: boolean; services: Set<string> }>();
  for (const { unusedVariables, instance } of all) {
    const { service } = instance;
    const check = findRedisCliHealthCheck(service)?.text ?? '';
    const declared = new Map(entriesOf(child(service.yaml, 'environment')));
    const names = unusedVariables.filter(
      (name) => declared.has(name) && !check.includes(name) && !isUsed(name),
    );
    if (names.length === 0) continue;
    const variablesText = formatList(names.map(shownKey));
    const isHarmless = names.every((name) => HARMLESS_VARIABLES.test(name));
    const first = byVariables.get(variablesText) ?? {
      at: declared.get(names[0]!)!.keyAt,
      isHarmless,
      services: new Set(),
    };
    byVariables.set(variablesText, first);
    first.services.add(service.name);
  }
  const hits = [...byVariables].map(([variablesText, { at, isHarmless, services }]): Hit => {
    const verb = services.size === 1 ? 'reads' : 'read';
    const message = `${formatList([...services])} never ${verb} ${variablesText}.`;
    return isHarmless ? { at, message, severity: 'note' } : { at, message };
  });
  return oncePerLine(hits);
}

/**
 * Returns the first line of a config file that the server would reject, as `redis.conf:12`. Null if there is
 * none.
 */
function findRejectedLine(source: string, { server, image }: NodeOrigin): string | null {
  const problems: Problems = [];
  const view = { open: readVerbatim, expand: () => [] };
  const lines = readConfLines(source, fileStart(source), view, problems);
  const version = image.server ?? undefined;
  if (isSentinelCommand(server.words)) readSentinelLines(lines, problems, version);
  else applyRedisLines(defaultRedisConfig(), lines, problems, version);
  const rejected = problems.find(({ severity, rule }) => severity === 'error' && rule === 'bad-directive');
  return rejected === undefined ? null : `${basename(rejected.at.file)}:${rejected.at.line}`;
}

function fixFor(
  source: string,
  target: string,
  inUse: string | null | undefined,
  origin: NodeOrigin,
): string {
  const rejected = findRejectedLine(source, origin);
  const prefix = rejected === null ? '' : `Correct ${rejected} first, because the server rejects that line. `;
  return inUse == null
    ? `${prefix}Pass ${target} as the server's first argument in the command.`
    : `${prefix}Move its lines to ${inUse}, which the server reads, or remove the mount.`;
}

/** Whether a file is a Sentinel config file. */
function isSentinelConfig(source: string): boolean {
  const opened = readText(source);
  return 'text' in opened && /^\s*sentinel\s+monitor\s/im.test(opened.text);
}

/** Finds config files that are mounted into a container whose server is started without them. */
export function findUnreadConfigFiles({ origins }: ComposeContext): readonly Hit[] {
  const byContainer = groupBy(
    startedServers(origins),
    ({ instance }) => `${instance.machine ?? ''}:${instance.name}`,
  );
  const hits = [...byContainer.values()].flatMap((all) => {
    const [first] = all as [NodeOrigin];
    const { instance } = first;
    const readPaths = new Set(all.flatMap(({ server }) => [...server.files.read]));
    const configPaths = all.map(configPathOf);
    const inUse = configPaths.find((path) => path !== null);
    const hasSentinel = all.some(({ server }) => isSentinelCommand(server.words));
    return instance.service.mounts
      .filter(
        ({ source, target }) =>
          source !== null &&
          target.endsWith('.conf') &&
          pathKind(source) === 'file' &&
          !readPaths.has(source) &&
          !configPaths.includes(target),
      )
      .map(
        ({ at, source, target }): Hit =>
          !hasSentinel && isSentinelConfig(source!)
            ? {
                at,
                message: `${target} is a Sentinel config file, but ${instance.name} does not start a Sentinel.`,
                fix: `Add a separate service with the command redis-sentinel ${target}`,
              }
            : {
                at,
                message: `${instance.name} never reads ${target}, because its command does not name the file.`,
                fix: fixFor(source!, target, inUse, first),
              },
      );
  });
  return oncePerLine(hits);
}
