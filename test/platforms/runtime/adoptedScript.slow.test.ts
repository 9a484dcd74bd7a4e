import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepare } from '../../../src/load/prepare.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

test('only a server that has replaced its whole script needs no script at SIGTERM', () => {
  const server = 'redis-server --replicaof main 6379';
  const scripts = {
    main: 'exec redis-server',
    child: `${server}; echo ended`,
    piped: `exec ${server} | cat`,
    subshell: `(exec ${server}); echo ended`,
    job: `sleep 1000 & exec ${server}`,
    sentinel:
      'printf "sentinel resolve-hostnames yes\\nsentinel monitor m main 6379 1\\n" > s.conf; exec redis-sentinel s.conf',
  };
  const services = Object.entries(scripts).map(([name, text]) => [
    name,
    { image: 'redis:7.2', command: ['sh', '-c', `[ -f seen ] || touch seen; ${text}`] },
  ]);
  const file = join(temporaryFolder(), 'compose.yaml');
  writeFileSync(file, JSON.stringify({ services: Object.fromEntries(services) }));
  const { containers } = prepare(file).scenario.deployment.containerSetup;
  expect(containers).toHaveLength(6);
  expect(containers.filter(({ firstStart }) => firstStart.calls[0].isAlone).map(({ name }) => name)).toEqual([
    'main',
    'sentinel',
  ]);
});
