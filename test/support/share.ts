/**
 * A sweep has too many inputs for every merge, so a run takes a share of them. `SHARE=<number>` chooses the share,
 * `SHARE_SCALE=10` makes it ten times as large, and `SHARE=all` takes everything. No seed depends on the share.
 * With `UPDATE_GOLDEN=1` the default is everything, so that no golden file is left stale.
 */
import { beforeEach } from 'vitest';

/** One in `oneIn` of the inputs. That many consecutive numbers take every input once. */
export function shareOf(inputs, oneIn: number, env = process.env) {
  const { SHARE = env.UPDATE_GOLDEN === '1' ? 'all' : '0', SHARE_SCALE = '1' } = env;
  if (!/^(all|\d+)$/.test(SHARE) || !(Number(SHARE_SCALE) >= 1))
    throw new Error('SHARE must be a whole number or "all", and SHARE_SCALE at least 1');
  const step = Math.ceil(oneIn / Number(SHARE_SCALE));
  return inputs.filter((_, index) => SHARE === 'all' || index % step === Number(SHARE) % step);
}

/** With `SHARD=2/5`, the second of every five inputs. It divides the inputs of one test file among processes. */
export function shardOf(inputs, { SHARD = '1/1' } = process.env) {
  const [, number, count] = (/^(\d+)\/(\d+)$/.exec(SHARD) ?? []).map(Number);
  if (!(number >= 1 && number <= count)) throw new Error('SHARD must be a part of a whole, such as 2/5');
  return inputs.filter((_, index) => index % count === number - 1);
}

const testsOf = (task) => task.tasks?.flatMap(testsOf) ?? [task];

/** The options of a test that `runShareOfTests` never skips. */
export const IN_EVERY_SHARE = { meta: { inEveryShare: true } };

/** Skips all but a share of the tests of this file or `describe` block. They must not depend on each other. */
export function runShareOfTests(oneIn: number): void {
  beforeEach(({ task, skip }) => {
    const rotating = testsOf(task.file).filter(({ meta }) => !meta.inEveryShare);
    // With more shares than tests, some shares would be empty.
    const share = shareOf(rotating, Math.min(oneIn, rotating.length));
    skip(rotating.includes(task) && !share.includes(task), 'not in this share; SHARE=all runs it');
  });
}
