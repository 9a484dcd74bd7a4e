/** One table of snippets gives the same results wherever a script runs. */
import { execFileSync, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { openHost } from '../../../src/addons/runbooks/host/openHost.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { scriptQuote } from '../../../src/util/text/shellCommand.ts';
import { hasRedis } from '../../addons/runbooks/console/realRedisHarness.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { freePort } from '../../support/realNodes.ts';
import { composeProject, manifests } from '../runtime/clusters.ts';
import { CLI_SNIPPETS, SHELL_SNIPPETS } from './snippets.ts';

const SNIPPETS = [...SHELL_SNIPPETS, ...CLI_SNIPPETS];
const EXPECTED = SNIPPETS.map(([text, output, status = 0]) => [text, `${output}status ${status}\n`]);
const resultsIn = (output) =>
  output.split(/(?<=status \d+\n)/).map((each, index) => [SNIPPETS[index]?.[0], each]);

/** A script that runs all snippets, unless `file` has their results already. */
function scriptFor(shell, at, file) {
  const lines = SNIPPETS.map(([text]) => `${shell} -c ${scriptQuote(text)}; echo "status $?"`);
  const wait = 'until redis-cli $AT ping; do sleep 0.1; done > /dev/null';
  return [
    `export AT='${at}'`,
    `if [ ! -e ${file} ]; then`,
    wait,
    '{',
    ...lines,
    `} > ${file}`,
    'fi',
    '',
  ].join('\n');
}

describe.each(['sh', 'bash'])('%s', (shell) => {
  const inManifest = (at, file, rest = '') => [
    'sh',
    '-c',
    (scriptFor(shell, at, file) + rest).replaceAll('$', '$$$$'),
  ];
  const typed = (at, file) => `sh -c ${scriptQuote(`${scriptFor(shell, at, file)}cat ${file}`)}`;
  const [toS1, toOwn] = ['-h s1 -p 26379', '-p 26379'];
  const r3 = {
    image: 'redis:7.0',
    command: inManifest(toS1, '/tmp/start', 'exec redis-server --replicaof r1 6379'),
    healthcheck: { test: ['CMD', ...inManifest(toS1, '/tmp/check')], interval: '5s' },
  };
  const s1 = {
    image: 'redis:7.0',
    command: 'redis-sentinel /s/s.conf',
    volumes: ['./s1:/s'],
    ports: ['26379:26379'],
  };
  const readinessProbe = { exec: { command: inManifest(toOwn, '/tmp/probe') }, timeoutSeconds: 9 };
  const docker = openHost(prepare(composeProject({ r3, s1 })), 1);
  const pods = openHost(prepare(manifests({ redis: { readinessProbe } })), 1);
  const [exec, kubectl] = ['docker compose exec -T r3', 'kubectl exec cache-1 -c redis --'];

  test.each([
    ['the first start', docker, `${exec} cat /tmp/start`],
    ['a health check', docker, `sleep 10; ${exec} cat /tmp/check`],
    [
      'a restart',
      docker,
      `${exec} rm /tmp/start && docker compose restart r3 >&2 && sleep 5 && ${exec} cat /tmp/start`,
    ],
    ['docker exec', docker, `${exec} ${typed(toS1, '/tmp/exec')}`],
    ['the host', docker, typed(toOwn, '/tmp/host')],
    ['a probe', pods, `sleep 15; ${kubectl} cat /tmp/probe`],
    ['kubectl exec', pods, `${kubectl} ${typed(toOwn, '/tmp/exec')}`],
  ])('%s', async (_, host, input) => {
    expect(resultsIn((await host.shell.runInput(input)).stdout)).toEqual(EXPECTED);
  });

  test.skipIf(!hasRedis())('the real programs', async () => {
    const port = await freePort();
    const cwd = writeFiles({
      's.conf': `bind 127.0.0.1\nport ${port}\nsentinel monitor main 127.0.0.1 ${await freePort()} 2\n`,
    });
    const sentinel = spawn('redis-server', ['s.conf', '--sentinel'], { cwd, stdio: 'ignore' });
    try {
      execFileSync('sh', ['-c', scriptFor(shell, `-p ${port}`, 'results')], {
        cwd,
        stdio: 'ignore',
        timeout: 60_000,
      });
    } finally {
      sentinel.kill('SIGKILL');
    }
    expect(resultsIn(readFileSync(`${cwd}/results`, 'utf8'))).toEqual(EXPECTED);
  });
});
