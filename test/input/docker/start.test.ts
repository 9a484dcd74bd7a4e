import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Container, Start } from '../../../src/input/docker/container.ts';
import { readFile } from '../../../src/input/docker/files.ts';
import type { Image } from '../../../src/input/docker/image.ts';
import { buildImage } from '../../../src/input/docker/imageLayer.ts';
import { startContainers } from '../../../src/input/docker/start.ts';
import { type Files, writeFiles } from '../../support/workspace.ts';
import { ALONE } from './site.ts';

const IMAGE: Image = {
  name: 'redis:7.2',
  flavour: 'official',
  server: { product: 'redis', version: [7, 2] },
  isAlpine: false,
  environment: new Map(),
  workingFolder: '/data',
  user: '',
  entrypoint: [],
  command: [],
  steps: [],
};

interface Given {
  readonly files?: Files;
  readonly mounts?: Readonly<Record<string, string>>;
  readonly environment?: Readonly<Record<string, string>>;
  readonly image?: Partial<Image>;
}

/** `mounts`: path in the container → path in the folder of the files; `:ro` makes it read-only. */
function container(words: readonly string[], given: Given = {}): Container {
  const folder = writeFiles(given.files ?? {});
  const image = { ...IMAGE, ...given.image };
  const { layer, left } = buildImage(image);
  return {
    site: ALONE,
    hostname: 'c0ffee',
    address: '172.18.0.2',
    fullName: 'lab-r2-1.default',
    hosts: new Map([['r1', ['172.18.0.3']]]),
    isAlpine: image.isAlpine,
    installed: image.steps.flatMap((step) => (step.do === 'run' ? [step.script] : [])).join('\n'),
    files: {
      image: layer,
      mounts: Object.entries(given.mounts ?? {}).map(([target, source]) => ({
        target,
        source: join(folder, source.replace(/:ro$/, '')),
        content: null,
        readOnly: source.endsWith(':ro'),
        at: { file: 'compose.yaml', line: 1, column: 1 },
      })),
      written: new Map(),
      read: new Set(),
    },
    build: left,
    call: {
      words,
      environment: new Map(Object.entries(given.environment ?? {})),
      folder: '/data',
      isRoot: true,
      input: '',
    },
  };
}

function start(words: readonly string[], given: Given = {}): Start {
  return startContainers([container(words, given)])[0]!;
}

function wordsOf({ servers }: Start): readonly string[] {
  return servers.map(({ words }) => words.join(' '));
}

function textOf({ servers }: Start, path: string): string {
  return readFile(servers.at(-1)!.files, path).text;
}

describe('programs before a server', () => {
  test.each([
    [['docker-entrypoint.sh', '--port', '7000'], 'redis-server --port 7000'],
    [['docker-entrypoint.sh', '/etc/redis.conf'], 'redis-server /etc/redis.conf'],
    [['tini', '-s', '--', 'gosu', 'redis', 'redis-server', 'x'], 'redis-server x'],
    [['env', 'A=b', 'redis-sentinel', '/s.conf'], 'redis-sentinel /s.conf'],
    [['timeout', '-k', '5', '60', 'redis-server'], 'redis-server'],
  ])('%j starts %s', (words, server) => {
    expect(wordsOf(start(words))).toEqual([server]);
  });

  test('another program is none of our business, whatever its options look like', () => {
    expect(start(['docker-entrypoint.sh', 'mongod', '--replSet', 'rs0']).failure).toEqual({
      why: 'other-program',
      program: 'mongod',
    });
  });
});

