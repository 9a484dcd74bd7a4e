/** Every command that rests on a guessed version says so. */

import { expect, test } from 'vitest';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';

const hostsWith = (line) => ({
  'a/redis.conf': `bind 10.2.0.1\nprotected-mode no\n${line}`,
  'b/redis.conf': 'bind 10.2.0.2\nprotected-mode no\nreplicaof 10.2.0.1 6379\n',
  'c/sentinel.conf': 'sentinel monitor m 10.2.0.1 6379 1\nsentinel down-after-milliseconds m 1000\n',
});

async function guessesOf(command, files) {
  const { status, out, err } = await runCli(command.split(' '), { cwd: writeFiles(files) });
  expect(status).toBeLessThan(2);
  return (out + err).replaceAll(/\s+/g, ' ').match(/\d[^·:]* a guess|\d\S* \(guessed/g) ?? [];
}

test.each([
  'check .',
  'run .',
  'explain .',
  'test . --runs 1',
  'survive . --runs 1',
  'explore . --runs 1 --workers 1 --vary parallel-syncs=1',
])('%s calls the default version a guess', async (command) => {
  expect((await guessesOf(command, hostsWith(''))).join()).toContain('7.0.15');
});

test.each(['check .', 'run .'])(
  '%s does so for other guesses, and not for a stated version',
  async (command) => {
    expect((await guessesOf(command, hostsWith('locale-collate ""\n'))).join()).toContain('7.2');
    const values =
      'image: { repository: bitnami/redis }\nsentinel: { enabled: true, downAfterMilliseconds: 1000 }\n';
    expect((await guessesOf(command, { 'values.yaml': values })).join()).toContain('23.1.1');
    expect(await guessesOf(`${command} --change server=redis:7.0.15`, hostsWith(''))).toEqual([]);
  },
);
