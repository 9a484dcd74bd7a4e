/** Restart policies of containers: `restarting/docker-compose.yml` has one of each. */
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { openHost } from '../../../src/experiment/host/openHost.ts';
import { prepare } from '../../../src/input/load/prepare.ts';

const FILE = fileURLToPath(new URL('./restarting/docker-compose.yml', import.meta.url));

function open() {
  const { shell, site } = openHost(prepare(FILE, { sentinelsOptional: true }), 1);
  const type = async (text: string) => {
    const { stdout, stderr } = await shell.type(text);
    return (stdout + stderr).trim();
  };
  const inspect = (name: string, field: string) => type(`docker inspect -f '{{${field}}}' ${name}`);
  /** The kernel, or somebody on the shell, ends its process. */
  const killFromOutside = (name: string) => site.do({ do: 'kill', target: [name] });
  return { type, inspect, killFromOutside };
}

describe('restart policies', () => {
  test('docker inspect names them; deploy.restart_policy goes before restart', async () => {
    const { inspect } = open();
    const policies = ['always', 'stopped', 'failed', 'twice', 'deployed', 'never'].map((name) =>
      inspect(name, '.HostConfig.RestartPolicy'),
    );
    expect(await Promise.all(policies)).toEqual([
      '{always 0}',
      '{unless-stopped 0}',
      '{on-failure 0}',
      '{on-failure 2}',
      '{on-failure 1}',
      '{no 0}',
    ]);
    expect(await inspect('twice', 'json .HostConfig.RestartPolicy')).toBe(
      '{"Name":"on-failure","MaximumRetryCount":2}',
    );
  });

  test('a server that was told to end is started again by always, not by on-failure', async () => {
    const { type } = open();
    for (const name of ['always', 'failed', 'never'])
      await type(`docker exec ${name} redis-cli shutdown nosave`);
    await type('sleep 3');
    const shown = await type("docker ps -a --format '{{.Names}} {{.Status}}'");
    expect(shown).toMatch(/^always Up \d seconds$/m);
    expect(shown).toMatch(/^failed Exited \(0\) \d seconds ago$/m);
    expect(shown).toMatch(/^never Exited \(0\) \d seconds ago$/m);
  });

  test('on-failure:2 starts a killed one twice, and gives up; docker start counts anew', async () => {
    const { type, inspect, killFromOutside } = open();
    for (const count of ['1', '2']) {
      killFromOutside('twice');
      await type('sleep 3');
      expect(await inspect('twice', '.State.Status')).toBe('running');
      expect(await inspect('twice', '.RestartCount')).toBe(count);
    }
    killFromOutside('twice');
    await type('sleep 3');
    expect(await inspect('twice', '.State.Status')).toBe('exited');
    expect(await inspect('twice', '.State.ExitCode')).toBe('137');
    await type('docker start twice');
    expect(await inspect('twice', '.RestartCount')).toBe('0');
  });

  test('one that ends again and again waits longer each time, and is said to be restarting', async () => {
    const { type, inspect, killFromOutside } = open();
    for (let count = 0; count < 6; count++) {
      killFromOutside('failed');
      await type('sleep 4');
    }
    killFromOutside('failed');
    await type('sleep 1');
    expect(await type("docker ps --filter name=failed --format '{{.Status}}'")).toMatch(
      /^Restarting \(137\) .* ago$/,
    );
    expect(await inspect('failed', '.State.Restarting')).toBe('true');
    expect(await type('docker exec failed redis-cli ping')).toContain('is restarting, wait until');
    await type('docker stop failed; sleep 90');
    expect(await inspect('failed', '.State.Status')).toBe('exited');
  });
});

describe('a limit for memory', () => {
  test('the kernel ends a server that grows beyond it, and its policy brings it back without its data', async () => {
    const { type, inspect } = open();
    await type('docker exec small redis-cli debug populate 100000 key 100; sleep 3');
    expect(await inspect('small', '.State.OOMKilled')).toBe('false');
    await type('docker exec small redis-cli debug populate 500000 key 100; sleep 3');
    expect(await inspect('small', '.State.OOMKilled')).toBe('true');
    expect(await inspect('small', '.RestartCount')).toBe('1');
    expect(Number(await type('docker exec small redis-cli dbsize'))).toBeLessThan(1000);
  });

  test('pages that are copied during a save count', async () => {
    const { type, inspect } = open();
    const write = "seq 4000 | sed 's/.*/SET key:& x/' | docker exec -i tight redis-cli >/dev/null";
    await type(`docker exec tight redis-cli debug populate 5000000 key 100; ${write}; sleep 3`);
    expect(await inspect('tight', '.State.Status')).toBe('running');
    await type(`docker exec tight redis-cli bgsave; ${write}; sleep 3`);
    expect(await inspect('tight', '.State.Status')).toBe('exited');
    expect(await inspect('tight', '.State.ExitCode')).toBe('137');
    expect(await inspect('tight', '.State.OOMKilled')).toBe('true');
  });
});
