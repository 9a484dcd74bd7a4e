/** Tests container health checks on `checked/docker-compose.yml`, which has one of each kind. */
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { openHost } from '../../../../src/addons/runbooks/host/openHost.ts';
import { prepare } from '../../../../src/load/prepare.ts';

const FILE = fileURLToPath(new URL('./healthChecks/docker-compose.yml', import.meta.url));

function setUp() {
  const { shell } = openHost(prepare(FILE, { sentinelsOptional: true }), 1);
  const run = async (text: string) => {
    const { stdout, stderr, exitCode } = await shell.runInput(text);
    return { text: (stdout + stderr).trim(), exitCode };
  };
  const healthOf = async (name: string) =>
    (await run(`docker inspect --format '{{.State.Health.Status}}' ${name}`)).text;
  return { run, healthOf };
}

describe('health checks', () => {
  test('a container that is already running has the status that its check returns', async () => {
    const { run, healthOf } = setUp();
    expect(await healthOf('master')).toBe('healthy');
    expect(await healthOf('replica')).toBe('healthy');
    expect(await healthOf('locked-out')).toBe('unhealthy');
    expect(await healthOf('without')).toContain('map has no entry for key "Health"');
    const { text } = await run("docker ps --format '{{.Names}} {{.Status}}'");
    expect(text).toContain('master Up 2 minutes (healthy)\n');
    expect(text).toContain('without Up 2 minutes\n');
  });

  test('a replica without its master is unhealthy after three failed checks and healthy after one success', async () => {
    const { run, healthOf } = setUp();
    await run('docker stop master; sleep 9');
    expect(await healthOf('master')).toBe('unhealthy');
    expect(await healthOf('replica')).toBe('healthy');
    await run('sleep 7');
    expect(await healthOf('replica')).toBe('unhealthy');
    await run('docker start master; sleep 1');
    expect(await healthOf('master')).toBe('starting');
    await run('sleep 20');
    expect(await healthOf('replica')).toBe('healthy');
  });

  test('failures within the start period do not count', async () => {
    const { run, healthOf } = setUp();
    await run('docker restart locked-out; sleep 18');
    expect(await healthOf('locked-out')).toBe('starting');
    await run('sleep 25');
    expect(await healthOf('locked-out')).toBe('unhealthy');
  });

  test('compose up starts a service only once its dependencies are healthy', async () => {
    const { run } = setUp();
    await run('docker compose down');
    const { text, exitCode } = await run('docker compose up -d');
    expect(exitCode).toBe(1);
    expect(text).toContain('dependency failed to start: container locked-out is unhealthy');
    const { text: listing } = await run("docker ps -a --format '{{.Names}} {{.Status}}'");
    expect(listing).toMatch(/^replica Up .* \(healthy\)$/m);
    expect(listing).not.toMatch(/^late Up/m);
  });

  test('compose up --wait returns once the started containers are healthy, and fails if one is unhealthy', async () => {
    const { run, healthOf } = setUp();
    await run('docker compose stop master replica');
    expect(await run('docker compose up -d --wait replica')).toMatchObject({ exitCode: 0 });
    expect(await healthOf('replica')).toBe('healthy');
    expect(await run('docker compose up -d --wait locked-out')).toMatchObject({ exitCode: 1 });
  });
});
