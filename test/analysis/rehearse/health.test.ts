/** Health checks of containers: `checked/docker-compose.yml` has one of each kind. */
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { openHost } from '../../../src/experiment/host/openHost.ts';
import { prepare } from '../../../src/input/load/prepare.ts';

const FILE = fileURLToPath(new URL('./checked/docker-compose.yml', import.meta.url));

function open() {
  const { shell } = openHost(prepare(FILE, { sentinelsOptional: true }), 1);
  const type = async (text: string) => {
    const { stdout, stderr, exitCode } = await shell.type(text);
    return { text: (stdout + stderr).trim(), exitCode };
  };
  const healthOf = async (name: string) =>
    (await type(`docker inspect --format '{{.State.Health.Status}}' ${name}`)).text;
  return { type, healthOf };
}

describe('health checks', () => {
  test('a container that has run for long is what its check says', async () => {
    const { type, healthOf } = open();
    expect(await healthOf('master')).toBe('healthy');
    expect(await healthOf('replica')).toBe('healthy');
    expect(await healthOf('locked-out')).toBe('unhealthy');
    expect(await healthOf('without')).toContain('map has no entry for key "Health"');
    const { text } = await type("docker ps --format '{{.Names}} {{.Status}}'");
    expect(text).toContain('master Up 2 minutes (healthy)\n');
    expect(text).toContain('without Up 2 minutes\n');
  });

  test('a replica without its master counts as sick after three checks, and as well after one', async () => {
    const { type, healthOf } = open();
    await type('docker stop master; sleep 9');
    expect(await healthOf('master')).toBe('unhealthy');
    expect(await healthOf('replica')).toBe('healthy');
    await type('sleep 7');
    expect(await healthOf('replica')).toBe('unhealthy');
    await type('docker start master; sleep 1');
    expect(await healthOf('master')).toBe('starting');
    await type('sleep 20');
    expect(await healthOf('replica')).toBe('healthy');
  });

  test('failures within the start period do not count', async () => {
    const { type, healthOf } = open();
    await type('docker restart locked-out; sleep 18');
    expect(await healthOf('locked-out')).toBe('starting');
    await type('sleep 25');
    expect(await healthOf('locked-out')).toBe('unhealthy');
  });

  test('compose starts who waits for a healthy one when that is healthy, or not at all', async () => {
    const { type } = open();
    await type('docker compose down');
    const { text, exitCode } = await type('docker compose up -d');
    expect(exitCode).toBe(1);
    expect(text).toContain('dependency failed to start: container locked-out is unhealthy');
    const { text: shown } = await type("docker ps -a --format '{{.Names}} {{.Status}}'");
    expect(shown).toMatch(/^replica Up .* \(healthy\)$/m);
    expect(shown).not.toMatch(/^late Up/m);
  });

  test('up --wait ends when those that it starts are healthy', async () => {
    const { type, healthOf } = open();
    await type('docker compose stop master replica');
    expect(await type('docker compose up -d --wait replica')).toMatchObject({ exitCode: 0 });
    expect(await healthOf('replica')).toBe('healthy');
    expect(await type('docker compose up -d --wait locked-out')).toMatchObject({ exitCode: 1 });
  });
});
