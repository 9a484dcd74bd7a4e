/** Reads the timeline entries that name a fault, such as `crash`, in place of its action. */
import * as z from 'zod';
import { lazy } from '../../util/memoize.ts';
import { addError } from '../../util/parsing/problems.ts';
import { child, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { placementOf } from '../deployment/placement.ts';
import { type Action, timeFields } from './actionSyntax.ts';
import { FAULTS, type FaultName } from './faultTable.ts';
import { readDurationUs } from './networkConditions.ts';
import type { TimelineEntry } from './scenario.ts';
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
        .describe('Send `SENTINEL FAILOVER` for the first master to its first Sentinel.'),
      ...waiting,
    }),
  };
});

function readHosts(value: YamlNode, names: ScenarioNames): Target {
  const { hosts } = placementOf(names.deployment);
  const target = readTarget(value, names, 'processes');
  const onHosts = (names.resolveRoles?.(target) ?? target).flatMap((name) => {
    if (name.startsWith('@'))
      addError(names.problems, value.at, `it is not known in advance on which host ${name} will be`, {
        hint: 'name the node or the host instead',
      });
    return hosts.find(({ nodes }) => nodes.includes(name))?.target ?? name;
  });
  return [...new Set(onHosts)];
}

function readFailover(value: YamlNode, { deployment, problems }: ScenarioNames): Action | null {
  for (const { name, config } of deployment.sentinels)
    if (config.masters[0] !== undefined)
      return { do: 'command', target: [name], words: ['SENTINEL', 'FAILOVER', config.masters[0].name] };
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
    const target = name === 'down' ? readHosts(value, names) : readTarget(value, names, 'processes');
    return { do: FAULTS[name].action, target, ...(forUs !== null && { forUs }) };
  }
  if (from === undefined && itemsOf(value).some(({ kind }) => kind === 'list'))
    return { do: 'cut', groups: readGroups(value, names, 'machines'), forUs };
  const target = readTarget(value, names, 'machines');
  if (from !== undefined) return { do: 'cut', groups: [target, readTarget(from, names, 'machines')], forUs };
  const action: Action = { do: 'isolate', target, forUs };
  partitions.add(action);
  return action;
}

/** `heal: all` does not end `isolate`, so after a `partition` it needs a `rejoin` too. */
export function withRejoin(
  entry: TimelineEntry,
  timeline: readonly TimelineEntry[],
  names: Omit<ScenarioNames, 'problems'>,
): TimelineEntry[] {
  const { verb } = entry;
  if (verb.do !== 'heal' || verb.groups !== null || !timeline.some((each) => partitions.has(each.verb)))
    return [entry];
  return [entry, { ...entry, verb: { do: 'rejoin', target: validNames(names, 'nodes') } }];
}
