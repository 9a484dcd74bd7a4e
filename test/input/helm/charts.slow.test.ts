import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { sha256 } from '../../../models/acl/sha256.ts';
import { loadTarget, withBaseline } from '../../../src/commands/test/baseline/loadBaseline.ts';
import { isUnchanged } from '../../../src/commands/test/baseline/unchanged.ts';
import { defineCluster } from '../../../src/index.ts';
import { renderChart } from '../../../src/input/helm/charts/renderChart.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { UNSUPPORTED_RULE } from '../../../src/util/parsing/problems.ts';
import { runCli } from '../../support/cli.ts';
import { diagnosticsOf, writeFiles } from '../../support/inputFiles.ts';
import { hasProgram } from '../../support/programs.ts';
import { CHART, PODS, SECRET } from './chart.ts';

const project = (files = {}) => writeFiles({ ...CHART, ...files });
const deploymentOf = (...args) => prepare(...args).scenario.deployment;
const downAfterOf = (...args) => deploymentOf(...args).sentinels[0].config.masters[0].downAfterMs;
const refusalOf = (folder) => diagnosticsOf(() => prepare(folder))[0];

function commitAll(cwd) {
  const git = (...args) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@a.test', ...args], { cwd });
  for (const args of [
    ['init', '-q'],
    ['add', '.'],
    ['commit', '-qm', 'a'],
  ])
    git(...args);
}

function rendered(template) {
  const chart = writeFiles({ 'Chart.yaml': CHART['chart/Chart.yaml'], 'templates/a.yaml': template });
  const problems = [];
  const [{ text }] = renderChart({ chart, name: 'a', namespace: 'b', valuesFiles: [] }, problems);
  expect(problems).toEqual([]);
  return text;
}

