/** Collects the places where a value is assumed, because Ansible fails there or may have another. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { currentPosition } from './limits.ts';

const assumptions = new Map<Position, string | null>();

export function assume<Result>(value: Result): Result {
  assumptions.set(currentPosition(), null);
  return value;
}

/** A mistake in a file concerns all hosts, whichever play reads the file first. */
export function noteMistake(at: Position, text: string): void {
  assumptions.set(at, text);
}

/** Those since the last call, each with the text of its mistake. */
export function takeAssumptions(): [Position, string | null][] {
  const taken = [...assumptions];
  assumptions.clear();
  return taken;
}
