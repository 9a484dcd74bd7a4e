/**
 * The syntax of timeline actions in a scenario file: the schema of each, and how it is parsed and serialized.
 */

import * as z from 'zod';
import { HOST_NETWORK } from '../../../models/network/membership.ts';
import { lazy } from '../../util/memoize.ts';
import { addError } from '../../util/parsing/problems.ts';
import { child, childText, itemsOf, toPlain, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { durationText } from '../../util/text/durations.ts';
import type { CliInvocation } from '../redis-cli/cliInvocation.ts';
import { parseCli } from '../redis-cli/cliOptions.ts';
import { ACTION_SUMMARIES } from './actionSummaries.ts';
import { ACTION_NAMES, type ActionName, isEndedByStart } from './actionTable.ts';
import { conditionsValue, type LinkConditions, readConditions, readDurationUs } from './networkConditions.ts';
import { ALL_NODES } from './operations.ts';
import {
  readClientTarget,
  readGroups,
  readTarget,
  type ScenarioNames,
  type Target,
  targetValue,
} from './targets.ts';
import {
  argumentSchema,
  conditionFields,
  countSchema,
  durationSchema,
  groupPairSchema,
  optionalKey,
  signedDurationSchema,
  targetSchema,
} from './valueSchemas.ts';

type TargetPair = readonly [Target, Target];

export const DEFAULT_CLI_TIMEOUT_US = 60_000_000;

/** With `forUs`, a `start` of the same nodes follows. */
interface ShutdownParameters {
  readonly target: Target;
  readonly forUs?: number | null;
}

const LOGIN_KEYS = ['user', 'password', 'sentinelUser', 'sentinelPassword'] as const;
export type Login = { readonly [Key in (typeof LOGIN_KEYS)[number]]?: string };

/** The parameters of each action. Actions that can end by themselves have a duration `forUs`. */
interface ActionParameters {
  kill: ShutdownParameters;
  stop: ShutdownParameters;
  /** `others` counts the containers without nodes that start too, and compete for the addresses. */
  start: { readonly target: Target; readonly others?: number };
  pause: { readonly target: Target; readonly forUs: number | null };
  resume: { readonly target: Target };
  /** With `detach`, a container also loses its address and hostnames. */
  isolate: { readonly target: Target; readonly forUs: number | null; readonly detach?: true };
  /** With `names`, a detached container gets only these hostnames, and `address` or a dynamic one. */
  rejoin: { readonly target: Target; readonly names?: readonly string[]; readonly address?: string };
  cut: { readonly groups: TargetPair; readonly forUs: number | null };
  'cut-one-way': { readonly groups: TargetPair; readonly forUs: number | null };
  /** If `groups` is null, all partitions are healed. */
  heal: { readonly groups: TargetPair | null };
  command: { readonly target: Target; readonly words: readonly string[] };
  'redis-cli': CliInvocation & { readonly target: Target };
  network: {
    readonly conditions: LinkConditions;
    readonly between: TargetPair | null;
    readonly forUs: number | null;
  };
  clock: { readonly target: Target; readonly byUs: number };
  /** `backup` selects one of the node's RDB files, counting back from the newest (0). */
  restore: { readonly target: Target; readonly backup: number };
  /** With `wholeHost`, it also hits the other nodes on the hosts of the target. */
  'power-off': ShutdownParameters & { readonly wholeHost?: true };
  disk: { readonly target: Target; readonly full: boolean; readonly forUs: number | null };
  /** `afterUs` is the time that each lookup takes to fail. Null makes the hostnames resolve again. */
  names: { readonly target: Target; readonly afterUs: number | null; readonly forUs: number | null };
  'crash-container': { readonly target: Target };
  'delete-pod': { readonly target: Target };
  drain: ShutdownParameters;
  rollout: { readonly target: Target };
  restart: { readonly target: Target };
  recreate: { readonly target: Target };
  'rolling-restart': { readonly target: Target };
  'rolling-reboot': { readonly target: Target };
  deploy: { readonly target: Target };
  'add-node': { readonly target: Target };
  'remove-node': { readonly target: Target };
  /** The target names clients. */
  login: { readonly target: Target } & Login;
}

export type Action = { [Name in ActionName]: { readonly do: Name } & ActionParameters[Name] }[ActionName];
export type ActionOf<Name extends ActionName> = Extract<Action, { readonly do: Name }>;

interface ActionSyntax<Params> {
  readonly schema: () => z.ZodType;
  /** The kind of target of a random fault. Default: processes. */
  readonly targetKind?: 'processes' | 'machines' | 'pairs';
  /** True if the entry may have a `for:` duration. */
  readonly hasDuration?: true;
  read(value: YamlNode, names: ScenarioNames): Omit<Params, 'forUs'>;
  write(params: Params): unknown;
}

function onTarget(scope: 'processes' | 'machines'): ActionSyntax<{ readonly target: Target }> {
  return {
    schema: () => targetSchema,
    targetKind: scope,
    read: (value, names) => ({ target: readTarget(value, names, scope) }),
    write: (params) => targetValue(params.target),
  };
}

/** Takes a target, or a mapping with `node` and further fields. */
function withFields(
  scope: 'processes' | 'machines',
  fields: () => z.ZodRawShape,
): ActionSyntax<{ readonly target: Target }> {
  const keys = lazy(() => Object.keys(fields()));
  const ownOf = (value: object) => Object.entries(value).filter(([key]) => keys().includes(key));
  return {
    schema: () =>
      z.union([targetSchema, z.strictObject({ node: targetSchema, ...fields() })], {
        error: `expected a node, a list of nodes, or { node, ${keys().join(', ')} }`,
      }),
    targetKind: scope,
    read: (value, names) => ({
      target: readTarget(child(value, 'node') ?? value, names, scope),
      ...(value.kind === 'mapping' && Object.fromEntries(ownOf(toPlain(value) as object))),
    }),
    write(params) {
      const [node, own] = [targetValue(params.target), ownOf(params)];
      return own.length === 0 ? node : { node, ...Object.fromEntries(own) };
    },
  };
}

const BETWEEN_GROUPS: ActionSyntax<{ readonly groups: TargetPair }> = {
  schema: () => groupPairSchema,
  targetKind: 'pairs',
  read: (value, names) => ({ groups: readGroups(value, names, 'side') }),
  write: (params) => params.groups.map(targetValue),
};

const textOf = (value: YamlNode) => (value.kind === 'scalar' ? value.text : '');

const OPERATION: ActionSyntax<{ readonly target: Target }> = {
  schema: () =>
    z.union([targetSchema, z.literal(true)], { error: 'expected all, a node or a list of nodes' }),
  read: (value, names) => ({
    target: itemsOf(value).flatMap((item) =>
      ['all', 'true', ALL_NODES].includes(textOf(item)) ? ALL_NODES : readTarget(item, names, 'processes'),
    ),
  }),
  write: ({ target }) => targetValue(target.map((word) => (word === ALL_NODES ? 'all' : word))),
};

/** Returns an error message if the redis-cli options are invalid or not simulated, otherwise null. */
function cliProblem(args: readonly string[]): string | null {
  const parsed = parseCli(args, undefined);
  if ('problem' in parsed) return parsed.problem;
  if ('unsimulated' in parsed) return `redis-cli ${parsed.unsimulated} is not simulated`;
  const option = parsed.typed.find(([name]) => name === '-t' || name === '--tls')?.[0];
  const { mode } = parsed.options;
  return option === undefined && mode === null ? null : `redis-cli ${option ?? `--${mode}`} is not simulated`;
}

const nodeOf = (value: YamlNode, names: ScenarioNames) =>
  readTarget(child(value, 'node')!, names, 'processes');

type DurationOf<Params> = Params extends { forUs: number | null } ? { hasDuration: true } : unknown;

const SYNTAX: {
  readonly [Name in ActionName]: ActionSyntax<ActionParameters[Name]> & DurationOf<ActionParameters[Name]>;
} = {
  kill: onTarget('processes'),
  stop: onTarget('processes'),
  start: withFields('processes', () => ({ others: countSchema })),
  pause: { ...onTarget('processes'), hasDuration: true },
  resume: onTarget('processes'),
  isolate: { ...withFields('machines', () => ({ detach: z.literal(true) })), hasDuration: true },
  rejoin: withFields('machines', () => ({ names: z.array(z.string().min(1)), address: z.ipv4().optional() })),
  cut: { ...BETWEEN_GROUPS, hasDuration: true },
  'cut-one-way': { ...BETWEEN_GROUPS, hasDuration: true },
  heal: {
    schema: () =>
      z.union([groupPairSchema, z.literal('all'), z.literal(true), z.null()], {
        error: 'expected all, or two groups such as [[a, b], [c]]',
      }),
    read: (value, names) => (value.kind === 'list' ? BETWEEN_GROUPS.read(value, names) : { groups: null }),
    write: (params) => params.groups?.map(targetValue) ?? 'all',
  },
  command: {
    schema: () =>
      z
        .tuple([z.union([argumentSchema, targetSchema])], argumentSchema, {
          error: 'expected a list: [node, COMMAND, ...]',
        })
        .refine((items) => items.length >= 2, {
          error: 'expected a node and a command: [node, COMMAND, ...]',
        }),
    read(value, names) {
      const [node, ...words] = itemsOf(value);
      return {
        target: readTarget(node!, names, 'processes'),
        words: words.map(textOf),
      };
    },
    write: (params) => [targetValue(params.target), ...params.words],
  },
  'redis-cli': {
    schema: () =>
      z.union(
        [
          z.array(argumentSchema).min(1),
          z.strictObject({
            at: argumentSchema,
            words: z.array(argumentSchema).optional(),
            input: z.string().optional(),
            within: durationSchema.optional(),
          }),
        ],
        {
          error: 'expected [node, COMMAND, ...] or { at: node, words: [COMMAND, ...], input, within }',
        },
      ),
    read(value, names) {
      const isPlain = value.kind === 'list';
      const [node, ...words] = isPlain
        ? value.items
        : [child(value, 'at')!, ...itemsOf(child(value, 'words'))];
      const problem = cliProblem(words.map(textOf));
      if (problem !== null) {
        addError(names.problems, value.at, problem, {
          found: words.map(textOf).join(' '),
          expected: 'a node, then redis-cli arguments with a command, such as [redis-master, SET, a, 1]',
        });
      }
      return {
        target: textOf(node!) === HOST_NETWORK ? [HOST_NETWORK] : readTarget(node!, names, 'processes'),
        words: words.map(textOf),
        input: childText(value, 'input') ?? '',
        patienceUs: readDurationUs(child(value, 'within')) ?? DEFAULT_CLI_TIMEOUT_US,
      };
    },
    write({ target: at, words, input, patienceUs }) {
      if (input === '' && patienceUs === DEFAULT_CLI_TIMEOUT_US) return [targetValue(at), ...words];
      const within = patienceUs === DEFAULT_CLI_TIMEOUT_US ? {} : { within: durationText(patienceUs) };
      return { at: targetValue(at), words, ...(input === '' ? {} : { input }), ...within };
    },
  },
  network: {
    schema: () => z.strictObject({ ...conditionFields, between: groupPairSchema.optional() }),
    hasDuration: true,
    read(value, names) {
      const between = child(value, 'between');
      return {
        conditions: readConditions(value),
        between: between === undefined ? null : readGroups(between, names, 'side'),
      };
    },
    write: (params) => ({
      ...conditionsValue(params.conditions),
      ...(params.between === null ? {} : { between: params.between.map(targetValue) }),
    }),
  },
  clock: {
    schema: () => z.strictObject({ node: targetSchema, by: signedDurationSchema }),
    read: (value, names) => ({
      target: nodeOf(value, names),
      byUs: readDurationUs(child(value, 'by')) ?? 0,
    }),
    write: (params) => ({ node: targetValue(params.target), by: durationText(params.byUs) }),
  },
  restore: {
    schema: () =>
      z.union([targetSchema, z.strictObject({ node: targetSchema, backup: countSchema.optional() })], {
        error: 'expected a node or { node, backup }',
      }),
    read: (value, names) => ({
      target: value.kind === 'mapping' ? nodeOf(value, names) : readTarget(value, names, 'processes'),
      backup: Number(childText(value, 'backup') ?? 0),
    }),
    write: (params) => ({ node: targetValue(params.target), backup: params.backup }),
  },
  'power-off': withFields('processes', () => ({ wholeHost: z.literal(true) })),
  disk: {
    schema: () => z.strictObject({ node: targetSchema, full: z.boolean() }),
    hasDuration: true,
    read: (value, names) => ({
      target: nodeOf(value, names),
      full: childText(value, 'full') === 'true',
    }),
    write: (params) => ({ node: targetValue(params.target), full: params.full }),
  },
  names: {
    schema: () =>
      z.union(
        [
          z.strictObject({ unresolvable: targetSchema, after: durationSchema.optional() }),
          z.strictObject({ resolvable: targetSchema }),
        ],
        { error: 'expected { unresolvable: [nodes], after: 250ms } or { resolvable: [nodes] }' },
      ),
    hasDuration: true,
    read(value, names) {
      const unresolvable = child(value, 'unresolvable');
      return {
        target: readTarget(unresolvable ?? child(value, 'resolvable')!, names, 'processes'),
        afterUs: unresolvable === undefined ? null : (readDurationUs(child(value, 'after')) ?? 0),
      };
    },
    write: ({ target: nodes, afterUs }) =>
      afterUs === null
        ? { resolvable: nodes }
        : { unresolvable: nodes, ...(afterUs === 0 ? {} : { after: durationText(afterUs) }) },
  },
  'crash-container': onTarget('processes'),
  'delete-pod': onTarget('processes'),
  drain: onTarget('processes'),
  rollout: onTarget('processes'),
  restart: OPERATION,
  recreate: OPERATION,
  'rolling-restart': OPERATION,
  'rolling-reboot': OPERATION,
  deploy: OPERATION,
  'add-node': {
    ...onTarget('processes'),
    read: (value, names) => ({ target: readTarget(value, names, 'declared') }),
  },
  'remove-node': onTarget('processes'),
  login: {
    schema: () =>
      z
        .strictObject({
          client: targetSchema,
          ...Object.fromEntries(LOGIN_KEYS.map((key) => [key, z.union([z.string(), z.number()]).optional()])),
        })
        .refine((value) => Object.keys(value).length > 1, {
          error: `expected one of ${LOGIN_KEYS.join(', ')}`,
        }),
    read: (value, names) => ({
      target: readClientTarget(child(value, 'client')!, names),
      ...Object.fromEntries(
        LOGIN_KEYS.filter((key) => child(value, key)).map((key) => [key, childText(value, key)]),
      ),
    }),
    write: (params) => ({
      client: targetValue(params.target),
      ...Object.fromEntries(LOGIN_KEYS.filter((key) => key in params).map((key) => [key, params[key]])),
    }),
  },
};

export const timeFields = lazy(() => ({
  at: signedDurationSchema.describe('When the action happens, relative to time zero.'),
  for: optionalKey(durationSchema, 'Undo the action after this time.'),
  waiting: {
    after: optionalKey(z.string(), 'Wait from `at` on for this event, such as `+promoted-slave`.'),
    delay: optionalKey(durationSchema, 'The time from the event of `after` to the action.'),
  },
}));

/** True if the action takes `for`. */
export const canEnd = (name: ActionName): boolean =>
  SYNTAX[name].hasDuration === true || isEndedByStart(name);

/** Action name → the schema of a timeline entry with that action. */
export const actionSchemas = lazy(() => {
  const { at, for: undoAfter, waiting } = timeFields();
  const entries = ACTION_NAMES.map((name): [string, z.ZodType] => {
    const { schema } = SYNTAX[name];
    const durationField = canEnd(name) ? { for: undoAfter } : {};
    return [
      name,
      z.strictObject({ at, [name]: schema().describe(ACTION_SUMMARIES[name]), ...durationField, ...waiting }),
    ];
  });
  return Object.fromEntries(entries) as Record<ActionName, z.ZodType>;
});

/** Parses the action of a timeline entry that has passed schema validation. */
export function readAction(name: ActionName, entry: YamlNode, names: ScenarioNames): Action {
  const { read, hasDuration } = SYNTAX[name];
  const forUs = readDurationUs(child(entry, 'for'));
  const durationField = hasDuration === true || forUs !== null ? { forUs } : {};
  return { do: name, ...read(child(entry, name)!, names), ...durationField } as Action;
}

type SimpleParameters = { target: Target; groups: TargetPair; forUs: number };

/** The actions that need no parameter besides their target and duration. */
type SimpleActionName = {
  [Name in ActionName]: SimpleParameters extends ActionParameters[Name] ? Name : never;
}[Exclude<ActionName, 'login'>];

export function createSimpleAction(
  name: SimpleActionName,
  targets: { readonly processes: Target; readonly machines: Target; readonly pairs: TargetPair },
  forUs: number,
): Action {
  const { targetKind = 'processes', hasDuration } = SYNTAX[name];
  const params = targetKind === 'pairs' ? { groups: targets.pairs } : { target: targets[targetKind] };
  return { do: name, ...params, ...(hasDuration === true ? { forUs } : {}) } as Action;
}

/** Returns the value that follows the action's key in a scenario file. */
export function actionValue(action: Action): unknown {
  return (SYNTAX[action.do] as ActionSyntax<Action>).write(action);
}
