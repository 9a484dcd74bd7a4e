/**
 * Tests restart policies and memory limits on `restarting/docker-compose.yml`, which has one container per
 * policy.
 */
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { openHost } from '../../../../src/addons/runbooks/host/openHost.ts';
import { prepare } from '../../../../src/load/prepare.ts';

const FILE = fileURLToPath(new URL('./restartPolicies/docker-compose.yml', import.meta.url));

function setUp() {
  const { shell, runtime } = openHost(prepare(FILE, { sentinelsOptional: true }), 1);
  const run = async (text: string) => {
    const { stdout, stderr } = await shell.runInput(text);
    return (stdout + stderr).trim();
  };
  const inspect = (name: string, field: string) => run(`docker inspect -f '{{${field}}}' ${name}`);
  /** Kills the process without Docker, as the kernel or a user on the host would. */
  const killFromOutside = (name: string) => runtime.do({ do: 'kill', target: [name] });
  return { run, inspect, killFromOutside };
}

describe('restart policies', () => {
  test('docker inspect shows the policy, and deploy.restart_policy overrides restart', async () => {
    const { inspect } = setUp();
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

  test('after SHUTDOWN, `always` restarts the container and `on-failure` does not', async () => {
    const { run } = setUp();
    for (const name of ['always', 'failed', 'never'])
      await run(`docker exec ${name} redis-cli shutdown nosave`);
    await run('sleep 3');
    const listing = await run("docker ps -a --format '{{.Names}} {{.Status}}'");
    expect(listing).toMatch(/^always Up \d seconds$/m);
    expect(listing).toMatch(/^failed Exited \(0\) \d seconds ago$/m);
    expect(listing).toMatch(/^never Exited \(0\) \d seconds ago$/m);
  });

  test('on-failure:2 restarts a killed container twice, and docker start resets the count', async () => {
    const { run, inspect, killFromOutside } = setUp();
    for (const count of ['1', '2']) {
      killFromOutside('twice');
      await run('sleep 3');
      expect(await inspect('twice', '.State.Status')).toBe('running');
      expect(await inspect('twice', '.RestartCount')).toBe(count);
    }
    killFromOutside('twice');
    await run('sleep 3');
    expect(await inspect('twice', '.State.Status')).toBe('exited');
    expect(await inspect('twice', '.State.ExitCode')).toBe('137');
    await run('docker start twice');
    expect(await inspect('twice', '.RestartCount')).toBe('0');
  });

  test('a container that keeps exiting is restarted with a growing delay and shown as restarting', async () => {
    const { run, inspect, killFromOutside } = setUp();
    for (let count = 0; count < 6; count++) {
      killFromOutside('failed');
      await run('sleep 4');
    }
    killFromOutside('failed');
    await run('sleep 1');
    expect(await run("docker ps --filter name=failed --format '{{.Status}}'")).toMatch(
      /^Restarting \(137\) .* ago$/,
    );
    expect(await inspect('failed', '.State.Restarting')).toBe('true');
    expect(await run('docker exec failed redis-cli ping')).toContain('is restarting, wait until');
    await run('docker stop failed; sleep 90');
    expect(await inspect('failed', '.State.Status')).toBe('exited');
  });
});

describe('memory limit', () => {
  test('a server that exceeds the limit is OOM-killed and restarts without its data', async () => {
    const { run, inspect } = setUp();
    await run('docker exec small redis-cli debug populate 100000 key 100; sleep 3');
    expect(await inspect('small', '.State.OOMKilled')).toBe('false');
    await run('docker exec small redis-cli debug populate 500000 key 100; sleep 3');
    expect(await inspect('small', '.State.OOMKilled')).toBe('true');
    expect(await inspect('small', '.RestartCount')).toBe('1');
    expect(Number(await run('docker exec small redis-cli dbsize'))).toBeLessThan(1000);
  });

  test('copy-on-write pages during BGSAVE count towards the limit', async () => {
    const { run, inspect } = setUp();
    const write = "seq 4000 | sed 's/.*/SET key:& x/' | docker exec -i tight redis-cli >/dev/null";
    await run(`docker exec tight redis-cli debug populate 5000000 key 100; ${write}; sleep 3`);
    expect(await inspect('tight', '.State.Status')).toBe('running');
    await run(`docker exec tight redis-cli bgsave; ${write}; sleep 3`);
    expect(await inspect('tight', '.State.Status')).toBe('exited');
    expect(await inspect('tight', '.State.ExitCode')).toBe('137');
    expect(await inspect('tight', '.State.OOMKilled')).toBe('true');
  });
});
