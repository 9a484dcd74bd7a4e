/** Input that is meant for sentinelsim is understood or reported, and ordinary layouts load. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { withoutSecrets } from '../../src/domain/secrets/withoutSecrets.ts';
import { notCheckedOf } from '../../src/domain/verdict/notChecked.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { stringifyWithMaps } from '../../src/util/text/jsonWithMaps.ts';
import { runCli } from '../support/cli.ts';
import { diagnosticsOf, writeFiles } from '../support/inputFiles.ts';
import { soundProject } from '../support/soundProject.ts';

const deploymentOf = (path, options = {}) => prepare(path, options).scenario.deployment;
const unchecked = (path) => notCheckedOf(deploymentOf(path)).map(({ allow }) => allow);
const UNREAD = ['not-checked/x-sentinelsim'];
const LIMIT = { require: ['downtime within 3s'] };
const withKeys = (keys) => soundProject({ edit: (compose) => Object.assign(compose, keys) });

describe('x-sentinelsim', () => {
  test.each([
    { 'x-sentinelsim': [LIMIT] },
    { 'x-sentinelsim': 'require:[downtime within 3s]' },
    { 'x-sentinelsim': null },
    { 'x-sentinelsim': { run: ['redis-1: off'] } },
    { 'x-sentinel-sim': LIMIT },
    { 'x-SentinelSim': LIMIT },
    { 'x-sentinalsim': LIMIT },
    { 'x-sentinel': LIMIT },
    { 'x-sentinelsim.require': LIMIT.require },
    { 'x-tools': { sentinelsim: LIMIT } },
  ])('%j is not checked', (keys) => {
    expect(unchecked(withKeys(keys))).toEqual(UNREAD);
  });

  test.each([
    { 'x-sentinelsim': LIMIT },
    { 'x-sentinelsim-base': LIMIT, 'x-sentinelsim': LIMIT },
    { 'x-sentinels': { image: 'redis' }, 'x-sentinel-img': 'redis' },
  ])('%j is not reported', (keys) => {
    expect(unchecked(withKeys(keys))).toEqual([]);
  });

  test('in a service, in an included file and in a comment, it is not checked', () => {
    expect(unchecked(soundProject({ service: { 'x-sentinelsim': LIMIT } }))).toEqual(UNREAD);
    expect(unchecked(soundProject({ replica: ['# sentinelsim: require downtime within 3s'] }))).toEqual(
      UNREAD,
    );
    const folder = withKeys({ include: ['more.yaml'] });
    writeFileSync(
      join(folder, 'more.yaml'),
      JSON.stringify({ services: { web: { image: 'nginx' } }, 'x-sentinelsim': LIMIT }),
    );
    expect(unchecked(folder)).toEqual(UNREAD);
  });

  test('in manifests, and with a key that Helm values lack, it is not checked', () => {
    const manifests = readFileSync('examples/kubernetes/redis.yaml', 'utf8');
    const annotated = manifests.replace(
      'kind: StatefulSet\nmetadata: { name: redis',
      '$&, annotations: { x-sentinelsim/require: downtime within 3s }',
    );
    expect(unchecked(writeFiles({ 'redis.yaml': annotated }))).toEqual(UNREAD);
    const values = 'sentinel: { enabled: true }\nx-sentinelsim: { requires: [downtime within 3s] }\n';
    expect(unchecked(join(writeFiles({ 'values.yaml': values }), 'values.yaml'))).toEqual(UNREAD);
  });
});

describe('an unknown version', () => {
  const withImages = (image, other, options = {}) =>
    soundProject({
      ...options,
      edit({ services }) {
        for (const [name, service] of Object.entries(services))
          service.image = name === 'redis-1' ? other : image;
      },
    });

  test.each([
    ['redis:8.10', 'redis:8', ['not-checked/rdb-format']],
    ['redis:8.10', 'redis', ['not-checked/rdb-format']],
    ['redis:8', 'redis:8', []],
    ['redis:7.4', 'redis:7', []],
  ])('%s beside %s', (image, other, expected) => {
    expect(unchecked(withImages(image, other))).toEqual(expected);
  });

  test('a misspelt directive is not checked, and its password is not saved', async () => {
    const script =
      'printf "replicaof redis-0 6379\\nmasterauht Hunter2Hunter2\\n" > /tmp/r.conf; exec redis-server /tmp/r.conf';
    const folder = withImages('redis:8', 'redis:8', { service: { command: ['sh', '-c', script] } });
    expect(unchecked(folder)).toEqual(['not-checked/masterauht']);
    const { out, err } = await runCli(['check', '.', '--verbose'], { cwd: folder });
    const stored = stringifyWithMaps(withoutSecrets(prepare(folder)));
    expect(out + err + stored).not.toContain('Hunter2');
  });
});

describe('one Compose project for each host', () => {
  const host = (
    number,
    { port = 6379, sentinel = `sentinel announce-ip 10.1.0.${number}`, top = '' } = {},
  ) => ({
    [`h${number}/compose.yaml`]: `${top}
services:
  redis:
    image: redis:7.2
    command: redis-server --appendonly yes --replica-announce-ip 10.1.0.${number} --replica-announce-port ${port} ${number === 1 ? '' : `--replicaof 10.1.0.1 ${port}`}
    ports: ['${port}:6379']
  sentinel:
    image: redis:7.2
    command: redis-sentinel /conf/sentinel.conf
    ports: ['26379:26379']
    volumes: ['./conf:/conf']`,
    [`h${number}/conf/sentinel.conf`]: `${sentinel}\nsentinel monitor main 10.1.0.1 ${port} 2\nsentinel down-after-milliseconds main 3000\n`,
  });

  test.each([6379, 7000])('with the published port %i, it is one cluster that fails over', (port) => {
    const folder = writeFiles(Object.assign({}, ...[1, 2, 3].map((number) => host(number, { port }))));
    for (const path of [folder, join(folder, 'h2/compose.yaml')]) {
      expect(unchecked(path)).toEqual([]);
      expect(deploymentOf(path).sentinels).toHaveLength(3);
      expect(simulate(prepare(path), 1).document.failovers).toHaveLength(1);
    }
  });

  test('a Sentinel that does not announce its host is not checked, and the thresholds of every host count', () => {
    const top = `x-sentinelsim: ${JSON.stringify(LIMIT)}`;
    const folder = writeFiles({ ...host(1), ...host(2, { sentinel: '' }), ...host(3, { top }) });
    expect(unchecked(folder)).toEqual(['not-checked/nat']);
    expect(deploymentOf(folder).require).toMatchObject([{ text: 'downtime within 3s' }]);
  });
});

test('an external secret is assumed, and an external config is a limit of the simulation', () => {
  const command = [
    'sh',
    '-c',
    'exec redis-server --replicaof redis-0 6379 --masterauth "$$(cat /run/secrets/pass)"',
  ];
  const stack = (section) =>
    soundProject({
      service: { command, [section]: ['pass'] },
      edit: (compose) => Object.assign(compose, { [section]: { pass: { external: true } } }),
    });
  expect(deploymentOf(stack('secrets')).notes).toContainEqual(
    expect.objectContaining({ message: expect.stringContaining('the swarm supplies the secret pass') }),
  );
  expect(diagnosticsOf(() => prepare(stack('configs')))[0].message).toContain(
    'could not simulate the external config',
  );
});

test('a page names no folder of its author', async () => {
  const folder = soundProject();
  await runCli(['lab', folder, '--export', join(folder, 'page.html')]);
  expect(readFileSync(join(folder, 'page.html'), 'utf8').includes(folder)).toBe(false);
});
