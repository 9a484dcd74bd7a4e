import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { isSet } from '../../../src/input/helm/chartValues.ts';
import { withDefaults } from '../../../src/input/helm/helmYaml.ts';
import { mergeValuesFiles } from '../../../src/input/helm/valuesFiles.ts';
import { child, itemsOf, toPlain } from '../../../src/util/parsing/yamlTree.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { HELM, hasProgram } from '../../support/programs.ts';

const CHART = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: small\nversion: 1.0.0\n',
  'chart/values.yaml':
    'sentinel: { enabled: false, quorum: 2 }\ntext: a\nlist: [1, 2]\ndisk: { size: 1, kept: true }\n',
  'chart/templates/all.yaml':
    'values: {{ toJson .Values }}\ntruths: [{{ range .Values.list }}{{ if . }}true{{ else }}false{{ end }},{{ end }}]\n',
};

test
  .skipIf(!hasProgram(HELM, 'v4', 'version'))
  .each([
    ['list: [y, N, yes, yEs, Off, ON, True, "no", "false", "", 0, "0", 0.0, ~, [], {}]'],
    [
      'list: [010, -010, 08, 0o10, 0x1f, 0b11, 1_000, _1, 1e3, +5, 7.0, 7.10, 7.0.1, .5, 1., 1:30, 2001-01-01]',
    ],
    ['text:\nlist: null\ndisk: { kept: ~ }'],
    ['disk: {}\nlist: []'],
    ['disk: 5'],
    ['disk: { size: 2 }', 'disk:'],
    ['disk:', 'disk: { size: 3 }'],
    ['disk: { size: 2 }\ndisk: { kept: no }'],
    ['disk: { size: 2 }\n---\ndisk: { kept: no }'],
    ['a: &a { size: 4, kept: no }\ndisk: { size: 5, <<: *a, kept: yes }'],
  ])('the templates see the same values as in Helm: %j', (...texts) => {
  const given = ['sentinel: { enabled: on }', ...texts].map((text, index) => [`${index}.yaml`, text]);
  const cwd = writeFiles({ ...CHART, ...Object.fromEntries(given) });
  const files = given.map(([name]) => join(cwd, name));
  const args = ['template', './chart', ...files.flatMap((file) => ['-f', file])];
  const real = parse(execFileSync(HELM, args, { cwd, encoding: 'utf8', stdio: 'pipe' }));
  const values = withDefaults(
    mergeValuesFiles([join(cwd, 'chart/values.yaml')], []),
    mergeValuesFiles(files, []),
  );
  expect({ values: toPlain(values), truths: itemsOf(child(values, 'list')).map(isSet) }).toEqual(real);
});
