/** Tests container hostnames and the effect of failing lookups, on 1 master, 2 replicas and 3 Sentinels. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { slowDnsWarning } from '../../../src/verdict/clients/slowDns.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { eventsNamed, simulateTimeline } from '../../support/simulateTimeline.ts';

const NODES = ['r1', 'r2', 'r3', 's1', 's2', 's3'];
const addressOf = (name: string) => `10.5.0.${NODES.indexOf(name) + 10}`;

/**
 * Writes a compose project whose nodes have fixed addresses and refer to the master as `master`. Returns its
 * folder.
 */
function writeComposeProject(master: string): string {
  const sentinel = [
    'sentinel resolve-hostnames yes',
    `sentinel monitor mymaster ${master} 6379 2`,
    'sentinel down-after-milliseconds mymaster 5000',
    'sentinel failover-timeout mymaster 10000',
  ].join('\n');
  const services = NODES.map((name) => {
    const isSentinel = name.startsWith('s');
    const replicaofFlag = name === 'r1' ? '' : ` --replicaof ${master} 6379`;
    const command = isSentinel ? 'redis-sentinel /conf/sentinel.conf' : `redis-server${replicaofFlag}`;
    const volumes = isSentinel ? `, volumes: ["./${name}:/conf"]` : '';
    const networks = `networks: { n: { ipv4_address: ${addressOf(name)} } }`;
    return `  ${name}: { image: "redis:7", command: ${command}${volumes}, ${networks} }`;
  });
  const files = Object.fromEntries(['s1', 's2', 's3'].map((name) => [`${name}/sentinel.conf`, sentinel]));
  return writeFiles({
    ...files,
    'compose.yaml': `services:\n${services.join('\n')}\nnetworks: { n: { ipam: { config: [{ subnet: 10.5.0.0/24 }] } } }\n`,
  });
}

/** Runs the built-in failover test: the master is killed at 0 s and started at 30 s. */
const runFailoverTest = (folder: string): RunDocument =>
  simulate(prepare(join(folder, 'compose.yaml')), 1).document;

describe('containers', () => {
  test('the hostname of a killed node does not resolve until it restarts, even with a fixed address', () => {
    const failed = eventsNamed(runFailoverTest(writeComposeProject('r1')), 'resolve-failed').filter(
      ({ t }) => t > 0,
    );
    expect(failed.length).toBeGreaterThan(10);
    expect(new Set(failed.map(({ message }) => message))).toEqual(new Set(['r1']));
    expect(failed.at(-1)!.t).toBeLessThan(30_000);
  });

  test('no lookup fails if the master is referred to by its fixed address', () => {
    const run = runFailoverTest(writeComposeProject(addressOf('r1')));
    expect(eventsNamed(run, 'resolve-failed')).toEqual([]);
    expect(run.failovers[0]!.outcome).toBe('completed');
  });

  test('the run report gives the lookup delay that prevents failovers, only if hostnames are used', () => {
    const byHostname = prepare(join(writeComposeProject('r1'), 'compose.yaml')).scenario.deployment;
    const fixed = prepare(join(writeComposeProject(addressOf('r1')), 'compose.yaml')).scenario.deployment;
    expect(slowDnsWarning(byHostname)).toMatch(
      /If a failed lookup takes 1 s, no failover happens .*ipv4_address/,
    );
    expect(slowDnsWarning(fixed)).toBeNull();
    expect(slowDnsWarning({ ...byHostname, containers: false })).toBeNull();
  });
});

describe('a slow DNS failure', () => {
  const runWithDnsFailure = (after: string) =>
    simulateTimeline({
      timeline: [
        { at: '0s', names: { unresolvable: 'r1', after } },
        { at: '0s', kill: 'r1' },
        { at: '60s', names: { resolvable: 'r1' } },
        { at: '60s', start: 'r1' },
      ],
      durationS: 100,
    });

  test('of 5 ms does not affect the failover', () => {
    const run = runWithDnsFailure('5ms');
    expect(eventsNamed(run, '+tilt')).toEqual([]);
    expect(run.failovers[0]!.promotedAt).toBeLessThan(8000);
  });

  test('of 3 s keeps the Sentinels in TILT until the hostname resolves again (S-HOST-1, S-TILT-2)', () => {
    const run = runWithDnsFailure('3s');
    for (const name of ['s1', 's2', 's3']) {
      expect(eventsNamed(run, '+tilt', name).length).toBeGreaterThan(10);
      expect(eventsNamed(run, '-tilt', name)).toHaveLength(1);
      expect(eventsNamed(run, '-tilt', name)[0]!.t).toBeGreaterThan(90_000);
    }
    expect(run.failovers).toEqual([]);
  });
});
