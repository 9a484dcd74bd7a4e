/** Finds the Redis exporters of a Compose project, with the version and flags that they are started with. */

import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import type { ComposeService } from '../../../input/compose/composeProject.ts';
import { readProject } from '../../../input/compose/readProject.ts';
import { serviceArgs } from '../../../input/compose/serviceArgs.ts';
import {
  DEFAULT_EXPORTER,
  type ExporterSettings,
  type ExporterSwitch,
  SWITCH_VARIABLES,
} from '../exporter/settings.ts';

export interface ComposeExporter {
  readonly hostnames: readonly string[];
  /** The value of `--redis.addr` or `REDIS_ADDR`. */
  readonly address: string | undefined;
  /** False if only the address suggests an exporter: applications use `REDIS_ADDR` too. */
  readonly isCertain: boolean;
  readonly settings: ExporterSettings;
}

const EXPORTER_NAME = /(redis|valkey|sentinel).*exporter/i;
const VARIABLE_PREFIX = 'REDIS_EXPORTER_';
const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

/** Arguments are split at spaces, so that the flags within `sh -c "…"` count. */
const wordsOf = (service: ComposeService) =>
  serviceArgs(service).flatMap((arg) => arg.replace(/["']/g, '').split(/\s+/));

/** The last value of a Go flag, else that of its variable. A boolean flag never takes the next word. */
function flagValue(service: ComposeService, flag: string, variable: string): string | undefined {
  const words = wordsOf(service);
  const values = words.flatMap((word, index) => {
    const [, name, value] = /^--?([^=]+)(?:=(.*))?$/.exec(word) ?? [];
    if (name !== flag) return [];
    return value ?? (flag in SWITCH_VARIABLES ? 'true' : (words[index + 1] ?? []));
  });
  return values.at(-1) ?? service.environment.get(variable);
}

/** Reads a flag as Go's `strconv.ParseBool` does. Any other value leaves the default. */
function isSwitchOn(service: ComposeService, flag: ExporterSwitch): boolean {
  const value = flagValue(service, flag, VARIABLE_PREFIX + SWITCH_VARIABLES[flag]) ?? '';
  if (/^(1|t|T|true|True|TRUE)$/.test(value)) return true;
  return !/^(0|f|F|false|False|FALSE)$/.test(value) && DEFAULT_EXPORTER.switches.includes(flag);
}

function goDurationMs(text: string): number {
  const parts = [...text.matchAll(/([\d.]+)(ms|s|m|h)/g)];
  return Math.round(parts.reduce((ms, [, count, unit]) => ms + Number(count) * UNIT_MS[unit!]!, 0));
}

/** The tag of an image with another name, such as one that the project builds, is not the exporter's version. */
function versionOf(image: string): number[] {
  const [, version] = /(?:^|\/)redis[_-]exporter:v?(1\.\d+(?:\.\d+)?)/.exec(image) ?? [];
  return version?.split('.').map(Number) ?? [];
}

function settingsOf(service: ComposeService): ExporterSettings {
  const option = (flag: string, variable: string) => flagValue(service, flag, VARIABLE_PREFIX + variable);
  const timeoutMs = goDurationMs(option('connection-timeout', 'CONNECTION_TIMEOUT') ?? '');
  return {
    service: service.name,
    version: versionOf(service.image),
    switches: (Object.keys(SWITCH_VARIABLES) as ExporterSwitch[]).filter((flag) => isSwitchOn(service, flag)),
    namespace: option('namespace', 'NAMESPACE') ?? DEFAULT_EXPORTER.namespace,
    readsConfig: option('config-command', 'CONFIG_COMMAND') !== '-',
    connectionTimeoutMs: timeoutMs > 0 ? timeoutMs : DEFAULT_EXPORTER.connectionTimeoutMs,
  };
}

export function findComposeExporters({ path, isDeployment, reading = {} }: PreparedRun): ComposeExporter[] {
  if (!isDeployment) return [];
  const project = readProject([path, ...(reading.file ?? [])], { isTolerant: true }, []);
  return (project?.services ?? []).flatMap((service) => {
    const { name, image, containerName, hostname, networks } = service;
    const address = flagValue(service, 'redis.addr', 'REDIS_ADDR') || undefined;
    const isCertain = [image || name, ...wordsOf(service).slice(0, 3)].some((text) =>
      EXPORTER_NAME.test(text),
    );
    if (address === undefined && !isCertain) return [];
    const names = [name, containerName, hostname, ...networks.flatMap(({ aliases }) => aliases)];
    const hostnames = names.filter((each) => each !== null);
    return { hostnames, address, isCertain, settings: settingsOf(service) };
  });
}
