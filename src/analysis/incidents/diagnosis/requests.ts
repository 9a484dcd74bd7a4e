/** Open points with a request that the input may already meet. */

import type { LiveState } from '../../../domain/liveState/liveState.ts';
import type { ImportedNodeInfo } from '../../../domain/runResult/importedLogs.ts';
import type { Finding } from '../../explain/explanation.ts';
import type { Advice } from './advice.ts';
import type { Facts } from './fact.ts';

interface Request {
  readonly open: string;
  readonly request: string;
  /** A kind of log, or a command. */
  readonly needs: 'Sentinel log' | 'all Sentinel logs' | 'server log' | Uppercase<string>;
  /** How many of them. */
  readonly count: number;
}

export type OpenPoint = string | Request;
export type DraftFinding = Omit<Finding<OpenPoint>, 'toChange'> & {
  readonly toChange: readonly Advice[];
  /** What a period means for lost writes. `withLossNote` moves it to `follows` for the report. */
  readonly lossNote?: string;
};

export function withLossNote({ lossNote, ...draft }: DraftFinding): DraftFinding {
  return lossNote === undefined ? draft : { ...draft, follows: [...(draft.follows ?? []), lossNote] };
}

export function ask(open: string, request: string, needs: Request['needs'], count = 1): Request {
  return { open, request, needs, count };
}

export const pointText = (point: OpenPoint): string =>
  typeof point === 'string' ? point : `${point.open}. ${point.request} would settle it`;

/** `nodes` includes those that logs only mention. */
export function isSupplied(
  { needs, count }: Request,
  states: readonly LiveState[],
  nodes: readonly ImportedNodeInfo[],
  { answers }: Facts,
): boolean {
  const ofKind = nodes.filter(({ kind }) => (kind === 'server') === (needs === 'server log'));
  const logCount = ofKind.filter(({ log }) => log !== null).length;
  if (needs === 'all Sentinel logs') return logCount >= Math.max(ofKind.length, 2);
  if (needs === 'Sentinel log' || needs === 'server log') return logCount >= count;
  const replies = states.flatMap((state) => [
    ...(state.unreadCommands ?? []).filter(({ command }) => command === needs),
    ...state.nodes.filter(
      ({ name, commands, info }) =>
        commands?.includes(needs) ||
        (needs === 'INFO' && 'role' in info) ||
        answers.some(({ node, question }) => node === name && question === needs),
    ),
  ]);
  return replies.length >= count;
}
