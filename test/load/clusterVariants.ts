/** Variants of a correct Compose project, and of a correct manifest. */
import { stringify } from 'yaml';
import { edited, manifestFile } from '../input/kubernetes/manifests.ts';
import { writeFiles } from '../support/inputFiles.ts';

export const CERTIFICATES = [
  'tls-cert-file /data/own.crt',
  'tls-key-file /data/own.key',
  'tls-ca-cert-file /data/ca.crt',
];

/** The keys of `lines` and `services` are patterns for the names r1 to r3 and s1 to s3. */
export function project({ port = 6379, lines = {}, services = {}, others = {}, files = {} }) {
  const all = { ...others };
  const written = {};
  for (const [index, name] of ['r1', 'r2', 'r3', 's1', 's2', 's3'].entries()) {
    const matching = (table) =>
      Object.keys(table).flatMap((key) => (new RegExp(key).test(name) ? table[key] : []));
    const own =
      index < 3
        ? ['appendonly yes', index === 0 ? '' : `replicaof 10.9.0.10 ${port}`]
        : [
            `sentinel monitor m 10.9.0.10 ${port} 2`,
            'sentinel down-after-milliseconds m 2000',
            'sentinel failover-timeout m 10000',
          ];
    written[`${name}/node.conf`] = [...own, ...matching(lines), ''].join('\n');
    for (const file of ['own.crt', 'own.key', 'ca.crt']) written[`${name}/${file}`] = file;
    all[name] = Object.assign(
      {
        image: 'redis:7.2.5',
        restart: 'always',
        command: `redis-${index < 3 ? 'server' : 'sentinel'} /data/node.conf`,
        volumes: [`./${name}:/data`],
        networks: { default: { ipv4_address: `10.9.0.1${index}` } },
      },
      ...matching(services),
    );
  }
  const networks = { default: { ipam: { config: [{ subnet: '10.9.0.0/24' }] } } };
  return writeFiles({ ...written, ...files, 'compose.yaml': stringify({ services: all, networks }) });
}

export const TWO_PORTS = {
  '.': [...CERTIFICATES, 'tls-replication yes'],
  r: ['tls-port 6380'],
  s: ['tls-port 26380'],
};
export const TLS_ONLY = { ...TWO_PORTS, '..': ['port 0'] };

export const waitsFor = (service, condition = 'service_healthy') => ({
  depends_on: { [service]: { condition } },
});

export const manifest = (edits) => manifestFile(edited(edits));
export const inPod = (line) => ({ '      initContainers:': `      ${line}\n      initContainers:` });
export const withObject = (kind, body, apiVersion = 'v1') => ({
  'apiVersion: policy/v1': `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: extra }\n${body}\n---\napiVersion: policy/v1`,
});
export const withPolicy = (rules, selector = '{}') =>
  withObject('NetworkPolicy', `spec: { podSelector: ${selector}, ${rules} }`, 'networking.k8s.io/v1');
