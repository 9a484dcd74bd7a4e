import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { studyOf } from '../../../src/study.ts';

const FOLDER = 'examples/studies';

/**
 * The expected result of an example study: the comment block after the file's first line, which is an editor
 * directive.
 */
function documentedAnswer(text: string): string {
  const lines = text.split('\n').slice(1);
  const end = lines.findIndex((line) => !line.startsWith('# '));
  return lines
    .slice(0, end)
    .map((line) => line.slice(2))
    .join(' ');
}

test.each(readdirSync(FOLDER).filter((name) => name.endsWith('.yaml')))(
  '%s is a valid study that states its result',
  (name) => {
    const path = join(FOLDER, name);
    const { variants } = studyOf(path);
    expect(variants.length).toBeGreaterThan(1);
    const answer = documentedAnswer(readFileSync(path, 'utf8'));
    expect(answer).not.toBe('');
  },
);
