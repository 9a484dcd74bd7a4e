/** No guess of ours calls a deployment broken, and none lets a broken one pass. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { defineCluster, prepare, simulate } from '../../src/index.ts';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { propertiesOf } from '../../src/properties.ts';
import { unlessInputError } from '../../src/util/parsing/diagnostic.ts';
import { project } from '../input/ansible/project.ts';
import { CHART, PODS } from '../input/helm/chart.ts';
import { FORMS } from '../mutations/forms.ts';
import { remove, soundLayout, targetsOf } from '../mutations/layout.ts';
import { DEFECTS } from '../mutations/mutations.ts';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';

const cli = (...args) => runCli(args, { cwd: writeFiles({}) });
const verdictOf = async (...args) => JSON.parse((await cli(...args, '--json')).out).verdict;
const flat = (text) => text.replace(/\s+/g, ' ');

/** Before Redis 7, a bind line turns protected mode off. */
function boundServers({ redis = '', master = '10.0.0.1', quorum = 2 } = {}) {
  const files = [1, 2, 3].flatMap((number) => [
    [
      `h${number}/redis.conf`,
      `bind 10.0.0.${number}\nappendonly yes\n${number === 1 ? '' : `replicaof ${master} 6379\n`}${redis}`,
    ],
    [
      `h${number}/sentinel.conf`,
      `sentinel monitor m ${master} 6379 ${quorum}\nsentinel down-after-milliseconds m 2000\n`,
    ],
  ]);
  return writeFiles(Object.fromEntries(files));
}

function localGroup(name, host, port) {
  const files = [0, 1, 2].flatMap((index) => [
    [
      `${name}-${index}.conf`,
      `port ${port + index}\nappendonly yes\n${index === 0 ? '' : `replicaof ${host} ${port}\n`}`,
    ],
    [
      `${name}-sentinel-${index}.conf`,
      `port ${20_000 + port + index}\nsentinel resolve-hostnames yes\nsentinel monitor ${name} ${host} ${port} 2\nsentinel down-after-milliseconds ${name} 2000\n`,
    ],
  ]);
  return Object.fromEntries(files);
}

describe('files that work only with another choice', () => {
  const INPUTS = {
    'a version that accepts writes': () => boundServers(),
    'a version that starts': () => boundServers({ redis: 'protected-mode no\n', master: 'h1' }),
    'a version that loads a user': () =>
      boundServers({ redis: 'protected-mode no\nuser app on nopass +config|foo\n' }),
    'one host': () => writeFiles(localGroup('cart', 'devbox', 7001)),
  };

  test.each(Object.keys(INPUTS))('are INCONCLUSIVE, and each printed option decides: %s', async (name) => {
    const path = INPUTS[name]();
    const { status, out } = await cli('run', path, '--set', 'allow=not-checked', '--fail-on', 'error');
    expect([status, out.split(' ')[0]]).toEqual([1, 'INCONCLUSIVE']);
    expect(flat(out)).not.toContain('broken');
    const [, working, guessed] = /With (--\S+ \S+), writes succeed.* or (--\S+ \S+) if/.exec(flat(out));
    expect(await verdictOf('run', path, ...working.split(' '))).toMatch(/PASS|WARN/);
    expect(await verdictOf('check', path, ...guessed.split(' '))).toBe('FAIL');
  });

  test.each([
    ['check', '--fail-on', 'error'],
    ['test', '--workers', '1', '--runs', '3'],
    ['run', '--fault', 'crash @master'],
    ['survive', '--runs', '1'],
    ['explore', '--fault', 'crash @master', '--vary', 'protected-mode=no', '--runs', '2', '--workers', '1'],
  ])('are INCONCLUSIVE in %s', { tags: 'long' }, async (command, ...flags) => {
    const { status, out } = await cli(command, boundServers(), ...flags);
    expect([status, out.split(' ')[0]]).toEqual([1, 'INCONCLUSIVE']);
    expect(flat(out)).toContain('--change server=redis:6.2');
  });

  test('fail a test of the library, although the other choice would pass', () => {
    const path = INPUTS['a version that starts']();
    expect(simulate(prepare(path), 1).verdict).toBe('INCONCLUSIVE');
    expect(() => propertiesOf(path)).toThrow(/^INCONCLUSIVE.*server=redis:6\.0/);
    expect(() => defineCluster({ from: path }).start({ seed: 1 })).toThrow(
      /^INCONCLUSIVE.*server=redis:6\.0/,
    );
  });

  test('stay so in a saved run, until the version is stated', async () => {
    const { deployment } = prepare(INPUTS['a version that starts']()).scenario;
    expect(deployment.source.reading.change).toEqual([]);
    const scenario = `deployment: ${deployment.source.path}\nduration: 5s\n`;
    const path = join(writeFiles({ 'run.yaml': scenario }), 'run.yaml');
    const { status, out } = await cli('run', path);
    expect([status, out]).toEqual([1, expect.stringContaining('Redis 6.0 (guessed)')]);
    expect((await cli('run', path, '--change', 'server=redis:6.0')).status).toBe(0);
  });

  test('are not edited until the version is stated', async () => {
    const path = boundServers();
    const fix = (...more) => cli('check', path, '--fix', '--yes', ...more);
    expect((await fix()).out).not.toContain('written');
    expect((await fix('--change', 'server=redis:6.2')).out).toContain('files written');
  });

  test('may be a chart that works under any name but its own', () => {
    const pods = PODS.replace('"$@"', '"$@" {{ if eq $name .Chart.Name }}--min-replicas-to-write 3{{ end }}');
    const files = { ...CHART, 'chart/templates/pods.yaml': pods };
    const { workingChoice } = loadDeployment(join(writeFiles(files), 'chart'));
    expect(workingChoice).toEqual({ set: [{ key: 'release', value: 'other' }] });
  });
});

