import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { EXPORTED_METRICS } from '../../../src/addons/alerts/exporter/queries.ts';
import { exporterAssumption } from '../../../src/addons/alerts/exporter/settings.ts';
import { simulateMonitoredRun, withExporters } from '../../../src/addons/alerts/monitoredRun.ts';
import { resolvePrometheusSetup } from '../../../src/addons/alerts/prometheus/targets.ts';
import { SeriesStore } from '../../../src/addons/alerts/promql/seriesStore.ts';
import { Scraper } from '../../../src/addons/alerts/scraper.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const EXPORTER = 'image: oliver006/redis_exporter';

function setupOf(exporter: string, image = 'redis:7.0') {
  const folder = temporaryFolder();
  const monitor = 'sentinel resolve-hostnames yes\\\\nsentinel monitor m r1 6379 1\\\\n';
  const compose = `services:
  r1: { image: "${image}", command: "--databases 2 --maxclients 500" }
  r2: { image: "${image}", command: "--replicaof r1 6379" }
  s1: &sentinel
    image: redis:7.0
    command: [sh, -c, "printf '${monitor}' > /tmp/s.conf; redis-sentinel /tmp/s.conf"]
  s2: *sentinel
  metrics: { ${exporter} }
`;
  writeFileSync(join(folder, 'compose.yaml'), compose);
  const prepared = prepare(folder);
  return { prepared, setup: resolvePrometheusSetup(null, prepared, []) };
}

/** Scrapes a healthy cluster. The result gives the labels and last value of a metric's series on a node. */
function scrape(exporter: string, image?: string) {
  const { prepared, setup } = setupOf(exporter, image);
  const scenario = { ...prepared.scenario, clients: [], timeline: [], durationUs: 1_000_000 };
  const run = simulateMonitoredRun(
    withExporters({ ...prepared, scenario }, setup, 0),
    setup,
    EXPORTED_METRICS,
    1,
  );
  const store = new SeriesStore();
  new Scraper(store, run).storeUntil(0);
  return (name: string, node: string) =>
    store
      .all()
      .filter(({ labels }) => labels.__name__ === `redis_${name}` && labels.instance === node)
      .map(({ labels, values }): Record<string, unknown> => ({ ...labels, value: values.at(-1) }));
}

describe('the simulated exporter', () => {
  it('has the metrics of the current release, but none that needs a flag', () => {
    const series = scrape(EXPORTER);
    expect(series('max_clients', 'r1')).toMatchObject([{ value: 500 }]);
    expect(series('config_repl_backlog_size', 'r1')).toMatchObject([{ value: 1_048_576 }]);
    expect(series('config_client_output_buffer_limit_bytes', 'r1')).toContainEqual(
      expect.objectContaining({ class: 'slave', limit: 'hard', value: 268_435_456 }),
    );
    expect(series('db_keys', 'r1')).toHaveLength(2);
    expect(series('instance_info', 'r1')).toMatchObject([
      { redis_mode: 'standalone', master_replid: expect.stringMatching(/^\w{40}$/) },
    ]);
    expect(series('sentinel_master_setting_ckquorum', 's1')).toMatchObject([{ master_name: 'm', value: 1 }]);
    expect(series('sentinel_master_config_epoch', 's1')).toMatchObject([{ value: 0 }]);
    expect(series('sentinel_master_last_ok_ping_reply_seconds', 's1')[0]!.value).toBeLessThan(2);
    expect(series('total_system_memory_bytes', 'r1')).toEqual([]);
    expect(series('sentinel_peer_info', 's1')).toEqual([]);
  });

  it('follows the flags and variables of its service', () => {
    const flags = '-include-sentinel-peer-info --append-instance-role-label --config-command -';
    const variables =
      'REDIS_EXPORTER_INCL_SYSTEM_METRICS: "true", REDIS_EXPORTER_INCL_METRICS_FOR_EMPTY_DATABASES: "0"';
    const series = scrape(`${EXPORTER}, command: "${flags}", environment: { ${variables} }`);
    expect(series('total_system_memory_bytes', 'r2')).toMatchObject([{ instance_role: 'slave' }]);
    expect(series('sentinel_peer_info', 's1')).toMatchObject([{ port: '26379', flags: 'sentinel' }]);
    expect(series('config_maxclients', 'r1')).toEqual([]);
    expect(series('db_keys', 'r1')).toEqual([]);
  });

  it('lacks what its release or the server version lacks', () => {
    const series = scrape(`${EXPORTER}:v1.62.0-alpine`, 'redis:6.2');
    expect(series('sentinel_master_setting_ckquorum', 's1')).toHaveLength(1);
    expect(series('max_clients', 'r1')).toEqual([]);
    expect(series('rdb_saves_total', 'r1')).toEqual([]);
    expect(series('instance_info', 'r1')[0]).not.toHaveProperty('master_replid');
  });

  it('labels Valkey with valkey_version and an empty redis_mode', () => {
    const [info] = scrape(EXPORTER, 'valkey/valkey:9.1.0')('instance_info', 'r1');
    expect(info).toMatchObject({ redis_version: '7.2.4', valkey_version: '9.1.0', redis_mode: '' });
  });

  it.each([
    ['image: app, environment: { REDIS_ADDR: r1 }', '1.88, default flags'],
    [`${EXPORTER}:v1.88.2`, '1.88, flags from your files'],
    [`${EXPORTER}:v1.99.0`, '1.99 (simulated as 1.88), flags from your files'],
    ['image: bitnami/redis-exporter:1.20.0-debian-10', '1.20 (simulated as 1.45), flags from your files'],
  ])('%s is named in the assumptions', (exporter, text) => {
    expect(exporterAssumption(setupOf(exporter).setup.targets[0]!.exporter)).toBe(`redis_exporter ${text}`);
  });

  it('reads its connection timeout, where the flag overrides the variable', () => {
    const service = `${EXPORTER}, command: --connection-timeout=1.5s, environment: [REDIS_EXPORTER_CONNECTION_TIMEOUT=9s]`;
    expect(setupOf(service).setup.targets[0]!.exporter.connectionTimeoutMs).toBe(1500);
  });
});
