import fc from 'fast-check';
import { expect } from 'vitest';
import { copyOf, withNodes } from '../support/editedExamples.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import { jsonOf, law, seeds } from './laws.ts';

const option = (text) => ['exec redis-server /data/redis.conf', `$& ${text}`];

/** Each fails by itself, on the example `ci` with five Sentinels. */
const FAILING = {
  'renamed volumes': [[/redis-([123])(:\/data|: \{\})/g, 'data-$1$2']],
  'another AOF folder': [option('--appenddirname other')],
  'removed Sentinels': [[/^ {2}sentinel-[45]:\n(?: {4}.*\n)+/gm, '']],
  'a new master name': [['mymaster', 'orders']],
  'a slower failover': [[' 5000', ' 9000']],
};

const UNRELATED = {
  'a comment': [['services:', '# Redis\nservices:']],
  'a log level': [option('--loglevel verbose')],
  'a label': [['  restart:', '  labels: [team=a]\n  restart:']],
  'a newer image': [['redis:7.0', 'redis:7.2']],
  'a replica': withNodes('redis', 4),
  'a renamed Sentinel': [['sentinel-2', 'watcher']],
  'a moved Sentinel': [['172.29.0.23', '172.29.0.33']],
  'a published port': [['  sentinel-1:\n', '$&    ports: ["127.0.0.1:26379:26379"]\n']],
  'a project name': [['x-redis:', 'name: shop\nx-redis:']],
};

const changes = fc.tuple(
  fc.constantFrom(...Object.keys(FAILING)),
  fc.subarray(Object.keys(UNRELATED), { minLength: 1, maxLength: 2 }),
  seeds,
);

law(
  'a failing change never becomes a plain PASS beside an unrelated one',
  changes,
  2,
  async ([failing, others, seed]) => {
    const baseline = withNodes('sentinel', 4, 5);
    const options = [
      '--baseline',
      copyOf('ci', baseline),
      '--runs',
      1,
      '--seed',
      seed,
      '--out',
      temporaryFolder(),
    ];
    const gate = (edits) =>
      jsonOf(['test', copyOf('ci', [...baseline, ...FAILING[failing], ...edits]), ...options]);
    expect((await gate([])).verdict).toBe('FAIL');
    const { differences } = (await gate(others.flatMap((name) => UNRELATED[name]))).baseline;
    expect(['newly-fails', 'worse', 'new-warning']).toContain(differences[0].status);
  },
);
