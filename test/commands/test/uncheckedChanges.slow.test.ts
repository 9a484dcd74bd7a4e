import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { changedLinesOf, lineAt } from '../../../src/commands/test/baseline/changedLines.ts';
import { changeOf } from '../../../src/commands/test/baseline/judgeChange.ts';
import { loadTarget, withBaseline } from '../../../src/commands/test/baseline/loadBaseline.ts';
import { checkRollout } from '../../../src/commands/test/baseline/rollout/checkRollout.ts';
import { keepsNoData } from '../../../src/commands/test/baseline/rollout/dataFiles.ts';
import { rolloutPlanOf } from '../../../src/commands/test/baseline/rollout/rolloutPlan.ts';
import { uncheckedChangesOf } from '../../../src/commands/test/baseline/rollout/uncheckedChanges.ts';
import { prepare } from '../../../src/index.ts';
import { imageFromName } from '../../../src/platforms/containers/images/knownImages.ts';
import { checkOutMergeBase } from '../../../src/util/files/gitRevision.ts';
import { lazy } from '../../../src/util/memoize.ts';
import { runCli } from '../../support/cli.ts';
import { copyOf, versionLoader } from '../../support/editedExamples.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const versionsOf = versionLoader();
const reportOf = ([old, next], facts = {}) =>
  uncheckedChangesOf(old, next, facts)
    .map(({ text, at }) => `${text} @ ${lineAt(at[0])}`)
    .join('\n');
const rolloutTextOf = ([old, next]) =>
  checkRollout(old, next, { seed: 1 }, null)
    .differences.map(({ text }) => text)
    .join('\n');

const directive = (line) => ['appendonly yes', `appendonly yes\n${line}`];
const key = (line) => ['x-redis: &redis', `x-redis: &redis\n  ${line}`];
const service = (line) => ['services:', `services:\n  ${line}`];
const podField = (line) => ['      containers:', `      ${line}\n      containers:`];
const networkKey = (line) => ['    ipam:', `    ${line}\n    ipam:`];
const USER = directive('user shop on >s3cret ~* +@all');

