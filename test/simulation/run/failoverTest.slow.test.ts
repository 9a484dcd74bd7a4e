/** Tests the built-in failover test of a deployment: its actions and its verdicts. */
import { describe, expect, it } from 'vitest';
import { prepare } from '../../../src/load/prepare.ts';
import type { MasterVerdict } from '../../../src/simulation/run/failoverTestVerdicts.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const SEEDS = [1, 2, 3];

/**
 * `servers` maps each server to its master, or to null for a master. All Sentinels monitor every master
 * except `cache`.
 */
interface DeploymentSpec {
  readonly servers: Readonly<Record<string, string | null>>;
  readonly sentinels?: number;
  readonly downAfterMs?: number;
  readonly lines?: readonly string[];
}

function writeDeployment({ servers, sentinels = 3, downAfterMs = 5000, lines = [] }: DeploymentSpec): string {
  const files: Record<string, string> = {};
  const services: Record<string, unknown> = {};
  const add = (name: string, program: string, conf: readonly string[]) => {
    files[`${name}/node.conf`] = `${conf.join('\n')}\n`;
    services[name] = {
      image: 'redis:7.0.15',
      command: `${program} /data/node.conf`,
      volumes: [`./${name}:/data`],
    };
  };
  for (const [name, master] of Object.entries(servers))
    add(name, 'redis-server', [
      'appendonly yes',
      ...lines,
      ...(master === null ? [] : [`replicaof ${master} 6379`]),
    ]);
  const monitoredMasters = Object.keys(servers).filter((name) => servers[name] === null && name !== 'cache');
  for (let n = 1; n <= sentinels; n++)
    add(`s${n}`, 'redis-sentinel', [
      'sentinel resolve-hostnames yes',
      ...monitoredMasters.flatMap((name) => [
        `sentinel monitor sessions-${name} ${name} 6379 2`,
        `sentinel down-after-milliseconds sessions-${name} ${downAfterMs}`,
      ]),
    ]);
  return writeFiles({ ...files, 'docker-compose.yml': JSON.stringify({ services }) });
}

function failedSteps({ steps }: MasterVerdict): string[] {
  return steps.filter(({ verdict }) => verdict !== true).map(({ text }) => text);
}

const ONE_MASTER = { a: null, a2: 'a', a3: 'a' };
const TWO_MASTERS = { b: null, b2: 'b', a: null, a2: 'a' };

describe('the failover test of a deployment', () => {
  it('1 master, 2 replicas, 3 sentinels: the master is down for 30 s, and every step passes', () => {
    const prepared = prepare(writeDeployment({ servers: ONE_MASTER }));
    for (const seed of SEEDS) {
      const { document, tests } = simulate(prepared, seed);
      expect(document.actions.map(({ t, do: action, args }) => [t, action, args])).toEqual([
        [0, 'kill', ['a']],
        [30_000, 'start', ['a']],
      ]);
      expect(tests.map(failedSteps)).toEqual([[]]);
      expect(tests[0]!.heir).toBe(document.failovers[0]!.to);
    }
  });

  it.each([30_000, 60_000, 600_000])(
    'down-after %d ms: the master stays down until it is replaced',
    (downAfterMs) => {
      const prepared = prepare(writeDeployment({ servers: ONE_MASTER, downAfterMs }));
      for (const seed of SEEDS) {
        const [test] = simulate(prepared, seed).tests;
        expect(failedSteps(test!)).toEqual([]);
        expect(test!.tookMs).toBeGreaterThan(downAfterMs);
      }
    },
  );

  it('1 sentinel with quorum 2: only the failover steps fail, and the data is intact', () => {
    const prepared = prepare(writeDeployment({ servers: ONE_MASTER, sentinels: 1 }));
    for (const seed of SEEDS) {
      const [test] = simulate(prepared, seed).tests;
      expect(failedSteps(test!)).toEqual(['failover within 10 s', 'a new master is promoted']);
      expect(test!.steps.map(({ detail }) => detail)).toContain('100 of 100 keys on a');
      expect(test!.heir).toBeNull();
    }
  });

  it('1 sentinel with quorum 2, no persistence: the data is lost when the master restarts', () => {
    const prepared = prepare(
      writeDeployment({ servers: ONE_MASTER, sentinels: 1, lines: ['appendonly no', 'save ""'] }),
    );
    const [test] = simulate(prepared, 1).tests;
    expect(failedSteps(test!)).toContain('the data is intact');
    expect(test!.missing).toBe(100);
  });

  it('2 monitored masters and an unmonitored server: tests each master in the order of sentinel monitor', () => {
    const prepared = prepare(writeDeployment({ servers: { cache: null, ...TWO_MASTERS } }));
    expect(prepared.scenario.deployment.notes.map(({ severity, message }) => [severity, message])).toEqual([
      ['note', 'no Sentinel monitors cache, so it is not simulated'],
    ]);
    for (const seed of SEEDS) {
      const { document, tests } = simulate(prepared, seed);
      expect(tests.map(({ name, heir }) => [name, heir])).toEqual([
        ['sessions-b', 'b2'],
        ['sessions-a', 'a2'],
      ]);
      expect(tests.map(failedSteps)).toEqual([[], []]);
      const killed = document.actions.filter(({ do: action }) => action === 'kill');
      expect(killed.map(({ args }) => args)).toEqual([['b'], ['a']]);
      expect(document.clients.map(({ lost }) => lost?.count)).toEqual([0, 0]);
    }
  });
});
