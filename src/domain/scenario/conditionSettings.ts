/** Reads the settings that no config file states: the network, the workload and the client library. */

import { findLibrary } from '../../../models/client/libraries/index.ts';
import { isOption, type Option, type OptionTable } from '../../../models/client/libraries/options.ts';
import { lookUp } from '../../../models/lookUp.ts';
import { fileStart, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { readYaml, toPlain, type YamlEntry } from '../../util/parsing/yamlTree.ts';
import { parseDuration } from '../../util/text/durations.ts';
import type { NameOrigin } from '../clients/libraryChoice.ts';
import type { ChangeRefusal } from '../deployment/changes/changeResult.ts';
import type { ChangeableName } from '../deployment/changes/changes.ts';
import type { SettingName } from '../deployment/changes/settingTable.ts';
import type { RunConditions } from '../deployment/deployment.ts';
import type { Change } from '../deployment/loadOptions.ts';
import { readLibrary } from './clientLibrary.ts';
import { lossPerMillion } from './networkConditions.ts';
import type { LibraryPlan } from './scenario.ts';
import { type WorkloadName, workloadSettingNamed } from './workloadSettings.ts';

type ConditionResult = { readonly conditions: RunConditions } | { readonly refusal: ChangeRefusal };

const reject = (message: string, expected: string): ConditionResult => ({ refusal: { message, expected } });

function readDelay(name: 'latency' | 'jitter', value: string): ConditionResult {
  const us = parseDuration(value);
  return us === null || us < 0
    ? reject(`invalid ${name}`, 'a duration, such as 50us or 20ms')
    : { conditions: { [`${name}Us`]: us } };
}

type ConditionName = Exclude<SettingName, ChangeableName | WorkloadName>;

const READERS: Readonly<Record<ConditionName, (value: string, origin: NameOrigin) => ConditionResult>> = {
  latency: (value) => readDelay('latency', value),
  jitter: (value) => readDelay('jitter', value),
  loss: (value) =>
    /^\d*\.?\d+(?:e-\d+|%)?$/.test(value) && lossPerMillion(value) <= 1_000_000
      ? { conditions: { lossPerMillion: lossPerMillion(value) } }
      : reject('invalid packet loss', 'a probability from 0 to 1, or a percentage such as 2%'),
  client: (value, origin) => ({ conditions: { library: parseLibrary(value, origin).library } }),
};

/** `libraryOf` gives the library whose options can be set. Undefined if the name is unknown. */
export function readCondition(
  change: Change,
  libraryOf: () => LibraryPlan | undefined,
  origin: NameOrigin,
): ConditionResult | undefined {
  const setting = workloadSettingNamed(change.name);
  if (setting !== undefined) {
    const value = setting.parse(change.value);
    return value === null
      ? reject(`invalid ${setting.noun}`, setting.expected)
      : { conditions: { [setting.field]: value } };
  }
  const read = lookUp(READERS, change.name);
  if (read !== undefined) return read(change.value, origin);
  const library = libraryOf();
  return library && readOption(library, change);
}

function readOption(library: LibraryPlan, { name, value }: Change): ConditionResult | undefined {
  const path = name.split('.');
  const option = optionAt(findLibrary(library.like)!.options, path);
  if (option === undefined) return undefined;
  const node = readYaml(value, name, []);
  return node === null || option.read(toPlain(node)) === null
    ? reject(`invalid value for the ${library.like} option ${name}`, option.expected)
    : {
        conditions: {
          library: { ...library, options: withNestedValue(library.options, path, toPlain(node)) },
        },
      };
}

const isTable = (entry: OptionTable[string] | undefined): entry is OptionTable =>
  entry !== undefined && !isOption(entry);

/**
 * Looks up a client library option such as `socketTimeout` or, nested, `sentinel.socket_timeout`. Undefined
 * if the library has no such option.
 */
function optionAt(table: OptionTable, path: readonly string[]): Option<unknown> | undefined {
  const [name = '', ...rest] = path;
  const entry = table[name];
  if (rest.length > 0) return isTable(entry) ? optionAt(entry, rest) : undefined;
  return entry === undefined || isTable(entry) ? undefined : entry;
}

export function isLibraryOption({ like }: LibraryPlan, name: string): boolean {
  return optionAt(findLibrary(like)!.options, name.split('.')) !== undefined;
}

type RawSettings = Readonly<Record<string, unknown>>;

function withNestedValue(
  options: RawSettings,
  [name = '', ...rest]: readonly string[],
  value: unknown,
): RawSettings {
  const updated =
    rest.length === 0 ? value : withNestedValue((options[name] ?? {}) as RawSettings, rest, value);
  return { ...options, [name]: updated };
}

const CLIENT_SPEC_PATTERN = /^(\s*)([^\s{]*)(.*)$/s;

/**
 * Parses a `--client` value such as `ioredis { socketTimeout: 2000 }`. Options use the scenario syntax.
 * @throws InputError if the library or an option is invalid.
 */
export function parseLibrary(
  text: string,
  origin: NameOrigin,
): { library: LibraryPlan; optionsText: string } {
  const [, indent = '', like = '', rest = ''] = CLIENT_SPEC_PATTERN.exec(text) ?? [];
  const problems: Problems = [];
  const at = { ...fileStart('--client'), column: indent.length + 1 };
  const value = { kind: 'scalar', at, value: like, text: like, textColumn: at.column } as const;
  const entries = new Map<string, YamlEntry>([['like', { keyAt: at, value }]]);
  // Pad the options, so that error columns refer to the whole text.
  const options = rest.trim() === '' ? null : readYaml(rest.padStart(text.length), at.file, problems);
  if (options !== null) entries.set('options', { keyAt: options.at, value: options });
  throwIfErrors(problems);
  const { library } = readLibrary({ kind: 'mapping', at, entries }, problems, origin);
  throwIfErrors(problems);
  return { library: library!, optionsText: rest.trim() };
}
