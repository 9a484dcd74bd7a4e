import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EVIDENCE, gatherEvidence } from '../../../src/analysis/verdict/evidence.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { soundProject } from '../../support/soundProject.ts';

const ALL = 'sentinel-0:26379,sentinel-1:26379,sentinel-2:26379';
const withApplication = (environment, options = {}) =>
  soundProject({
    ...options,
    edit({ services }) {
      services.web = {
        image: 'shop:1',
        environment,
        networks: Object.keys(services['redis-0'].networks ?? { default: 1 }),
      };
    },
  });
const failuresOf = (path) =>
  gatherEvidence('test', { prepared: prepare(path) }, [EVIDENCE.applications]).map(({ text }) => text);

test.each([
  [{ REDIS_SENTINELS: ALL, REDIS_MASTER_NAME: 'other' }, /at all: it asks for the master other/],
  [{ REDIS_SENTINELS: ALL.replaceAll('26379', '26380') }, /at all: none of its addresses/],
  [{ REDIS_SENTINELS: 'gone-0:26379,gone-1:26379' }, /at all: none of its addresses/],
  [{ REDIS_SENTINELS: 'sentinel-0:26379' }, /while the host of redis-0 is down: it can ask only sentinel-0/],
  [{ REDIS_URL: 'redis://redis-0:6379' }, /after a crash of redis-0: it connects to redis-0:6379/],
  [{ REDIS_SENTINELS: ALL, REDIS_PASSWORD: 'outdated' }, /at all: the servers refuse its password/],
])('an application with %j cannot write', (environment, text) => {
  expect(failuresOf(withApplication(environment))).toEqual([expect.stringMatching(text)]);
});

test.each([
  { REDIS_SENTINELS: ALL },
  { REDIS_SENTINELS: 'sentinel-0:26379,sentinel-1:26379' },
  { REDIS_SENTINELS: ALL, CACHE_REDIS_PASSWORD: 'of-another-redis' },
  { REDIS_SENTINELS: 'sentinels.example.com:26379', REDIS_MASTER_NAME: 'other' },
])('nothing is claimed about %j', (environment) => {
  expect(failuresOf(withApplication(environment))).toEqual([]);
});

test('a workload that asks a Service of the Sentinels for another master leads the report, with its line', async () => {
  const folder = writeFiles({
    'redis.yaml': readFileSync('examples/kubernetes/redis.yaml', 'utf8'),
    'web.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: shop:1
          env:
            - { name: REDIS_SENTINEL_HOST, value: redis }
            - { name: REDIS_SENTINEL_MASTER, value: other }
`,
  });
  const { out } = await runCli(['test', '.', '--runs', '1', '--workers', '1'], { cwd: folder });
  expect(out).toMatch(/^WARN {2}web cannot write at all: it asks for the master other.*\s.*web\.yaml:14/);
});
