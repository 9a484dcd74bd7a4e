import { describe, expect, test } from 'vitest';
import { refused, service } from './project.ts';

function commandOf(yaml: string) {
  return service(`    command: ${yaml}\n`).command;
}

describe('commands', () => {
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
  ])('%s', (yaml, words) => {
    expect(commandOf(yaml)!.words).toEqual(words);
  });

  test('in double quotes \\n is a line break, as Compose splits', () => {
    expect(commandOf(String.raw`sh -c "a\nb"`)!.words).toEqual(['sh', '-c', 'a\nb']);
  });

  test('there is no shell: what follows && is dropped, with a warning', () => {
    const { command, problems } = service('    command: redis-server /a.conf && redis-cli ping\n');
    expect(command!.words).toEqual(['redis-server', '/a.conf']);
    expect(problems).toMatchObject([{ severity: 'warning', found: '&& redis-cli ping' }]);
  });

  test('quotes that are not closed refuse the file', () => {
    const text = `services:\n  r:\n    image: redis\n    command: sh -c "a\n`;
    expect(refused({ 'compose.yaml': text })).toEqual(['4:14 the command cannot be split into words']);
  });

  test('folded text is known as such, in a list too; nothing at all leaves it to the image', () => {
    expect(commandOf('>\n      a\n      b')).toMatchObject({ words: ['a', 'b'], folded: true });
    expect(commandOf('\n      - sh\n      - >\n        a\n        b')).toMatchObject({ folded: true });
    expect(commandOf('|\n      a\n      b')).toMatchObject({ words: ['a', 'b'], folded: false });
    expect(commandOf('')).toBeNull();
  });

  test('lines in quotes and brackets may stand too far left, as in Go', () => {
    const { command, user } = service('    command: ["sh", "-c", "a\n b",\n"c"\n]\n    user: x\n');
    expect(command).toMatchObject({ words: ['sh', '-c', 'a b', 'c'], at: { line: 4, column: 14 } });
    expect(user).toBe('x');
  });
});
