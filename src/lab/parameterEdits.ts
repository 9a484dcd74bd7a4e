/** Gives a parameter a value. A setting goes the way of `--change`. */

import { difference, pickBy } from 'es-toolkit';
import { changeCount, continuedNames } from '../domain/deployment/changes/nodeChanges.ts';
import type { RedisNode, RunConditions } from '../domain/deployment/deployment.ts';
import { namesInUse } from '../domain/deployment/placement.ts';
import { applyChanges } from '../domain/scenario/applyChanges.ts';
import { withConditions } from '../domain/scenario/runConditions.ts';
import {
  type Action,
  actionDurationUs,
  type Scenario,
  type TimelineEntry,
} from '../domain/scenario/scenario.ts';
import { stringifyWithMaps } from '../util/text/jsonWithMaps.ts';
import {
  asksSentinels,
  INELIGIBILITIES,
  isLeaderCrash,
  LOOKUPS,
  MASTER_FAULTS,
  masterConfigOf,
  masterFaultOf,
  PARAMETERS,
  type ParameterName,
} from './parameters.ts';
import type { ScenarioChange, ValueChange } from './scenarioChanges.ts';

interface EditContext {
  /** All that are in force. */
  readonly changes: readonly ScenarioChange[];
  readonly isDeployment: boolean;
}

type Edit = (scenario: Scenario, value: number, context: EditContext) => Scenario;

function withSetting(scenario: Scenario, name: string, value: number | string): Scenario {
  const deployment = applyChanges(scenario.deployment, { change: [{ name, value: String(value) }] });
  const before: RunConditions = scenario.deployment.conditions ?? {};
  const changed = pickBy(deployment.conditions ?? {}, (each, key) => each !== before[key]);
  return withConditions({ ...scenario, deployment }, changed as RunConditions);
}

/** For a parameter whose label is the name of its setting. */
const setting =
  (dial: ParameterName): Edit =>
  (scenario, value) =>
    withSetting(scenario, PARAMETERS[dial].label, value);

const withPriority = (scenario: Scenario, index: number, value: number): Scenario =>
  withSetting(scenario, `${scenario.deployment.redis.at(index)!.name}.replica-priority`, value);

function withBufferLimit(scenario: Scenario, hardBytes: number): Scenario {
  const { softBytes, softSeconds } = masterConfigOf(scenario)!.outputBufferLimits.replica;
  return withSetting(
    scenario,
    'client-output-buffer-limit',
    `replica ${hardBytes} ${softBytes} ${softSeconds}`,
  );
}

/**
 * `--change` adds `s-1` after `s3`, and so does the page in a deployment. In a lesson or a sandbox it adds `s4`. A stored
 * action keeps the name that its release gave.
 */
const count =
  (name: 'replicas' | 'sentinels'): Edit =>
  (scenario, value, { changes, isDeployment }) => {
    const asOption = withSetting(scenario, name, value);
    const result = changeCount(scenario.deployment, name, value, continuedNames);
    if ('refusal' in result) return asOption;
    const continued = { ...scenario, deployment: result.deployment };
    const [usual, other] = isDeployment ? [asOption, continued] : [continued, asOption];
    const otherNames = difference(namesInUse(other.deployment), namesInUse(usual.deployment));
    if (otherNames.length === 0) return asOption;
    const stored = stringifyWithMaps(changes);
    return otherNames.some((each) => stored.includes(JSON.stringify(each))) ? other : usual;
  };

function withConfigFiles({ deployment, ...rest }: Scenario, value: number): Scenario {
  const redis = deployment.redis.map(
    (node): RedisNode => ({ ...node, configFile: value === 0 ? 'read-only' : 'writable' }),
  );
  return { ...rest, deployment: { ...deployment, redis } };
}

function withLookup(scenario: Scenario, value: number): Scenario {
  const { options } = LOOKUPS[value]!;
  const clients = scenario.clients.map((each) => (asksSentinels(each) ? { ...each, ...options } : each));
  return { ...scenario, clients };
}

/** After a fault, the replica has the best priority, so that only the fault keeps it from promotion. */
function withIneligibility(scenario: Scenario, value: number): Scenario {
  if (value === 0) return scenario;
  const { deployment, timeline, settleUs } = scenario;
  const { downAfters, actions } = INELIGIBILITIES[value]!;
  const leadUs = downAfters * 1000 * deployment.sentinels[0]!.config.masters[0]!.downAfterMs;
  const verbs = actions(deployment.redis[1]!.name, deployment.redis[0]!.name);
  return {
    ...withPriority(scenario, 1, 1),
    // With every seed, the fault must hit a settled cluster.
    settleUs: { min: settleUs.min + leadUs, max: settleUs.max + leadUs },
    timeline: [...verbs.map((verb) => ({ atUs: -leadUs, verb })), ...timeline],
  };
}

/** Replaces the first action of the timeline, and the next that ends such a fault. */
function withMasterFault(scenario: Scenario, value: number): Scenario {
  const [before, after] = [MASTER_FAULTS[masterFaultOf(scenario)!]!, MASTER_FAULTS[value]!];
  const repair = scenario.timeline.find(({ verb }) => verb.do === before.repair);
  const timeline = scenario.timeline.map((entry, index): TimelineEntry => {
    const { target } = entry.verb as Extract<Action, { do: 'kill' }>;
    if (index === 0)
      return { ...entry, verb: { do: after.fault, target, forUs: actionDurationUs(entry.verb) } };
    return entry === repair ? { ...entry, verb: { do: after.repair, target } } : entry;
  });
  return { ...scenario, timeline };
}

const LEADER_CRASH: TimelineEntry = {
  atUs: 0,
  verb: { do: 'kill', target: ['@leader'] },
  after: { event: '+elected-leader', delayUs: 10_000 },
};

function withLeaderFault(scenario: Scenario, value: number): Scenario {
  const others = scenario.timeline.filter((entry) => !isLeaderCrash(entry));
  return { ...scenario, timeline: value === 0 ? others : [...others, LEADER_CRASH] };
}

function withClockJump(scenario: Scenario, value: number): Scenario {
  const timeline = scenario.timeline.map((entry) =>
    entry.verb.do === 'clock' ? { ...entry, verb: { ...entry.verb, byUs: 1000 * value } } : entry,
  );
  return { ...scenario, timeline };
}

const TIMELINE_EDITS = {
  'clock-jump': withClockJump,
  ineligible: withIneligibility,
  'master-fault': withMasterFault,
  'leader-fault': withLeaderFault,
};

const EDITS: Readonly<Record<ParameterName, Edit>> = {
  ...TIMELINE_EDITS,
  'down-after': setting('down-after'),
  quorum: setting('quorum'),
  'failover-timeout': setting('failover-timeout'),
  'parallel-syncs': setting('parallel-syncs'),
  'reboot-period': setting('reboot-period'),
  'min-replicas': setting('min-replicas'),
  'max-lag': setting('max-lag'),
  backlog: setting('backlog'),
  wait: (scenario, value) => withSetting(scenario, 'wait', value),
  latency: (scenario, value) => withSetting(scenario, 'latency', `${value}us`),
  priority: (scenario, value) => withPriority(scenario, -1, value),
  'buffer-limit': withBufferLimit,
  replicas: count('replicas'),
  sentinels: count('sentinels'),
  'config-files': withConfigFiles,
  lookup: withLookup,
};

export const editsTimeline = (dial: ParameterName): boolean => dial in TIMELINE_EDITS;

export function withValue(scenario: Scenario, { dial, value }: ValueChange, context: EditContext): Scenario {
  return EDITS[dial](scenario, value, context);
}
