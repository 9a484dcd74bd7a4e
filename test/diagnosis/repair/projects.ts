/** Small deployments, with their settings in different places. */

import { namedProject } from '../../support/inputFiles.ts';

const service = (name, lines) => [`  ${name}:`, ...lines.map((line) => `    ${line}`)];

export const SENTINEL_CONF = `sentinel resolve-hostnames yes
sentinel monitor main db 6379 2
sentinel down-after-milliseconds main 2000
sentinel failover-timeout main 5000
`;

/** `options` go to each server, and the Sentinels copy one file. */
export function commandProject({
  options = '',
  masterOptions = '',
  replicas = 2,
  sentinels = 3,
  sentinelCommand = 'sh -c "cp -n /seed.conf /data/s.conf; exec redis-sentinel /data/s.conf"',
  mountMode = 'ro',
  files = {},
} = {}) {
  const numbers = (count) => Array.from({ length: count }, (_, index) => index + 1);
  const lines = [
    'services:',
    '  # The first master.',
    ...service('db', ['image: redis:7.2', `command: redis-server${masterOptions}${options}`]),
    ...numbers(replicas).flatMap((n) =>
      service(`db-${n}`, ['image: redis:7.2', `command: redis-server --replicaof db 6379${options}`]),
    ),
    ...numbers(sentinels).flatMap((n) =>
      service(`sentinel-${n}`, [
        'image: redis:7.2',
        `command: ${sentinelCommand}`,
        `volumes: ["./sentinel.conf:/seed.conf:${mountMode}"]`,
      ]),
    ),
  ];
  return namedProject({ 'compose.yaml': `${lines.join('\n')}\n`, 'sentinel.conf': SENTINEL_CONF, ...files });
}

/** It passes `test`, so a search has only the defect to repair that a test adds. */
export function passingProject({ quorum = 2, ...options } = {}) {
  const conf = SENTINEL_CONF.replace('5000', '20000')
    .replace('main 2000\n', 'main 5000\n')
    .replace('6379 2', `6379 ${quorum}`);
  return commandProject({
    options: ' --appendonly yes',
    masterOptions: ' --replica-announce-ip db',
    files: { 'sentinel.conf': `sentinel announce-hostnames yes\n${conf}` },
    ...options,
  });
}

export const BITNAMI = `services:
  db:
    image: bitnami/redis:7.2
    environment: [ALLOW_EMPTY_PASSWORD=yes, REDIS_REPLICATION_MODE=master]
  copy:
    image: bitnami/redis:7.2
    scale: 2
    environment: [ALLOW_EMPTY_PASSWORD=yes, REDIS_REPLICATION_MODE=slave, REDIS_MASTER_HOST=db]
  sentinel:
    image: bitnami/redis-sentinel:7.2
    scale: 3
    environment:
      REDIS_MASTER_HOST: db
      REDIS_SENTINEL_QUORUM: "3" # all
`;
