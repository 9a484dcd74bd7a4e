import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepare } from '../../../src/load/prepare.ts';
import { EVIDENCE, gatherEvidence } from '../../../src/verdict/evidence.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { soundProject } from '../../support/soundProject.ts';

const ALL = 'sentinel-0:26379,sentinel-1:26379,sentinel-2:26379';
const withApplication = (environment, options = {}) =>
  soundProject({
    ...options,
    edit({ services }) {
      services.web = {
        image: 'shop:1',
        environment,
        networks: Object.keys(services['redis-0'].networks ?? { default: 1 }),
      };
    },
  });
const failuresOf = (path) =>
  gatherEvidence('test', { prepared: prepare(path) }, [EVIDENCE.applications]).map(({ text }) => text);

test.each([
  [{ REDIS_SENTINELS: ALL, REDIS_MASTER_NAME: 'other' }, /at all: it asks for the master other/],
  [{ REDIS_SENTINELS: ALL.replaceAll('26379', '26380') }, /at all: none of its addresses/],
  [{ REDIS_SENTINELS: 'gone-0:26379,gone-1:26379' }, /at all: none of its addresses/],
  [{ REDIS_SENTINELS: 'sentinel-0:26379' }, /while the host of redis-0 is down: it can ask only sentinel-0/],
  [{ REDIS_URL: 'redis://redis-0:6379' }, /after a crash of redis-0: it connects to redis-0:6379/],
  [{ REDIS_SENTINELS: ALL, REDIS_PASSWORD: 'outdated' }, /at all: the servers refuse its password/],
])('an application with %j cannot write', (environment, text) => {
  expect(failuresOf(withApplication(environment))).toEqual([expect.stringMatching(text)]);
});

test.each([
  { REDIS_SENTINELS: ALL },
  { REDIS_SENTINELS: 'sentinel-0:26379,sentinel-1:26379' },
  { REDIS_SENTINELS: ALL, CACHE_REDIS_PASSWORD: 'of-another-redis' },
  { REDIS_SENTINELS: 'sentinels.example.com:26379', REDIS_MASTER_NAME: 'other' },
])('nothing is claimed about %j', (environment) => {
  expect(failuresOf(withApplication(environment))).toEqual([]);
});

