/** What a screen still tells, although it copies no text. */
import { expect, test } from 'vitest';
import { composeProject } from '../../platforms/runtime/clusters.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const replica = (command, more = {}) => ({ r3: { image: 'redis:7.0', command, ...more } });

async function screenOf(args, cwd = '.') {
  const { status, out, err } = await runCli(args, { cwd });
  return { status, text: (out + err).replace(/\s+/g, ' ') };
}

test.each([
  ['appendfsync everysek\n', 'appendfsync everysek'],
  ['maxmemory 10 gb\n', 'maxmemory 10 …'],
  ['maxmemory-policy noeviction', 'maxmemory-policy … …'],
])('check names the directive of the refused line %j', async (base, shown) => {
  const script =
    'cp /in/base.conf /tmp/r.conf; echo "requirepass tulip" >>/tmp/r.conf; exec redis-server /tmp/r.conf --replicaof r1 6379';
  const cwd = composeProject(replica(['sh', '-c', script]), { 'in/base.conf': base });
  const { text } = await screenOf(['check', '.'], cwd);
  expect(text).toContain(`The line is "${shown}"`);
  expect(text).not.toContain('tulip');
});

test.each([
  [
    'the new name of a command',
    replica('redis-server --replicaof r1 6379 --rename-command CONFIG tulip'),
    'rename-command',
  ],
  ['the login of a build', replica('redis-server', { build: 'https://a:tulip@example.org/b.git' }), 'remote'],
])('check does not show %s', async (_, services, told) => {
  const { text } = await screenOf(['check', '.', '--verbose'], composeProject(services));
  expect(text).toContain(told);
  expect(text).not.toMatch(/tulip/i);
});

test("a password of the user is not stored with an example's scripts", async () => {
  const cwd = writeFiles({ 's.yaml': 'deployment: example:kubernetes\nduration: 2s\ntimeline: []\n' });
  const { out } = await runCli(['run', 's.yaml', '--change', 'masterauth=tulip', '--json'], { cwd });
  expect(out).toContain('secret-1');
  expect(out).not.toContain('tulip');
});

test('a setting whose value is not shown is still not checked', async () => {
  const fault = 'command @master CONFIG SET proc-title-template "{tulip}"';
  const { status, text } = await screenOf(['run', 'example:basic', '--fault', fault]);
  expect([status, text]).toEqual([1, expect.stringContaining('not-checked/proc-title-template')]);
});

test.each([
  ['--fault', 'command @master AUTH ******'],
  ['--change', 'requirepass=******'],
  ['--set', 'run.cache=…'],
  ['--client', 'ioredis { password: HIDDEN }'],
])('a suggested %s is refused until its value is filled in', async (...option) => {
  const { status, text } = await screenOf(['run', 'example:basic', ...option]);
  expect([status, text]).toEqual([2, expect.stringContaining('Put the real value')]);
});

test('Markdown for a pull request has a role only in a code span', async () => {
  const args = ['example:defaults', '--baseline', 'example:basic', '--fault', 'crash @master', '--runs', '1'];
  const { out } = await runCli(['test', ...args, '--workers', '1', '--md']);
  expect(out).toContain('@master');
  expect(out.replace(/(`+).*?\1/gs, ' ')).not.toMatch(/(?<!\w)@[a-z]/);
});
