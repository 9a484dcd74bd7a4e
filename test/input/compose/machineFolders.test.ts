import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadDeployment } from '../../../src/input/load/loadDeployment.ts';
import { diagnosticsOf, type Files, writeFiles } from '../../support/workspace.ts';

const KILNS = 'test/deployments/file-for-each-machine';

/** A machine with a server and a Sentinel, on the network of the host. */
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

describe('machines with a compose file each', () => {
  test('each folder is a machine with the address that applications are given', () => {
    const { wiring, addresses } = loadDeployment(KILNS);
    expect(wiring.shared.get('kiln-2')).toEqual(['kiln-2-data', 'kiln-2-watch']);
    expect([...addresses.values()]).toEqual(['10.31.0.1', '10.31.0.2', '10.31.0.3']);
  });

  test('who names one machine has the others read, too', () => {
    const { redis, notes } = loadDeployment(join(KILNS, 'kiln-2'));
    expect(redis.map(({ name }) => name)).toEqual(['kiln-1-data', 'kiln-2-data', 'kiln-3-data']);
    expect(JSON.stringify(notes)).toContain('this is one machine of several');
  });

  test('--hosts says where they are', () => {
    const hosts = new Map([['kiln-3', '10.31.0.9']]);
    expect(loadDeployment(KILNS, { hosts }).addresses.get('kiln-3-data')).toBe('10.31.0.9');
  });

  test('projects with masters of their own are no machines of one cluster', () => {
    const files: Files = {
      'a/compose.yaml': machine('10.0.0.1'),
      'b/compose.yaml': machine('10.0.0.2'),
    };
    const root = writeFiles(files);
    expect(loadDeployment(join(root, 'a')).redis).toHaveLength(1);
    expect(diagnosticsOf(() => loadDeployment(root))).not.toEqual([]);
  });
});