describe('a FAIL stays', () => {
  test('if the files contradict the choice that would work', async () => {
    expect(await verdictOf('run', boundServers({ redis: 'appenddirname aof\n' }))).toBe('FAIL');
  });

  test.each(['apendfsync everysec', 'foobar-baz 1'])('for a line that no version has: %s', async (line) => {
    expect(await verdictOf('check', boundServers({ redis: `protected-mode no\n${line}\n` }))).toBe('FAIL');
  });

  test('for nodes that start with no version, which is still named as a guess', async () => {
    const path = boundServers({ redis: 'protected-mode no\nappenddirname aof\n', master: 'h1' });
    const { out } = await cli('test', path, '--workers', '1', '--runs', '1');
    expect(out).toMatch(/^FAIL.*Redis 7\.0\.15 \(guessed\)/s);
  });

  test('for an error under the other choice too', async () => {
    expect(await verdictOf('check', boundServers({ quorum: 5 }))).toBe('FAIL');
  });

  test('for a missed threshold, once an option of the user makes the files work', async () => {
    const flags = ['--change', 'protected-mode=no', '--require', 'downtime within 1s'];
    expect(await verdictOf('run', boundServers(), ...flags)).toBe('FAIL');
  });

  test('for all planted defects but these, which still exit with 1', async () => {
    const doubted = [];
    const inProtectedMode = ({ servers, sentinels }) =>
      remove([...servers, ...sentinels], '(requirepass|masterauth|sentinel auth-pass)');
    const defects = { ...DEFECTS, 'protected mode': { plant: inProtectedMode } };
    for (const [name, { size, plant }] of Object.entries(defects)) {
      const layout = soundLayout(size);
      plant?.(targetsOf(layout, 1));
      const path = FORMS['config folder'](layout);
      if (path === null || !unlessInputError(() => loadDeployment(path))?.workingChoice) continue;
      doubted.push(name);
      for (const command of ['check', 'run'])
        expect((await cli(command, path, '--fail-on', 'error')).status, name).toBe(1);
    }
    expect(doubted).toEqual(['protected mode']);
  });
});

describe('what the files say is not guessed', () => {
  test.each(['127.0.0.1', 'localhost', '0.0.0.0'])('each group on %s has its client on its host', (host) => {
    const path = writeFiles({ ...localGroup('cart', host, 7001), ...localGroup('queue', host, 7101) });
    const { clients } = simulate(prepare(path, { fault: 'crash cart-0' }), 1).document;
    expect(clients.map(({ acked }) => acked > 500)).toEqual([true, true]);
  });

  test.each([
    'https://download.example/releases/redis-{{ release }}.tar.gz',
    'https://git.example/redis/redis/archive/refs/tags/{{ release }}.tar.gz',
  ])('a role has the version of its archive: %s', (url) => {
    const tasks = `- get_url: { url: "${url}", dest: /usr/src/source.tar.gz }`;
    const { redis, sentinels } = loadDeployment(project({ tasks, variables: 'release: 5.0.14' }));
    expect([redis[0], sentinels[0]].map(({ server }) => server.version.join('.'))).toEqual([
      '5.0.14',
      '5.0.14',
    ]);
  });

  test.each([
    ['- get_url: { url: "https://pecl.example/get/redis-4.3.0.tgz", dest: /tmp/redis-4.3.0.tgz }', undefined],
    ['- apt: name=redis-server\n- unarchive: { src: redis-3.5.3.tar.gz, dest: /tmp }', undefined],
    ['- unarchive: { src: "redis-{{ item }}.tar.gz", dest: /tmp }\n  loop: [7.2.4, 3.5.3]', undefined],
    ['- unarchive: { src: redis-3.5.3.tar.gz, dest: /tmp }', [7, 2, 4], 'redis_version: 7.2.4'],
  ])('an archive that may be a client library gives no version: %s', (tasks, version, variables = '') => {
    expect(loadDeployment(project({ tasks, variables })).redis[0].server?.version).toEqual(version);
  });

  test('an image has the version of its archive, with the arguments of the build', () => {
    const path = writeFiles({
      Dockerfile:
        'FROM debian:12\nARG V=6.0.9\n# was redis-4.0.1.tar.gz\nRUN wget "https://download.example/redis-$V.tar.gz"\nCMD ["redis-server"]\n',
      'compose.yaml': 'services:\n  redis: { build: { context: ., args: { V: 6.2.6 } } }\n',
    });
    expect(loadDeployment(path, { sentinelsOptional: true }).redis[0].server.version).toEqual([6, 2, 6]);
  });
});
