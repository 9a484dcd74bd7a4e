import { expect, test } from 'vitest';
import { loadLintContext } from '../../src/analysis/check/loadLintContext.ts';
import { revertRepairs } from '../../src/input/lint/repairs/reverts.ts';
import { FORMS } from '../mutations/forms.ts';
import { soundLayout, targetsOf } from '../mutations/layout.ts';
import { DEFECTS } from '../mutations/mutations.ts';
import { runCli } from '../support/cli.ts';

function withDefects(...names) {
  const layout = soundLayout();
  for (const name of names) DEFECTS[name].plant(targetsOf(layout, 0));
  return FORMS.Compose(layout);
}

const textOf = async (...args) => (await runCli(args)).out.replace(/\s+/g, ' ');

test.each([
  ['no masterauth on the first master', "Set masterauth to the servers' password on redis-0", []],
  ['failover-timeout given in seconds', 'Set sentinel failover-timeout main 20000 on every Sentinel', []],
  ['another master name on one Sentinel', 'Use one name in every sentinel monitor line', []],
  ['replicas without replicaof', 'add a replicaof line to redis-1', []],
  ['no persistence on one server', 'Set appendonly yes on redis-0', ['--fault', 'crash @master for 1s']],
])('check, run and explain give one fix for: %s', async (defect, fix, flags) => {
  const path = withDefects(defect);
  expect(await textOf('check', path)).toContain(fix);
  for (const command of ['run', 'explain']) expect(await textOf(command, path, ...flags)).toContain(fix);
});

test('run blames no error that needs another fault', async () => {
  const others = ['quorum of all Sentinels', 'no persistence on one server'];
  expect(await textOf('run', withDefects(...others))).not.toContain('Likely cause');
  const path = withDefects(...others, 'no masterauth on the first master');
  expect(await textOf('run', path)).toContain('Likely cause: redis-0 has no masterauth.');
});

test('run does not take a server without free connections for unreachable', async () => {
  const path = withDefects('maxclients below the connections of Sentinels and replicas');
  expect(await textOf('run', path)).toMatch(/maxclients of redis-0 is below the 8 .* Remove maxclients/);
});

test('no repair lets the Sentinels log in as the default user', () => {
  const context = loadLintContext(withDefects('an ACL user of Sentinel without channels'), {});
  const texts = revertRepairs(context)
    .map(({ plan }) => plan(context)?.text)
    .join();
  expect(texts).toContain('Remove sentinel auth-pass');
  expect(texts).not.toContain('auth-user');
});
