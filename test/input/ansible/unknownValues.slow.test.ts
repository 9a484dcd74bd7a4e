import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SENTINEL_DIRECTIVE_COVERAGE } from '../../../src/domain/deployment/config/directiveCoverage.ts';
import { OTHER_VALUES } from '../../../src/domain/verdict/otherValues.ts';
import { prepare } from '../../../src/index.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { propertiesOf } from '../../../src/properties.ts';
import { checkDeployment, lintDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { withOtherValues } from '../../../src/verdict/unknownValues.ts';
import { runCli } from '../../support/cli.ts';
import { runWithoutFix, runWithoutReplay } from '../../support/stages.ts';
import { project, refusalOf, uncheckedOf } from './project.ts';

/** Every line departs from its default, and the cluster has no finding. */
const SOUND = {
  redis: [
    'bind {{ ansible_host }}',
    'protected-mode no',
    'appendonly yes',
    'save 60 1',
    'min-replicas-to-write 1',
    'min-replicas-max-lag 3',
    'replica-announce-ip {{ inventory_hostname }}',
    'repl-backlog-size 8mb',
    'repl-diskless-sync no',
    'maxmemory 1gb',
    'maxmemory-policy volatile-lru',
    'client-output-buffer-limit replica 1gb 1gb 60',
    "{% if inventory_hostname != 'c1' %}replicaof c1 6379{% endif %}",
  ],
  sentinel: [
    'sentinel resolve-hostnames yes',
    'sentinel announce-hostnames yes',
    'sentinel announce-ip {{ inventory_hostname }}',
    'sentinel down-after-milliseconds m 5000',
    'sentinel failover-timeout m 20000',
  ],
};
const PASSWORDS = 'requirepass Zq81-kkT0\nmasterauth Zq81-kkT0';
const TIMER = { variables: 'patience: "{{ ansible_memtotal_mb }}"' };

function findingsWithUnknown(unknown, authPass = 'sentinel auth-pass m Zq81-kkT0') {
  const textOf = (lines) =>
    lines
      .map((line) => (line === unknown ? `{% if ansible_memtotal_mb > 9 %}${line}{% endif %}` : line))
      .join('\n\n');
  const files = {
    'roles/redis/templates/redis.j2': `${PASSWORDS}\n${textOf(SOUND.redis)}`,
    'roles/redis/templates/sentinel.j2': `bind {{ ansible_host }}\nrequirepass Zq81-kkT0\nsentinel monitor m c1 6379 2\n${authPass}\n${textOf(SOUND.sentinel)}`,
  };
  return lintDeployment(loadLintContext(project({ files }), {}))
    .findings.filter(({ severity }) => severity !== 'note')
    .map(({ severity, rule }) => `${severity} ${rule.id}`);
}

test('the cluster has no finding while all is known', () => {
  expect(findingsWithUnknown('')).toEqual([]);
});

describe.each([...SOUND.redis, ...SOUND.sentinel])('if it is unknown whether there is %s', (line) => {
  test('that is the only finding', () => {
    expect(findingsWithUnknown(line)).toEqual(['warning not-checked']);
  });

  test('an error that does not depend on it stays', () => {
    expect(findingsWithUnknown(line, '')).toContain('error missing-auth-pass');
  });
});

const UNKNOWN_ROLES = { replicaof: '{% if ansible_local.a %}replicaof {{ first }} 6379{% endif %}' };

test.each([
  [
    'quorum-unreachable',
    {
      ...UNKNOWN_ROLES,
      files: { 'roles/redis/templates/sentinel.j2': 'sentinel monitor m {{ first }} 6379 5' },
    },
  ],
  ['priority-zero', { redis: 'replica-priority {{ x if ansible_host == first else 0 }}' }],
  [
    'quorum-unreachable',
    {
      files: {
        'dev/redis.conf': 'port 6379\n',
        'dev/sentinel.conf': 'sentinel monitor m 127.0.0.1 6379 2\n',
      },
    },
  ],
])('the known lines still show %s with %j', (id, parts) => {
  expect(lintDeployment(loadLintContext(project(parts), {})).findings.map(({ rule }) => rule.id)).toContain(
    id,
  );
});

test.each([
  ['', []],
  ['c1-sentinel.', ['down-after-milliseconds']],
])('--change %sdown-after-milliseconds leaves %j unknown', (scope, items) => {
  const change = [{ name: `${scope}down-after-milliseconds`, value: '5000' }];
  expect(uncheckedOf(loadDeployment(project(TIMER), { change }))).toEqual(items);
});

const ONE_RUN = ['--runs', '1', '--workers', '1'];
/** A run without a failover lasts for several of these timeouts, and the default is 3 minutes. */
const SHORT_WAIT = { sentinel: 'sentinel failover-timeout m 10000' };

test.each([
  [['run']],
  [['explain', '--verbose']],
  [['test', ...ONE_RUN]],
  [['survive', '--runs', '1']],
  [['explore', '--require', 'downtime within 60s', ...ONE_RUN]],
])('%j names the unknown roles, and claims or advises nothing', async ([command, ...options]) => {
  const { out, err } = await runCli([command, '.', ...options], {
    cwd: project({ ...UNKNOWN_ROLES, ...SHORT_WAIT, variables: 'patience: 2000' }),
  });
  expect(out + err).toMatch(/Not checked \S+ replicaof/);
  expect(out).not.toMatch(/^ *(?:FAIL|PASS|Cause|Fix|Hint|Improve|Change|Nearest)\b/m);
});

const isolating = (node) => ['--fault', `isolate ${node} for 70s`];

describe.each([
  [
    'min-replicas-to-write 1\nmin-replicas-max-lag X',
    40,
    'downtime within 5s',
    ['--fault', 'pause c2-redis,c3-redis for 30s'],
  ],
  ['repl-backlog-size X', '1gb', 'no full resync', [...isolating('c2-redis'), '--change', 'load=1mb/s']],
  [
    'sentinel failover-timeout m X',
    9000,
    'downtime within 40s',
    ['--fault', 'crash c1-redis', '--fault', 'pause c2-redis,c3-redis for 8s'],
  ],
])('with %j', (line, value, threshold, fault) => {
  const parts = {
    ...SHORT_WAIT,
    [line.startsWith('sentinel') ? 'sentinel' : 'redis']: line.replace('X', '{{ x }}'),
    variables: 'patience: 3000',
  };
  const verdictOf = async (command, ...options) =>
    (await runWithoutFix([command, '.', ...options], { cwd: project(parts) })).out.split(' ')[0];

  test('a failure that some value avoids is INCONCLUSIVE', async () => {
    const options = [...fault, '--require', threshold];
    expect(await verdictOf('run', ...options, '--set', `x=${value}`)).toMatch(/PASS|WARN/);
    expect(await verdictOf('run', ...options)).toBe('INCONCLUSIVE');
    expect(await verdictOf('test', ...options, ...ONE_RUN)).toBe('INCONCLUSIVE');
  });

  test.each([
    [['run']],
    [['test', ...ONE_RUN]],
    [['explore', '--fault', 'crash @master', '--vary', 'quorum=1,2', ...ONE_RUN]],
  ])('%j still fails a failover time below down-after-milliseconds', async (command) => {
    expect(await verdictOf(...command, '--require', 'failover within 2s')).toBe('FAIL');
  });
});

test.each([...OTHER_VALUES].filter(([, values]) => values.length > 0))(
  'every other value of %s can be simulated',
  (name, values) => {
    const parts = SENTINEL_DIRECTIVE_COVERAGE.has(name)
      ? { sentinel: `sentinel ${name} m {{ x }}` }
      : { redis: `${name} {{ x }}` };
    expect(withOtherValues(prepare(project(parts)))).toHaveLength(values.length);
  },
);

test.each([
  ['normal 0 0 0 replica {{ x }}mb 0 0', false],
  ['replica 1mb {{ x }} 60', true],
  ['pubsub {{ x }}mb 0 0', true],
])('with an unknown output limit for %s, a resync loop is reported: %s', (kind, isReported) => {
  const change = [
    { name: 'load', value: '30mb/s' },
    { name: 'data', value: '4gb' },
  ];
  const folder = project({ redis: `client-output-buffer-limit ${kind}` });
  const { findings } = checkDeployment(loadLintContext(folder, { change }), () => false);
  expect(findings.some(({ rule }) => rule.id === 'resync-loop')).toBe(isReported);
});

const FENCE = 'min-replicas-to-write {{ x }}';

test.each([
  ['INCONCLUSIVE', FENCE, [...isolating('@master'), '--require', 'lost writes at most 200']],
  [
    'FAIL',
    'min-replicas-to-write {{ 0 if ansible_host == first else x }}',
    [...isolating('@master'), '--require', 'lost writes at most 200'],
  ],
  ['FAIL', FENCE, ['--require', 'failover within 2s when crash @master']],
  ['WARN', 'maxmemory 100mb\nmaxmemory-policy {{ x }}', ['--change', 'data=100mb', '--change', 'load=1mb/s']],
])('run gives %s for %j with %j', async (verdict, redis, options) => {
  const { out } = await runCli(['run', '.', ...options], {
    cwd: project({ redis, variables: 'patience: 5000' }),
  });
  expect([out.split(' ')[0], /^Cause/m.test(out) || verdict === 'WARN']).toEqual([verdict, true]);
});

test('an unknown value does not take the headline from a known risk', async () => {
  const cwd = project({ redis: 'save ""', sentinel: 'sentinel parallel-syncs m {{ x }}' });
  const { knownFailures } = JSON.parse((await runCli(['run', '.', '--json'], { cwd })).out);
  expect(knownFailures.map(({ code }) => code).slice(1)).toContain('not-checked/parallel-syncs');
});

test('a failed property names the unknown value', () => {
  const threshold = 'failover within 10s';
  const { property } = propertiesOf(project(TIMER), [threshold]).find(({ name }) => name === threshold);
  expect(fc.check(property).errorInstance.message).toContain('--set ansible_memtotal_mb');
});

test('survive blames no setting for unknown roles', async () => {
  const { status, err } = await runCli(['survive', '.'], {
    cwd: project({ ...UNKNOWN_ROLES, redis: 'min-replicas-to-write 1' }),
  });
  expect([status, err]).toEqual([2, expect.stringMatching(/error: could not simulate.*replicaof/)]);
});

test.each(['port {{ x }}', '{{ x }}', 'tls-replication {{ x }}', 'masteruser {{ x }}'])(
  'no cluster is made up for %s',
  (redis) => {
    expect(refusalOf({ redis })).toMatchObject({
      rule: 'unknown',
      hint: expect.stringContaining('--set x='),
    });
  },
);

test.each([
  ['WARN', '60s', TIMER],
  ['INCONCLUSIVE', '10s', TIMER],
  ['FAIL', '10s', { ...TIMER, redis: PASSWORDS }],
  ['FAIL', '60s', { redis: `${PASSWORDS}\nmin-replicas-to-write {{ ansible_memtotal_mb }}` }],
  ['INCONCLUSIVE', '60s', { replicaof: 'replicaof {{ ansible_local.master }} 6379' }],
])('run and test give %s for a failover within %s on %j', { tags: 'long' }, async (verdict, limit, parts) => {
  const cwd = project({ ...SHORT_WAIT, ...parts });
  // Shrinking a failure takes seconds. The other verdicts may have the hint only among the warnings of a whole test.
  const run = verdict === 'FAIL' ? runWithoutReplay : runCli;
  for (const command of [['run'], ['test', ...ONE_RUN]]) {
    const { out, err } = await run([...command, '.', '--require', `failover within ${limit}`], { cwd });
    expect(out.split(' ')[0]).toBe(verdict);
    if (verdict !== 'WARN') expect(/^Fix /m.test(out)).toBe(verdict === 'FAIL');
    expect(out + err).toMatch(/--set\s+ansible_/);
  }
});

const vault = (digits) => `secret: !vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  ${digits}\n`;
const WITH_SECRET = {
  redis: 'requirepass {{ secret }}\nmasterauth {{ secret }}',
  sentinel: 'sentinel auth-pass m {{ secret }}',
};

test.each([
  ['a timer that becomes unknown', { variables: 'patience: 5000' }, TIMER.variables, /^INCONCLUSIVE/],
  [
    'a factor of an unknown value',
    { redis: 'maxmemory {{ ansible_memtotal_mb * part }}', variables: 'part: 9' },
    'part: 1',
    /^WARN/,
  ],
  ['another encrypted password', { ...WITH_SECRET, variables: vault(61) }, vault(62), /^WARN.*password/],
  ['the same encrypted password', { ...WITH_SECRET, variables: vault(61) }, `${vault(61)}other: 1`, /^PASS/],
  [
    'a threshold that fails with a value that is unknown in both revisions',
    { redis: 'repl-backlog-size {{ x }}\nrepl-timeout {{ seconds }}', variables: 'seconds: 60' },
    'seconds: 20',
    /^INCONCLUSIVE/,
    ['--fault', 'isolate c2-redis for 30s', '--change', 'load=1mb/s', '--require', 'no full resync'],
  ],
])('the gate says no more than it knows of %s', async (_, parts, variables, headline, options = []) => {
  const cwd = project({ ...SHORT_WAIT, ...parts });
  for (const args of [
    'init -q',
    'add .',
    '-c user.name=test -c user.email=test@example.com commit -qm first',
  ])
    execFileSync('git', args.split(' '), { cwd });
  writeFileSync(join(cwd, 'group_vars/cache.yml'), variables);
  const { out } = await runCli(['test', '.', '--baseline', 'HEAD', ...ONE_RUN, ...options], { cwd });
  expect(out).toMatch(headline);
});

test('config files that load alone keep their nodes, and the playbook that copies them is named', () => {
  const copy = (name) => `- copy: src=${name} dest=/etc/redis/${name}\n`;
  const folder = project({
    files: {
      'redis.conf': 'protected-mode no\n',
      'sentinel.conf': 'sentinel monitor m 10.0.0.1 6379 2\n',
      'roles/redis/templates/sentinel.j2': null,
      'roles/redis/tasks/main.yml': `${copy('redis.conf')}${copy('sentinel.conf')}- lineinfile: path=/etc/redis/redis.conf line="replicaof {{ first }} 6379"\n  when: ansible_host != first\n`,
    },
  });
  const alone = loadDeployment(folder);
  expect([alone.sentinels.length, uncheckedOf(alone)]).toEqual([1, ['setup-file']]);
  const { findings } = checkDeployment(loadLintContext(folder, {}));
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  const [, playbook] = alone.notes.find(({ notChecked }) => notChecked).message.split('--file ');
  expect(loadDeployment(folder, { file: [playbook] }).sentinels).toHaveLength(3);
});

test('a comparison does not fail for the default of an unknown timer', async () => {
  const options = ['--fault', 'crash @master', '--require', 'failover within 10s', '--vary', 'quorum=2,3'];
  const { out } = await runCli(['explore', '.', ...options, '--runs', '1', '--workers', '1'], {
    cwd: project(TIMER),
  });
  expect(out).toMatch(/^INCONCLUSIVE/);
});
