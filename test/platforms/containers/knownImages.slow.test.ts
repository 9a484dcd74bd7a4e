import { expect, test } from 'vitest';
import { imageFromName } from '../../../src/platforms/containers/images/knownImages.ts';

test.each([
  ['redis', 'official', 'redis', []],
  ['redis:7.2.5-alpine3.20', 'official', 'redis', [7, 2, 5]],
  ['docker.io/library/redis:latest', 'official', 'redis', []],
  ['public.ecr.aws/docker/library/redis:6@sha256:abc', 'official', 'redis', [6]],
  ['registry.example.org:5000/redis:7.4', 'official', 'redis', [7, 4]],
  ['valkey/valkey:8.1-alpine', 'official', 'valkey', [8, 1]],
  ['redis/redis-stack', 'official', 'redis', [7, 4]],
  ['redis/redis-stack-server:7.4.0-v0', 'official', 'redis', [7, 4, 0]],
  ['bitnami/redis:7.4', 'bitnami', 'redis', [7, 4]],
  ['docker.io/bitnamilegacy/redis-sentinel:latest', 'bitnami', 'redis', []],
  ['bitnami/valkey-sentinel:8.0', 'bitnami', 'valkey', [8, 0]],
] as const)('%s is recognised as a Redis or Valkey image', (name, vendor, product, version) => {
  expect(imageFromName(name)).toMatchObject({ name, vendor, server: { product, version } });
});

test.each(['oliver006/redis_exporter', 'rediscommander/redis-commander:latest', 'alpine:3.20', ''])(
  '%j has no known Redis server',
  (name) => {
    expect(imageFromName(name)).toMatchObject({
      vendor: 'other',
      server: null,
      entrypoint: [],
      command: [],
    });
  },
);