test('a workload that asks a Service of the Sentinels for another master leads the report, with its line', async () => {
  const folder = writeFiles({
    'redis.yaml': readFileSync('examples/kubernetes/redis.yaml', 'utf8'),
    'web.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: shop:1
          env:
            - { name: REDIS_SENTINEL_HOST, value: redis }
            - { name: REDIS_SENTINEL_MASTER, value: other }
`,
  });
  const { out } = await runCli(['test', '.', '--runs', '1', '--workers', '1'], { cwd: folder });
  expect(out).toMatch(/^WARN {2}web cannot write at all: it asks for the master other.*\s.*web\.yaml:14/);
});

const UNSET = '$NOT_SET_ANYWHERE';
const SHOP = 'user shop on >first-secret >second-secret ~* +@all -@admin';
const AS_SHOP = { REDIS_SENTINELS: ALL, REDIS_USERNAME: 'shop', REDIS_PASSWORD: 'second-secret' };
const urlWith = (login) => ({ REDIS_URL: `redis+sentinel://${login}@${ALL}/main/0` });
const adviceOn = (path) =>
  gatherEvidence('test', { prepared: prepare(path) }, [EVIDENCE.applications]).map(
    ({ text, fix }) => `${text} ${fix}`,
  );

test.each([
  [
    { ...AS_SHOP, REDIS_PASSWORD: 'old' },
    { servers: [SHOP] },
    /at all: the servers refuse its login as shop\. Give web the password of the user shop of the servers\.$/,
  ],
  [urlWith('shop:old'), { servers: [SHOP] }, /at all: the servers refuse its login as shop/],
  [
    { REDIS: `${ALL},serviceName=main,user=shop,password=old` },
    { servers: [SHOP] },
    /refuse its login as shop/,
  ],
  [
    { REDIS_SENTINELS: ALL, REDIS_MASTER_NAME: 'main', REDIS_URL: 'redis://shop:old@main/0' },
    { servers: [SHOP] },
    /refuse its login as shop/,
  ],
  [AS_SHOP, { servers: [SHOP.replace(' on ', ' off ')] }, /at all.*to the user shop on every server: on$/],
  [AS_SHOP, {}, /at all.*Create the user shop on every server/],
  [{ REDIS_SENTINELS: ALL, REDIS_USERNAME: 'shop' }, {}, /at all.*Create the user shop/],
  [{ ...AS_SHOP, REDIS_USERNAME: 'shpo' }, { servers: [SHOP] }, /Give web the user shop of the servers\.$/],
])('the login in %j is refused with %j', (environment, options, text) => {
  expect(adviceOn(withApplication(environment, options))).toEqual([expect.stringMatching(text)]);
});

test('a user that a replica lacks fails once that replica is the master', () => {
  const folder = withApplication(AS_SHOP, { servers: [SHOP] });
  const file = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((each) => join(folder, each))
    .find((each) => /redis-2.*\.conf$/.test(each))!;
  writeFileSync(file, readFileSync(file, 'utf8').replace(SHOP, ''));
  expect(adviceOn(folder)).toEqual([
    'web cannot write once redis-2 is the master: redis-2 refuses its login as shop. Copy the user shop from redis-0 to redis-2.',
  ]);
  expect(prepare(folder).scenario.clients[0]!.user).toBeNull();
});

test.each([
  [AS_SHOP, SHOP],
  [urlWith('shop:p%40ss'), 'user shop on >p@ss ~* +@all'],
  [AS_SHOP, 'user shop on >second-secret %R~* +@read'],
  [AS_SHOP, 'user shop on nopass ~* +@all'],
  [{ ...AS_SHOP, REDIS_PASSWORD: UNSET }, SHOP],
  [{ ...AS_SHOP, REDIS_PASSWORD: `start-${UNSET}` }, SHOP],
  [{ ...AS_SHOP, REDIS_USERNAME: UNSET }, SHOP],
  [urlWith(`shop:${UNSET}`), SHOP],
])('nothing is claimed about %j with %s', (environment, user) => {
  expect(failuresOf(withApplication(environment, { servers: [user] }))).toEqual([]);
});

test.each([
  [SHOP, { user: 'shop', password: 'second-secret' }],
  ['user shop on >second-secret %R~* +@read', { user: null }],
])('with %s, the measuring client logs in as %j', (user, login) => {
  expect(prepare(withApplication(AS_SHOP, { servers: [user] })).scenario.clients[0]).toMatchObject(login);
});

test.each([
  ['+sentinel|get-master-addr-by-name +sentinel|sentinels', 'ask', []],
  [
    '+sentinel|get-master-addr-by-name',
    'ask',
    [/lacks \+sentinel\|sentinels, which ioredis needs.*every Sentinel: \+sentinel\|sentinels$/],
  ],
  ['+@all', 'old', [/at all: the Sentinels refuse its login as lookup/]],
])('ioredis as a user of the Sentinels with %s and the password %s', (rules, password, texts) => {
  const environment = {
    REDIS_SENTINELS: ALL,
    REDIS_SENTINEL_USERNAME: 'lookup',
    REDIS_SENTINEL_PASSWORD: password,
  };
  const folder = soundProject({
    edit({ services }) {
      services.web = {
        build: '.',
        environment,
        networks: Object.keys(services['redis-0'].networks ?? { default: 1 }),
      };
    },
  });
  writeFileSync(join(folder, 'Dockerfile'), 'FROM node:22\n');
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ dependencies: { ioredis: '^5.4.1' } }));
  for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    if (/sentinel.*\.conf$/.test(file))
      appendFileSync(join(folder, file), `\nuser lookup on >ask ${rules}\n`);
  expect(adviceOn(folder)).toEqual(texts.map((text) => expect.stringMatching(text)));
});

test.each([
  ['shop', 'value: old', 1],
  ['shop', 'value: first', 0],
  ['shop', 'valueFrom: { secretKeyRef: { name: absent, key: password } }', 0],
  ['gone', 'valueFrom: { secretKeyRef: { name: absent, key: password } }', 1],
])('a workload that logs in as %s with "%s" has %i failures', (user, password, count) => {
  const redis = readFileSync('examples/kubernetes/redis.yaml', 'utf8');
  const env = `[{ name: REDIS_SENTINEL_HOST, value: redis }, { name: REDIS_USERNAME, value: ${user} }, { name: REDIS_PASSWORD, ${password} }]`;
  const folder = writeFiles({
    'redis.yaml': redis.replace(/^( +)appendonly yes$/m, '$&\n$1user shop on >first ~* +@all'),
    'web.yaml': `{ apiVersion: apps/v1, kind: Deployment, metadata: { name: web }, spec: { selector: { matchLabels: { app: web } }, template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: "shop:1", env: ${env} }] } } } }`,
  });
  expect(failuresOf(folder)).toHaveLength(count);
});
