import { expect, test } from 'vitest';
import { quotedHelmMessage } from '../../../src/input/helm/charts/helmMessage.ts';

test("the YAML parser's usual error is quoted whole", () => {
  const message = 'yaml: line 3: mapping values are not allowed in this context';
  expect(quotedHelmMessage(message, '')).toBe(message);
});

// As Helm 4 prints them.
test.each([
  'release name check failed: release name "kv": invalid release name, must match regex ^[a-z0-9]+$ and the length must not be longer than 53',
  'chart requires kubeVersion: <1.20.0-0 which is incompatible with Kubernetes v1.36.0',
  'validation: chart.metadata.type must be application or library',
  'validation: maintainers must not contain empty or null nodes',
  'at <add1>: wrong number of args for add1: want 1 got 2',
  'at <include "kv.name" .>: error calling include: template: no template "kv.name" associated with template "gotpl"',
  'at <{{template "kv.name"}}>: template "kv.name" not defined',
  'parse error: function "toYml" not defined',
  "parse error: bad character U+002D '-'",
  'double-star (**) syntax is not supported',
])('a fixed message is quoted whole: %s', (message) => {
  const templates = '{{ include "kv.name" . }} {{ template "kv.name" }} {{ .Values.a | toYml }}';
  expect(quotedHelmMessage(message, templates, ['kv'])).toBe(message);
});

test.each([
  ["range can't iterate over longer", 'longer'],
  ['parse error: function "hunter2" not defined', 'hunter2'],
  ["range can't iterate over 1.2.3", '1.2.3'],
  ['execution error at (kv/templates/a.yaml:1:3): this version refuses 1234.5678', '1234.5678'],
  ['error calling mustToDate: parsing time "1234.5678" as "conversion"', '1234.5678'],
  ['error calling tpl: cannot parse template: undefined variable "$ecret1"', 'ecret1'],
  ['execution error at (kv/templates/a.yaml:1:3): error calling token77', 'token77'],
])('a value is masked, whatever it resembles: %s', (message, value) => {
  expect(quotedHelmMessage(message, 'password: {{ hunter2 }}')).not.toContain(value);
});

test('a message of one word is quoted only if the template spells it out', () => {
  const message = 'execution error at (kv/templates/a.yaml:1:3): Unsupported';
  expect(quotedHelmMessage(message, '{{ fail "Unsupported" }}')).toBe('Unsupported');
  expect(quotedHelmMessage(message, '{{ fail .Values.key }}')).not.toContain('Unsupported');
});
