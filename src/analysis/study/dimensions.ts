/** `--vary down-after-milliseconds=1000,5000`: what is tried, and how a scenario is changed to it. */

import { parse } from 'yaml';
import { findLibrary } from '../../../models/client/libraries/index.ts';
import { isOption, type Option, type OptionTable } from '../../../models/client/libraries/options.ts';
import { directiveNames } from '../../../models/redis/directives.ts';
import { parseMemory } from '../../../models/redis/directiveValues.ts';
import { CHANGEABLE, type Change, change, isChangeable } from '../../domain/deployment/changes.ts';
import type { ChangeRefusal } from '../../domain/deployment/nodeChanges.ts';
import { withData } from '../../domain/scenario/dataset.ts';
import type { LibraryPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { readApplication } from '../../experiment/runner/applications.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addError, type Problems, startOf } from '../../util/parsing/problems.ts';
import { parseDuration } from '../../util/text/durations.ts';
import { count, setting } from '../../util/text/numbers.ts';
import type { StudySetting } from './answer.ts';

/** A value that is to be tried, and where it was written. */
export interface Wish {
  readonly name: string;
  readonly value: string;
  readonly nameAt: Position;
  readonly valueAt: Position;
}

/** One thing with the values that it is to have. */
export type Dimension = readonly Wish[];

/** Directives in milliseconds, which may be written as durations. */
const IN_MS = ['down-after-milliseconds', 'failover-timeout', 'master-reboot-down-after-period'];
const LATENCY = 'latency';
const CLIENT = 'client';
const DATA = 'data';

/** Reads one `--vary`; null when it is none, with the reason in `problems`. */
export function readDimension(text: string, problems: Problems): Dimension | null {
  const equals = text.indexOf('=');
  const values = text.slice(equals + 1).split(',');
  const nameAt = startOf(`--vary ${text}`);
  if (equals < 1 || values.some((value) => value.trim() === '')) {
    addError(problems, nameAt, 'this says nothing that can be tried', {
      found: text,
      expected: 'a name and its values, such as down-after-milliseconds=1000,5000',
    });
    return null;
  }
  const name = text.slice(0, equals).trim();
  return [...new Set(values.map((value) => value.trim()))].map((value) => {
    const column = text.indexOf(value, equals) + 1;
    return { name, value, nameAt, valueAt: { ...nameAt, column } };
  });
}

function inFile(name: string, value: string): string {
  const us = IN_MS.includes(name) ? parseDuration(value) : null;
  return us === null ? value : String(us / 1000);
}

const COUNTED: Readonly<Record<string, string>> = {
  replicas: 'replica',
  sentinels: 'Sentinel',
  machines: 'machine',
};

export function settingOf(name: string, value: string): StudySetting {
  const written = inFile(name, value);
  const counted = COUNTED[name];
  const isMs = IN_MS.includes(name) && /^\d+$/.test(written);
  const text = isMs
    ? setting(Number(written))
    : counted === undefined
      ? written
      : count(Number(written), counted);
  return { name, value: written, text };
}

const isTable = (entry: OptionTable[string] | undefined): entry is OptionTable =>
  entry !== undefined && !isOption(entry);

/** `socketTimeout`, or `sentinel.socket_timeout` for one in a group; undefined: the library has none of this name. */
function optionAt(table: OptionTable, path: readonly string[]): Option<unknown> | undefined {
  const [name = '', ...rest] = path;
  const entry = table[name];
  if (rest.length > 0) return isTable(entry) ? optionAt(entry, rest) : undefined;
  return entry === undefined || isTable(entry) ? undefined : entry;
}

type Options = Readonly<Record<string, unknown>>;

function put(options: Options, [name = '', ...rest]: readonly string[], value: unknown): Options {
  const own = rest.length === 0 ? value : put((options[name] ?? {}) as Options, rest, value);
  return { ...options, [name]: own };
}

type Applied = { readonly scenario: Scenario } | { readonly refusal: ChangeRefusal };

const refused = (message: string, expected: string): Applied => ({ refusal: { message, expected } });

const withLibrary = (scenario: Scenario, library: LibraryPlan): Applied => ({
  scenario: { ...scenario, clients: scenario.clients.map((client) => ({ ...client, library })) },
});

/** Undefined: it is no option of the application's library. */
function withOption(scenario: Scenario, { name, value }: Change): Applied | undefined {
  const library = scenario.clients[0]?.library;
  const known = library === undefined ? null : findLibrary(library.like);
  const path = name.split('.');
  const option = known === null ? undefined : optionAt(known.options, path);
  if (library === undefined || option === undefined) return undefined;
  const plain: unknown = parse(value);
  if (option.read(plain) === null)
    return refused(`${name} of ${library.like} cannot be this`, option.expected);
  return withLibrary(scenario, { ...library, options: put(library.options, path, plain) });
}

function withLatency(scenario: Scenario, value: string): Applied {
  const latencyUs = parseDuration(value);
  if (latencyUs === null || latencyUs < 0) return refused('a latency is a duration', '50us, 1ms, 20ms');
  return { scenario: { ...scenario, network: { ...scenario.network, latencyUs } } };
}

const MOST_BYTES = 1e12;

function withWrittenData(scenario: Scenario, value: string): Applied {
  const read = parseMemory(value, 0, MOST_BYTES);
  return 'error' in read
    ? refused('this is no size', '500mb, 2gb')
    : { scenario: withData(scenario, read.value) };
}

/** The scenario with this setting; undefined: nothing is called so. */
export function withSetting(scenario: Scenario, setting: Change): Applied | undefined {
  const { name, value } = setting;
  if (name === LATENCY) return withLatency(scenario, value);
  if (name === DATA) return withWrittenData(scenario, value);
  if (name === CLIENT) return withLibrary(scenario, readApplication(value).library);
  if (!isChangeable(name)) return withOption(scenario, setting);
  const changed = change(scenario.deployment, setting);
  return 'refusal' in changed ? changed : { scenario: { ...scenario, deployment: changed.deployment } };
}

/** All that can be varied by name, for suggestions; options of the application's library too. */
export function variableNames({ clients }: Scenario): readonly string[] {
  const library = clients[0]?.library;
  const options = library === undefined ? {} : findLibrary(library.like)!.options;
  return [...CHANGEABLE, LATENCY, CLIENT, DATA, ...Object.keys(options), ...directiveNames()];
}