describe.skipIf(!hasProgram('helm', '', 'version'))('a chart', () => {
  test.each(['kv.', '_', 'k'.repeat(70)])('named %s gets a release name that Helm accepts', (name) => {
    const folder = project({ 'chart/Chart.yaml': `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n` });
    expect(downAfterOf(folder)).toBe(4700);
  });

  test('with a wrong hostname gets a Fix without our name of the release', async () => {
    const cwd = project({ 'chart/values-a.yaml': 'master: "{{ .Release.Name }}-0"\n' });
    const { findings } = JSON.parse((await runCli(['check', 'chart/values-a.yaml', '--json'], { cwd })).out);
    expect(JSON.stringify(findings[0])).toContain('<release>-0.<release>');
  });

  test('that refuses our release name says how to give another', () => {
    const template = '{{ if ne .Release.Name "prod" }}\n{{ fail "wrong name" }}\n{{ end }}';
    expect(refusalOf(project({ 'chart/templates/a.yaml': template })).hint).toContain('--set release=');
  });

  test('is rendered from its Chart.yaml, even if the values look like those of Bitnami', () => {
    const folder = project({ 'prod.yaml': 'downAfter: 1000\nsentinel: { enabled: true }\n' });
    expect(downAfterOf(join(folder, 'chart/Chart.yaml'), { file: [join(folder, 'prod.yaml')] })).toBe(1000);
  });

  test('loads from each of its paths, with values files in order, and cites the template', () => {
    const folder = project({ 'chart/values-a.yaml': 'downAfter: 1000\n', 'b,c.yaml': 'downAfter: 2000\n' });
    for (const path of ['', 'chart', 'chart/Chart.yaml']) expect(downAfterOf(join(folder, path))).toBe(4700);
    const file = ['chart/values-a.yaml', 'b,c.yaml'].map((name) => join(folder, name));
    expect([downAfterOf(file[0]), downAfterOf(folder, { file })]).toEqual([1000, 2000]);
    const at = deploymentOf(folder).sentinels[0].lines.get('down-after-milliseconds m');
    expect(readFileSync(at.file, 'utf8').split('\n')[at.line - 1]).toContain('.Values.downAfter');
  });

  test.each(['randAlphaNum 12', 'randAscii 24', 'randNumeric 12', 'uuidv4', 'randBytes 24'])(
    'renders the same each time with %s, in all forms of the value',
    (draw) => {
      const template = `{{ $p := ${draw} }}\n${SECRET}{{ $p | b64enc | quote }}\n  other: {{ ${draw} | b64enc }}\n  acl: {{ printf "user default on #%s" (sha256sum $p) | b64enc }}\n`;
      const text = rendered(template);
      expect(rendered(template)).toBe(text);
      const [password, other, acl] = [...text.matchAll(/^ {2}\w+: "?([^"\n]+)/gm)].map(([, value]) =>
        atob(value),
      );
      expect(other).not.toBe(password);
      expect(acl).toBe(`user default on #${sha256(password)}`);
    },
  );

  test('renders the same each time with a generated certificate', () => {
    expect(rendered(`${SECRET}{{ (genCA "a" 1).Cert | b64enc }}`)).toContain(btoa('-----BEGIN C'));
  });

  test.each([
    '',
    'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata: { sentinel.conf: port 26379 }',
  ])('suggests the values file that turns Sentinel on, beside %j', (unused) => {
    const folder = project({
      'chart/templates/unused.yaml': unused,
      'chart/templates/pods.yaml': PODS.replace('.Values.watch', '.Values.sentinel'),
      'chart/values-dev.yaml': 'sentinel: false',
      'chart/examples/ha.yaml': 'sentinel: true',
    });
    expect(refusalOf(folder).hint).toContain(`-f ${join(folder, 'chart/examples/ha.yaml')}`);
  });

  test("a line that lacks a file of Vault's agent is not the user's error", () => {
    const pods = PODS.replace('m $PASSWORD', 'm $(cat /vault/secrets/login)');
    const ruleOf = (text) => refusalOf(project({ 'chart/templates/pods.yaml': text })).rule;
    expect(ruleOf(pods)).toBe('bad-directive');
    expect(ruleOf(pods.replace(/checksum: .*/, 'vault.hashicorp.com/agent-inject: "true"'))).toBe(
      UNSUPPORTED_RULE,
    );
  });

  test('another deployment beside it is not called the only one', () => {
    const folder = project({
      'local/conf/one/redis.conf': 'port 6379\n',
      'local/conf/one/sentinel.conf': 'sentinel monitor m 127.0.0.1 6379 2\n',
    });
    const [{ message }] = deploymentOf(folder).notes;
    expect(message).toContain(join(folder, 'chart'));
  });

  test('looks up no name, cluster or schema', () => {
    const lookups = 'a: "{{ getHostByName "localhost" }}{{ lookup "v1" "Secret" "" "" | len }}"';
    expect(rendered(lookups).trim()).toBe('a: "0"');
    expect(
      downAfterOf(project({ 'chart/values.schema.json': '{ "$ref": "http://127.0.0.1:1/a.json" }' })),
    ).toBe(4700);
  });

  test.each([
    ['templates/a.yaml', '{{ repeat 9000000000 "a" }}', /memory|takes over/],
    [
      'templates/a.yaml',
      '\n{{ required "set a" .Values.a }}',
      /a\.yaml:2 .* -f.* helm template \S+ \S+chart$/,
    ],
    ['templates/a.yaml', '{{ .Values.a.b }}', /a\.yaml:1 .*run helm template/],
    ['values.yaml', 'a: *b', /values\.yaml:1 .*quotes/],
    ['values.yaml', 'watch: false', /starts a Sentinel.* -f/],
    [
      'Chart.yaml',
      `${CHART['chart/Chart.yaml']}dependencies: [{ name: a, version: 1.0.0 }]`,
      /helm dependency build/,
    ],
  ])('is refused if %s has %j', (name, text, reason) => {
    const { at, message, hint } = refusalOf(project({ [`chart/${name}`]: text }));
    expect(`${at.file}:${at.line} ${message} ${hint}`).toMatch(reason);
  });

  test('is refused if helm does not end', { tags: 'long' }, () => {
    // An endless template would keep every core busy up to the limit. Helm goes on rendering after SIGTERM.
    const script = `trap 'touch "$0.survived"; exit' TERM\nfor i in $(seq 60); do sleep 1; done`;
    const bin = writeFiles({ helm: `#!/bin/sh\n${script}\n` });
    chmodSync(join(bin, 'helm'), 0o755);
    vi.stubEnv('PATH', bin + delimiter + process.env.PATH);
    onTestFinished(() => vi.unstubAllEnvs());
    expect(refusalOf(project()).message).toMatch(/takes over/);
    expect(existsSync(join(bin, 'helm.survived'))).toBe(false);
  });

  test("renders a dependency that is not Bitnami's, with the values of its parent", () => {
    const folder = writeFiles({
      ...Object.fromEntries(
        Object.entries(CHART).map(([name, text]) => [name.replace('chart', 'shop/charts/kv'), text]),
      ),
      'shop/Chart.yaml':
        'apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{ name: kv, version: 1.0.0 }]',
      'shop/values.yaml': 'kv: { downAfter: 900, sentinel: { enabled: true } }',
    });
    expect(downAfterOf(folder)).toBe(900);
  });

  test.each([
    '',
    'key',
    'k*',
    'a/',
    '/a',
    'a/k?y',
    '/key',
    'key/',
    '*/*/key',
    '# key',
    '\uFEFFkey',
    '\uFEFF\uFEFFkey',
    'a\rkey',
    'key\r\n',
    Buffer.from('\uFEFFkey\r\n', 'utf16le'),
  ])('with %j in .helmignore, a link out of the project is refused only if helm reads it', (rule) => {
    const chart = writeFiles({
      'Chart.yaml': CHART['chart/Chart.yaml'],
      '.helmignore': rule,
      'a/other': '',
      'templates/b.yaml': 'b: {{ .Files.Get "a/key" }}',
    });
    symlinkSync(join(writeFiles({ key: 'private' }), 'key'), join(chart, 'a/key'));
    const isRead = execFileSync('helm', ['template', chart], { stdio: 'pipe' }).includes('private');
    expect(refusalOf(chart).message).toMatch(isRead ? /leads out of the project/ : /starts a Sentinel/);
  });

  test.each([
    ['version', ['chart/Chart.yaml', 'shop/Chart.yaml'], '1.0.0', '1.1.0', /asks for kv 1\.0\.0/],
    ['source', ['chart/values.yaml'], '4700', '4600', /differs from its source/],
  ])('lends no baseline an ignored archive with another %s', async (_, files, from, to, reason) => {
    const cwd = project({
      '.gitignore': '*.tgz',
      'shop/Chart.yaml':
        'apiVersion: v2\nname: shop\nversion: 3.0.0\ndependencies: [{ name: kv, version: 1.0.0, repository: "file://../chart" }]',
      'shop/charts/.gitkeep': '',
    });
    commitAll(cwd);
    for (const file of files.map((name) => join(cwd, name)))
      writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));
    execFileSync('helm', ['package', 'chart', '-d', 'shop/charts'], { cwd });
    const request = { target: join(cwd, 'shop') };
    const baseline = await withBaseline(request, 'HEAD', loadTarget(request), async (found) => found);
    expect(baseline).toMatchObject({ reason: expect.stringMatching(reason), isFirstDeployment: false });
  });

  test('renders the same each time with the time of day', () => {
    expect(rendered('a: {{ now | quote }}').trim()).toBe('a: "2000-01-01T00:00:00"');
  });

  test('keeps a drawn number, and says that runs may differ', () => {
    const pods = PODS.replace('.Values.downAfter', 'randInt 100000 9000000');
    const { sentinels, notes } = deploymentOf(project({ 'chart/templates/pods.yaml': pods }));
    expect(sentinels[0].config.masters[0].downAfterMs).toBeGreaterThanOrEqual(100_000);
    expect(notes.map(({ notChecked }) => notChecked)).toContain('random-values');
  });

  test.each([
    ['kv-0.kv', 'default'],
    ['kv-0.kv.data.svc.cluster.local', 'data'],
  ])("with the master %s, takes the namespace %s and not another Service's", (master, namespace) => {
    const folder = project({
      'chart/values-a.yaml': `master: ${master}`,
      'chart/templates/a.yaml':
        'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata: { a: otel.monitoring.svc }',
    });
    const { notes } = deploymentOf(join(folder, 'chart/values-a.yaml'));
    expect(notes[0].message).toContain(`namespace=${namespace}`);
  });

  test('takes the namespace of its Services from a hostname with a wrong Service', () => {
    const folder = project({
      'chart/values-a.yaml': 'master: kv-0.other.data.svc',
      'chart/templates/a.yaml': 'apiVersion: v1\nkind: Service\nmetadata: { name: a, namespace: data }',
    });
    expect(() => prepare(join(folder, 'chart/values-a.yaml'))).toThrow('namespace=data');
  });

  test('says where values go that were given with --set', () => {
    const [{ hint }] = diagnosticsOf(() => prepare(project(), { set: [{ key: 'downAfter', value: '1' }] }));
    expect(hint).toContain('-f');
  });

  test.each([
    ['password', 'tulipfield'],
    ['licence', 'Zq81kkT0xw7Lm2Pq'],
  ])('does not show the %s that an error of helm quotes', (key, value) => {
    const refusal = refusalOf(
      project({
        'chart/values.yaml': `${CHART['chart/values.yaml']}${key}: ${value}\n`,
        'chart/templates/a.yaml': `{{ range .Values.${key} }}{{ end }}`,
      }),
    );
    expect(refusal.hint).toContain('run helm template');
    expect(JSON.stringify(refusal)).not.toContain(value);
  });

  test('says that helm is missing', () => {
    vi.stubEnv('PATH', writeFiles({}));
    onTestFinished(() => vi.unstubAllEnvs());
    expect(refusalOf(project()).hint).toContain('install Helm');
  });

  test('takes the release and the namespace that its hostnames need, and says so', () => {
    const folder = project({ 'chart/values-a.yaml': 'master: shop-0.shop.data.svc.cluster.local\n' });
    const { redis, notes } = deploymentOf(join(folder, 'chart/values-a.yaml'));
    expect(redis[0].name).toBe('shop-0');
    expect(notes.map(({ notChecked }) => notChecked)).toContain('release');
  });

  test('does not displace a deployment beside it', () => {
    const folder = project({
      'redis.conf': 'port 6379\n',
      'sentinel.conf': 'sentinel monitor m 127.0.0.1 6379 1\n',
    });
    expect(downAfterOf(folder)).toBe(30_000);
    expect(
      deploymentOf(folder)
        .notes.map(({ message }) => message)
        .join(),
    ).toContain('not read: chart/');
  });

  test('names the unread values beside it', () => {
    const folder = project({ 'prod/values.yaml': 'sentinel: { enabled: true }\ndownAfter: 900\n' });
    expect(deploymentOf(folder).notes.map(({ at }) => at.file)).toContain(join(folder, 'prod/values.yaml'));
  });

  test("is not checked if its values pass for Bitnami's", () => {
    const folder = project({ 'chart/values.yaml': 'redis: { sentinel: { enabled: true } }\n' });
    const { notes } = deploymentOf(join(folder, 'chart/values.yaml'));
    expect(notes.map(({ notChecked }) => notChecked)).toContain('templates');
  });

  test("does not hide a mistake in Bitnami's values", () => {
    const folder = writeFiles({
      'Chart.yaml': `${CHART['chart/Chart.yaml']}dependencies: [{ name: redis, version: 20.6.0, repository: "@bitnami" }]`,
      'values.yaml': 'redis: { sentinel: { enabled: true }, replica: { replicaCount: many } }',
    });
    expect(refusalOf(join(folder, 'values.yaml')).message).toContain('replicaCount');
  });

  test('that was moved and rewritten is no first deployment for the gate', async () => {
    const cwd = writeFiles({ 'old/Chart.yaml': 'name: old', 'old/templates/a.yaml': 'args: [--sentinel]' });
    commitAll(cwd);
    rmSync(join(cwd, 'old'), { recursive: true });
    cpSync(project(), cwd, { recursive: true });
    const request = { target: join(cwd, 'chart') };
    const baseline = await withBaseline(request, 'HEAD', loadTarget(request), async (found) => found);
    expect(baseline).toMatchObject({ isFirstDeployment: false });
  });

  test('keeps its password out of a saved run', () => {
    const values = { 'chart/values.yaml': `${CHART['chart/values.yaml']}password: Tulip1971\n` };
    const saved = defineCluster({ from: prepare(project(values)) })
      .start({ seed: 1 })
      .toScenario();
    expect(saved).toContain('deployment:');
    expect(saved).not.toMatch(new RegExp(`Tulip1971|${btoa('Tulip1971')}`));
  });

  test('--fix names the setting, and edits nothing', async () => {
    const cwd = project();
    const { out } = await runCli(['check', '.', '--fix', '--yes'], { cwd });
    expect(out).toMatch(/edits nothing.*pods\.yaml:\d+: Set min-replicas-to-write 1/s);
    expect(readFileSync(join(cwd, 'chart/templates/pods.yaml'), 'utf8')).toBe(PODS);
  });

  test('an object that no node uses is a change of the output', () => {
    const withNote = (text) => {
      const note = `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: note }\ndata: { a: ${text} }\n`;
      return prepare(project({ 'chart/templates/note.yaml': note }));
    };
    const old = withNote('one');
    expect(['one', 'two'].map((text) => isUnchanged(old, withNote(text), [], {}))).toEqual([true, false]);
  });

  test('the gate sees a changed value, and no drawn password', async () => {
    const cwd = project();
    commitAll(cwd);
    const gate = async () =>
      (
        await runCli(
          ['test', '.', '--baseline', 'HEAD', '--runs', '1', '--faults', 'crash', '--workers', '1'],
          { cwd },
        )
      ).out;
    expect(await gate()).toContain('the same as in the baseline');
    writeFileSync(join(cwd, 'chart/values.yaml'), CHART['chart/values.yaml'].replace('4700', '4600'));
    expect(await gate()).toMatch(
      /downAfter: edited \(chart\/values.yaml:2\)\s.*4700 → 4600 \(chart\/templates\/pods.yaml:42\)/,
    );
  });
});
