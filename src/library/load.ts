/** The loaders as the library exports them: they take options in the form of flags or of scenario files. */

import type { Deployment } from '../domain/deployment/deployment.ts';
import type { Change, Hosts, LoadOptions, Setting } from '../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { pathOf } from '../load/clusterTarget.ts';
import * as deployments from '../load/loadDeployment.ts';
import * as scenarios from '../load/loadScenario.ts';
import { prepare as preparePath } from '../load/prepare.ts';
import {
  aString,
  checkOptions,
  isRecord,
  listOf,
  type OptionChecks,
  type ValueCheck,
  warnOnce,
} from '../util/parsing/options.ts';

/** `{ quorum: 3 }`, or `['quorum=3']`. */
type Assignments = Readonly<Record<string, string | number | boolean>> | readonly string[];

export interface PrepareOptions extends Pick<LoadOptions, 'file' | 'profile' | 'fault'> {
  readonly change?: Assignments | readonly Change[];
  readonly set?: Assignments | readonly Setting[];
  readonly hosts?: Assignments | Hosts;
}

function pairsOf(assignments: unknown, what: string): [string, string][] {
  const items = isRecord(assignments)
    ? [...(Symbol.iterator in assignments ? (assignments as Iterable<unknown>) : Object.entries(assignments))]
    : [assignments].flat();
  return items.map((item) => {
    const pair =
      typeof item === 'string'
        ? item.split(/=(.*)/s)
        : isRecord(item)
          ? [item.name ?? item.key, item.value]
          : item;
    if (!Array.isArray(pair) || !pair[0] || pair[1] === undefined)
      throw new TypeError(`${what} needs names with values, as in { name: value } or ['name=value'].`);
    return [String(pair[0]), String(pair[1])];
  });
}

const strings: ValueCheck = (value, what) => listOf(aString)([value].flat(), what);

const OPTIONS: OptionChecks<PrepareOptions> = {
  file: strings,
  profile: strings,
  fault: strings,
  change: pairsOf,
  set: pairsOf,
  hosts: pairsOf,
};

function toLoadOptions({ change, set, hosts, file, profile, fault }: PrepareOptions): LoadOptions {
  return {
    ...(file && { file: [file].flat() }),
    ...(profile && { profile: [profile].flat() }),
    ...(fault && { fault: [fault].flat() }),
    ...(change && { change: pairsOf(change, 'change').map(([name, value]) => ({ name, value })) }),
    ...(set && { set: pairsOf(set, 'set').map(([key, value]) => ({ key, value })) }),
    ...(hosts && {
      hosts: new Map(pairsOf(typeof hosts === 'string' ? String(hosts).split(',') : hosts, 'hosts')),
    }),
  };
}

function warnOfIgnoredOptions(caller: string, { notes }: Deployment): void {
  for (const { code, message } of notes) if (code === 'ignored-option') warnOnce(`${caller}: ${message}.`);
}

/**
 * Loads a scenario file, a deployment or `example:NAME`. A deployment gets the built-in failover test as its scenario.
 * @throws InputError if the input is invalid.
 */
export function prepare(path: string | URL, options: PrepareOptions = {}): PreparedRun {
  const file = pathOf(path, 'prepare');
  checkOptions('prepare', options, OPTIONS);
  const prepared = preparePath(file, toLoadOptions(options));
  warnOfIgnoredOptions('prepare', prepared.scenario.deployment);
  return prepared;
}

/** @throws InputError with every problem that prevents simulation. */
export function loadDeployment(path: string | URL, options: Omit<PrepareOptions, 'fault'> = {}): Deployment {
  const file = pathOf(path, 'loadDeployment');
  const { fault: _, ...checks } = OPTIONS;
  checkOptions('loadDeployment', options, checks);
  const deployment = deployments.loadDeployment(file, toLoadOptions(options));
  warnOfIgnoredOptions('loadDeployment', deployment);
  return deployment;
}

/** @throws InputError with all problems found. */
export function loadScenario(path: string | URL): Scenario {
  return scenarios.loadScenario(pathOf(path, 'loadScenario'));
}

/** `file` names the text in messages, and is the base of its relative paths. */
export function parseScenario(text: string, file = 'scenario.yaml'): Scenario {
  aString(text, 'parseScenario: the text');
  return scenarios.parseScenario(text, pathOf(file, 'parseScenario'));
}
