/** A chart is read as a cluster would get it, and the gate sees the edits that a plain `helm template` hides. */
import { execFileSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { delimiter, join, relative } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { upgradeNotesOf, withUpgrades } from '../../../src/commands/test/baseline/chartUpgrade.ts';
import { changeOf } from '../../../src/commands/test/baseline/judgeChange.ts';
import { loadTarget, withBaseline } from '../../../src/commands/test/baseline/loadBaseline.ts';
import { uncheckedChangesOf } from '../../../src/commands/test/baseline/rollout/uncheckedChanges.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { HELM, hasProgram } from '../../support/programs.ts';
import { CHART, PODS, SECRET } from './chart.ts';

const [PODS_FILE, SECRET_FILE, VALUES_FILE] = ['templates/pods', 'templates/secret', 'values'].map(
  (name) => `chart/${name}.yaml`,
);
const FIXED = `${SECRET}{{ b64enc "Tulip1971" }}\n`;
const DRAWN = CHART[SECRET_FILE];
const KEPT = `{{ $old := lookup "v1" "Secret" .Release.Namespace "login" }}
${SECRET}{{ dig "data" "PASSWORD" (randAlphaNum 16 | b64enc) $old }}\n`;
const OPTIONALLY_KEPT = KEPT.replace(
  /.*/,
  '{{ $old := dict }}{{ if .Values.keep }}\n{{ $old = lookup "v1" "Secret" "" "login" }}{{ end }}',
);
const POLICY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: closed }
spec: { podSelector: {}, policyTypes: [Ingress] }`;
const guarded = (condition, text) => `{{- if ${condition} }}\n${text}\n{{- end }}\n`;
const ifApi = (api, text) => ({
  'chart/templates/a.yaml': guarded(`.Capabilities.APIVersions.Has "${api}"`, text),
});
const hook = (annotations) => ({
  [SECRET_FILE]: FIXED.replace('login }', `login, annotations: { ${annotations} } }`),
});

const chartWith = (files = {}) => join(writeFiles({ ...CHART, [SECRET_FILE]: FIXED, ...files }), 'chart');
const settingsOf = (set) => Object.entries(set).map(([key, value]) => ({ key, value }));
const deploymentOf = (files, set = {}) =>
  prepare(chartWith(files), { set: settingsOf(set) }).scenario.deployment;
const uncheckedIn = ({ notes }) => notes.flatMap(({ notChecked }) => notChecked ?? []);

async function compared(before, after, set = {}) {
  const request = { target: after, set: settingsOf(set) };
  const loaded = loadTarget(request);
  return withBaseline(request, before, loaded, async (found) => {
    const change = changeOf(...withUpgrades(request, loaded, found).slice(1));
    return {
      ...change,
      unchecked: uncheckedChangesOf(change.old, change.base, change)
        .map(({ text }) => text)
        .join('\n'),
      notes: upgradeNotesOf(change.base).join(' '),
      changed: change.changedLines.map(
        ({ text, at: [at] }) =>
          `${text} ${at && relative(at.file.startsWith(after) ? after : before, at.file)}:${at?.line}`,
      ),
    };
  });
}
const gate = (before, after, set = {}) => compared(chartWith(before), chartWith(after), set);
/** Spares the calls of helm that try another name. A test that expects no finding needs them. */
const NAMED = { release: 'kv' };

describe.skipIf(!hasProgram('helm', '', 'version'))('a chart', () => {
  test('gets the kinds of a cluster, which helm template lacks', () => {
    const files = ifApi('networking.k8s.io/v1/NetworkPolicy', POLICY);
    expect(execFileSync('helm', ['template', chartWith(files)]).toString()).not.toContain('closed');
    const { kubernetes } = deploymentOf({ 'chart/templates/a.yaml': POLICY });
    expect(kubernetes).not.toEqual(deploymentOf({}).kubernetes);
    const withoutPlaces = (value) => JSON.stringify(value, (key, each) => (key === 'at' ? undefined : each));
    expect(withoutPlaces(deploymentOf(files).kubernetes)).toBe(withoutPlaces(kubernetes));
  });

  test.each([
    ['equals the install', {}],
    ['fails', { 'chart/templates/a.yaml': guarded('.Release.IsUpgrade', '{{ fail "no cluster" }}') }],
  ])('is rendered as an upgrade only once for each revision, if that %s', async (_, files) => {
    const bin = writeFiles({ helm: `#!/bin/sh\necho "$@" >>"$0.calls"\nexec ${HELM} "$@"\n` });
    chmodSync(join(bin, 'helm'), 0o755);
    vi.stubEnv('PATH', bin + delimiter + process.env.PATH);
    onTestFinished(() => vi.unstubAllEnvs());
    await gate(files, { ...files, [VALUES_FILE]: CHART[VALUES_FILE].replace('4700', '4000') });
    expect(readFileSync(join(bin, 'helm.calls'), 'utf8').match(/--is-upgrade=true/g)).toHaveLength(2);
  });

  test('gets a list of changes from check --fix, also for an error that has no repair', async () => {
    const pods = PODS.replace(
      /( +)sentinel resolve-hostnames yes\n/,
      `$&$1sentinel myid ${'a'.repeat(40)}\n`,
    );
    const { out } = await runCli(['check', chartWith({ [PODS_FILE]: pods }), '--fix']);
    expect(out.replace(/\s+/g, ' ')).toMatch(/Change these in the templates .* remove myid/);
  });

  const mixedUp = { [VALUES_FILE]: CHART[VALUES_FILE].replace('0.{{ .Release', '0.{{ .Chart') };
  const custom = ifApi('cilium.io/v2', POLICY);
  const versioned = {
    'chart/templates/a.yaml': guarded('semverCompare ">=1.99-0" .Capabilities.KubeVersion.Version', POLICY),
  };
  test.each([
    ['nothing special', {}, {}, []],
    ['a policy for a custom API', custom, {}, ['api-versions']],
    ['that, and the given APIs', custom, { 'api-versions': 'none' }, []],
    ['a monitor for a custom API', ifApi('monitoring.coreos.com/v1', 'kind: ServiceMonitor'), {}, []],
    [
      'a budget for a removed API',
      ifApi('policy/v1beta1', 'kind: PodDisruptionBudget'),
      {},
      ['api-versions'],
    ],
    [
      'a removed API as the alternative',
      {
        'chart/templates/a.yaml':
          'apiVersion: {{ ternary "policy/v1" "policy/v1beta1" (.Capabilities.APIVersions.Has "policy/v1") }}\nkind: PodDisruptionBudget',
      },
      {},
      [],
    ],
    [
      'a removed API for an object that is turned off',
      {
        'chart/templates/a.yaml': guarded(
          'and .Values.psp (.Capabilities.APIVersions.Has "policy/v1beta1")',
          'kind: PodSecurityPolicy',
        ),
      },
      {},
      [],
    ],
    [
      'a policy for clusters without a removed API',
      ifApi('policy/v1beta1', `{{- else }}\n${POLICY}`),
      {},
      ['api-versions'],
    ],
    [
      'a password that only the install draws, and that Helm keeps',
      {
        [SECRET_FILE]: guarded(
          '.Release.IsInstall',
          DRAWN.replace('login }', 'login, annotations: { helm.sh/resource-policy: keep } }'),
        ),
      },
      {},
      [],
    ],
    ['a policy for a recent Kubernetes', versioned, {}, ['kube-version']],
    ['that, and the given version', versioned, { 'kube-version': '1.34' }, []],
    ['a drawn password', { [SECRET_FILE]: DRAWN }, {}, ['generated-password']],
    ['one that lookup keeps', { [SECRET_FILE]: KEPT }, {}, []],
    [
      'one that an included lookup keeps',
      {
        [SECRET_FILE]: `${SECRET}{{ include "kv.password" . }}`,
        'chart/templates/_a.tpl': `{{ define "kv.password" }}{{ dig "data" "PASSWORD" (randAlphaNum 16 | b64enc) (lookup "v1" "Secret" "" "login") }}{{ end }}`,
      },
      {},
      [],
    ],
    [
      'a lookup in a comment',
      { [SECRET_FILE]: `{{/* lookup "v1" */}}\n${DRAWN}` },
      {},
      ['generated-password'],
    ],
    [
      'a drawn annotation',
      { [PODS_FILE]: PODS.replace(/checksum: .*/, 'roll: a{{ randAlphaNum 9 }}') },
      {},
      [],
    ],
    ['mixed-up names', mixedUp, {}, ['release']],
    ['those, and the given name', mixedUp, { release: 'kv' }, []],
    ['a Secret that precedes the install', hook('helm.sh/hook: pre-install'), {}, []],
    ['a Secret that follows it', hook('helm.sh/hook: post-install'), {}, ['hook']],
    [
      'a deleted hook',
      hook('helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded'),
      {},
      ['hook'],
    ],
  ])('with %s, says what is not checked', (_, files, set, items) => {
    expect(uncheckedIn(deploymentOf(files, set))).toEqual(items);
  });

  test('names the line of a syntax error in Chart.yaml', () => {
    const at = expect.objectContaining({ file: expect.stringMatching(/Chart\.yaml$/), line: 2 });
    expect(() =>
      deploymentOf({ 'chart/Chart.yaml': 'apiVersion: v2\nname: kv: a\nversion: 1.0.0\n' }),
    ).toThrow(expect.objectContaining({ diagnostics: [expect.objectContaining({ at })] }));
  });

  test('says that a packed dependency draws its password', () => {
    const cwd = writeFiles({ ...CHART, 'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0' });
    execFileSync('helm', ['package', 'chart', '-d', 'shop/charts'], { cwd });
    const { notes } = prepare(join(cwd, 'shop')).scenario.deployment;
    expect(notes.find(({ notChecked }) => notChecked === 'generated-password').at).toMatchObject({
      file: join(cwd, 'shop/charts/kv/templates/secret.yaml'),
      line: 5,
    });
  });

  test('sees an upgrade in a dependency that is packed in another', async () => {
    const shopWith = (text) => {
      const chartFiles = ['inner', 'outer'].map((name) => [
        `${name}/Chart.yaml`,
        `apiVersion: v2\nname: ${name}\nversion: 1.0.0`,
      ]);
      const cwd = writeFiles({ ...CHART, ...Object.fromEntries(chartFiles), 'inner/templates/a.yaml': text });
      execFileSync('helm', ['package', 'inner', '-d', 'outer/charts'], { cwd });
      execFileSync('helm', ['package', 'outer', '-d', 'chart/charts'], { cwd });
      return join(cwd, 'chart');
    };
    const { notes } = await compared(shopWith(''), shopWith(guarded('.Release.IsUpgrade', POLICY)), NAMED);
    expect(notes).toContain('rendered as upgrades');
  });

  test('is not hidden by a config file in it, which still loads without helm', () => {
    const files = { 'chart/files/redis.conf': 'appendonly yes\n' };
    expect(deploymentOf(files).sentinels).toHaveLength(3);
    vi.stubEnv('PATH', writeFiles({}));
    onTestFinished(() => vi.unstubAllEnvs());
    const { notes } = prepare(chartWith(files), { sentinelsOptional: true }).scenario.deployment;
    expect(notes.find(({ code }) => code === 'unknown-roles').at.file).toMatch(/Chart\.yaml$/);
  });

  test.each([
    ['a fixed password', FIXED, ''],
    ['a kept one', KEPT, ''],
    ['a drawn one', DRAWN, 'may draw a new password'],
    ['a Secret only for the install', guarded('.Release.IsInstall', FIXED), 'deletes the Secret login'],
    [
      'an upgrade that needs a cluster',
      guarded('.Release.IsUpgrade', '{{ fail "no" }}') + KEPT,
      'installs were compared',
    ],
  ])('with %s, a comment is no change', async (_, secret, note) => {
    const files = { [SECRET_FILE]: secret };
    const { isSame, notes } = await gate(files, { ...files, [VALUES_FILE]: `# Read\n${CHART[VALUES_FILE]}` });
    expect(isSame).toBe(true);
    expect(notes).toMatch(note || /^$/);
  });

  const labelled = (name) => ({
    [PODS_FILE]: PODS.replace(
      'metadata: { name: {{ $name }} }',
      `metadata: { name: {{ $name }}, labels: { a: {{ ${name} }} } }`,
    ),
  });
  test.each([
    [
      'a Secret that upgrades lose',
      {},
      { [SECRET_FILE]: guarded('.Release.IsInstall', FIXED) },
      /Secret login is removed/,
    ],
    [
      'an upgrade that fails',
      {},
      { 'chart/templates/a.yaml': guarded('.Release.IsUpgrade', '{{ fail "no" }}') },
      /upgrade, helm template now fails/,
    ],
    [
      'another lookup',
      { [SECRET_FILE]: KEPT },
      { [SECRET_FILE]: KEPT.replace('"login"', '"logins"') },
      /result of a lookup/,
    ],
    [
      'a value that turns a lookup off',
      { [SECRET_FILE]: OPTIONALLY_KEPT, [VALUES_FILE]: `${CHART[VALUES_FILE]}keep: true` },
      { [SECRET_FILE]: OPTIONALLY_KEPT, [VALUES_FILE]: `${CHART[VALUES_FILE]}keep: false` },
      /result of a lookup/,
    ],
    [
      'an edit for later revisions',
      { 'chart/templates/a.yaml': guarded('gt .Release.Revision 1', POLICY) },
      { 'chart/templates/a.yaml': guarded('gt .Release.Revision 1', POLICY.replace('Ingress', 'Egress')) },
      /revision of the release/,
    ],
    [
      'an edit for upgrades in a file that tpl renders',
      { 'chart/templates/a.yaml': '{{ tpl (.Files.Get "files/a") . }}', 'chart/files/a': '' },
      {
        'chart/templates/a.yaml': '{{ tpl (.Files.Get "files/a") . }}',
        'chart/files/a': guarded('.Release.IsUpgrade', POLICY),
      },
      /rendered as upgrades/,
    ],
    ['a lost lookup', { [SECRET_FILE]: KEPT }, { [SECRET_FILE]: DRAWN }, /draw a new password/],
    [
      'the name of the chart for that of the release',
      labelled('$name'),
      labelled('.Chart.Name'),
      /another release name/,
      {},
    ],
    [
      'an edit for a custom API',
      custom,
      ifApi('cilium.io/v2', POLICY.replace('Ingress', 'Egress')),
      /further APIs/,
    ],
  ])('the gate sees %s', async (_, before, after, text, set = NAMED) => {
    const { isSame, unchecked, notes } = await gate(before, after, set);
    expect(isSame).toBe(false);
    expect(`${unchecked} ${notes}`).toMatch(text);
  });

  const KEEPER = `{{ define "kv.old" }}{{ dig "data" "PASSWORD" "" (lookup "v1" "Secret" "" "login") }}{{ end }}
{{ define "kv.keeps" }}{{ if .keep }}yes{{ end }}{{ end }}`;
  const keptIf = (condition, keep, downAfter = '4700') => ({
    'chart/templates/_a.tpl': KEEPER,
    [SECRET_FILE]: `{{ $old := "" }}\n${guarded(condition, '{{ $old = include "kv.old" . }}')}\n${SECRET}{{ $old | default (randAlphaNum 16 | b64enc) }}`,
    [VALUES_FILE]: `${CHART[VALUES_FILE].replace('4700', downAfter)}auth: { keep: ${keep} }\n`,
  });
  test.each([
    ['.Values.auth.keep', '4700'],
    ['.Values.auth.keep', '4600'],
    ['include "kv.keeps" .Values.auth', '4600'],
    ['index .Values "auth" "keep"', '4600'],
    ['contains "keep: true" (toYaml .Values)', '4700'],
  ])(
    'the gate sees a value that guards an included lookup as %s, with downAfter %s',
    async (condition, downAfter) => {
      const { isSame, unchecked } = await gate(
        keptIf(condition, true),
        keptIf(condition, false, downAfter),
        NAMED,
      );
      expect(isSame).toBe(false);
      expect(unchecked).toMatch(/result of a lookup/);
    },
  );

  test('the gate sees a guard that gets quotes, of a lookup whose name is computed', async () => {
    const computed = (keep) => {
      const files = keptIf('.Values.auth.keep', keep);
      return { ...files, [SECRET_FILE]: files[SECRET_FILE].replace('"kv.old"', '(print "kv." "old")') };
    };
    expect((await gate(computed('"false"'), computed('false'), NAMED)).unchecked).toMatch(
      /result of a lookup/,
    );
  });

  test('the gate sees an edited guard of an included lookup', async () => {
    const { unchecked } = await gate(
      keptIf('.Values.auth.keep', true),
      keptIf('.Values.keep', true, '4600'),
      NAMED,
    );
    expect(unchecked).toMatch(/result of a lookup/);
  });

  test('the gate sees the default of a dependency that turns its lookup off', async () => {
    const withDefault = (keep) => ({
      [SECRET_FILE]: '',
      'chart/charts/login/Chart.yaml': 'apiVersion: v2\nname: login\nversion: 1.0.0',
      'chart/charts/login/values.yaml': `keep: ${keep}`,
      'chart/charts/login/templates/secret.yaml': OPTIONALLY_KEPT,
    });
    expect((await gate(withDefault(true), withDefault(false), NAMED)).unchecked).toMatch(
      /result of a lookup/,
    );
  });

  test('beside a lookup, the gate checks the edits that the rendering shows', async () => {
    const pods = `{{ $old := lookup "v1" "Secret" "" "login" }}\n${PODS}`;
    const after = {
      [PODS_FILE]: pods.replace('sentinel resolve', 'sentinel announce-hostnames no\n              $&'),
      [VALUES_FILE]: CHART[VALUES_FILE].replace('4700', '4600'),
    };
    expect((await gate({ [PODS_FILE]: pods }, after)).unchecked).toBe('');
  });

  test('the gate simulates a setting that only upgrades get', async () => {
    const pods = PODS.replace('.Values.downAfter', 'ternary 90000 .Values.downAfter .Release.IsUpgrade');
    const { base } = await gate({}, { [PODS_FILE]: pods }, NAMED);
    expect(base.scenario.deployment.sentinels[0].config.masters[0].downAfterMs).toBe(90_000);
  });

  test('the gate names an edited value, a removed one and a deleted template, and an edit only once', async () => {
    const before = {
      [VALUES_FILE]: `${CHART[VALUES_FILE]}a:\n  b: 1\n  c: 2\n`,
      'chart/templates/a.yaml': 'kind: Role',
    };
    const after = { [VALUES_FILE]: `${CHART[VALUES_FILE].replace('4700', '4600')}a:\n  b: 1\n` };
    const { changed, unchecked } = await gate(before, after);
    expect(changed.slice(0, 3)).toEqual([
      'downAfter: edited values.yaml:2',
      'a.c: removed values.yaml:6',
      'removed lines templates/a.yaml:1',
    ]);
    expect(unchecked).toBe('');
  });
});

