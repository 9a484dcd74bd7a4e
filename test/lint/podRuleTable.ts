/** For each rule on pods: changes of a correct manifest that make it apply, and changes that nearly do. */

import type { Edits } from '../input/kubernetes/manifests.ts';
import { withPolicy } from '../load/clusterVariants.ts';

interface Row {
  readonly rule: string;
  readonly yes: Edits;
  readonly no: Edits;
  readonly message: RegExp;
  /** Set if its runs are too long for every merge, which takes a share of these rules. */
  readonly isLong?: true;
}

const NO_AOF = { 'appendonly yes': 'save ""' };
const EMPTY_DIR = {
  '  volumeClaimTemplates: [{ metadata: { name: data } }]': '        - { name: data, emptyDir: {} }',
};
const TRUSTS_SENTINELS = { '[ "$master" != "$me" ] || exit 1': ':' };
const BY_ADDRESS = { '    sentinel announce-ip $me\n': '' };

export const WAITS_BETWEEN_PODS = { '  replicas: 3\n': '  replicas: 3\n  minReadySeconds: 20\n' };

const applicationWith = (url: string) => ({
  'apiVersion: policy/v1': `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec: { template: { spec: { containers: [{ name: web, image: web, env: [{ name: CACHE_URL, value: "${url}" }] }] } } }
---
apiVersion: policy/v1`,
});

const SERVICE_OF_POD_0 = {
  'metadata: { name: watch }': `metadata: { name: first }
spec: { selector: { statefulset.kubernetes.io/pod-name: store-0 }, ports: [{ port: 6379 }] }
---
apiVersion: v1
kind: Service
metadata: { name: watch }`,
};

export const POD_RULE_TABLE: readonly Row[] = [
  {
    rule: 'client-not-following',
    yes: applicationWith('redis://peers:6379/0'),
    no: applicationWith('redis://peers:26379'),
    message: /web connects to peers, which leads to any of 3 pods/,
  },
  {
    rule: 'client-not-following',
    yes: { ...applicationWith('redis://first:6379'), ...SERVICE_OF_POD_0 },
    no: SERVICE_OF_POD_0,
    message: /web connects to first.*store-0/,
  },
  {
    rule: 'network-policy-blocks',
    yes: withPolicy('ingress: [{ ports: [{ port: 6379 }] }]'),
    no: withPolicy('ingress: [{ ports: [{ port: 6379 }, { port: 26379 }] }]'),
    message: /reach port 26379/,
    isLong: true,
  },
  {
    rule: 'invalid-manifest',
    yes: { 'preStop: { sleep': 'prestop: { sleep' },
    no: { 'preStop: { sleep': 'postStart: { sleep' },
    message: /unknown field prestop/,
  },
  {
    rule: 'data-loss-on-restart',
    yes: NO_AOF,
    no: {
      ...NO_AOF,
      'args: [/conf/redis.conf]':
        "command: [sh, -c, 'until sh /boot/init.sh; do sleep 1; done; exec redis-server /conf/redis.conf']",
    },
    isLong: true,
    message: /has no persistence/,
  },
  {
    rule: 'data-loss-on-restart',
    yes: { ...EMPTY_DIR, ...TRUSTS_SENTINELS, 'shop 5000': 'shop 30000' },
    no: EMPTY_DIR,
    message: /emptyDir/,
  },
  {
    rule: 'pod-appoints-itself',
    yes: { '[ -n "$master" ] || master=store-0.peers': 'master=store-0.peers' },
    no: TRUSTS_SENTINELS,
    message: /After a failover/,
  },
  {
    rule: 'pod-appoints-itself',
    yes: { '|| master=store-0.peers': '|| master=$me' },
    no: {},
    isLong: true,
    message: /reaches no Sentinel/,
  },
  {
    rule: 'hook-does-not-pause-writes',
    yes: { 'client pause 9000 write': 'ping', 'min-replicas-to-write 1': 'min-replicas-to-write 0' },
    no: { 'min-replicas-to-write 1': 'min-replicas-to-write 0' },
    message: /without pausing writes/,
  },
  {
    rule: 'hook-does-not-fail-over',
    yes: { 'sentinel failover shop': 'sentinel failover mymaster' },
    no: { 'stop.sh] }': 'init.sh] }' },
    isLong: true,
    message: /can fail/,
  },
  {
    rule: 'liveness-beats-down-after',
    yes: { 'periodSeconds: 10': 'periodSeconds: 1' },
    no: { 'periodSeconds: 10': 'periodSeconds: 2' },
    message: /after 3 s/,
  },
  {
    rule: 'liveness-beats-down-after',
    yes: {
      'periodSeconds: 10': 'periodSeconds: 1',
      '[redis-cli, ping] }, period': "[sh, -c, 'timeout 1 redis-cli ping | grep NOAUTH'] }, period",
    },
    no: {
      'periodSeconds: 10': 'periodSeconds: 1',
      '[redis-cli, ping] }, period': "[sh, -c, 'redis-cli ping | grep NOAUTH'] }, period",
    },
    message: /liveness probe can fail/,
  },
  {
    rule: 'rolling-update-too-fast',
    yes: {},
    no: { '  replicas: 3\n': '  replicas: 3\n  minReadySeconds: 19\n' },
    message: /as soon as a new pod is ready/,
  },
  {
    rule: 'rolling-update-too-fast',
    yes: { '  replicas: 3\n': '  replicas: 3\n  minReadySeconds: 20\n  podManagementPolicy: Parallel\n' },
    no: { '  replicas: 3\n': '  replicas: 3\n  minReadySeconds: 20\n' },
    message: /before 1\.34 ignores minReadySeconds/,
  },
  {
    rule: 'no-anti-affinity',
    yes: { 'labelSelector: { matchLabels: { app: store }': 'labelSelector: { matchLabels: { app: other }' },
    no: { 'matchLabels: { app: store }': 'matchExpressions: [{ key: app, operator: Exists }]' },
    message: /Nothing keeps/,
  },
  {
    rule: 'stale-addresses',
    yes: BY_ADDRESS,
    no: { 'sentinel announce-ip $me': 'sentinel myid $(echo $me | sha1sum | cut -c1-40)' },
    message: /new address and a new ID/,
  },
  {
    rule: 'sentinel-config-not-writable',
    yes: { '[{ name: conf, mountPath: /conf }]': '[{ name: conf, mountPath: /conf, readOnly: true }]' },
    no: { '[{ name: conf, mountPath: /conf }]': '[{ name: conf, mountPath: /conf, readOnly: false }]' },
    message: /read-only/,
  },
];
