/** Classifies and describes the actions in a run result, using `ACTION_DESCRIPTIONS`. */
import { lookUp } from '../../../../models/lookUp.ts';
import { DURATION_PATTERN, parseDuration } from '../../../util/text/durations.ts';
import { formatList } from '../../../util/text/format.ts';
import type { ActionMeaning } from '../../scenario/actionMeaning.ts';
import type { Action } from '../../scenario/actionSyntax.ts';
import type { RunAction } from '../runDocument.ts';
import { ACTION_DESCRIPTIONS, type ActionDescription, recordedArgsOf } from './actionDescriptions.ts';

type RecordedAction = Pick<RunAction, 'do' | 'args' | 'pods'>;

/** Converts a timeline action to its form in a run result, without targets. */
export function toRecordedAction(action: Action): RecordedAction {
  return { do: action.do, args: recordedArgsOf(action, [[]]) };
}

/**
 * Returns the meaning of a recorded action. Undefined for an action that the simulator lacks, as in a
 * recording of real Redis.
 */
export function meaningOf({ do: name, args, pods }: RecordedAction): ActionMeaning | undefined {
  const { meanings, onPods } = lookUp<ActionDescription<never>>(ACTION_DESCRIPTIONS, name) ?? {};
  const lastArg = isDuration(args.at(-1)) ? args.at(-2) : args.at(-1);
  const meaning = meanings?.find(({ when }) => when === undefined || when === lastArg);
  if (meaning === undefined || pods === undefined || onPods === undefined) return meaning;
  const { life: _, ...common } = meaning;
  return { ...common, ...onPods };
}

function isDuration(arg: RecordedAction['args'][number] | undefined): arg is string {
  return typeof arg === 'string' && DURATION_PATTERN.test(arg);
}

/**
 * Returns the time in ms that a lookup of the node's hostname takes to fail after this action. Null if the
 * action is no DNS fault of that node.
 */
export function failingLookupMs(action: RecordedAction, node: string): number | null {
  if (action.do !== 'names' || !isFault(action) || !action.args.slice(0, -1).includes(node)) return null;
  const last = action.args.at(-1);
  return isDuration(last) ? parseDuration(last)! / 1000 : 0;
}

/** True if the action injects a fault. */
export function isFault(action: RecordedAction): boolean {
  return meaningOf(action)?.effect === 'fault';
}

/** True for faults and for actions that may act as one: a command or a change of network conditions. */
export function mayBeFault(action: RecordedAction): boolean {
  return isFault(action) || meaningOf(action)?.effect === 'change';
}

/** True if the action ends a fault. */
export function isRepair(action: RecordedAction): boolean {
  return meaningOf(action)?.effect === 'repair';
}

/** True if the action leaves a process down until it is started again. */
export function endsProcess(action: RecordedAction): boolean {
  return meaningOf(action)?.endedBy === 'start';
}

/** True if the action blocks packets to or from a node. */
export function isPartition(action: RecordedAction): boolean {
  const endedBy = meaningOf(action)?.endedBy;
  return endedBy === 'rejoin' || endedBy === 'heal';
}

/** Describes an action as a phrase that follows a node name. For a partition it adds both sides. */
export function describeAction(action: RecordedAction): string {
  const groups = action.args.filter((arg): arg is readonly string[] => Array.isArray(arg));
  const where = groups.map((group) => formatList(group)).join(action.do === 'cut-one-way' ? ' → ' : ' | ');
  return `${meaningOf(action)?.description ?? action.do}${where === '' ? '' : `: ${where}`}`;
}

/** True for a crash whose restart also precedes time zero. Its effects are then part of the start-up. */
export function isOverBeforeZero(action: RunAction, actions: readonly RunAction[]): boolean {
  return (
    action.t < 0 &&
    actions.some(
      ({ t, do: name, args }) =>
        name === 'start' && t > action.t && t < 0 && args.join() === action.args.join(),
    )
  );
}
