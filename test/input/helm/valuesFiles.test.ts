import { join } from 'node:path';
import { expect, test } from 'vitest';
import { areHelmValues, mergeValuesFiles, valuesFileOf } from '../../../src/input/helm/valuesFiles.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { toPlain } from '../../../src/util/parsing/yamlTree.ts';
import { diagnosticsOf, writeFiles } from '../../support/inputFiles.ts';

const FILES = {
  'common.yaml': 'replica: { replicaCount: 1, disableCommands: [KEYS, DEBUG] }\n',
  'values.yaml': 'sentinel: { enabled: true, quorum: 2, masterSet: shop }\n',
  'values-prod.yaml':
    'sentinel: { quorum: 1, annotations: null }\n---\nreplica: { disableCommands: [SORT] }\n',
  'empty.yaml': '# nothing\n',
};

test('mappings merge by key, and later lists and values win', () => {
  const folder = writeFiles(FILES);
  const [first, ...file] = Object.keys(FILES).map((name) => join(folder, name));
  expect(areHelmValues([first])).toBe(false);
  expect(toPlain(mergeValuesFiles([first, ...file], []))).toEqual({
    replica: { replicaCount: 1, disableCommands: ['SORT'] },
    sentinel: { enabled: true, quorum: 1, masterSet: 'shop', annotations: null },
  });
  const { sentinels, notes } = prepare(first, { file, profile: ['ha'] }).scenario.deployment;
  expect(sentinels).toMatchObject([{ config: { masters: [{ quorum: 1 }] } }]);
  expect(notes.map(({ message }) => message)).toContain('--profile has no effect on Helm values');
});

test.each(['missing.yaml', 'broken.yaml', 'secret.yaml'])('%s is refused', (name) => {
  const folder = writeFiles({
    ...FILES,
    'broken.yaml': 'a: [',
    'secret.yaml': 'apiVersion: v1\nkind: Secret',
  });
  const file = join(folder, name);
  expect(diagnosticsOf(() => prepare(join(folder, 'values.yaml'), { file: [file] }))).toMatchObject([
    { at: { file } },
  ]);
});

test('a folder names the values files that are not read', () => {
  const [folder, notes] = [writeFiles(FILES), []];
  expect(valuesFileOf(folder, [], notes)).toBe(join(folder, 'values.yaml'));
  expect(notes[0].message).toContain('without values-prod.yaml');
});

test('the registry, repository and digest of the values name the images', () => {
  const values = `global: { imageRegistry: images.example.com }
image: { digest: "sha256:ab" }
sentinel: { enabled: true, masterSet: shop, image: { repository: bitnamilegacy/redis-sentinel } }`;
  const { containerSetup } = prepare(writeFiles({ 'values.yaml': values })).scenario.deployment;
  expect(containerSetup.containers.slice(0, 2).map(({ image }) => image)).toEqual([
    'images.example.com/bitnami/redis:8.2.1@sha256:ab',
    'images.example.com/bitnamilegacy/redis-sentinel:8.2.1',
  ]);
});
