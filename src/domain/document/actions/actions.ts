/** What was done to a cluster, read from a run document with the table of verbs. */
import { lookUp } from '../../../../models/lookUp.ts';
import { DURATION, parseDuration } from '../../../util/text/durations.ts';
import { list } from '../../../util/text/numbers.ts';
import type { Action } from '../../scenario/actionSyntax.ts';
import type { Meaning } from '../../scenario/meaning.ts';
import type { RunAction } from '../runDocument.ts';
import { ACTION_DESCRIPTIONS, type ActionDescription, argumentsOf } from './descriptions.ts';

type Act = Pick<RunAction, 'do' | 'args'>;

/** A verb as a run document has it, without those it is done to. */
export function actOf(verb: Action): Act {
  return { do: verb.do, args: argumentsOf(verb, [[]]) };
}

/** What something that was done means; undefined for a verb that only other recorders know. */
export function meaningOf({ do: name, args }: Act): Meaning | undefined {
  const means = lookUp<ActionDescription<never>>(ACTION_DESCRIPTIONS, name)?.means;
  const word = isDuration(args.at(-1)) ? args.at(-2) : args.at(-1);
  return means?.find(({ when }) => when === undefined || when === word);
}

function isDuration(arg: Act['args'][number] | undefined): arg is string {
  return typeof arg === 'string' && DURATION.test(arg);
}

/** How long a look-up of this node's name takes to fail after this, in ms; null: it was not about that. */
export function failingLookupMs(action: Act, node: string): number | null {
  if (action.do !== 'names' || !isFault(action) || !action.args.slice(0, -1).includes(node)) return null;
  const last = action.args.at(-1);
  return isDuration(last) ? parseDuration(last)! / 1000 : 0;
}

/** True for what takes something away from a node. */
export function isFault(action: Act): boolean {
  return meaningOf(action)?.effect === 'fault';
}

/** True for faults, and for what may be one: a command, another network. */
export function mayTakeAway(action: Act): boolean {
  return isFault(action) || meaningOf(action)?.effect === 'change';
}

/** True for what gives it back. */
export function isRepair(action: Act): boolean {
  return meaningOf(action)?.effect === 'repair';
}

/** True for what leaves a process down until it is started again. */
export function endsProcess(action: Act): boolean {
  return meaningOf(action)?.endedBy === 'start';
}

/** True for what keeps packets from a node, or of it. */
export function cutsOff(action: Act): boolean {
  const endedBy = meaningOf(action)?.endedBy;
  return endedBy === 'rejoin' || endedBy === 'heal';
}

/** What was done, as a person says it after the name of a node; and between whom, by the names of `nameOf`. */
export function happening(action: Act, nameOf = (node: string) => node): string {
  const groups = action.args.filter((arg): arg is readonly string[] => Array.isArray(arg));
  const where = groups
    .map((group) => list(group.map(nameOf)))
    .join(action.do === 'cut-one-way' ? ' → ' : ' | ');
  return `${meaningOf(action)?.happens ?? action.do}${where === '' ? '' : `: ${where}`}`;
}
