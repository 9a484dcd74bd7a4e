import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { LIMITS } from '../../src/util/limits.ts';
import { composeProject, manifests } from '../platforms/runtime/clusters.ts';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';

const CONF_FILES = { 'redis.conf': 'port 6379\n', 'sentinel.conf': 'sentinel monitor m 127.0.0.1 6379 1\n' };

test.each([
  ['rule.yaml', 'apiVersion: v1\nkind: Rule\nmetadata:\n  name: "{{ request.name }}"\n'],
  ['broken.yaml', 'apiVersion: v1\nkind: Ingress\nspec: [\n'],
  ['kustomization.yaml', 'resources: [web.yaml]\n'],
  ['gateway.yaml', 'services:\n  shop: { url: "http://shop", cache: redis }\n'],
  ['compose.yaml', 'services:\n  db: { image: postgres }\n'],
])('%s does not hide the deployment beside it', (name, text) => {
  for (const folder of [manifests().replace(/[^/]*\.yaml$/, ''), writeFiles(CONF_FILES)]) {
    writeFileSync(join(folder, name), text);
    expect(loadDeployment(folder).sentinels).not.toEqual([]);
  }
});

test('the unset variables of other services are the last warning', async () => {
  const environment = [...'ABCDE'].map((name) => `${name}=\${${name}:?}`);
  const { out } = await runCli([
    'check',
    '--json',
    composeProject(
      {},
      {
        'compose.override.yaml': JSON.stringify(
          { services: { shop: { image: 'shop', environment } } },
          null,
          1,
        ),
      },
    ),
  ]);
  const warnings = JSON.parse(out).findings.filter(({ severity }) => severity === 'warning');
  expect(warnings.filter(({ rule }) => rule === 'does-not-start')).toEqual([warnings.at(-1)]);
  expect(warnings.at(-1).message).toContain('A, B, C and 2 more');
});

test.each([
  [{ command: 'redis-server /in/big' }, '#', LIMITS.configFileBytes],
  [{ command: 'redis-server /in/big' }, 'hz 10\n', LIMITS.confLines],
  [{ env_file: 'in/big' }, '#', LIMITS.configFileBytes],
  [{ scale: LIMITS.containers + 1 }, '', 0],
])('check exits with 2 past a limit: %j', async (service, text, count) => {
  const project = composeProject(
    { r3: { image: 'redis:7.0', ...service } },
    { 'in/big': text.repeat(count + 1) },
  );
  expect((await runCli(['check', project])).status).toBe(2);
});
