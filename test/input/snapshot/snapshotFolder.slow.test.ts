/** Addresses and states that a cluster on loopback cannot have. */

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { operationsJson } from '../../../src/cli/operationText.ts';
import { formatEndpoint } from '../../../src/domain/liveState/liveState.ts';
import { runOperations } from '../../../src/experiment/runner/operationRuns.ts';
import { explainRun } from '../../../src/explain/explain.ts';
import { loginsFrom, parseClusterUrl } from '../../../src/input/snapshot/connectionOptions.ts';
import { snapshotFolderOf, writeSnapshotFolder } from '../../../src/input/snapshot/snapshotFolder.ts';
import { simulate } from '../../../src/library/simulation.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { checkDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { operationFailures } from '../../../src/verdict/operationFailures.ts';
import { runCli } from '../../support/cli.ts';
import { knownFailuresOf } from '../../support/judging.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

/** A server and a Sentinel on each host. The first server is the master. */
function clusterOn(hosts) {
  const entry = (ip, port, flags) => ({ ip, port: `${port}`, flags });
  const node = (host, port, kind, more) => {
    const name = formatEndpoint({ host, port });
    return { name, kind, addresses: [name], info: {}, config: null, masters: [], errors: [], ...more };
  };
  const servers = hosts.map((host, index) =>
    node(host, 6379, 'server', {
      config: { appendonly: 'yes', save: '' },
      info:
        index === 0
          ? { role: 'master' }
          : { role: 'slave', master_host: hosts[0], master_port: '6379', master_link_status: 'up' },
    }),
  );
  const sentinels = hosts.map((host) => {
    const master = { ...entry(hosts[0], 6379, 'master'), quorum: '2', 'down-after-milliseconds': '2000' };
    const replicas = hosts.slice(1).map((each) => entry(each, 6379, 'slave'));
    const others = hosts.filter((each) => each !== host).map((each) => entry(each, 26379, 'sentinel'));
    return node(host, 26379, 'sentinel', {
      masters: [{ name: 'm', master, replicas, sentinels: others, quorumCheck: null, isCutOff: false }],
    });
  });
  return { servers, sentinels };
}

function save({ servers, sentinels }, folder = temporaryFolder()) {
  writeSnapshotFolder(
    folder,
    snapshotFolderOf({ takenAt: '2026-01-01T00:00:00Z', nodes: [...sentinels, ...servers], assumptions: [] }),
    '--out',
  );
  return folder;
}

const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const failsOver = (folder) => explainRun(prepare(folder), 1).findings.some(({ kind }) => kind === 'failover');
const findingsIn = (folder) =>
  checkDeployment(loadLintContext(folder, {}), () => false)
    .findings.map(({ rule, message }) => `${rule.id}: ${message}`)
    .join('\n');

test.each([
  [HOSTS],
  [['fd00::1', 'fd00::2', 'fd00::3']],
  [['redis-node-0.redis.svc', 'redis-node-1.redis.svc', 'redis-node-2.redis.svc']],
  [['redis-3', 'redis-1', 'redis-2']],
  [['127.0.0.1', '127.0.0.2', '127.0.0.3']],
  [['127.0.0.1', 'db-2', '10.0.0.3']],
])('a cluster on %j fails over on three hosts', (hosts) => {
  const folder = save(clusterOn(hosts));
  expect(prepare(folder).scenario.deployment.wiring.shared.size).toBe(3);
  expect(failsOver(folder)).toBe(true);
});

test('nodes on loopback share a host, and do not keep an address that would put clients on it', () => {
  const { deployment } = prepare(save(clusterOn(['127.0.0.1']))).scenario;
  expect([...deployment.wiring.shared.values()]).toEqual([['redis-1', 'sentinel-1']]);
  expect(deployment.sentinels[0].config.masters[0].host).toBe('198.18.0.1');
});

test('a snapshot in a subfolder is not taken for one host', () => {
  const parent = temporaryFolder();
  save(clusterOn(HOSTS), join(parent, 'snapshot-a'));
  expect(prepare(parent).scenario.deployment.wiring.shared.size).toBe(3);
});

test('stale entries raise the majority in a simulation too', () => {
  const cluster = clusterOn(HOSTS);
  const stale = [4, 5, 6].map((host) => ({
    ip: `gone-${host}`,
    port: '26379',
    flags: 's_down,sentinel',
    runid: `${host}`.repeat(40),
  }));
  for (const { masters } of cluster.sentinels) masters[0].sentinels.push(...stale);
  const folder = save(cluster);
  expect(findingsIn(folder)).toMatch(/live-sentinels: .*too few votes/);
  expect(failsOver(folder)).toBe(false);
});

