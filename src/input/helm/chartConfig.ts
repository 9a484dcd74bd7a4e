/** The configuration lines that a Bitnami chart gives its servers and Sentinels, positioned at their values. */

import { sha256 } from '../../../models/acl/sha256.ts';
import { type ConfLine, parseLine, parseLines } from '../../domain/deployment/config/confFile.ts';
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import { LineOrigins, sourceLinesOf } from '../../platforms/containers/lineOrigins.ts';
import { parseServerCommandLine } from '../../platforms/containers/serverCommandLine.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { quoteRedisString } from '../../util/text/redisCliQuoting.ts';
import { floatText } from '../compose/parser/yamlNodes.ts';
import {
  type ChartValues,
  hasExistingSecret,
  isOn,
  masterNameOf,
  passwordOf,
  positionOf,
  textAt,
  textsAt,
  valueAt,
} from './chartValues.ts';
import { keyIn } from './helmChart.ts';

/** `path` is the chart value that diagnostics point to. */
function generatedLine(
  values: ChartValues,
  problems: Problems,
  text: string,
  path = '',
): readonly ConfLine[] {
  const line = parseLine(text, positionOf(values, path), problems);
  return line === null ? [] : [line];
}

/** Lines with Helm templates are dropped. */
function userLines(values: ChartValues, problems: Problems, name: string): readonly ConfLine[] {
  const at = positionOf(values, name);
  const origins = new LineOrigins(sourceLinesOf(at.file), at);
  // An existing Secret is assumed to fit the hash of the default user.
  const text = textAt(values, name).replace(/(?<=^user default .*#)[\da-f]{64}/m, (digest) =>
    hasExistingSecret(values) ? sha256(passwordOf(values) ?? '') : digest,
  );
  const lines = parseLines(text, at.file, problems, (line) => origins.placeOf(line));
  return lines.filter((line) => {
    if (!line.text.includes('{{')) return true;
    addNotChecked(problems, line.at, name, 'this line is ignored, because Helm templates are not rendered');
    return false;
  });
}

/** The lines that all servers have. The start script adds the role and the announced address. */
export function serverLines(values: ChartValues, problems: Problems): readonly ConfLine[] {
  const port = 'replica.containerPorts.redis';
  const masterPort = 'master.containerPorts.redis';
  const disabled = 'replica.disableCommands';
  const commands = textsAt(values, disabled);
  const flags = textsAt(values, 'replica.extraFlags');
  const password = passwordOf(values);
  const write = (text: string, path?: string) => generatedLine(values, problems, text, path);
  return [
    ...write(`port ${textAt(values, port)}`, port),
    ...(password === null
      ? write('protected-mode no')
      : ['requirepass', 'masterauth'].flatMap((name) => write(`${name} ${quoteRedisString(password)}`))),
    ...userLines(values, problems, 'replica.configuration'),
    ...commands.flatMap((command) => write(`rename-command ${command} ""`, disabled)),
    ...write(`replica-announce-port ${textAt(values, masterPort)}`, masterPort),
    ...userLines(values, problems, 'commonConfiguration'),
    ...parseServerCommandLine(['redis-server', ...flags], positionOf(values, 'replica.extraFlags')).options,
  ];
}

/** Helm reads numbers as floats, and writes those from a million on with an exponent. */
function renderedNumber(values: ChartValues, problems: Problems, name: string): string {
  const value = valueAt(values, name);
  if (value?.kind !== 'scalar' || typeof value.value !== 'number' || value.value < 1e6)
    return textAt(values, name);
  const text = floatText(value.value);
  const message = `Helm writes ${keyIn(values.chart, name)} as ${text}, which Sentinel reads as ${Number.parseInt(text, 10)}`;
  addWarning(problems, value.at, message, { hint: `quote the number: "${value.text}"` });
  return String(Number.parseInt(text, 10));
}

/** Pairs of a per-master Sentinel directive and the chart value that sets it. */
const MASTER_DIRECTIVES = [
  ['down-after-milliseconds', 'sentinel.downAfterMilliseconds'],
  ['failover-timeout', 'sentinel.failoverTimeout'],
  ['parallel-syncs', 'sentinel.parallelSyncs'],
] as const;

/** The value that sets the last word of a Sentinel's line. */
export function chartValueFor(line: string): string | undefined {
  return [...MASTER_DIRECTIVES, ['monitor', 'sentinel.quorum']].find(([name]) =>
    line.startsWith(`sentinel ${name} `),
  )?.[1];
}

export function monitorLine(values: ChartValues, problems: Problems, host: string): readonly ConfLine[] {
  const master = `${masterNameOf(values)} ${host} ${textAt(values, 'master.containerPorts.redis')}`;
  return generatedLine(
    values,
    problems,
    `sentinel monitor ${master} ${textAt(values, 'sentinel.quorum')}`,
    'sentinel.quorum',
  );
}

/** The lines that follow `sentinel monitor` on all Sentinels. */
export function sentinelLines(values: ChartValues, problems: Problems): readonly ConfLine[] {
  const masterName = masterNameOf(values);
  const port = 'sentinel.containerPorts.sentinel';
  const password = passwordOf(values);
  const write = (text: string, path?: string) => generatedLine(values, problems, text, path);
  /** The chart omits a directive that the user's configuration already has. */
  const unlessOverridden = (directive: string, value: string) =>
    textAt(values, 'sentinel.configuration').includes(`sentinel ${directive}`)
      ? []
      : write(`sentinel ${directive} ${value}`);
  return [
    ...write(`port ${textAt(values, port)}`, port),
    ...MASTER_DIRECTIVES.flatMap(([directive, name]) =>
      write(`sentinel ${directive} ${masterName} ${renderedNumber(values, problems, name)}`, name),
    ),
    ...userLines(values, problems, 'sentinel.configuration'),
    ...(password === null
      ? []
      : unlessOverridden('auth-pass', `${masterName} ${quoteRedisString(password)}`)),
    ...(password !== null && isOn(values, 'auth.sentinel')
      ? write(`requirepass ${quoteRedisString(password)}`)
      : []),
    ...unlessOverridden('announce-hostnames', 'yes'),
    ...unlessOverridden('resolve-hostnames', 'yes'),
    ...unlessOverridden('announce-port', textAt(values, port)),
  ];
}
