/** `--change replicas=` and `sentinels=` give what an edit of `replicas` in the manifests gives. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { serializeCluster } from '../../../src/experiment/pool/serializeCluster.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { exampleStudy } from '../../commands/explore/exampleStudy.ts';
import { runCli } from '../../support/cli.ts';
import { diagnosticsOf, writeFiles } from '../../support/inputFiles.ts';
import { MANIFEST, manifestFile } from './manifests.ts';

const MIXED = MANIFEST;
const SEPARATE = readFileSync('examples/kubernetes-incidents/manifests/fixed-roles.yaml', 'utf8');

const changesOf = (text: string) =>
  text.split(' ').map((each) => ({ name: each.split('=')[0]!, value: each.split('=')[1]! }));
const clusterOf = (path: string, changes?: string) =>
  serializeCluster(prepare(path, changes ? { change: changesOf(changes) } : {}).scenario);

/** Gives the workloads these numbers of pods, in the order of the file. */
function withReplicas(text: string, counts: readonly number[]): string {
  const left = [...counts];
  return text.replace(/^ {2}replicas: \d+/gm, () => `  replicas: ${left.shift()}`);
}

test.each(
  [
    ['replicas=4', MIXED, [5]],
    ['sentinels=5', MIXED, [5]],
    ['replicas=0', MIXED, [1]],
    ['replicas=3 sentinels=4', MIXED, [4]],
    ['replicas=4 replicas=1', MIXED, [2]],
    ['replicas=2', MIXED, [3]],
    ['replicas=2', withReplicas(MIXED, [1]), [3]],
    ['replicas=1', SEPARATE, [2, 3]],
    ['sentinels=5 replicas=3', SEPARATE, [4, 5]],
  ].map(([changes, text, counts]) => ({ changes, text, counts })),
)('$changes equals the edit to $counts pods', ({ changes, text, counts }) => {
  const file = manifestFile(text);
  const scaled = clusterOf(file, changes);
  writeFileSync(file, withReplicas(text, counts));
  expect(scaled).toBe(clusterOf(file));
});

test('a variant of a year has the pods of the edited manifests', () => {
  const file = manifestFile(MIXED);
  const studyOf = (vary: string) => exampleStudy([vary], { sources: [{ path: file, reading: {} }] });
  const { variants, caveats } = studyOf('replicas=2,4');
  expect(variants.map(({ isCurrent }) => isCurrent)).toEqual([true, false]);
  expect(caveats).toContainEqual(expect.stringContaining('both counts'));
  expect(variants[1]!.scenario.deployment.notes.map(({ at }) => at.file)).toEqual(['--vary replicas']);
  writeFileSync(file, withReplicas(MIXED, [5]));
  expect(serializeCluster(variants[1]!.scenario)).toBe(
    serializeCluster(studyOf('replicas=4').variants[0]!.scenario),
  );
});

test('a scenario is scaled by its own change, and then by that of the command line', () => {
  const scenario = 'deployment: { path: redis.yaml, change: { replicas: 3 } }';
  const file = join(writeFiles({ 'redis.yaml': MIXED, 'scenario.yaml': scenario }), 'scenario.yaml');
  const podsOf = (change) =>
    prepare(file, { change }).scenario.deployment.kubernetes!.workloads[0]!.pods.length;
  expect([podsOf([]), podsOf(changesOf('replicas=4'))]).toEqual([4, 5]);
});

test.each([
  ['run', '--change', 'replicas=3', '--fault', 'crash @master'],
  ['check', '--change', 'replicas=3'],
  ['explore', '--vary', 'replicas=2,3', '--fault', 'crash @master', '--runs', '1', '--workers', '1'],
])('%s says that both counts change', async (command, ...args) => {
  const { out, err } = await runCli([command, 'example:kubernetes', ...args]);
  expect((out + err).replace(/\s+/g, ' ')).toContain('both counts change');
});

test.each([
  [
    'counts that one workload cannot have',
    MIXED,
    'replicas=2 sentinels=5',
    /gives 4 replicas and 5 Sentinels/,
  ],
  ['to remove the servers with the Sentinels', MIXED, 'sentinels=0', /servers would go too/],
  ['a number that is none', MIXED, 'replicas=many', /invalid number/],
  [
    'pods that each become a master',
    SEPARATE.replace(/--replicaof \S+ \d+/, ''),
    'replicas=3',
    /with the same scripts/,
  ],
])('refuses %s', (_, text, changes, message) => {
  expect(diagnosticsOf(() => clusterOf(manifestFile(text), changes))).toMatchObject([
    { message: expect.stringMatching(message) },
  ]);
});

test('a saved scenario has the scaled pods', async () => {
  const cwd = writeFiles({ 'redis.yaml': MIXED });
  const args = ['redis.yaml', '--change', 'replicas=1', '--fault', 'crash @master'];
  await runCli(['test', ...args, '--runs', '1', '--workers', '1'], { cwd });
  const saved = prepare(join(cwd, 'found/counterexample-takes-over.yaml')).scenario;
  const scaled = prepare(join(cwd, 'redis.yaml'), { change: changesOf('replicas=1') }).scenario;
  expect(serializeCluster({ ...scaled, deployment: saved.deployment })).toBe(serializeCluster(scaled));
});

test('the values of a chart are not scaled', () => {
  const values = 'architecture: replication\nsentinel: { enabled: true }\nreplica: { replicaCount: 3 }\n';
  const file = join(writeFiles({ 'values.yaml': values }), 'values.yaml');
  expect(clusterOf(file, 'sentinels=3')).toBe(clusterOf(file));
  expect(diagnosticsOf(() => clusterOf(file, 'sentinels=5'))).toMatchObject([
    { hint: expect.stringContaining('-f') },
  ]);
});
