/** How the verbs of a timeline are written in a scenario file: their shape, how they are read, and how they are written back. */

import * as z from 'zod';
import { HOST_NETWORK } from '../../../models/network/membership.ts';
import { lazy } from '../../util/memoize.ts';
import { addError } from '../../util/parsing/problems.ts';
import { child, childText, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { durationText } from '../../util/text/durations.ts';
import { parseCli } from '../redis-cli/cliOptions.ts';
import type { CliInvocation } from '../redis-cli/cliOrder.ts';
import { conditionsValue, durationUs, type LinkConditions, readConditions } from './conditions.ts';
import { conditions, count, duration, groups, signedDuration, target, word } from './shapes.ts';
import { type Names, readGroups, readTarget, type Target, targetValue } from './targets.ts';

type Groups = readonly [Target, Target];

export const PATIENCE_US = 60_000_000;

/** What each verb says besides its name; `forUs` is there where it can end by itself. */
interface Particulars {
  kill: { readonly target: Target };
  stop: { readonly target: Target };
  start: { readonly target: Target };
  pause: { readonly target: Target; readonly forUs: number | null };
  resume: { readonly target: Target };
  isolate: { readonly target: Target; readonly forUs: number | null };
  rejoin: { readonly target: Target };
  cut: { readonly groups: Groups; readonly forUs: number | null };
  'cut-one-way': { readonly groups: Groups; readonly forUs: number | null };
  /** Null: every cut is healed. */
  heal: { readonly groups: Groups | null };
  command: { readonly target: Target; readonly words: readonly string[] };
  'redis-cli': CliInvocation & { readonly target: Target };
  network: {
    readonly conditions: LinkConditions;
    readonly between: Groups | null;
    readonly forUs: number | null;
  };
  clock: { readonly target: Target; readonly byUs: number };
  /** `backup` counts the node's RDB files back from the newest (0). */
  restore: { readonly target: Target; readonly backup: number };
  'power-off': { readonly target: Target };
  disk: { readonly target: Target; readonly full: boolean; readonly forUs: number | null };
  /** `afterUs`: how long each look-up takes to fail; null: the names resolve. */
  names: { readonly target: Target; readonly afterUs: number | null; readonly forUs: number | null };
}

export type ActionName = keyof Particulars;
export type Action = { [Name in ActionName]: { readonly do: Name } & Particulars[Name] }[ActionName];
export type ActionOf<Name extends ActionName> = Extract<Action, { readonly do: Name }>;

interface Writing<Said> {
  readonly shape: () => z.ZodType;
  /** Whom it hits, of a verb that says nothing else. */
  readonly hits?: 'processes' | 'machines' | 'pairs';
  /** True: the entry may have a `for:`. */
  readonly lasting?: true;
  read(value: YamlNode, names: Names): Omit<Said, 'forUs'>;
  write(said: Said): unknown;
}

function onTarget(scope: 'processes' | 'machines'): Writing<{ readonly target: Target }> {
  return {
    shape: () => target,
    hits: scope,
    read: (value, names) => ({ target: readTarget(value, names, scope) }),
    write: (said) => targetValue(said.target),
  };
}

const BETWEEN: Writing<{ readonly groups: Groups }> = {
  shape: () => groups,
  hits: 'pairs',
  read: (value, names) => ({ groups: readGroups(value, names, 'machines') }),
  write: (said) => said.groups.map(targetValue),
};

const textOf = (value: YamlNode) => (value.kind === 'scalar' ? value.text : '');

/** What is wrong with the options of redis-cli, or null. */
function cliProblem(words: readonly string[]): string | null {
  const parsed = parseCli(words, undefined);
  if ('problem' in parsed) return parsed.problem;
  const option = 'unsimulated' in parsed ? parsed.unsimulated : parsed.options.tool;
  return option === null
    ? null
    : `redis-cli ${option.startsWith('-') ? option : `--${option}`} is not simulated here`;
}

const nodeOf = (value: YamlNode, names: Names) => readTarget(child(value, 'node')!, names, 'processes');

const WRITINGS: { readonly [Name in ActionName]: Writing<Particulars[Name]> } = {
  kill: onTarget('processes'),
  stop: onTarget('processes'),
  start: onTarget('processes'),
  pause: { ...onTarget('processes'), lasting: true },
  resume: onTarget('processes'),
  isolate: { ...onTarget('machines'), lasting: true },
  rejoin: onTarget('machines'),
  cut: { ...BETWEEN, lasting: true },
  'cut-one-way': { ...BETWEEN, lasting: true },
  heal: {
    shape: () =>
      z.union([groups, z.literal('all'), z.literal(true), z.null()], {
        error: 'the word all or two groups are expected: [[a, b], [c]]',
      }),
    read: (value, names) => (value.kind === 'list' ? BETWEEN.read(value, names) : { groups: null }),
    write: (said) => said.groups?.map(targetValue) ?? 'all',
  },
  command: {
    shape: () =>
      z.array(word, { error: 'a list is expected: [node, WORD, ...]' }).min(2, {
        error: 'a node and at least one word are expected: [node, WORD, ...]',
      }),
    read(value, names) {
      const [node, ...words] = itemsOf(value);
      return {
        target: readTarget(node!, names, 'processes'),
        words: words.map(textOf),
      };
    },
    write: (said) => [targetValue(said.target), ...said.words],
  },
  'redis-cli': {
    shape: () =>
      z.union(
        [
          z.array(word).min(1),
          z.strictObject({
            at: word,
            words: z.array(word).optional(),
            input: z.string().optional(),
            within: duration.optional(),
          }),
        ],
        {
          error: 'a list is expected: [node, WORD, ...], or { at: node, words: [WORD, ...], input, within }',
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
          expected: 'redis-cli as it is typed, with a command: [redis-master, SET, a, 1]',
        });
      }
      return {
        target: textOf(node!) === HOST_NETWORK ? [HOST_NETWORK] : readTarget(node!, names, 'processes'),
        words: words.map(textOf),
        input: childText(value, 'input') ?? '',
        patienceUs: durationUs(child(value, 'within')) ?? PATIENCE_US,
      };
    },
    write({ target: at, words, input, patienceUs }) {
      if (input === '' && patienceUs === PATIENCE_US) return [targetValue(at), ...words];
      const within = patienceUs === PATIENCE_US ? {} : { within: durationText(patienceUs) };
      return { at: targetValue(at), words, ...(input === '' ? {} : { input }), ...within };
    },
  },
  network: {
    shape: () => z.strictObject({ ...conditions, between: groups.optional() }),
    lasting: true,
    read(value, names) {
      const between = child(value, 'between');
      return {
        conditions: readConditions(value),
        between: between === undefined ? null : readGroups(between, names, 'machines'),
      };
    },
    write: (said) => ({
      ...conditionsValue(said.conditions),
      ...(said.between === null ? {} : { between: said.between.map(targetValue) }),
    }),
  },
  clock: {
    shape: () => z.strictObject({ node: target, by: signedDuration }),
    read: (value, names) => ({
      target: nodeOf(value, names),
      byUs: durationUs(child(value, 'by')) ?? 0,
    }),
    write: (said) => ({ node: targetValue(said.target), by: durationText(said.byUs) }),
  },
  restore: {
    shape: () =>
      z.union([target, z.strictObject({ node: target, backup: count.optional() })], {
        error: 'a node or { node, backup } is expected',
      }),
    read: (value, names) => ({
      target: value.kind === 'mapping' ? nodeOf(value, names) : readTarget(value, names, 'processes'),
      backup: Number(childText(value, 'backup') ?? 0),
    }),
    write: (said) => ({ node: targetValue(said.target), backup: said.backup }),
  },
  'power-off': onTarget('processes'),
  disk: {
    shape: () => z.strictObject({ node: target, full: z.boolean() }),
    lasting: true,
    read: (value, names) => ({
      target: nodeOf(value, names),
      full: childText(value, 'full') === 'true',
    }),
    write: (said) => ({ node: targetValue(said.target), full: said.full }),
  },
  names: {
    shape: () =>
      z.union(
        [
          z.strictObject({ unresolvable: target, after: duration.optional() }),
          z.strictObject({ resolvable: target }),
        ],
        { error: '{ unresolvable: [nodes], after: 250ms } or { resolvable: [nodes] } is expected' },
      ),
    lasting: true,
    read(value, names) {
      const unresolvable = child(value, 'unresolvable');
      return {
        target: readTarget(unresolvable ?? child(value, 'resolvable')!, names, 'processes'),
        afterUs: unresolvable === undefined ? null : (durationUs(child(value, 'after')) ?? 0),
      };
    },
    write: ({ target: nodes, afterUs }) =>
      afterUs === null
        ? { resolvable: nodes }
        : { unresolvable: nodes, ...(afterUs === 0 ? {} : { after: durationText(afterUs) }) },
  },
};