test.each([
  ['basic', [directive('databases 4')], [], /^databases.*@ databases 4$/],
  ['basic', [['databases 32', '']], [directive('databases 32')], /@ databases 32$/],
  ['basic', [['512mb', '256mb']], [], /lower limit @ maxmemory 256mb$/],
  ['basic', [['~*', '~cart:*']], [USER], /^the ACL user shop.*fewer keys.*cannot be checked/],
  ['basic', [['~*', '%R~*']], [USER], /fewer keys/],
  ['basic', [['>s3cret', '>other']], [USER], /former login/],
  ['basic', [['loadmodule /a.so', '']], [directive('loadmodule /a.so\nloadmodule /b.so')], /former module/],
  ['basic', [['-@all +get', '+get -@all']], [USER, ['+@all', '-@all +get']], /^the ACL user shop/],
  ['basic', [['nopass', 'nopass >a']], [USER, ['>s3cret', 'nopass']], /^the ACL user shop/],
  ['basic', [['KEA', 'Ex']], [directive('notify-keyspace-events KEA')], /former events/],
  ...['hash-max-ziplist-entries 16', 'zset-max-listpack-value 0', 'list-max-listpack-size 2'].map((line) => [
    'basic',
    [directive(line)],
    [],
    /outgrow/,
  ]),
  [
    'basic',
    [['allchannels', 'resetchannels']],
    [USER, directive('acl-pubsub-default allchannels')],
    /shop loses the channels.*@ acl-pubsub/,
  ],
  ['ci', [['redis:6.2', 'redis:7.0']], [USER, ['redis:7.0', 'redis:6.2']], /shop loses the channels/],
  ['basic', [['perm 770', 'perm 700']], [directive('unixsocketperm 770')], /lose its access/],
  [
    'basic',
    [['supervised systemd', '']],
    [['sentinel monitor', 'supervised systemd\nsentinel monitor']],
    /service manager/,
  ],
  ['ci', [networkKey('labels: { a: "" }')], [], /^network.labels.*stops all/],
  ['ci', [networkKey('driver: bridge')], [], /^network.driver.*stops all/],
  ['ci', [['redis-1: {}', 'redis-1: { labels: [a=b] }']], [], /delete the volume/],
  [
    'kubernetes',
    [['port: 9121', 'port: 9122']],
    [
      [
        '      containers:',
        '      containers:\n        - { name: metrics, image: oliver006/redis_exporter, readinessProbe: { tcpSocket: { port: 9121 } } }',
      ],
    ],
    /readinessProbe.*from becoming ready/,
  ],
  [
    'kubernetes',
    [[', args: [--debug]', '']],
    [
      [
        '      containers:',
        '      containers:\n        - { name: agent, image: oliver006/redis_exporter, args: [--debug] }',
      ],
    ],
    /args.*from becoming ready/,
  ],
  ['kubernetes', [['maxUnavailable: 1', 'maxUnavailable: 34%']], [], /disruption budget/],
  ['kubernetes', [[/apiVersion: policy.*?---\n/gs, '']], [], /disruption budget/],
  [
    'kubernetes',
    [['replicas: 3', 'replicas: 5']],
    [['maxUnavailable: 1', 'minAvailable: 2']],
    /disruption budget/,
  ],
  ['kubernetes', [['accessModes:', 'storageClassName: ""\n        accessModes:']], [], /refuses/],
  ['kubernetes', [['replicas: 3', 'replicas: 3\n  revisionHistoryLimit: 3']], [], /refuses/],
  [
    'kubernetes',
    [['[{ name: hub }]', '[]']],
    [podField('imagePullSecrets: [{ name: hub }]')],
    /pull its image/,
  ],
  ['basic', [['del yes', 'del no']], [directive('lazyfree-lazy-user-del yes')], /block the master/],
  ['basic', [directive('maxmemory-eviction-tenacity 100')], [], /block the master/],
  ['basic', [['a.pid', 'b.pid']], [directive('pidfile /run/a.pid')], /service manager/],
  ['kubernetes', [podField('hostUsers: false')], [], /^hostUsers.*not start/],
  ['kubernetes', [['fsGroup: 7', '']], [podField('securityContext: { fsGroup: 7 }')], /former group/],
  [
    'kubernetes',
    [[/^( +)image: .*/gm, '$&\n$1securityContext: { privileged: true, allowPrivilegeEscalation: false }']],
    [],
    /may refuse/,
  ],
  [
    'kubernetes',
    [['name: gate', 'name: other']],
    [
      [
        'apiVersion: policy',
        'apiVersion: gateway.networking.k8s.io/v1alpha2\nkind: TCPRoute\nmetadata: { name: in }\nspec: { parentRefs: [{ name: gate }], rules: [{ backendRefs: [{ name: redis }] }] }\n---\napiVersion: policy',
      ],
    ],
    /lose their route/,
  ],
  ['basic', [directive('io-threads 64')], [], /that many threads/],
  ['basic', [directive('acllog-max-len 1000000')], [], /outgrow/],
  ...[
    ['redis:8.8', 'slowlog-entry-max-string-len 1000000\nmaxmemory 1gb', /outgrow/],
    ['redis:8.8', 'stream-idmp-duration 600', /^stream-idmp-duration.*unknown/],
    ['redis:8.8', 'maxmemory-samples 100', /^maxmemory-samples/],
    ['redis:8.8', 'key-memory-histograms 1', /^key-memory-histograms/],
    ['valkey/valkey:9.0', 'hash-seed a', /^hash-seed.*unknown/],
    ['valkey/valkey:9.0', 'commandlog-reply-larger-than 1mb', /^commandlog/],
  ].map(([image, line, wanted]) => ['ci', [directive(line)], [['redis:7.0', image]], wanted]),
  [
    'ci',
    [['tls-auto-reload-interval 60', '']],
    [['redis:7.0', 'valkey/valkey:9.1'], directive('tls-auto-reload-interval 60')],
    /may expire/,
  ],
  ['ci', [key('pull_policy: never')], [], /^pull_policy/],
  ['ci', [key('external_links: ["other:redis-1"]')], [], /^external_links/],
  ['ci', [key('oom_kill_disable: true')], [key('mem_limit: 1g')], /hangs/],
  ...[
    [podField('hostIPC: true'), /^hostIPC/],
    [podField('securityContext: { fsGroupChangePolicy: Never }'), /may refuse/],
    [['mountPath: /data', 'mountPath: /data, recursiveReadOnly: IfPossible'], /may refuse/],
    [[/^( +)image: .*/gm, '$&\n$1terminationMessagePath: /data/dump.rdb'], /not start/],
    [
      [
        /^( +)image: .*/gm,
        '$&\n$1securityContext: { allowPrivilegeEscalation: false, capabilities: { add: [CAP_SYS_ADMIN] } }',
      ],
      /may refuse/,
    ],
    [
      podField(
        'topologySpreadConstraints: [{ maxSkew: 1, topologyKey: a/zone, whenUnsatisfiable: ScheduleAnyway, matchLabelKeys: [apps.kubernetes.io/pod-index] }]',
      ),
      /no longer spread/,
    ],
    [
      ['replicas: 3', 'replicas: 3\n  persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete }'],
      /deletes its data/,
    ],
    [
      ['maxUnavailable: 1', 'maxUnavailable: 1\n  unhealthyPodEvictionPolicy: AlwaysAllow'],
      /whatever the budget/,
    ],
    [['clusterIP: None', 'clusterIP: None\n  ipFamilyPolicy: PreferDualStack'], /another family/],
    [['clusterIP: None', 'trafficDistribution: PreferSameNode\n  clusterIP: None'], /same pod/],
    [['port: 6379', 'port: 6379, appProtocol: http'], /another protocol/],
  ].map(([change, wanted]) => ['kubernetes', [change], [], wanted]),
  [
    'kubernetes',
    [['port: 6379', 'port: 6379, nodePort: 30001']],
    [
      [
        'apiVersion: policy',
        'apiVersion: v1\nkind: Service\nmetadata: { name: out }\nspec: { type: NodePort, selector: { app: redis }, ports: [{ port: 6379 }] }\n---\napiVersion: policy',
      ],
    ],
    /Service out.*route/,
  ],
  [
    'kubernetes',
    [podField('automountServiceAccountToken: false')],
    [podField('serviceAccountName: own')],
    /Kubernetes API/,
  ],
  ['kubernetes', [podField('priority: 5')], [], /priority class/],
  ['ci', [key('user: "1234"')], [], /former user @ user/],
  ['ci', [['1g', '128m']], [key('mem_limit: 1g')], /memory limit.*@ mem_limit/],
  ['ci', [['10.0.0.1', '10.0.0.2']], [key('dns: [10.0.0.1]')], /^dns.*@ dns: .10.0.0.2/],
  [
    'ci',
    [['redis-1: {}', 'redis-1: { driver_opts: { type: none, o: bind, device: /srv/a } }']],
    [],
    /new volume/,
  ],
  [
    'ci',
    [service('tidy: { image: alpine, command: rm -r /d/appendonlydir, volumes: ["redis-1:/d"] }')],
    [],
    /tidy is new/,
  ],
  [
    'ci',
    [['DB: 1', 'DB: 2']],
    [service('web: { image: shop, environment: { REDIS_DB: 1 } }')],
    /former database/,
  ],
  ['kubernetes', [['1Gi', '2Gi']], [], /^volumeClaimTemplates.*refuses.*2Gi/],
  ['kubernetes', [['app: redis', 'app: store']], [], /^selector.*refuses/],
  ['kubernetes', [['lag 3', 'lag 4']], [['kind: ConfigMap', 'kind: ConfigMap\nimmutable: true']], /refuses/],
  ['kubernetes', [podField('nodeSelector: { pool: b }')], [], /no node/],
])('%s: %j is not checked', (example, change, shared, wanted) => {
  expect(reportOf(versionsOf(example, change, shared))).toMatch(wanted);
});

