/** The server that the hint for a stale master address names. */
import { expect, test } from 'vitest';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { writeFiles } from '../support/inputFiles.ts';

function hintsWith(masters) {
  const server = (flags = '') => ({ image: 'redis:7.2', command: `redis-server ${flags}` });
  const services = {
    cache: server(),
    main: server(),
    ...Object.fromEntries(masters.map((name) => [`${name}-copy`, server(`--replicaof ${name} 6379`)])),
    sentinel: { image: 'redis:7.2', command: 'redis-sentinel /data/s.conf', volumes: ['./s:/data'] },
  };
  const folder = writeFiles({
    'compose.yaml': JSON.stringify({ services }),
    's/s.conf': 'sentinel monitor m 192.0.2.9 6379 1\n',
  });
  return loadDeployment(folder)
    .notes.map(({ hint }) => hint)
    .join();
}

test('it is the one that replicas follow', () => {
  expect(hintsWith(['main'])).toContain('sentinel monitor m main 6379 1');
});

test('it is none if several masters have replicas', () => {
  expect(hintsWith(['cache', 'main'])).not.toMatch(/sentinel monitor m (cache|main) /);
});
