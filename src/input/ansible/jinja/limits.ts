/** Bounds the work of rendering one project. */
import { Script } from 'node:vm';
import type { Position } from '../../../util/parsing/diagnostic.ts';

const STEPS_MAX = 3_000_000;
const TOTAL_STEPS_MAX = 200_000_000;
const LENGTH_MAX = 1_000_000;
const TOTAL_LENGTH_MAX = 150_000_000;
const DEPTH_MAX = 60;
const REGEX_TIMEOUT_MS = 2000;
const TOTAL_TIMEOUT_MS = 20_000;

let steps = 0;
let totalSteps = 0;
let totalLength = 0;
let depth = 0;
let position: Position;

export class LimitError extends Error {
  readonly at: Position = position;
}

/** Unlike a count of steps, it depends on the machine. */
export class TimeLimitError extends LimitError {}

/** Sets the position that a `LimitError` cites. */
export function setPosition(at: Position): void {
  position = at;
}

export const currentPosition = (): Position => position;

export function countSteps(count = 1): void {
  steps += count;
  totalSteps += count;
  if (steps > STEPS_MAX || totalSteps > TOTAL_STEPS_MAX)
    throw new LimitError('rendering takes too many steps');
}

export function countLength(length: number): void {
  if (length > LENGTH_MAX) throw new LimitError('a text or a list grows too large');
  if (length > 0) totalLength += length;
  if (totalLength > TOTAL_LENGTH_MAX) throw new LimitError('the texts and lists together grow too large');
}

/** The steps of `work` are forgotten at its end, so that the limit stops a loop and not a project with many hosts. */
export function withOwnSteps<Result>(work: () => Result): Result {
  const before = steps;
  try {
    return work();
  } finally {
    steps = before;
  }
}

export function nested<Result>(work: () => Result): Result {
  if (depth >= DEPTH_MAX) throw new LimitError('variables, macros or includes are nested too deeply');
  depth++;
  try {
    return work();
  } finally {
    depth--;
  }
}

const timed: { work?: () => unknown } = {};

/**
 * Only `vm` can interrupt a regular expression. No text of the project becomes code. The limit is on processor time,
 * so `work` is repeated with a later deadline if a busy machine has given it less.
 */
function withTimeout<Result>(
  limitMs: number,
  subject: string,
  work: () => Result,
  timeout = limitMs,
): Result {
  const startUsage = process.cpuUsage();
  timed.work = work;
  try {
    return new Script('work()').runInNewContext(timed, { timeout, displayErrors: false });
  } catch (error) {
    if (error instanceof RangeError) throw new LimitError('a value is too large or nested too deeply');
    if ((error as { code?: string }).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    const { user, system } = process.cpuUsage(startUsage);
    const share = (user + system) / 1000 / limitMs;
    if (share > 0.8 || timeout > limitMs)
      throw new TimeLimitError(`${subject} takes over ${limitMs / 1000} s`);
    return withTimeout(limitMs, subject, work, Math.ceil(limitMs / Math.max(share, 0.1)));
  }
}

export function withRegexLimit<Result>(work: () => Result): Result {
  countSteps(200);
  return withTimeout(REGEX_TIMEOUT_MS, 'a regular expression', work);
}

export function withLimits<Result>(at: Position, work: () => Result): Result {
  return withTimeout(TOTAL_TIMEOUT_MS, 'rendering', () => {
    steps = 0;
    totalSteps = 0;
    totalLength = 0;
    depth = 0;
    position = at;
    return work();
  });
}