test.each([
  [
    'basic',
    [
      ['512mb', '2gb'],
      directive('loglevel warning\ndatabases 32\nmaxclients 20000\nnotify-keyspace-events Ex'),
      ['>s3cret', '>s3cret >other'],
    ],
    [USER],
  ],
  [
    'ci',
    [
      key(
        'labels: { team: a }\n  logging: { options: { max-size: 1m } }\n  ulimits: { nofile: 65535 }\n  environment: { TZ: UTC }',
      ),
      ['1g', '2g'],
      ['redis:7.0', 'redis:7.0.15'],
      ['5s', '9s'],
      ['shop:1', 'shop:2'],
      ['redis-1: {}', 'redis-1: { driver: local }'],
      service('metrics: { image: oliver006/redis_exporter }'),
      directive('loglevel warning'),
    ],
    [
      key('mem_limit: 1g\n  healthcheck: { test: redis-cli ping, interval: 5s }'),
      service('web: { image: "shop:1" }'),
    ],
  ],
  [
    'basic',
    [
      directive(
        'hash-max-listpack-value 1kb\nlist-compress-depth 1\nstream-node-max-entries 0\nsupervised auto',
      ),
    ],
    [],
  ],
  ['ci', [directive('hash-max-listpack-entries 16'), ['[a=b]', '{ a: b }']], [networkKey('labels: [a=b]')]],
  [
    'ci',
    [
      ['redis:6.2', 'redis:7.0'],
      ['~* +@all', '~* &* +@all'],
    ],
    [USER, directive('user reader on >a ~* +get'), ['redis:7.0', 'redis:6.2']],
  ],
  [
    'kubernetes',
    [
      ['replicas: 3', 'replicas: 5\n  revisionHistoryLimit: 10'],
      ['maxUnavailable: 1', 'minAvailable: 3'],
    ],
    [],
  ],
  ['basic', [directive('lazyfree-lazy-expire yes\ntcp-keepalive 60\nmaxmemory-eviction-tenacity 20')], []],
  [
    'kubernetes',
    [['fsGroup: 7', 'fsGroup: 8, supplementalGroups: [9]']],
    [podField('securityContext: { fsGroup: 7 }')],
  ],
  [
    'ci',
    [directive('io-threads 4\nmaxmemory-samples 10\nacllog-max-len 1024\nmaxmemory 1gb')],
    [['redis:7.0', 'redis:8.8'], directive('maxmemory 1gb')],
  ],
  ['ci', [key('pull_policy: always\n  oom_kill_disable: false\n  shm_size: 128m')], []],
  [
    'kubernetes',
    [
      podField(
        'automountServiceAccountToken: false\n      securityContext: { fsGroup: 7, fsGroupChangePolicy: OnRootMismatch }',
      ),
      [
        /^( +)image: .*/gm,
        '$&\n$1terminationMessagePath: /dev/termination-log\n$1securityContext: { allowPrivilegeEscalation: false }',
      ],
      ['port: 6379', 'port: 6379, appProtocol: tcp'],
      ['clusterIP: None', 'clusterIP: None\n  ipFamilyPolicy: SingleStack'],
    ],
    [],
  ],
  ['kubernetes', [['minAvailable: 3', 'minAvailable: 2']], [['maxUnavailable: 1', 'minAvailable: 3']]],
  ['recommended', [['set -eu', 'set -eu\necho starting']], [[/\$\{REDIS_PASSWORD.*/g, 's3cret']]],
  [
    'kubernetes',
    [
      ['1Gi', '1024Mi'],
      ['8.2.1', '8.2.2'],
      ['periodSeconds: 5', 'periodSeconds: 4'],
      [
        ' labels: { app: redis }',
        ' labels: { team: a, app: redis }\n      annotations: { prometheus.io/scrape: "true" }',
      ],
      [
        '      containers:',
        '      containers:\n        - { name: metrics, image: oliver006/redis_exporter, securityContext: { runAsUser: 7 } }',
      ],
    ],
    [],
  ],
])('%s: everyday changes are known', (example, change, shared) => {
  expect(reportOf(versionsOf(example, change, shared))).toBe('');
});

test('names the line of a Dockerfile, and of the script of a job', () => {
  const versions = [
    ['', 'ls /d'],
    ['STOPSIGNAL SIGKILL', 'rm -r /d/*'],
  ].map(([instruction, command]) => {
    const folder = copyOf('ci', [
      ['image: redis:7.0', 'build: .'],
      service('job: { image: alpine, command: sh /job.sh, volumes: ["redis-1:/d", "./job.sh:/job.sh"] }'),
    ]);
    writeFileSync(join(folder, 'Dockerfile'), `FROM redis:7.0\n${instruction}\n`);
    writeFileSync(join(folder, 'job.sh'), `set -e\n${command}\n`);
    return prepare(folder);
  });
  expect(reportOf(versions)).toMatch(/job\.sh.*@ rm -r.*\n.*@ STOPSIGNAL SIGKILL$/);
});

const withApplication = (login) => [
  'services:',
  `services:\n  web: { image: shop:1, networks: [redis], environment: { REDIS_SENTINELS: 'sentinel-1:26379,sentinel-2:26379,sentinel-3:26379', ${login} } }`,
];

const rolloutCausesOf = ([old, next]) =>
  checkRollout(old, next, { seed: 1 }, null).differences.map(
    ({ status, advice }) => `${status}: ${advice?.cause}`,
  );
const REFUSED_LOGIN = [
  expect.stringMatching(/^newly-fails: The application's new login as shop is refused by/),
];

test('a new user that the saved configs lack fails the rollout only if a login depends on it', () => {
  expect(rolloutTextOf(versionsOf('ci', [USER]))).toBe('');
  const web = withApplication('REDIS_USERNAME: shop, REDIS_PASSWORD: s3cret');
  expect(rolloutCausesOf(versionsOf('ci', [USER, web]))).toEqual(REFUSED_LOGIN);
});

test.each([
  ['s3cret', []],
  ['other', REFUSED_LOGIN],
])('with a further password that the saved configs lack, the application sends %s', (password, causes) => {
  const before = [USER, withApplication('REDIS_USERNAME: shop, REDIS_PASSWORD: "s3cret"')];
  const edits = [
    ['>s3cret', '>s3cret >other'],
    ['"s3cret"', `'${password}'`],
  ];
  expect(rolloutCausesOf(versionsOf('ci', edits, before))).toEqual(causes);
});

test.each([
  ['~cart:* +get', '~* +get +set'],
  ['%R~* +get', '~* +@all'],
  ['~cart:* +get', '~cart:* +get (~log:* +set) &*'],
])('a user that goes from %s to %s loses nothing', (before, after) => {
  expect(reportOf(versionsOf('basic', [[before, after]], [USER, ['~* +@all', before]]))).toBe('');
});

const chartOf = (text) =>
  prepare(
    writeFiles({
      'values.yaml': `architecture: replication\nsentinel:\n  enabled: true\n  masterSet: a\n${text}`,
    }),
  );
const defaultChart = lazy(() => chartOf(''));

test.each([
  ['replica: { persistence: { size: 16Gi } }', /refuses.*16Gi/],
  ['replica: { pdb: { create: false } }', /disruption budget/],
  ['replica: { priorityClassName: high }', /not start/],
  ['serviceAccount: { create: false, name: own }', /not start/],
  ['serviceAccount: { name: own }', /^$/],
  ['replica: { podAnnotations: { sidecar.istio.io/inject: "true" } }', /controller/],
  ['global: { storageClass: fast }', /refuses/],
  ['replica: { persistence: { subPath: a } }', /former folder/],
  ['auth: { existingSecret: other }', /Secret/],
  [
    'metrics: { enabled: true }\nreplica: { podLabels: { a: b }, resourcesPreset: large, persistence: { size: 8Gi } }',
    /^$/,
  ],
  ['networkPolicy: { enabled: false }', /cut the pods off/],
  ['metrics: { image: { repository: oliver006/redis_exporter } }', /allowInsecureImages/],
  ['image: { registry: own.example }\nglobal: { security: { allowInsecureImages: true } }', /^$/],
  ['metrics: { enabled: true, extraArgs: { a: b } }', /container that fails/],
  ['metrics: { resourcesPreset: tiny }', /no such preset/],
  ['podSecurityPolicy: { create: true }', /unknown/],
  ['commonAnnotations: { helm.sh/hook: pre-upgrade }', /a hook/],
  ['commonAnnotations: { team: a }\nvolumePermissions: { enabled: true }\nrbac: { create: true }', /^$/],
  ['replica: { containerSecurityContext: { runAsGroup: 0 } }', /former group/],
  ['replica: { containerSecurityContext: { runAsGroup: 1001, readOnlyRootFilesystem: false } }', /^$/],
  ['replica: { extraVolumes: [{ name: a, secret: { secretName: b } }] }', /contents/],
  ['secretChecksumAnnotations: false\nauth: { password: other }', /former value/],
  ['secretChecksumAnnotations: false', /^$/],
  ['', /new volume/, 'volumePermissions: { enabled: true }'],
  ['', /variables of a Service/, '  enableServiceLinks: false'],
  [
    '  service: { createMaster: true }',
    /^rbac.create/,
    '  service: { createMaster: true }\nrbac: { create: true }',
  ],
  ['  service: { type: LoadBalancer, annotations: { a: b } }', /route/, '  service: { type: LoadBalancer }'],
  [
    '  persistentVolumeClaimRetentionPolicy: { enabled: true, whenDeleted: Delete }',
    /deletes its data/,
    '  persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete }',
  ],
])('Helm values: %s', (values, wanted, former = '') => {
  expect(reportOf([former ? chartOf(former) : defaultChart(), chartOf(values)])).toMatch(wanted);
});

test('a Helm release with another name is not checked', () => {
  const [old, next] = ['a', 'b'].map((name) =>
    join(
      writeFiles({
        'release.yaml': `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: store }
spec:
  releaseName: ${name}
  chart: { spec: { chart: redis, sourceRef: { kind: HelmRepository, name: bitnami } } }
  values: { sentinel: { enabled: true } }
`,
      }),
      'release.yaml',
    ),
  );
  expect(reportOf([prepare(old), prepare(next)], { files: [[next, old]] })).toMatch(
    /second cluster.*releaseName: b/,
  );
});

describe('data', () => {
  const ANONYMOUS = [/, "redis-\d:\/data"/g, ''];
  test.each([
    ['basic', [['/srv/a', '/srv/b']], [directive('dir /srv/a')]],
    ['ci', [['/data/redis.conf"', '/data/redis.conf --appenddirname other"']], []],
    ['ci', [['redis:8.4', 'redis:8.6']], [ANONYMOUS, ['redis:7.0', 'redis:8.4']]],
    ['kubernetes', [['mountPath: /data', 'mountPath: /data, subPath: a']], []],
  ])('%s: stays behind after %j', (example, change, shared) => {
    const { replacements } = rolloutPlanOf(...versionsOf(example, change, shared));
    expect(replacements['redis-1'] ?? replacements['redis-1/redis']).toMatchObject({ losesData: true });
  });

  test.each([
    ['ci', [['services:', 'name: other\nservices:']]],
    ['ci', [[/redis-(\d)/g, 'store-$1']]],
    ['kubernetes', [['name: data', 'name: files']]],
    ['kubernetes', [['metadata: { name: redis }', 'metadata: { name: redis, namespace: other }']]],
  ])('%s: its loss is named without a run after %j', (example, change) => {
    expect(rolloutTextOf(versionsOf(example, change))).toMatch(/^Rollout not checked.*No server keeps/);
  });

  test('follows a volume to a renamed service, or to another mount path', () => {
    expect(keepsNoData(...versionsOf('ci', [[/redis-(\d)(?=:\n|,|\])/g, 'store-$1']]))).toBe(false);
    expect(keepsNoData(...versionsOf('kubernetes', [['/data', '/store']]))).toBe(false);
  });

  test.each([
    ['8.4', false],
    ['8.6', true],
  ])('deploy without a mount on Redis %s loses it: %s', async (version, isLost) => {
    const folder = copyOf('ci', [ANONYMOUS, ['redis:7.0', `redis:${version}`]]);
    expect(/data set is lost/.test((await runCli(['run', folder, '--fault', 'deploy all'])).out)).toBe(
      isLost,
    );
  });

  test('only older images declare a volume', () => {
    const names = [
      'redis:7',
      'redis:8.4.1',
      'valkey/valkey:8.0.2',
      'redis:8.6',
      'redis:8',
      'redis/redis-stack-server:7.2.0-v10',
      'redis',
      'valkey/valkey:7.2',
      'valkey/valkey:9.0.0',
    ];
    expect(names.filter((name) => imageFromName(name).volumes)).toEqual(names.slice(0, 3));
  });
});

test('Compose re-creates a service with the one whose network it shares', () => {
  const sidecar = ['networks: { default: { ipv4_address: 172.29.0.21 } }', 'network_mode: service:redis-1'];
  const { replacements } = rolloutPlanOf(...versionsOf('ci', [key('labels: { a: b }')], [sidecar]));
  expect(Object.keys(replacements)).toEqual(['redis-1', 'redis-2', 'redis-3', 'sentinel-1']);
});

test('Compose restarts a service that links to a re-created one', () => {
  const { replacements } = rolloutPlanOf(
    ...versionsOf('ci', [key('labels: { a: b }')], [['depends_on:', 'links:']]),
  );
  expect(replacements['sentinel-1']).toEqual({ keepsContainer: true });
});

test('Compose re-creates nothing for more containers, or for another notation', () => {
  const scaled = service(
    'extra: { image: "redis:7.0", command: redis-server --replicaof 172.29.0.11 6379, environment: [B=b, A=1], deploy: { replicas: 2 } }',
  );
  const change = [
    ['replicas: 2', 'replicas: 3'],
    ['[B=b, A=1]', '{ A: 1, B: b }'],
  ];
  expect(rolloutPlanOf(...versionsOf('ci', change, [scaled])).replacements).toEqual({
    'extra-3': { isAdded: true },
  });
});

test('a master that is added or removed with its servers is not checked', () => {
  const versions = versionsOf('ci', [
    service('extra: { image: "redis:7.0", networks: { default: { ipv4_address: 172.29.0.31 } } }'),
    ['6379 2', '6379 2\nsentinel monitor extra 172.29.0.31 6379 2'],
  ]);
  for (const pair of [versions, versions.toReversed()])
    expect(rolloutTextOf(pair)).toMatch(/^Rollout not checked: a monitored master/);
});

test('images are paired within one service', () => {
  const folders = [
    'mail:\n    image: mail:1\n  web:\n    image: shop:1',
    'web:\n    image: shop:2\n  queue:\n    image: queue:1',
  ].map((text) => copyOf('ci', [service(text)]));
  const files = folders.map((folder) => join(folder, 'docker-compose.yml')).reverse();
  const changes = changedLinesOf(...folders.map((folder) => prepare(folder).scenario.deployment), [files]);
  expect(changes.map(({ text }) => text)).toEqual(['image: shop:1 → shop:2', 'new or edited lines']);
});

describe('the baseline in git', () => {
  const git = (cwd, ...args) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], {
      cwd,
      stdio: 'pipe',
    });
  function commit(folder) {
    git(folder, 'init', '-qb', 'main');
    git(folder, 'add', '.');
    git(folder, 'commit', '-qm', 'a');
  }
  function repositoryOf(example, isSubmodule = false) {
    const top = temporaryFolder();
    cpSync(join('examples', example), join(top, 'deploy'), { recursive: true });
    if (isSubmodule) commit(join(top, 'deploy'));
    commit(top);
    return top;
  }
  function compare(...path) {
    const request = { target: join(...path) };
    const target = loadTarget(request);
    return withBaseline(request, 'main', target, async (baseline) => {
      if ('reason' in baseline) return baseline;
      const { old, base, isSame } = changeOf(target, baseline);
      return { isSame, losesData: keepsNoData(old, base) };
    });
  }

  test('follows a renamed file, and a moved project, which gets new volumes', async () => {
    const top = repositoryOf('ci');
    git(top, 'mv', 'deploy/docker-compose.yml', 'deploy/compose.yaml');
    expect(await compare(top, 'deploy/compose.yaml')).toEqual({ isSame: true, losesData: false });
    git(top, 'mv', 'deploy', 'infra');
    for (const target of ['infra', '.'])
      expect(await compare(top, target)).toEqual({ isSame: false, losesData: true });
  });

  test('has the files that a sparse checkout leaves out', () => {
    const top = repositoryOf('basic');
    git(top, 'sparse-checkout', 'init', '--cone', '--sparse-index');
    const { root, remove } = checkOutMergeBase(top, 'main');
    expect(readFileSync(join(root, 'deploy/redis-1.conf'), 'utf8')).toContain('appendonly');
    remove();
  });

  test('gives the reason why git fails', () => {
    const top = repositoryOf('basic');
    const id = String(git(top, 'rev-parse', 'main:deploy/redis-1.conf')).trim();
    rmSync(join(top, '.git/objects', id.slice(0, 2), id.slice(2)));
    expect(() => checkOutMergeBase(top, 'main')).toThrow(id);
  });

  test('the action refuses a checkout that lacks the pull request', () => {
    const top = repositoryOf('basic');
    const [base, head] = ['topic', 'moved'].map((branch) => {
      const sha = String(git(top, 'rev-parse', 'HEAD')).trim();
      git(top, 'checkout', '-qb', branch, 'main');
      git(top, 'commit', '--allow-empty', '-qm', branch);
      return { sha };
    });
    const event = join(
      writeFiles({ 'event.json': JSON.stringify({ pull_request: { base, head } }) }),
      'event.json',
    );
    const statusOn = (branch) => {
      git(top, 'checkout', '-q', branch);
      return spawnSync('bash', [resolve('scripts/action/baselineCommit.sh')], {
        cwd: top,
        env: { ...process.env, GITHUB_EVENT_PATH: event },
      }).status;
    };
    expect(['main', 'moved', 'topic'].map(statusOn)).toEqual([3, 3, 0]);
  });

  test('has the commit of a submodule that the superproject pinned', async () => {
    const top = repositoryOf('basic', true);
    expect(await compare(top, 'deploy')).toMatchObject({ isSame: true });
    const file = join(top, 'deploy/redis-1.conf');
    writeFileSync(file, `${readFileSync(file)}hz 12\n`);
    commit(join(top, 'deploy'));
    expect(await compare(top, 'deploy')).toMatchObject({ isSame: false });
  });

  test('a further deployment is a first one, but a lost one stops the job until it is accepted', async () => {
    const top = repositoryOf('basic');
    cpSync(join(top, 'deploy'), join(top, 'second'), { recursive: true });
    expect(await compare(top, 'second')).toMatchObject({ isFirstDeployment: true });
    renameSync(join(top, 'deploy'), join(top, 'infra'));
    const gate = (...args) =>
      runCli([
        'test',
        join(top, 'infra'),
        '--baseline',
        'main',
        '--runs',
        '1',
        '--fail-on',
        'warning',
        '--out',
        temporaryFolder(),
        ...args,
      ]);
    const { status, out } = await gate();
    expect([status, out]).toEqual([1, expect.stringMatching(/^WARN.*\s+The change was not compared/)]);
    expect((await gate('--accept', /--accept\s+(\w+)/.exec(out)[1])).status).toBe(0);
  });
});
