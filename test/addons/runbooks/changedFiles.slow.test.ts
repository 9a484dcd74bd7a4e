/** Each node must start again from the files that a runbook leaves, and with its data. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rehearse } from '../../../src/addons/runbooks/rehearse.ts';
import { writeFiles } from '../../support/inputFiles.ts';

async function reportOf(example, commands) {
  const folder = writeFiles({ 'steps.md': `\`\`\`sh\n${commands}\n\`\`\`\n` });
  cpSync(`examples/${example}`, folder, { recursive: true });
  return rehearse(join(folder, 'steps.md'), folder, {}, 1);
}

const inService = (service, script) => `docker compose exec ${service} sh -c '${script}'`;
const inPod = (pod, script) => `kubectl exec ${pod} -c redis -- sh -c '${script}'`;
const DELETE_AOF = 'rm -rf /data/appendonlydir';

test.each([
  ['redis-1', 'ci', inService('redis-1', 'echo "maxmemmory 1gb" >> redis.conf')],
  ['redis-3', 'ci', inService('redis-3', 'echo "dir /nowhere" >> redis.conf')],
  ['sentinel-2', 'ci', inService('sentinel-2', 'echo "sentinel quorum 2" >> sentinel.conf')],
  ['redis-2', 'basic', 'echo "maxmemmory 1gb" >> redis-2.conf'],
  ['sentinel-3', 'basic', 'rm sentinel-3.conf'],
])('%s of %s does not start again after %s', async (node, example, commands) => {
  const { afterRun, knownFailures } = await reportOf(example, commands);
  expect(afterRun.followUp.trial.notStarted).toEqual([node]);
  expect(knownFailures[0].code).toBe('follow-up-faults');
});

test.each([
  ['quick-restart', 'ci', `${inService('redis-1', `redis-cli SET a 1; ${DELETE_AOF}`)}\nsleep 15`],
  ['quick-restart', 'basic', 'rm -rf /var/lib/redis/redis-1/appendonlydir'],
  ['quick-restart-after-failover', 'kubernetes', inPod('redis-1', `${DELETE_AOF}/*`)],
  [
    'quick-restart-after-failover-after-restarts',
    'ci',
    inService('redis-2', 'echo "appendonly no" >> redis.conf'),
  ],
])('%s loses writes on %s after %s', async (name, example, commands) => {
  expect((await reportOf(example, commands)).afterRun.followUp).toMatchObject({ name, harm: 'lost-writes' });
});

test.each([
  ['ci', inService('redis-1', 'rm appendonlydir/*.incr.aof')],
  ['ci', inService('redis-2', 'echo "port 6380" >> redis.conf')],
  ['kubernetes', inPod('redis-0', 'echo "sentinel novelty 1" >> /data/sentinel.conf')],
  ['ci', 'docker update --restart=no $(docker compose ps -q redis-1)'],
  ['basic', 'echo "maxmemory 1gb" >> /etc/redis/redis.conf'],
])('on %s, %s is not checked', async (example, commands) => {
  expect((await reportOf(example, commands)).knownFailures).toMatchObject([{ code: 'runbook-step' }]);
});

test.each([
  ['ci', `${inService('redis-1', `${DELETE_AOF}; redis-cli BGREWRITEAOF`)}\nsleep 5`],
  ['ci', inService('redis-1', 'echo "maxmemory 1gb" >> redis.conf')],
  ['basic', 'cp redis-2.conf /tmp/old\necho "maxmemmory 1gb" >> redis-2.conf\ncp /tmp/old redis-2.conf'],
])('on %s, %s makes nothing worse', async (example, commands) => {
  expect((await reportOf(example, commands)).knownFailures).toEqual([]);
});

const FLUSH = inService('redis-1', 'redis-cli FLUSHALL');

test.each([
  [FLUSH, ['data-lost']],
  [`${FLUSH}\ndocker compose down\ndocker compose up -d`, ['data-lost']],
  ['docker compose down\ndocker compose up -d', []],
  ['docker compose down -v\ndocker compose up -d', []],
  ['docker compose stop sentinel-1 sentinel-2', ['survives-next-crash']],
  // The other Sentinels suffice.
  ['docker compose stop redis-1 redis-2 sentinel-1', []],
])('%j leaves the warnings %j', async (commands, codes) => {
  expect((await reportOf('ci', commands)).knownFailures.map(({ code }) => code)).toEqual(codes);
});
