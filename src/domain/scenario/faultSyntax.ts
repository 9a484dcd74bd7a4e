/** Reads the timeline entries that name a fault, such as `crash`, in place of its action. */

import * as z from 'zod';
import { lazy } from '../../util/memoize.ts';
import { addError } from '../../util/parsing/problems.ts';
import { child, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import type { Deployment } from '../deployment/deployment.ts';
import { groupsOf, placementOf } from '../deployment/placement.ts';
import { type Action, actionValue, timeFields } from './actionSyntax.ts';
import { isEndedByStart } from './actionTable.ts';
import { FAULT_NAMES, FAULTS, type FaultName } from './faultTable.ts';
import { readDurationUs } from './networkConditions.ts';
import type { Scenario, TimelineEntry } from './scenario.ts';
import { actionDurationUs } from './scenario.ts';
import { readGroups, readTarget, type ScenarioNames, type Target, validNames } from './targets.ts';
import { groupPairSchema, optionalKey, targetSchema } from './valueSchemas.ts';

/** `pause` is an action itself. */
export type FaultAlias = Exclude<FaultName, 'pause'>;

export const faultSchemas = lazy((): Record<FaultAlias, z.ZodType> => {
  const { at, for: undoAfter, waiting } = timeFields();
  const onTarget = (name: FaultAlias, description = `The same as \`${FAULTS[name].action}\`.`) =>
    z.strictObject({ at, [name]: targetSchema.describe(description), for: undoAfter, ...waiting });
  return {
    crash: onTarget('crash'),
    shutdown: onTarget('shutdown'),
    down: onTarget('down', '`power-off` for all nodes on the hosts of the target.'),
    partition: z.strictObject({
      at,
      partition: z
        .union([targetSchema, groupPairSchema], {
          error: 'expected a target, or two groups such as [[a, b], [c]]',
        })
        .describe('`isolate`, or `cut` if there is a `from` or a second group. `heal: all` ends either.'),
      from: optionalKey(targetSchema, 'The other side. Default: everything else.'),
      for: undoAfter,
      ...waiting,
    }),
    failover: z.strictObject({
      at,
      failover: z
        .literal(true)
        .describe(
          'Send `SENTINEL FAILOVER` for the first master to its first Sentinel that the timeline has not stopped.',
        ),
      ...waiting,
    }),
  };
});

/** The host of a role is known only when the fault begins. */
function readHosts(value: YamlNode, names: ScenarioNames): { target: Target; wholeHost?: true } {
  const { hosts } = placementOf(names.deployment);
  const target = readTarget(value, names, 'processes');
  const onHosts = (names.resolveRoles?.(target) ?? target).flatMap(
    (name) => hosts.find(({ nodes }) => nodes.includes(name))?.target ?? name,
  );
  const hasRole = onHosts.some((name) => name.startsWith('@'));
  return { target: [...new Set(onHosts)], ...(hasRole && { wholeHost: true }) };
}

/** The commands that were written as `failover`. */
const failovers = new WeakSet<Action>();

function readFailover(value: YamlNode, { deployment, problems }: ScenarioNames): Action | null {
  for (const { name, config } of deployment.sentinels)
    if (config.masters[0] !== undefined) {
      const action: Action = {
        do: 'command',
        target: [name],
        words: ['SENTINEL', 'FAILOVER', config.masters[0].name],
      };
      failovers.add(action);
      return action;
    }
  addError(problems, value.at, 'a failover needs a Sentinel', { hint: 'add a Sentinel' });
  return null;
}

/** The `isolate` actions that were written as `partition`. */
const partitions = new WeakSet<Action>();

/** The entry has passed schema validation. */
export function readFault(name: FaultAlias, entry: YamlNode, names: ScenarioNames): Action | null {
  const [value, from] = [child(entry, name)!, child(entry, 'from')];
  const forUs = readDurationUs(child(entry, 'for'));
  if (name === 'failover') return readFailover(value, names);
  if (name !== 'partition') {
    const hit = name === 'down' ? readHosts(value, names) : { target: readTarget(value, names, 'processes') };
    return { do: FAULTS[name].action, ...hit, ...(forUs !== null && { forUs }) };
  }
  if (from === undefined && itemsOf(value).some(({ kind }) => kind === 'list'))
    return { do: 'cut', groups: readGroups(value, names, 'side'), forUs };
  const target = readTarget(value, names, 'machines');
  if (from !== undefined) return { do: 'cut', groups: [target, readTarget(from, names, 'side')], forUs };
  const action: Action = { do: 'isolate', target, forUs };
  partitions.add(action);
  return action;
}

function isStoppedAt(
  atUs: number,
  node: string,
  timeline: readonly TimelineEntry[],
  deployment: Deployment,
): boolean {
  const hits = ({ verb }: TimelineEntry): boolean =>
    'target' in verb &&
    verb.target.some((word) => word === node || groupsOf(deployment).get(word)?.includes(node));
  const last = timeline
    .filter((each) => each.atUs < atUs && each.after === undefined && hits(each))
    .sort((a, b) => a.atUs - b.atUs)
    .findLast(({ verb }) => isEndedByStart(verb.do) || ['start', 'remove-node'].includes(verb.do));
  return (
    last !== undefined &&
    last.verb.do !== 'start' &&
    last.atUs + (actionDurationUs(last.verb) ?? Infinity) > atUs
  );
}

/** Completes an entry by the rest of its timeline. A `failover` needs a Sentinel that runs, and `heal: all` a `rejoin` to end a `partition`. */
export function completeEntry(
  entry: TimelineEntry,
  timeline: readonly TimelineEntry[],
  names: Omit<ScenarioNames, 'problems'>,
): TimelineEntry[] {
  const { verb } = entry;
  if (verb.do === 'command' && failovers.has(verb)) {
    const running = names.deployment.sentinels.find(
      ({ name, config }) =>
        config.masters.some((each) => each.name === verb.words[2]) &&
        !isStoppedAt(entry.atUs, name, timeline, names.deployment),
    );
    if (running === undefined || verb.target.includes(running.name)) return [entry];
    return [{ ...entry, verb: { ...verb, target: [running.name] } }];
  }
  if (verb.do !== 'heal' || verb.groups !== null || !timeline.some((each) => partitions.has(each.verb)))
    return [entry];
  return [entry, { ...entry, verb: { do: 'rejoin', target: validNames(names, 'nodes') } }];
}

function isWholeHosts(target: Target, deployment: Deployment): boolean {
  const { hosts } = placementOf(deployment);
  const onHosts = target.flatMap((name) => hosts.find(({ nodes }) => nodes.includes(name))?.target ?? []);
  return [...new Set(onHosts)].join() === target.join();
}

/** The keys that say an action in the words of the guides, if `readFault` reads them as the same action. */
export function faultValueOf(
  verb: Action,
  { timeline, deployment }: Scenario,
): Record<string, unknown> | undefined {
  const value = actionValue(verb);
  if (verb.do === 'cut') return { partition: verb.groups.map((side) => [...side]) };
  if (verb.do === 'power-off' && verb.wholeHost && verb.target.join() === '@master')
    return { down: '@master' };
  if (verb.do === 'command' || (typeof value === 'object' && !Array.isArray(value))) return undefined;
  if (verb.do === 'power-off' && !isWholeHosts(verb.target, deployment)) return undefined;
  if (verb.do === 'isolate' && timeline.some((each) => each.verb.do === 'heal' && each.verb.groups === null))
    return undefined;
  const word = FAULT_NAMES.find((name) => FAULTS[name].action === verb.do);
  return word && { [word]: value };
}
