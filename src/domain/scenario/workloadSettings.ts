/** The settings for data and traffic, as `--change`, scenarios and `x-sentinelsim` state them. */

import type { Position } from '../../util/parsing/diagnostic.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import { child, type YamlNode } from '../../util/parsing/yamlTree.ts';
import type { SettingName } from '../deployment/changes/settingTable.ts';
import type { DataWorkload, RunConditions } from '../deployment/deployment.ts';
import type { WorkloadKey } from '../deployment/workloadKeys.ts';
import { EXPECTED_SPEED, parseRate, parseSize, parseSpeed, rateText } from './byteRates.ts';

interface WorkloadSetting {
  /** Its name in `--change` and `--vary`. */
  readonly name: SettingName;
  readonly field: keyof DataWorkload | 'dataBytes' | 'bandwidthBytesPerSecond';
  readonly noun: string;
  readonly expected: string;
  readonly parse: (text: string) => number | null;
  readonly format: (value: number) => string;
}

/** The item that is not checked, and the setting that decides it. */
export const KEYS_EXPIRE = 'keys-expire';

const SPEED = { expected: EXPECTED_SPEED, parse: parseSpeed, format: rateText };

function parseShare(text: string): number | null {
  if (/^(?:yes|true)$/i.test(text)) return 100;
  if (/^(?:no|false)$/i.test(text)) return 0;
  return /^(?:100|\d\d?(?:\.\d{1,4})?)%$/.test(text) ? Number.parseFloat(text) : null;
}

/** By their keys in a file. */
export const WORKLOAD_SETTINGS = {
  data: {
    name: 'data',
    field: 'dataBytes',
    noun: 'data size',
    expected: 'a size up to 16tb, such as 500mb or 2gb',
    parse: parseSize,
    format: String,
  },
  load: {
    name: 'load',
    field: 'loadBytesPerSecond',
    noun: 'load',
    expected: 'bytes per second up to 16gb/s, such as 500kb/s or 5mb/s',
    parse: parseRate,
    format: rateText,
  },
  wait: {
    name: 'wait',
    field: 'waitReplicas',
    noun: 'number of replicas',
    expected: 'how many replicas must confirm a write, such as 1',
    parse: (text) => (/^\d{1,3}$/.test(text) ? Number(text) : null),
    format: String,
  },
  valueSize: {
    name: 'value-size',
    field: 'valueBytes',
    noun: 'value size',
    expected: 'a size above zero, such as 100b or 16kb',
    parse: (text) => parseSize(text) || null,
    format: String,
  },
  keyMemory: {
    name: 'key-memory',
    field: 'keyMemoryBytes',
    noun: 'memory per key',
    expected: 'a size above zero, such as 180b',
    parse: (text) => parseSize(text) || null,
    format: String,
  },
  keysExpire: {
    name: KEYS_EXPIRE,
    field: 'expiringPercent',
    noun: 'share of expiring keys',
    expected: 'yes, no or a percentage, such as 80%',
    parse: parseShare,
    format: (percent) => (percent === 100 ? 'yes' : percent === 0 ? 'no' : `${percent}%`),
  },
  compression: {
    name: 'compression',
    field: 'compressionRatio',
    noun: 'compression ratio',
    expected: 'a ratio from 1 (none) to 999, such as 2.5',
    parse: (text) => (/^[1-9]\d{0,2}(\.\d+)?$/.test(text) ? Number(text) : null),
    format: String,
  },
  savingSpeed: {
    ...SPEED,
    name: 'saving-speed',
    field: 'savingBytesPerSecond',
    noun: 'saving speed',
  },
  loadingSpeed: {
    ...SPEED,
    name: 'loading-speed',
    field: 'loadingBytesPerSecond',
    noun: 'loading speed',
  },
  bandwidth: {
    ...SPEED,
    name: 'bandwidth',
    field: 'bandwidthBytesPerSecond',
    noun: 'bandwidth',
  },
} as const satisfies Record<WorkloadKey, WorkloadSetting>;

export type WorkloadName = (typeof WORKLOAD_SETTINGS)[WorkloadKey]['name'];

export function workloadSettingNamed(name: string): WorkloadSetting | undefined {
  return Object.values(WORKLOAD_SETTINGS).find((setting) => setting.name === name);
}

/** A measured `key-memory` does not hold for values of another size. */
export function overriddenWorkload(earlier: RunConditions | undefined, later: RunConditions): RunConditions {
  const { keyMemoryBytes: _, ...unmeasured } = earlier ?? {};
  const isResized = later.valueBytes !== undefined && later.valueBytes !== earlier?.valueBytes;
  return { ...(isResized ? unmeasured : earlier), ...later };
}

/** `owner` is a scenario or `x-sentinelsim`. */
export function readWorkload(
  owner: YamlNode | undefined,
  problems: Problems,
): { conditions?: RunConditions } {
  const entries = Object.entries(WORKLOAD_SETTINGS).flatMap(([key, { field, noun, expected, parse }]) => {
    const node = child(owner, key);
    if (node === undefined) return [];
    const found = node.kind === 'scalar' ? node.text : `a ${node.kind}`;
    const value = parse(found);
    if (value === null) addError(problems, node.at, `invalid ${noun}`, { found, expected });
    return value === null ? [] : [[field, value] as const];
  });
  return entries.length === 0 ? {} : { conditions: Object.fromEntries(entries) };
}

/** Where `owner` states each setting, by its name. */
export function workloadPlacesOf(owner: YamlNode | undefined): [string, Position][] {
  return Object.entries(WORKLOAD_SETTINGS).flatMap(([key, { name }]): [string, Position][] => {
    const node = child(owner, key);
    return node === undefined ? [] : [[name, node.at]];
  });
}

/** The keys and values that {@link readWorkload} reads. */
export function workloadEntries(conditions: RunConditions = {}): [key: string, text: string][] {
  return Object.entries(WORKLOAD_SETTINGS).flatMap(([key, { field, format }]) =>
    conditions[field] === undefined ? [] : [[key, format(conditions[field])]],
  );
}
