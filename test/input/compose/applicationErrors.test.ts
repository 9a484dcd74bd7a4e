// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are Compose files
import { expect, test } from 'vitest';
import { readFixture } from './composeFixtures.ts';

test.each([
  'colour: red',
  'ports: ["70000:80"]',
  'container_name: one',
  'environment: ["A=${A:?}"]',
  'environment: ["A=${PASSWORD:?}"]',
])('the warning about %s in an application names Docker once', (line) => {
  const { problems } = readFixture({
    'compose.yaml': `services:\n  r: { image: redis, container_name: one }\n  app:\n    image: shop\n    ${line}\n`,
  });
  const warnings = problems.filter(({ rule }) => rule === 'does-not-start');
  expect(warnings.map(({ message }) => message.match(/Docker/g))).toEqual([['Docker']]);
});
