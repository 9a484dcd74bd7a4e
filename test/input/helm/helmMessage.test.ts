import { expect, test } from 'vitest';
import { quotedHelmMessage } from '../../../src/input/helm/charts/helmMessage.ts';

test("the YAML parser's usual error is quoted whole", () => {
  const message = 'yaml: line 3: mapping values are not allowed in this context';
  expect(quotedHelmMessage(message, '')).toBe(message);
});

test('a message of one word is quoted only if the template spells it out', () => {
  const message = 'execution error at (kv/templates/a.yaml:1:3): Unsupported';
  expect(quotedHelmMessage(message, '{{ fail "Unsupported" }}')).toBe('Unsupported');
  expect(quotedHelmMessage(message, '{{ fail .Values.key }}')).not.toContain('Unsupported');
});
