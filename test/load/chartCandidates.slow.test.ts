/** Which of the charts in a folder count as deployments. */

import { cpSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { CHOICE_RULE, UNSUPPORTED_RULE } from '../../src/util/parsing/problems.ts';
import { CHART } from '../input/helm/chart.ts';
import { diagnosticsOf, writeFiles } from '../support/inputFiles.ts';
import { hasProgram } from '../support/programs.ts';

const OFF = { 'values.yaml': CHART['chart/values.yaml'].replace('watch: true', 'watch: false') };

function chartIn(name, changes = {}) {
  const own = Object.entries(CHART).map(([path, text]) => [path.replace('chart/', ''), text]);
  return Object.fromEntries(
    [...own, ...Object.entries(changes)].map(([path, text]) => [`${name}/${path}`, text]),
  );
}

const namedIn = (notes, rule) =>
  notes.filter((note) => note.severity === 'note' && note.rule === rule).map(({ at }) => basename(at.file));

const OWN_IMAGE = `apiVersion: apps/v1
kind: Deployment
metadata: { name: own }
spec:
  template:
    spec:
      containers:
        - { name: own, image: images.test/own:1, ports: [{ containerPort: 26379 }] }
`;

describe.skipIf(!hasProgram('helm', '', 'version'))('among several charts', () => {
  test('one without Sentinels is named, and the one that is left is read', () => {
    const { sentinels, notes } = loadDeployment(writeFiles({ ...chartIn('a', OFF), ...chartIn('b') }));
    expect(sentinels).toHaveLength(3);
    expect(namedIn(notes, CHOICE_RULE).slice(0, 2)).toEqual(['a', 'b']);
  });

  test.each([
    ['has Sentinels with another values file', { 'env/values-live.yaml': 'watch: true\n' }],
    ['does not render', { 'templates/x.yaml': '{{ required "give it" .Values.x }}' }],
    ['does not render with another values file', { 'values-live.yaml': 'password: [1]\n' }],
    ['may have Sentinels in an unknown image', { 'templates/x.yaml': OWN_IMAGE }],
  ])('one that %s still counts', (_, changes) => {
    const files = { ...chartIn('a', OFF), ...chartIn('b', { ...OFF, ...changes }), ...chartIn('c') };
    const diagnostics = diagnosticsOf(() => loadDeployment(writeFiles(files)));
    expect([namedIn(diagnostics, undefined), namedIn(diagnostics, CHOICE_RULE)]).toEqual([['b', 'c'], ['a']]);
  });

  test('none may be left', () => {
    const folder = writeFiles({ ...chartIn('a', OFF), ...chartIn('b', OFF) });
    const diagnostics = diagnosticsOf(() => loadDeployment(folder));
    expect([diagnostics[0].rule, namedIn(diagnostics, CHOICE_RULE)]).toEqual([UNSUPPORTED_RULE, ['a', 'b']]);
  });

  test('one without Sentinels does not hide an Ansible project', () => {
    const folder = writeFiles(chartIn('a', OFF));
    cpSync('examples/ansible', join(folder, 'hosts'), { recursive: true });
    const { containers, notes } = loadDeployment(folder);
    expect(containers).toBe(false);
    expect(namedIn(notes, CHOICE_RULE)).toContain('a');
  });
});