const PLAYBOOK = {
  'site.yml': `- hosts: kv
  tasks:
    - template: { src: "{{ item }}.j2", dest: "/etc/redis/{{ item }}" }
      loop: [redis.conf, sentinel.conf]
`,
  hosts:
    '[kv]\na ansible_host=10.0.0.1\nb ansible_host=10.0.0.2\nc ansible_host=10.0.0.3\n[kv:vars]\nquorum=2\n',
  'group_vars/kv.yml': 'master: "{{ hostvars[groups.kv[0]].ansible_host }}"\nwait: 4000\n',
  'host_vars/b.yml': 'wait: 5000\n',
  'templates/redis.conf.j2':
    'protected-mode no\n{% if ansible_host != master %}\nreplicaof {{ master }} 6379\n{% endif %}\n',
  'templates/sentinel.conf.j2':
    'sentinel monitor m {{ master }} 6379 {{ quorum }}\nsentinel down-after-milliseconds m {{ wait }}\n',
};

test.each([
  ['group_vars/kv.yml', '4000', '9000', 'wait: edited group_vars/kv.yml:2'],
  ['hosts', 'quorum=2', 'quorum=3', 'quorum: edited hosts:6'],
  ['hosts', /(a ansible.*\n)(.*\n.*\n)/, '$2$1', 'a: edited hosts:4'],
  ['hosts', /c ansible.*\n/, '', 'c: removed hosts:4'],
  ['host_vars/b.yml', null, null, 'wait: removed host_vars/b.yml:1'],
])('the gate names the line of a playbook: %s, %s', async (file, from, to, first) => {
  const { [file]: text, ...rest } = PLAYBOOK;
  const after = writeFiles(from === null ? rest : { ...rest, [file]: text.replace(from, to) });
  expect((await compared(writeFiles(PLAYBOOK), after)).changed[0]).toBe(first);
});

test('a lone config file does not hide a playbook, not even in a saved run', () => {
  const { scenario, path, reading } = prepare(writeFiles({ ...PLAYBOOK, 'dev/redis.conf': 'port 6379\n' }));
  expect(scenario.deployment.sentinels).toHaveLength(3);
  expect(prepare(path, { ...reading, isStored: true }).scenario.deployment.sentinels).toHaveLength(3);
});
