/** Small deployments, with their settings in different places. */

import { writeFiles } from '../../support/inputFiles.ts';

const service = (name, lines) => [`  ${name}:`, ...lines.map((line) => `    ${line}`)];

export const SENTINEL_CONF = `sentinel resolve-hostnames yes
sentinel monitor main db 6379 2
sentinel down-after-milliseconds main 2000
sentinel failover-timeout main 5000
`;

/** `options` go to each server, and the Sentinels copy one file. */
export function commandProject({
  options = '',
  replicas = 2,
  sentinels = 3,
  sentinelCommand = 'sh -c "cp -n /seed.conf /data/s.conf; exec redis-sentinel /data/s.conf"',
  files = {},
} = {}) {
  const numbers = (count) => Array.from({ length: count }, (_, index) => index + 1);
  const lines = [
    'services:',
    '  # The first master.',
    ...service('db', ['image: redis:7.2', `command: redis-server${options}`]),
    ...numbers(replicas).flatMap((n) =>
      service(`db-${n}`, ['image: redis:7.2', `command: redis-server --replicaof db 6379${options}`]),
    ),
    ...numbers(sentinels).flatMap((n) =>
      service(`sentinel-${n}`, [
        'image: redis:7.2',
        `command: ${sentinelCommand}`,
        'volumes: ["./sentinel.conf:/seed.conf:ro"]',
      ]),
    ),
  ];
  return writeFiles({ 'compose.yaml': `${lines.join('\n')}\n`, 'sentinel.conf': SENTINEL_CONF, ...files });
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
