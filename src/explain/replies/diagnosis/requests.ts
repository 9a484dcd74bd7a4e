/** Open points with a request that the input may already meet. */

import type { LiveState } from '../../../domain/liveState/liveState.ts';
import type { ImportedNodeInfo } from '../../../domain/runResult/importedLogs.ts';
import type { Diagnosis, Finding } from '../../explanation.ts';
import type { DiagnosisAdvice } from './advice.ts';
import type { Facts } from './fact.ts';

interface EvidenceRequest {
  readonly open: string;
  readonly request: string;
  /** A kind of log, or a command. */
  readonly needs: 'Sentinel log' | 'all Sentinel logs' | 'server log' | Uppercase<string>;
  /** How many of them. */
  readonly count: number;
}

/** A note that asks the question of a diagnosis. */
interface QuestionNote {
  readonly text: string;
  readonly diagnosis: Diagnosis;
}

export type OpenPoint = string | EvidenceRequest | QuestionNote;
export type DraftFinding = Omit<Finding<OpenPoint>, 'toChange'> & {
  readonly toChange: readonly DiagnosisAdvice[];
  /** What a period means for lost writes. */
  readonly lossNote?: string;
  /** The servers of a period with two masters. */
  readonly masters?: readonly string[];
};

/** Moves `lossNote` to `follows`, and drops the other data that no report has. */
export function asReported({ lossNote, masters: _, ...draft }: DraftFinding): DraftFinding {
  return lossNote === undefined ? draft : { ...draft, follows: [...(draft.follows ?? []), lossNote] };
}

export function ask(
  open: string,
  request: string,
  needs: EvidenceRequest['needs'],
  count = 1,
): EvidenceRequest {
  return { open, request, needs, count };
}

export const isRequest = (point: OpenPoint): point is EvidenceRequest =>
  typeof point !== 'string' && 'needs' in point;

export function pointText(point: OpenPoint): string {
  if (typeof point === 'string') return point;
  return isRequest(point) ? `${point.open}. ${point.request} would settle it` : point.text;
}

export const diagnosisAskedBy = (point: OpenPoint): Diagnosis | undefined =>
  typeof point === 'string' || isRequest(point) ? undefined : point.diagnosis;

/** `nodes` includes those that logs only mention. */
export function isSupplied(
  { needs, count }: EvidenceRequest,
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
