/** Turns `--fault` options, such as `pause @master for 8s`, into the timeline of a scenario. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { hostNamed, namesInUse, placementOf } from '../../domain/deployment/placement.ts';
import { EARLY_WRITES_FROM_US } from '../../domain/metrics/earlierWrites.ts';
import {
  ACTION_NAMES,
  isActionName,
  isEndedByStart,
  MEMBERSHIP_ACTIONS,
} from '../../domain/scenario/actionTable.ts';
import { completeEntry } from '../../domain/scenario/faultSyntax.ts';
import {
  ASSUMED_LOSS_PERCENT,
  FAULT_BY_WORD,
  FAULTS,
  isFaultName,
  STANDARD_FAULT_WORDS,
} from '../../domain/scenario/faultTable.ts';
import { readInjectedEntry } from '../../domain/scenario/injectedEntry.ts';
import { isOperation, OPERATION_NAMES } from '../../domain/scenario/operations.ts';
import type { Action, Scenario, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { OTHER_NODES } from '../../domain/scenario/targets.ts';
import {
  asDerived,
  defaultDurationUs,
  extendedRunLength,
  hasDerivedDuration,
} from '../../domain/scenario/timeSpans.ts';
import { clientBesideMaster, failoverTestScenario } from '../../simulation/run/failoverTest.ts';
import { firstMaster, masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { isInputError } from '../../util/parsing/diagnostic.ts';
import {
  addError,
  type DiagnosticDetails,
  fileStart,
  type Problems,
  throwIfErrors,
  toInputError,
} from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { readYaml, toPlain } from '../../util/parsing/yamlTree.ts';
import {
  describeInvalidDuration,
  durationText,
  parseDuration,
  SPELT_DURATION,
  withShortUnits,
} from '../../util/text/durations.ts';

const SYNTAX = 'KIND TARGET [at TIME] [for TIME], such as "crash @master for 30s"';

function reject(message: string, details: DiagnosticDetails = { expected: SYNTAX }): never {
  const problems: Problems = [];
  addError(problems, fileStart('--fault'), message, details);
  throw toInputError(problems);
}

const SPELT_TIME = new RegExp(`\\b(?:at|for):?\\s+${SPELT_DURATION.source}`, 'gi');

/** Makes one word of each time in a fault. Names and the arguments of a command stay as they are. */
export const withShortTimes = (fault: string): string => fault.replace(SPELT_TIME, withShortUnits);

/** Removes `keyword` and the time after it from the words, and returns that time in microseconds. */
function takeTime(words: string[], keyword: string): number | undefined {
  const index = words.indexOf(keyword);
  if (index === -1) return undefined;
  const [, text = ''] = words.splice(index, 2);
  const us = parseDuration(text);
  return us === null || us < 0 ? reject(describeInvalidDuration(text)) : us;
}

const isMovingRole = (name: string): boolean => name.startsWith('@') && name !== '@sentinels';

/** The nodes that have a role at time zero. A role that may have moved stays, and the run resolves it. */
function initialNodesOf(name: string, deployment: Deployment, mayRolesHaveMoved: boolean): readonly string[] {
  if (mayRolesHaveMoved || (name !== '@master' && name !== '@replicas')) return [name];
  return name === '@master'
    ? [firstMaster(deployment)]
    : masterGroupsOf(deployment).flatMap(({ master, servers }) =>
        servers.filter((server) => server !== master),
      );
}

/** The second side of a fault between two sides, if the option names only the first. */
function otherNodesOf(side: readonly string[], deployment: Deployment, mayRolesHaveMoved: boolean): string[] {
  const { hosts, sites } = placementOf(deployment);
  const named = side.flatMap((name) =>
    name === '@sentinels'
      ? deployment.sentinels.map((each) => each.name)
      : ((sites.find((each) => each.name === name) ?? hostNamed(deployment, name))?.nodes ??
        initialNodesOf(name, deployment, mayRolesHaveMoved)),
  );
  if (named.some(isMovingRole)) return [OTHER_NODES];
  return hosts.flatMap(({ nodes }) => nodes).filter((node) => !named.includes(node));
}

function timelineKeyOf(word: string): string {
  const fault = FAULT_BY_WORD.get(word);
  if (fault === undefined || isActionName(word)) return word;
  return isFaultName(fault.name) ? fault.name : fault.action;
}

