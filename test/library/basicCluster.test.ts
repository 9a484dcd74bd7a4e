import { expect, test } from 'vitest';
import { SETTINGS } from '../../src/domain/deployment/changes/settingTable.ts';
import { basicCluster } from '../../src/library/basicCluster.ts';
import { prepare } from '../../src/load/prepare.ts';

const SERVERS = [
  'redis:3.2',
  'redis:5.0',
  'redis:6.2',
  'redis:8.2',
  'redis:99.0',
  'valkey',
  'valkey:9.0',
  'other',
];

const CHANGES = [
  '',
  ...Object.entries(SETTINGS).map(
    ([name, { example }]) => `${name}=${example.split(' ')[0].replaceAll("'", '')}`,
  ),
  ...SERVERS.map((server) => `server=${server}`),
  'server=valkey:9.1,dual-channel-replication-enabled=yes',
  'sentinels=0',
  'replicas=0,requirepass=secret,cluster-enabled=yes',
  'protected-mode=yes,maxmemory=1gb,dir=/data',
  'unknown=1',
];

function resultOf(load) {
  try {
    return load();
  } catch (error) {
    return error.message;
  }
}

test.each(CHANGES)('the default cluster is what the readers make of example:basic with "%s"', (text) => {
  const change = [...text.matchAll(/([^,=]+)=([^,]*)/g)].map(([, name, value]) => ({ name, value }));
  expect(resultOf(() => basicCluster(change))).toEqual(
    resultOf(() => prepare('example:basic', { change, sentinelsOptional: true })),
  );
});
