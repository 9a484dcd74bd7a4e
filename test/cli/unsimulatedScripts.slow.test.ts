import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepare } from '../../src/load/prepare.ts';
import { judgeSurvive } from '../support/judging.ts';
import { runWithoutFix } from '../support/stages.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const cwd = temporaryFolder();
cpSync('examples/recommended', cwd, { recursive: true });
const script = join(cwd, 'redis/start-server.sh');
const onRestart = 'if [ -f seen ]; then sort --debug redis.conf; fi; touch seen';
writeFileSync(script, readFileSync(script, 'utf8').replace(/^exec /m, `${onRestart}\n$&`));

test.each(['run', 'test --runs 5'])(
  '%s does not pass a restart that it could not simulate',
  async (command) => {
    const { status, out } = await runWithoutFix([...command.split(' '), '.'], { cwd });
    expect(out.replace(/\s+/g, ' ')).toMatch(/^WARN .* Not checked: a command of redis-1 is not simulated/);
    expect(out.match(/--debug/g)).toHaveLength(1);
    expect(status).toBe(1);
  },
);

test('survive does not pass a restart that it could not simulate', async () => {
  const { verdict, knownFailures } = await judgeSurvive(prepare(cwd));
  expect(verdict).toBe('WARN');
  expect(knownFailures.filter(({ text }) => /redis-1 is not simulated.*--debug/.test(text))).toHaveLength(1);
});