/** The timeline entry of one option, as a scenario file would write it. */
function entryValueOf(text: string, deployment: Deployment, firstActionUs: number): unknown {
  if (text.includes(': ')) {
    const problems: Problems = [];
    const root = readYaml(text.trim().startsWith('{') ? text : `{ ${text} }`, '--fault', problems);
    throwIfErrors(problems);
    return toPlain(root!);
  }
  const [faultWord = '', ...words] = withShortTimes(text)
    .trim()
    .replace(/\s*,\s*/g, ',')
    .split(/\s+/);
  const kind = timelineKeyOf(faultWord);
  const [atUs = 0, forUs] = [takeTime(words, 'at'), takeTime(words, 'for')];
  const at = durationText(atUs);
  const mayRolesHaveMoved = atUs > Math.max(0, firstActionUs);
  const times = { at, ...(forUs !== undefined && { for: durationText(forUs) }) };
  if (kind === 'failover')
    return words.every((word) => word === '@master')
      ? { ...times, failover: true }
      : reject('the target of a failover is always @master', { hint: 'write "failover @master"' });
  const action = isFaultName(kind) ? FAULTS[kind].action : kind;
  if (!isActionName(action))
    reject(`unknown fault ${kind}`, {
      expected: `one of ${[...STANDARD_FAULT_WORDS, ...OPERATION_NAMES, ...MEMBERSHIP_ACTIONS].join(', ')}`,
      hint: typoSuggestion(kind, [...FAULT_BY_WORD.keys(), ...ACTION_NAMES]),
    });
  const groups = words.filter((word) => word !== 'from').map((word) => word.split(','));
  if (groups.length === 0 && isOperation(kind)) return { ...times, [kind]: 'all' };
  if (groups.length === 0)
    reject(`${faultWord} needs a target`, { expected: SYNTAX, hint: `write "${faultWord} @master"` });
  const sides = () =>
    groups.length > 1 ? groups : [groups[0], otherNodesOf(groups[0]!, deployment, mayRolesHaveMoved)];
  if (kind === 'disk') return { ...times, disk: { node: groups.flat(), full: true } };
  if (kind === 'cut') return { ...times, cut: sides() };
  if (FAULT_BY_WORD.get(faultWord)?.name === 'packet-loss')
    return { ...times, network: { loss: `${ASSUMED_LOSS_PERCENT}%`, between: sides() } };
  if (groups.length === 2 && (kind === 'partition' || action.startsWith('cut')))
    return { ...times, [kind]: groups };
  const restarts = forUs !== undefined && isEndedByStart(action);
  const names = groups
    .flat()
    .flatMap((name) =>
      restarts || kind === 'down' ? initialNodesOf(name, deployment, mayRolesHaveMoved) : name,
    );
  const target = names.flatMap((name) =>
    kind === 'down' && name === '@sentinels' ? deployment.sentinels.map((each) => each.name) : name,
  );
  return { ...times, [kind]: target };
}

/** An invalid time is reported when the fault is read. */
const startUsOf = (text: string): number =>
  parseDuration(/\bat:? +([^\s,}]+)/.exec(withShortTimes(text))?.[1] ?? '') ?? 0;

/** The restart gets an entry of its own, which the lab can move. A role cannot say what to start again. */
function withSeparateStart({ atUs, verb }: TimelineEntry): TimelineEntry[] {
  if (!isEndedByStart(verb.do) || !('target' in verb && 'forUs' in verb) || verb.target.some(isMovingRole))
    return [{ atUs, verb }];
  const { forUs, ...fault } = verb;
  return [
    { atUs, verb: fault as Action },
    { atUs: atUs + forUs!, verb: { do: 'start', target: verb.target } },
  ];
}

function readFault(text: string, { deployment, clients }: Scenario, firstActionUs: number): TimelineEntry[] {
  const names = { deployment, clients: clients.map(({ name }) => name) };
  try {
    const entry = readInjectedEntry(entryValueOf(text, deployment, firstActionUs), names, '--fault');
    return text.includes(': ') ? [entry] : withSeparateStart(entry);
  } catch (error) {
    if (!isInputError(error)) throw error;
    const targets = new Set([
      ...namesInUse(deployment),
      ...placementOf(deployment).hosts.map(({ name }) => name),
    ]);
    const at = fileStart(`--fault "${text}"`);
    throw toInputError(
      error.diagnostics.map((each) => ({
        ...each,
        at,
        ...(each.code === 'unknown-target' && {
          expected: `@master, @replicas, @sentinels, ${[...targets].join(', ')}`,
          ...(each.found.startsWith('site') &&
            deployment.sites === undefined && { hint: 'add sites, as with --change sites=2' }),
        }),
      })),
    );
  }
}

/**
 * Adds the faults to the timeline, and lets the run go on until the cluster has had time to recover.
 * @throws InputError if a fault is invalid.
 */
export function withFaults(scenario: Scenario, faults: readonly string[]): Scenario {
  if (faults.length === 0) return scenario;
  const firstActionUs = Math.min(
    ...faults.map(startUsOf),
    ...scenario.timeline.slice(0, 1).map(({ atUs }) => atUs),
  );
  const added = faults.flatMap((text) => readFault(text, scenario, firstActionUs));
  const names = { deployment: scenario.deployment, clients: scenario.clients.map(({ name }) => name) };
  const length = extendedRunLength(scenario, (each) =>
    defaultDurationUs({ ...each, timeline: added }, 'failoverAndRepair'),
  );
  return {
    ...scenario,
    timeline: [
      ...scenario.timeline,
      ...added.flatMap((entry) => completeEntry(entry, [...scenario.timeline, ...added], names)),
    ].sort((a, b) => a.atUs - b.atUs),
    ...(hasDerivedDuration(scenario) || length.durationUs > scenario.durationUs ? asDerived(length) : length),
  };
}

/** Replaces the timeline of the built-in failover test by the faults. */
export function withOnlyFaults(test: Scenario, faults: readonly string[]): Scenario {
  const scenario = withFaults({ ...test, about: '', timeline: [], durationUs: 0 }, faults);
  const { clients, deployment, timeline } = scenario;
  const hasPartition = timeline.some(({ verb }) => verb.do === 'isolate' || verb.do.startsWith('cut'));
  const beside = (hasPartition ? failoverTestScenario(deployment).clients : []).map((client) =>
    clientBesideMaster(client, `${client.name}-beside-master`, deployment),
  );
  // The clients of `test` and the library start then too, so that one seed gives the same run in all.
  return {
    ...scenario,
    clients: [...clients, ...beside].map((each) => ({ ...each, fromUs: EARLY_WRITES_FROM_US })),
  };
}
