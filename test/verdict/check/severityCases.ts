/** Changes to the deployment of rules.yaml, each with the finding that it causes and that finding's severity. */

const PASSWORDS = [
  'r*/redis.conf: + requirepass sesame',
  'r*/redis.conf: + masterauth sesame',
  's*/sentinel.conf: + sentinel auth-pass m sesame',
];
const UNFENCED = 'r*/redis.conf: - min-replicas-to-write 1';
const placed = (placement: string) => `compose.yaml: allow: → ${placement} ¶ allow:`;
const OWN_HOSTS = placed('hosts: { a: [r1], b: [r2], c: [r3], d: [s1], e: [s2], f: [s3] }');
const NO_AUTH_PASS = 's3/sentinel.conf: - sentinel auth-pass m sesame';
const QUORUM_3 = 's*/sentinel.conf: 6379 2 → 6379 3';

export const SEVERITY_CASES = [
  ['error', 'passwords-differ', [...PASSWORDS, 'r*/redis.conf: - masterauth sesame']],
  ['error', 'passwords-differ', ['r3/redis.conf: + requirepass sesame']],
  ['error', 'master-without-masterauth', [...PASSWORDS, 'r1/redis.conf: - masterauth sesame']],
  ['warning', 'master-without-masterauth', [...PASSWORDS, 'r1/redis.conf: - masterauth sesame', UNFENCED]],
  ['error', 'missing-auth-pass', [...PASSWORDS, NO_AUTH_PASS]],
  ['warning', 'missing-auth-pass', [...PASSWORDS, NO_AUTH_PASS, OWN_HOSTS]],
  ['error', 'quorum-needs-all', [QUORUM_3]],
  ['error', 'quorum-needs-all', ['s[12]/sentinel.conf: 6379 2 → 6379 3']],
  ['warning', 'quorum-needs-all', [QUORUM_3, OWN_HOSTS]],
  ['warning', 'quorum-unreachable', ['s3/sentinel.conf: 6379 2 → 6379 4']],
  ['error', 'majority-on-one-machine', [placed('hosts: { a: [r1, s1], b: [r2, s2, s3], c: [r3] }')]],
  ['warning', 'majority-on-one-machine', [placed('hosts: { a: [r1, s1], b: [r2], c: [r3], d: [s2, s3] }')]],
  ['error', 'replicas-on-one-machine', [placed('sites: { a: [r1, s1], b: [r2, r3, s2], c: [s3] }')]],
  ['error', 'replica-unusable', ['r3/redis.conf: + replica-announce-port 7000']],
  ['warning', 'replica-unusable', ['r3/redis.conf: + replica-announce-port 7000', UNFENCED]],
  ['error', 'min-replicas-too-high', ['r3/redis.conf: to-write 1 → to-write 2']],
  ['error', 'priority-zero', ['r[13]/redis.conf: + replica-priority 0']],
  ['error', 'data-loss-on-restart', ['r3/redis.conf: - appendonly yes']],
  ['warning', 'settings-on-master-only', ['r3/redis.conf: appendonly yes → replica-priority 0']],
  ['error', 'command-renamed', ['r*/redis.conf: + rename-command PUBLISH ""']],
  ['error', 'failover-timeout', ['s*/sentinel.conf: m 20000 → m 60']],
  ['error', 'slow-detection', ['s2/sentinel.conf: m 5000 → m 86400000']],
  [
    'error',
    'quorum-needs-all',
    [`s*/sentinel.conf: + sentinel known-sentinel m 10.9.0.99 26379 ${'a'.repeat(40)}`],
  ],
  [
    'error',
    'names-and-addresses-mixed',
    ['s*/sentinel.conf: 10.9.0.11 → r1', 's*/sentinel.conf: + sentinel resolve-hostnames yes'],
  ],
] as const;