export const ACTION_NAMES = Object.keys(WRITINGS) as readonly ActionName[];

export function isActionName(text: string): text is ActionName {
  return Object.hasOwn(WRITINGS, text);
}

/** Timeline verb → the shape of an entry with that verb. */
export const actionSchemas = lazy(() => {
  const entries = ACTION_NAMES.map((name): [string, z.ZodType] => {
    const { shape, lasting } = WRITINGS[name];
    const ending = lasting === true ? { for: duration.optional() } : {};
    return [name, z.strictObject({ at: signedDuration, [name]: shape(), ...ending })];
  });
  return Object.fromEntries(entries) as Record<ActionName, z.ZodType>;
});

/** The verb of an entry that has its shape. */
export function readAction(name: ActionName, entry: YamlNode, names: Names): Action {
  const { read, lasting } = WRITINGS[name];
  const ending = lasting === true ? { forUs: durationUs(child(entry, 'for')) } : {};
  return { do: name, ...read(child(entry, name)!, names), ...ending } as Action;
}

/** Any verb that says no more than whom it hits and for how long. */
export function plainAction(
  name: ActionName,
  whom: { readonly processes: Target; readonly machines: Target; readonly pairs: Groups },
  forUs: number,
): Action {
  const { hits, lasting } = WRITINGS[name];
  if (hits === undefined) throw new Error(`${name} says more than whom it hits`);
  const said = hits === 'pairs' ? { groups: whom.pairs } : { target: whom[hits] };
  return { do: name, ...said, ...(lasting === true ? { forUs } : {}) } as Action;
}

/** What stands behind the verb's name in a scenario file. */
export function actionValue(verb: Action): unknown {
  return (WRITINGS[verb.do] as Writing<Action>).write(verb);
}
