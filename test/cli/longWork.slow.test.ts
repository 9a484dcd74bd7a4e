import { expect, test } from 'vitest';
import { announceLongWork } from '../../src/cli/longWork.ts';
import { prepare } from '../../src/load/prepare.ts';
import { writeFleet } from '../support/fleet.ts';
import { writeFiles } from '../support/inputFiles.ts';

function noteOn(folder: string): string {
  const texts: string[] = [];
  const stream = { write: (text: string) => texts.push(text) > 0, once: () => {} };
  announceLongWork({ out: stream, err: stream, colour: false }, [prepare(folder).scenario], 1);
  return texts.join('');
}

test('one run is announced as long if many replicas have the same master', () => {
  const replicas = Array.from({ length: 100 }, (_, index) => [
    `replica-${index}.conf`,
    `bind 10.7.2.${index + 1}\nprotected-mode no\nreplicaof 10.7.1.1 6379\n`,
  ]);
  const folder = writeFiles({
    'master.conf': 'bind 10.7.1.1\nprotected-mode no\n',
    'sentinel.conf': 'bind 10.7.0.1\nsentinel monitor m 10.7.1.1 6379 1\n',
    ...Object.fromEntries(replicas),
  });
  expect(noteOn(folder)).toMatch(/102 nodes may take minutes/);
  expect(noteOn(writeFleet(50))).toBe('');
});
