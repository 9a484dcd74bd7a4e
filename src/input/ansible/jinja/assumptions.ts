/** Collects the places where a value is assumed, because Ansible fails there or may have another. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { currentPosition } from './limits.ts';

const positions = new Set<Position>();

export function assume<Result>(value: Result): Result {
  positions.add(currentPosition());
  return value;
}

/** Those since the last call. */
export function takeAssumptions(): Position[] {
  const taken = [...positions];
  positions.clear();
  return taken;
}
