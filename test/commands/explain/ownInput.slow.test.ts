/** `explain` answers what the user brought. */
import { expect, test } from 'vitest';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const LOG = `1:X 03 May 2026 10:00:01.000 * +reboot master shop 10.0.0.1 6379
1:X 03 May 2026 10:00:30.000 # +sdown master shop 10.0.0.1 6379
1:X 03 May 2026 10:00:30.100 # +odown master shop 10.0.0.1 6379 #quorum 2/2
1:X 03 May 2026 10:00:31.000 # +switch-master shop 10.0.0.1 6379 10.0.0.2 6379
1:X 03 May 2026 10:05:00.000 # +tilt #tilt mode entered
1:X 03 May 2026 10:06:00.000 # +sdown master shop 10.0.0.2 6379
1:X 03 May 2026 10:06:00.100 # +odown master shop 10.0.0.2 6379 #quorum 2/2
1:X 03 May 2026 10:06:00.200 # -failover-abort-no-good-slave master shop 10.0.0.2 6379
`;

test.for([
  "io.lettuce.core.RedisReadOnlyException: READONLY You can't write against a read only replica.",
  'io.lettuce.core.RedisCommandTimeoutException: Command timed out after 1 minute(s)',
  'redis.exceptions.AuthenticationError: WRONGPASS invalid username-password pair or user is disabled.',
  'Error: connect ECONNREFUSED 10.0.0.1:6379',
])('beside a long log, the first screen has a Fix or question for %s', async (error) => {
  const cwd = writeFiles({ 'sentinel.log': LOG, 'app.log': `${error}\n` });
  const args = ['explain', 'sentinel.log', 'app.log'];
  const { findings } = JSON.parse((await runCli([...args, '--json'], { cwd })).out);
  const { title } = findings.find(({ isApplicationError }) => isApplicationError);
  const paragraphs = (await runCli(args, { cwd })).out.split('\n\n').map((text) => text.replace(/\s+/g, ' '));
  expect(paragraphs.find((text) => text.includes(title))).toMatch(/ (?:Fix|Unknown): /);
});

test('a stored run without an outage names the check that it failed', async () => {
  const cwd = writeFiles({ 'empty.txt': '' });
  const options = ['--fault', 'crash sentinel-1', '--require', 'failover within 5s', '--out', 'run.json'];
  await runCli(['run', 'example:basic', ...options], { cwd });
  const { out } = await runCli(['explain', 'run.json'], { cwd });
  expect(out).toMatch(/^"failover within 5s" is not met/);
});

test('a stored run that rests on an unknown file begins with that', async () => {
  const cwd = writeFiles({
    'a/redis.conf': 'include /etc/redis/conf.d/*.conf\n',
    'a/sentinel.conf': 'sentinel monitor m 127.0.0.1 6379 1\nsentinel down-after-milliseconds m 1000\n',
  });
  await runCli(['run', 'a', '--out', 'run.json'], { cwd });
  expect((await runCli(['explain', 'run.json'], { cwd })).out).toMatch(/^Not checked .*redis\.conf:1/);
});
