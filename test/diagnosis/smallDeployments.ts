/** The files of the small incidents. Each function returns them with the path of the target. */
import { readFileSync } from 'node:fs';

export const SHORT_TIMERS = 'sentinel down-after-milliseconds m 5000\nsentinel failover-timeout m 20000\n';

/** Servers r1, r2 … and Sentinels s1, s2 …, with the client app. */
export function configFiles({ server = '', sentinel = SHORT_TIMERS, count = 3 }) {
  const files = { 's.yaml': 'deployment: d\nclients: [{ name: app, discover: sentinel, write: 100ms }]\n' };
  const monitor = `sentinel monitor m 10.0.0.1 6379 ${(count + 1) / 2}\n`;
  for (let number = 1; number <= count; number++) {
    const role = number === 1 ? '' : 'replicaof 10.0.0.1 6379\n';
    files[`d/r${number}.conf`] = `bind 10.0.0.${number}\nprotected-mode no\n${role}${server}`;
    files[`d/s${number}.conf`] = `bind 10.0.0.1${number}\n${monitor}${sentinel}`;
  }
  return { files, target: 's.yaml' };
}

/** Only r2, which the Sentinels prefer, cannot be promoted. */
export function oneRefusingReplica() {
  const { files, target } = configFiles({});
  files['d/r2.conf'] += 'replica-priority 1\nrename-command SLAVEOF ""\n';
  return { files, target };
}

/** Each start gives a server its first role again, and a Sentinel its first file. */
export function composeProject() {
  const serviceOf = (name, host, command, mount = '') =>
    [
      `  ${name}:`,
      '    image: redis:7.2',
      '    restart: unless-stopped',
      `    command: ${command}`,
      `    volumes: [${mount}"${name}:/data"]`,
      `    networks: { default: { ipv4_address: 10.0.0.${host} } }`,
    ].join('\n');
  const sentinel = 'sh -c "cp /first.conf s.conf; exec redis-sentinel /data/s.conf"';
  const lines = [
    'services:',
    serviceOf('r1', 11, 'redis-server --appendonly yes'),
    ...[2, 3].map((n) =>
      serviceOf(`r${n}`, 10 + n, 'redis-server --appendonly yes --replicaof 10.0.0.11 6379'),
    ),
    ...[1, 2, 3].map((n) => serviceOf(`s${n}`, 20 + n, sentinel, '"./sentinel.conf:/first.conf:ro", ')),
    'networks: { default: { ipam: { config: [{ subnet: 10.0.0.0/24 }] } } }',
    'volumes: { r1: {}, r2: {}, r3: {}, s1: {}, s2: {}, s3: {} }',
  ];
  const files = {
    'compose.yaml': `${lines.join('\n')}\n`,
    'sentinel.conf': `sentinel monitor m 10.0.0.11 6379 2\n${SHORT_TIMERS}`,
  };
  return { files, target: '.' };
}

/** The manifests of examples/kubernetes, after `edit`. */
export function manifests(edit = (text) => text) {
  return {
    files: { 'redis.yaml': edit(readFileSync('examples/kubernetes/redis.yaml', 'utf8')) },
    target: '.',
  };
}

export const withoutClaims = (text) =>
  text
    .replace(/^ {2}volumeClaimTemplates:\n(?: {3,}.*\n)+/m, '')
    .replace(/^( +)volumes:\n/m, '$&$1  - { name: data, emptyDir: {} }\n');

/** One master and one replica, which the Sentinels know by hostname, and which announce none. */
export function namedPair() {
  const conf = ['resolve-hostnames yes', 'announce-hostnames yes', 'monitor m store-a 6379 2']
    .map((line) => `sentinel ${line}\\n`)
    .join('');
  const script = `printf '${conf}${SHORT_TIMERS.replaceAll('\n', '\\n')}' > /tmp/s.conf && exec redis-sentinel /tmp/s.conf`;
  const serverOf = (...options) => ({
    image: 'redis:7.2',
    command: ['redis-server', '--appendonly', 'yes', ...options],
  });
  const sentinel = { image: 'redis:7.2', command: ['sh', '-c', script], depends_on: ['store-a'] };
  const services = {
    'store-a': serverOf(),
    'store-b': serverOf('--replicaof', 'store-a', '6379', '--replica-announce-ip', 'store-b'),
    'watch-1': sentinel,
    'watch-2': sentinel,
    'watch-3': sentinel,
  };
  return JSON.stringify({ services });
}
