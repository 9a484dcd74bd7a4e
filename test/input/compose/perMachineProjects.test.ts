import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { diagnosticsOf, type Files, writeFiles } from '../../support/inputFiles.ts';

const FIXTURE = 'test/deployments/file-for-each-machine';

/** The compose file of a machine with a Redis server and a Sentinel, both using host networking. */
function machine(master: string, replicaof = ''): string {
  return `
services:
  data: { image: redis:7.0.15, network_mode: host, command: "redis-server ${replicaof}" }
  watch:
    image: redis:7.0.15
    network_mode: host
    configs: [{ source: sentinel, target: /etc/sentinel/sentinel.conf }]
    command: redis-sentinel /etc/sentinel/sentinel.conf
configs:
  sentinel: { content: "sentinel monitor m ${master} 6379 1\\n" }
`;
}

describe('one compose file per machine', () => {
  test('each folder is a machine, with its address taken from the application settings', () => {
    const { wiring, addresses } = loadDeployment(FIXTURE);
    expect(wiring.shared.get('kiln-2')).toEqual(['kiln-2-data', 'kiln-2-watch']);
    expect([...addresses.values()]).toEqual(['10.31.0.1', '10.31.0.2', '10.31.0.3']);
  });

  test('loading the folder of one machine also loads the others', () => {
    const { redis, notes } = loadDeployment(join(FIXTURE, 'kiln-2'));
    expect(redis.map(({ name }) => name)).toEqual(['kiln-1-data', 'kiln-2-data', 'kiln-3-data']);
    expect(JSON.stringify(notes)).toContain('this file describes one of several hosts');
  });

  test('--hosts sets the address of a machine', () => {
    const hosts = new Map([['kiln-3', '10.31.0.9']]);
    expect(loadDeployment(FIXTURE, { hosts }).addresses.get('kiln-3-data')).toBe('10.31.0.9');
  });

  test('projects with different masters are not merged into one cluster', () => {
    const files: Files = {
      'a/compose.yaml': machine('10.0.0.1'),
      'b/compose.yaml': machine('10.0.0.2'),
    };
    const root = writeFiles(files);
    expect(loadDeployment(join(root, 'a')).redis).toHaveLength(1);
    expect(diagnosticsOf(() => loadDeployment(root))).not.toEqual([]);
  });
});
