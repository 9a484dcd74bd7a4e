import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { readJsonRecords } from '../../../src/input/runResults/jsonRecords.ts';
import { validateRecords } from '../../../src/input/runResults/schemaErrors.ts';
import type { Problems } from '../../../src/util/parsing/problems.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const folder = temporaryFolder();

const schema = z.object({ n: z.number(), words: z.array(z.string()).default([]) });

function read(content: string | Uint8Array) {
  const path = join(folder, 'runs.json');
  writeFileSync(path, content);
  const problems: Problems = [];
  const records = readJsonRecords(path, problems);
  const parsed = validateRecords(records, schema, 'name a run', problems);
  const messages = problems.map(({ at, message }) => `${at.line}:${at.column} ${message}`);
  return { numbers: parsed.map(({ document }) => document.n), messages, problems, records };
}

describe('reading a file of run results', () => {
  it.each([
    ['one document', '{"n": 1}', [1]],
    ['a list', '[{"n": 1}, {"n": 2}]', [1, 2]],
    [
      'the output of run --json --runs',
      '{"schema": "sentinelsim/runs/1", "runs": [{"n": 1}, {"n": 2}]}',
      [1, 2],
    ],
    ['JSON Lines with blank lines and CRLF', '{"n": 1}\r\n\r\n{"n": 2}\r\n', [1, 2]],
    ['a byte order mark', '\ufeff{"n": 1}', [1]],
  ])('accepts %s', (_, text, expected) => {
    expect(read(text)).toMatchObject({ numbers: expected, messages: [] });
  });

  it('invalid JSON lines are reported by position, at most five, and no records are returned', () => {
    const lines = '{"n": 1}\n{"n": }\n{"n": 3}\n'.concat('{"n"\n'.repeat(9));
    const { numbers, messages } = read(lines);
    expect(numbers).toEqual([]);
    expect(messages).toHaveLength(5);
    expect(messages.slice(0, 2)).toEqual(['2:7 the file is not JSON', '4:5 the file is not JSON']);
  });

  it('binary and empty files are reported', () => {
    expect(read(new Uint8Array([0x7b, 0])).messages[0]).toMatch(/^1:1 the file is not text/);
    expect(read('').messages).toEqual(['1:1 the file is not JSON']);
    expect(read('[]').messages).toEqual(['1:1 this file contains no run result']);
  });

  it('schema errors have positions, both in arrays and in JSON Lines', () => {
    expect(read('{"runs": [\n  {"n": "x"},\n  {"n": 2, "words": ["a", 5]},\n  {}\n]}').messages).toEqual([
      '2:9 not a run result: n is invalid',
      '3:27 not a run result: words[1] is invalid',
      '4:3 not a run result: n is missing',
    ]);
    expect(read('{"n": 1}\n{"n": null}').messages).toEqual(['2:7 not a run result: n is invalid']);
  });

  it('at most five schema errors are reported per file', () => {
    expect(read(JSON.stringify(Array(20).fill({})))).toMatchObject({ messages: { length: 5 } });
  });

  it('a scenario file gets the scenario hint', () => {
    expect(read('{"topology": {}}').problems[0]!.hint).toBe('name a run');
  });
});

it('reads records in UTF-16, as PowerShell redirects them', () => {
  expect(read(Buffer.from('\uFEFF{"n":4}\r\n', 'utf16le'))).toMatchObject({ numbers: [4], messages: [] });
});
