import { describe, expect, test } from 'vitest';
import { readRedisService, rejectionErrors } from './composeFixtures.ts';

function commandOf(yaml: string) {
  return readRedisService(`    command: ${yaml}\n`).command;
}

describe('command parsing', () => {
  test.each([
    ['redis-server /a.conf --port 1', ['redis-server', '/a.conf', '--port', '1']],
    [`sh -c 'echo "a b" > /x && c'`, ['sh', '-c', 'echo "a b" > /x && c']],
    [
      `sh -c "echo 'a' \\"b\\" $$X"`.replace(/^(.*)$/, (text) => JSON.stringify(text)),
      ['sh', '-c', `echo 'a' "b" $X`],
    ],
    [`'redis-server --save ""'`, ['redis-server', '--save', '']],
    ['["sh", "-c", "a b"]', ['sh', '-c', 'a b']],
    ['[redis-server, --port, 6379]', ['redis-server', '--port', '6379']],
    ['""', []],
    ['[]', []],
  ])('splits %s into arguments', (yaml, words) => {
    expect(commandOf(yaml)!.words).toEqual(words);
  });

  test('a backslash-n in double quotes becomes a line break, as in Compose', () => {
    expect(commandOf(String.raw`sh -c "a\nb"`)!.words).toEqual(['sh', '-c', 'a\nb']);
  });

  test('text from && on is dropped with a warning, because no shell runs', () => {
    const { command, problems } = readRedisService('    command: redis-server /a.conf && redis-cli ping\n');
    expect(command!.words).toEqual(['redis-server', '/a.conf']);
    expect(problems).toMatchObject([{ severity: 'warning', found: '' }]);
  });

  test('an unclosed quote rejects the file', () => {
    const text = `services:\n  r:\n    image: redis\n    command: sh -c "a\n`;
    expect(rejectionErrors({ 'compose.yaml': text })).toEqual([
      '4:14 the command cannot be split into arguments',
    ]);
  });

  test('folded text is flagged, also inside a list, and an empty command is null', () => {
    expect(commandOf('>\n      a\n      b')).toMatchObject({ words: ['a', 'b'], folded: true });
    expect(commandOf('\n      - sh\n      - >\n        a\n        b')).toMatchObject({ folded: true });
    expect(commandOf('|\n      a\n      b')).toMatchObject({ words: ['a', 'b'], folded: false });
    expect(commandOf('')).toBeNull();
  });

  test("continuation lines in quotes and brackets may be under-indented, as in Go's YAML parser", () => {
    const { command, user } = readRedisService('    command: ["sh", "-c", "a\n b",\n"c"\n]\n    user: x\n');
    expect(command).toMatchObject({ words: ['sh', '-c', 'a b', 'c'], at: { line: 4, column: 14 } });
    expect(user).toBe('x');
  });
});
