import { expect, test } from 'vitest';
import { exampleStudy } from './exampleStudy.ts';

test('each study numbers its own passwords', () => {
  for (const values of ['first-4711,second-4711', 'third-4711,first-4711']) {
    const { question, variants } = exampleStudy([`tls-key-file-pass=${values}`]);
    expect(question).toContain('secret-1 or secret-2');
    expect(variants.map(({ name }) => name)).toEqual(expect.arrayContaining(['secret-1', 'secret-2']));
  }
});
