import { expect, test } from 'vitest';
import { createJob } from '../../../src/commands/explore/jobs/storedJobs.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { stringifyWithMaps } from '../../../src/util/text/jsonWithMaps.ts';
import { composeProject } from '../../platforms/runtime/clusters.ts';

function keyOf({ wait = '1s', password = 'tulip', token = 'orchid' }) {
  const script = `[ -f /data/seen ] && sleep ${wait}; exec redis-server --replicaof r1 6379 --masterauth ${password}`;
  const r3 = { image: 'redis:7.0', command: ['sh', '-c', script], environment: { API_TOKEN: token } };
  const { scenario } = prepare(composeProject({ r3 }, { '.env': 'COMPOSE_PROJECT_NAME=shop' }));
  const cluster = stringifyWithMaps(scenario).replace(/sentinelsim-\w+/g, 'folder');
  return createJob({ cluster, fault: '{}', seed: 1, first: 0, count: 1 }, '').key;
}

test("a job's key changes with any other word of a script, but not with a password", () => {
  expect(keyOf({ wait: '9s' })).not.toBe(keyOf({}));
  expect(keyOf({ password: 'lilac', token: 'violet' })).toBe(keyOf({}));
});