test('a split brain is reported, and the files have one master', () => {
  const cluster = clusterOn(HOSTS);
  cluster.servers[2].info = { role: 'master' };
  cluster.sentinels[2].masters[0].master.ip = HOSTS[2];
  const folder = save(cluster);
  expect(findingsIn(folder)).toMatch(/Sentinels disagree about the master.*Split brain/s);
  expect(failsOver(folder)).toBe(true);
});

test('replicas that follow each other are reported, and the files still load', () => {
  const cluster = clusterOn(HOSTS);
  cluster.servers[0].info = { role: 'slave', master_host: HOSTS[1], master_port: '6379' };
  const folder = save(cluster);
  expect(findingsIn(folder)).toContain('Replicas follow each other');
  expect(failsOver(folder)).toBe(true);
});

test('settings that no server told are not judged', () => {
  const cluster = clusterOn(HOSTS);
  expect(findingsIn(save(cluster))).toContain('no-write-fence');
  for (const server of cluster.servers) server.config = null;
  expect(findingsIn(save(cluster))).not.toContain('no-write-fence');
});

test('no failure is claimed of servers that refused the login', async () => {
  const { servers, sentinels } = clusterOn(HOSTS);
  const refusing = servers.map((each) => ({
    ...each,
    info: {},
    config: null,
    failure: 'NOAUTH Authentication required.',
  }));
  const cwd = save({ servers: refusing, sentinels });
  const { out } = await runCli(['test', '.', '--runs', '4'], { cwd });
  expect(out).toMatch(/^INCONCLUSIVE +The servers refused the login.*REDISCLI_AUTH/s);
  expect((await runCli(['check', '.'], { cwd })).out).toContain('REDISCLI_AUTH');
});

test('no restart counts as survived, which only matters if that is required', () => {
  const prepared = prepare(save(clusterOn(HOSTS)));
  const { deployment } = prepared.scenario;
  const operations = runOperations(prepared, 1);
  expect(new Set(operationsJson(operations).map(({ isSurvived }) => isSurvived))).toEqual(new Set([null]));
  expect(operationFailures(operations, deployment)).toEqual([]);
  expect(operationFailures(operations, deployment, true)).toMatchObject([{ required: 'unexercised' }]);
});

test('a smaller snapshot removes the files of the earlier one', () => {
  const folder = save(clusterOn(HOSTS.slice(0, 2)), save(clusterOn(HOSTS)));
  expect(readdirSync(folder)).toHaveLength(5);
});

test.each([
  ['redis://host', { host: 'host', port: 26379, isTls: false }],
  ['rediss://[fd00::1]:5000/0', { host: 'fd00::1', port: 5000, isTls: true }],
  ['redis://ops:p%40ss/w@rd@host:1', { port: 1, login: { user: 'ops', password: 'p@ss/w@rd' } }],
  ['redis://only-password@host', { login: { user: '', password: 'only-password' } }],
])('the URL %s', (text, expected) => {
  expect(parseClusterUrl(text)).toMatchObject(expected);
});

test('servers prefer their own variables to the URL, and REDISCLI_AUTH comes last', () => {
  const environment = { SENTINELSIM_REDIS_PASSWORD: 'of-servers', REDISCLI_AUTH: 'of-all' };
  expect(loginsFrom(parseClusterUrl('redis://ops:@host'), environment)).toEqual({
    sentinel: { user: 'ops', password: 'of-all' },
    server: { user: 'ops', password: 'of-servers' },
  });
});

test.each([
  ['secret-1', 'PASS', false],
  ['secret-2', 'WARN', true],
  ['', 'FAIL', true],
])('with the masterauth "%s" on the master, the failover test gives %s', (masterauth, verdict, isKnown) => {
  const cluster = clusterOn(HOSTS);
  for (const { config } of cluster.servers)
    Object.assign(config, { requirepass: 'secret-1', masterauth: 'secret-1' });
  cluster.servers[0].config.masterauth = masterauth;
  const prepared = prepare(save(cluster));
  expect(simulate(prepared, 1).verdict).toBe(verdict);
  expect(knownFailuresOf(prepared).some(({ code }) => code === 'live-settings')).toBe(isKnown);
});
