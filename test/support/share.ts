/**
 * A sweep has too many inputs for every merge, so a run takes a share of them. `SHARE=<number>` chooses the share,
 * `SHARE_SCALE=10` makes it ten times as large, and `SHARE=all` takes everything. No seed depends on the share.
 */
import { beforeEach } from 'vitest';

/** One in `oneIn` of the inputs. That many consecutive numbers take every input once. */
export function shareOf(inputs, oneIn: number, { SHARE = '0', SHARE_SCALE = '1' } = process.env) {
  if (!/^(all|\d+)$/.test(SHARE) || !(Number(SHARE_SCALE) >= 1))
    throw new Error('SHARE must be a whole number or "all", and SHARE_SCALE at least 1');
  const step = Math.ceil(oneIn / Number(SHARE_SCALE));
  return inputs.filter((_, index) => SHARE === 'all' || index % step === Number(SHARE) % step);
}

const testsOf = (task) => task.tasks?.flatMap(testsOf) ?? [task];

/** Skips all but a share of the tests of this file or `describe` block. They must not depend on each other. */
export function runShareOfTests(oneIn: number): void {
  beforeEach(({ task, skip }) =>
    skip(!shareOf(testsOf(task.file), oneIn).includes(task), 'not in this share; SHARE=all runs it'),
  );
}
