import { expect, test } from 'vitest';
import { capitalizeWord } from '../../../src/util/text/format.ts';

test.each(['primary', 'master', 'replica', 'sentinel', 'redis', 'oak'])(
  'the node %s keeps its case',
  (name) => {
    expect(capitalizeWord(`${name} is down`)).toBe(`${name} is down`);
    expect(capitalizeWord(`the host of ${name} is down`)).toBe(`The host of ${name} is down`);
  },
);