describe('scripts of a container', () => {
  test('a configuration that the command writes is there when the Sentinel starts', () => {
    const script =
      'echo "port 26379" > /tmp/s.conf; echo "sentinel monitor m $HOST 6379 $' +
      '{QUORUM:-2}" >> /tmp/s.conf; exec redis-sentinel /tmp/s.conf';
    const started = start(['sh', '-c', script], { environment: { HOST: 'r1' } });
    expect(wordsOf(started)).toEqual(['redis-sentinel /tmp/s.conf']);
    expect(textOf(started, '/tmp/s.conf')).toBe('port 26379\nsentinel monitor m r1 6379 2\n');
  });

  test('a script of the image fills in a template with sed and hands over to the official entry point', () => {
    const files = {
      'start.sh':
        '#!/bin/sh\nset -e\nsed -i "s/@Q@/$Q/" /etc/sentinel.conf\nexec docker-entrypoint.sh "$@"\n',
      'sentinel.conf': 'sentinel monitor m r1 6379 @Q@\n',
    };
    const folder = writeFiles(files);
    const at = { file: 'Dockerfile', line: 1, column: 1 };
    const steps = Object.keys(files).map((name) => ({
      do: 'copy' as const,
      from: { path: join(folder, name) },
      to: name === 'start.sh' ? '/usr/local/bin/start.sh' : '/etc/sentinel.conf',
      mode: null,
      at,
    }));
    const started = start(['start.sh', 'redis-server', '/etc/sentinel.conf', '--sentinel'], {
      environment: { Q: '3' },
      image: { steps },
    });
    expect(wordsOf(started)).toEqual(['redis-server /etc/sentinel.conf --sentinel']);
    expect(textOf(started, '/etc/sentinel.conf')).toBe('sentinel monitor m r1 6379 3\n');
  });

  test('several servers in one container are several nodes', () => {
    const started = start([
      'bash',
      '-c',
      'redis-server --port 1 &\nredis-server --port 2 &\nredis-sentinel /s.conf',
    ]);
    expect(wordsOf(started)).toEqual([
      'redis-server --port 1',
      'redis-server --port 2',
      'redis-sentinel /s.conf',
    ]);
  });

  test('servers in the background end with a script that does not wait for them', () => {
    expect(start(['sh', '-c', 'redis-server & true']).failure).toMatchObject({ why: 'ended', status: 0 });
    expect(wordsOf(start(['sh', '-c', 'redis-server & wait']))).toEqual(['redis-server']);
    expect(wordsOf(start(['sh', '-c', 'redis-server --daemonize yes; tail -f /dev/null']))).toEqual([
      'redis-server --daemonize yes',
    ]);
  });

  test("dash writes a line break for \\n in an echo, Alpine's sh does not", () => {
    const words = ['sh', '-c', 'echo "a\\nb" > /tmp/x; redis-server /tmp/x'];
    expect(textOf(start(words), '/tmp/x')).toBe('a\nb\n');
    expect(textOf(start(words, { image: { isAlpine: true } }), '/tmp/x')).toBe('a\\nb\n');
  });

  test('a mounted file can be written, but not replaced, and a read-only one not even that', () => {
    const files = { 's.conf': 'a\n' };
    const sed = ['sh', '-c', 'sed -i s/a/b/ /s.conf && redis-sentinel /s.conf'];
    expect(start(sed, { files, mounts: { '/s.conf': 's.conf' } }).failure).toMatchObject({
      message: 'sed: cannot rename /s.conf: Device or resource busy',
    });
    const echo = ['sh', '-c', 'echo b > /s.conf && redis-sentinel /s.conf'];
    expect(textOf(start(echo, { files, mounts: { '/s.conf': 's.conf' } }), '/s.conf')).toBe('b\n');
    expect(start(echo, { files, mounts: { '/s.conf': 's.conf:ro' } }).failure).toMatchObject({
      why: 'ended',
    });
  });

  test('a script that needs bash does not start in an Alpine image without it', () => {
    const given = { files: { 'run.sh': '#!/bin/bash\nredis-server\n' }, mounts: { '/run.sh': 'run.sh' } };
    expect(start(['/run.sh'], { ...given, image: { isAlpine: true } }).failure).toMatchObject({
      why: 'ended',
      status: 127,
    });
    expect(wordsOf(start(['/run.sh'], given))).toEqual(['redis-server']);
  });

  test.each([
    'cp -af /etc/a /tmp/b && grep -q one /tmp/b',
    'mkdir -p -m 700 /x/y && cp /etc/a /x/y/',
    'install -D -m 644 /etc/a /tmp/b && cat /tmp/b',
    'X=$(mktemp) && Y=$(mktemp) && test "$X" != "$Y" && echo a > $X',
    "find . \\! -user redis -exec chown redis '{}' +",
    'test "$(xargs -n1 echo < /etc/a)" = one',
    'apt-get update && apt-get install -y procps && pidof redis-server',
    'nslookup 172.18.0.2 | grep lab-r2-1 || getent hosts r1',
    'printf "redis-server --port 1\\n" | sh -s',
  ])('a script finds the tools of its image: %s', (script) => {
    const started = start(['sh', '-c', `set -e; echo one > /etc/a; ${script}; exec redis-server`]);
    expect(started.failure).toBeNull();
    expect(started.servers).toHaveLength(1);
  });

  test('Debian images have no ps, Alpine ones have', () => {
    const words = ['sh', '-c', 'ps aux | grep -q redis-server && exec redis-server'];
    expect(start(words).failure).toMatchObject({ why: 'ended' });
    expect(start(words, { image: { isAlpine: true } }).servers).toHaveLength(1);
  });

  test('a script that only looks after its servers is one that waits', () => {
    const words = ['sh', '-c', 'redis-server & while sleep 30; do redis-cli ping || exit 1; done'];
    expect(wordsOf(start(words))).toEqual(['redis-server']);
  });

  test('a built program that is copied into an image is no script, and no error', () => {
    const files = { app: '\u007fELF\0\0' };
    expect(start(['/app'], { files, mounts: { '/app': 'app' } }).failure).toEqual({
      why: 'other-program',
      program: '/app',
    });
  });

  test('a pattern may say which characters it has not', () => {
    const script = 'case abc in *[!a-z]*) exit 3;; esac; exec redis-server';
    expect(start(['sh', '-c', script]).servers).toHaveLength(1);
  });

  test('a loop without an end is one', () => {
    expect(start(['sh', '-c', 'while true; do sleep 1; done']).failure).toEqual({
      why: 'endless',
      message: '',
    });
  });

  test('a link in a mounted folder leads nowhere outside of it', () => {
    const started = start(['sh', '-c', 'cat /conf/../../etc/hostname /conf/x; redis-server'], {
      files: { 'conf/y': '' },
      mounts: { '/conf': 'conf' },
    });
    expect(started.servers[0]!.files.read.size).toBe(0);
  });
});
