/** Tests what is read from Kubernetes manifests, and why some are refused. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isIncidentFile } from '../../../src/addons/incidents/explain/incidentFiles.ts';
import { expandVariables } from '../../../src/input/kubernetes/environment.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { diagnosticsOf, writeFiles } from '../../support/inputFiles.ts';
import { type Edits, edited, lineOf, MANIFEST, manifestFile, PASSWORD } from './manifests.ts';

const load = (text: string) => loadDeployment(manifestFile(text));

test('pods become nodes, hosts and containers, with the lines of the ConfigMap', () => {
  const { redis, sentinels, boxes, kubernetes, containerSetup, notes } = load(MANIFEST);
  expect(redis.map(({ name, config }) => [name, config.replicaof?.host, config.requirepass])).toEqual([
    ['store-0', undefined, PASSWORD],
    ['store-1', 'store-0.peers', PASSWORD],
    ['store-2', 'store-0.peers', PASSWORD],
  ]);
  expect(boxes.get('node-b')).toEqual(['store-1', 'store-1-sentinel']);
  expect(redis[1]!.lines!.get('appendonly')).toMatchObject({ line: lineOf('appendonly'), column: 5 });
  expect(sentinels[0]!.lines!.get('shop')!.line).toBe(lineOf('sentinel monitor'));
  expect(kubernetes!.budgets).toMatchObject([{ minAvailable: 2 }]);
  expect(kubernetes!.services[1]!.ports).toEqual([{ port: 26379, targetPort: 26379 }]);
  expect(kubernetes!.workloads[0]!.pods[0]).toMatchObject({
    initContainers: ['store-0/init'],
    containers: [
      { livenessProbe: { timeoutMs: 1000, failureThreshold: 3 } },
      { container: 'store-0/sentinel' },
    ],
  });
  const conf = containerSetup!.volumes.find(({ name }) => name === 'store-2/conf')!;
  expect(conf.files['redis.conf']!.text).toContain('replicaof store-0.peers 6379');
  expect(notes).toEqual([]);
});

test('a List is read, with the namespace of its full names and a placeholder for a missing Secret', () => {
  const [, ...documents] = edited({ '.peers\n': '.peers.shop.svc.example.org\n' }).split('---\n');
  const items = documents.map((document) => `- ${document.trimEnd().replaceAll('\n', '\n  ')}\n`);
  const { kubernetes, redis, notes } = load(`apiVersion: v1\nkind: List\nitems:\n${items.join('')}`);
  expect(kubernetes).toMatchObject({ clusterDomain: 'example.org', workloads: [{ namespace: 'shop' }] });
  expect(redis).toHaveLength(3);
  expect(notes.map(({ message }) => message)).toEqual([
    expect.stringContaining('the Secret login is not in'),
  ]);
});

test('one of two installations is read, and --set chooses the other', () => {
  const inNamespace = (name: string) => MANIFEST.replace(/^metadata: \{ /gm, `$&namespace: ${name}, `);
  const file = manifestFile(`${inNamespace('test')}---\n${inNamespace('live')}`);
  expect(loadDeployment(file).notes[0]!.message).toContain('add --set workload=live/store');
  const { kubernetes } = loadDeployment(file, { set: [{ key: 'workload', value: 'live/store' }] });
  expect(kubernetes!.workloads).toMatchObject([{ namespace: 'live' }]);
});

test('a repository is searched for the folders of its manifests', () => {
  const documents = MANIFEST.split('---\n');
  const folder = writeFiles({
    'k8s/sets/store.yaml': documents.pop()!,
    'k8s/config/all.yaml': documents.join('---\n'),
  });
  expect(loadDeployment(folder).sentinels).toHaveLength(3);
});

test('$(NAME) is replaced only if it is defined, and $$ is a dollar sign', () => {
  expect(expandVariables('$(A) $(date) $$(A) $A', new Map([['A', '1']]))).toBe('1 $(date) $(A) $A');
});

describe('a refusal names the reason', () => {
  test.each<[string, Edits, RegExp]>([
    [
      'missing ConfigMap',
      { 'configMap: { name: boot }': 'configMap: { name: gone }' },
      /ConfigMap gone is not in these/,
    ],
    [
      'script without a mode',
      { '[sh, /boot/init.sh]': '[/boot/init.sh]' },
      /init container init .* permission denied/,
    ],
    [
      'other serviceName',
      { 'serviceName: peers': 'serviceName: x' },
      /gets its DNS name from serviceName, which is x/,
    ],
    [
      'unknown program',
      {
        'master=store-0.peers': 'master=$(kubectl get x)',
        'init\n          image: redis:7.2.5': 'init\n          image: tools',
      },
      /could not simulate .* kubectl/,
    ],
    ['Helm template', { 'replicas: 3': 'replicas: {{ .Values.count }}' }, /sentinelsim check CHART/],
    ['envsubst template', { 'replicas: 3': 'replicas: $COUNT' }, /envsubst </],
  ])('%s', (_, edits, reason) => {
    const [first] = diagnosticsOf(() => load(edited(edits)));
    expect(`${first!.message} ${first!.hint}`).toMatch(reason);
  });

  test('kustomization', () => {
    const folder = writeFiles({ 'kustomization.yaml': 'resources: [redis.yaml]\n', 'redis.yaml': MANIFEST });
    for (const path of [folder, join(folder, 'kustomization.yaml')])
      expect(diagnosticsOf(() => prepare(path))[0]!.hint).toContain(`kubectl kustomize ${folder} |`);
  });

  test("operator's resource", () => {
    const text = 'apiVersion: databases.spotahome.com/v1\nkind: RedisFailover\nmetadata: { name: cache }\n';
    expect(diagnosticsOf(() => load(text))).toMatchObject([
      { message: expect.stringContaining('RedisFailover cache'), hint: expect.stringContaining('snapshot') },
    ]);
  });
});

test('- reads manifests from standard input', () => {
  const input = edited({
    '[{ name: conf, mountPath: /conf }]': '[{ name: conf, mountPath: /conf, readOnly: true }]',
  });
  const check = (option: string) =>
    spawnSync(process.execPath, ['dist/cli.js', 'check', '-', option], { input, encoding: 'utf8' });
  const { stdout } = check('--json');
  expect(JSON.parse(stdout).findings).toContainEqual(
    expect.objectContaining({
      rule: 'sentinel-config-not-writable',
      file: '-',
      line: lineOf('readOnly', input),
    }),
  );
  expect(check('--fix').stderr).toContain('need files');
});

test('pods have DNS names under a Service that is not headless', () => {
  const { redis, aliases } = load(edited({ 'clusterIP: None, ': '' }));
  expect(aliases.get(redis[1]!.config.replicaof!.host)).toBe('store-0');
});

test('a manifest whose script looks like a pasted reply is no record of an incident', () => {
  const script = '$ redis-cli -p 26379 sentinel get-master-addr-by-name shop\n1) "10.0.0.1"\n2) "6379"\n';
  const configMap = 'apiVersion: v1\nkind: ConfigMap\ndata:\n  help: |\n';
  const indented = script.replace(/^(?=.)/gm, '    ');
  expect(isIncidentFile(manifestFile(indented))).toBe(true);
  expect(isIncidentFile(manifestFile(configMap + indented))).toBe(false);
});

test('a resourceFieldRef gives the memory limit in bytes', () => {
  const { redis } = load(
    edited({
      'args: [/conf/redis.conf]': 'args: [/conf/redis.conf, --maxmemory, $(LIMIT)]',
      'env: *env': 'env: [{ name: LIMIT, valueFrom: { resourceFieldRef: { resource: limits.memory } } }]',
      'envFrom:': 'resources: { limits: { memory: 64Mi } }',
    }),
  );
  expect(redis[0]!.config.maxmemoryBytes).toBe(64 * 1024 * 1024);
});

test('a subPath mount at the snapshot file is not checked', () => {
  const folder = 'mountPath: /data }';
  const { notes } = load(edited({ [folder]: 'mountPath: /data/dump.rdb, subPath: dump.rdb }' }));
  expect(notes.filter(({ notChecked }) => notChecked === 'mounted-data-file')).toHaveLength(1);
});
