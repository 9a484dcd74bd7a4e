// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are shell scripts

import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { runScripts as runScriptsInLab } from '../../../src/lab/shims/runScripts.ts';
import type { Container, StartResult } from '../../../src/platforms/containers/container.ts';
import { readFile } from '../../../src/platforms/containers/containerFiles.ts';
import type { Image } from '../../../src/platforms/containers/images/image.ts';
import { buildImage } from '../../../src/platforms/containers/images/imageLayer.ts';
import { loadShell } from '../../../src/platforms/containers/live/loadShell.ts';
import { startContainers } from '../../../src/platforms/containers/start.ts';
import { type Files, writeFiles } from '../../support/inputFiles.ts';
import { STANDALONE_PLACEMENT } from './standalonePlacement.ts';

const IMAGE: Image = {
  name: 'redis:7.2',
  vendor: 'official',
  server: { product: 'redis', version: [7, 2] },
  isAlpine: false,
  environment: new Map(),
  workingFolder: '/data',
  user: '',
  entrypoint: [],
  command: [],
  steps: [],
};

interface ContainerOptions {
  readonly files?: Files;
  readonly mounts?: Readonly<Record<string, string>>;
  readonly environment?: Readonly<Record<string, string>>;
  readonly image?: Partial<Image>;
}

/**
 * Builds a container. `mounts` maps a container path to a path in the folder of `files`; the suffix `:ro`
 * makes the mount read-only.
 */
function container(words: readonly string[], options: ContainerOptions = {}): Container {
  const folder = writeFiles(options.files ?? {});
  const image = { ...IMAGE, ...options.image };
  const { layer, left } = buildImage(image);
  return {
    placement: STANDALONE_PLACEMENT,
    hostname: 'c0ffee',
    address: '172.18.0.2',
    fullName: 'lab-r2-1.default',
    hosts: new Map([['r1', ['172.18.0.3']]]),
    isAlpine: image.isAlpine,
    installed: image.steps.flatMap((step) => (step.do === 'run' ? [step.script] : [])).join('\n'),
    files: {
      image: layer,
      mounts: Object.entries(options.mounts ?? {}).map(([target, source]) => ({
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
      environment: new Map(Object.entries(options.environment ?? {})),
      folder: '/data',
      isRoot: true,
      input: '',
    },
  };
}

function start(words: readonly string[], options: ContainerOptions = {}): StartResult {
  return startContainers([container(words, options)])[0]!;
}

function commandLinesOf({ servers }: StartResult): readonly string[] {
  return servers.map(({ words }) => words.join(' '));
}

function fileTextOf({ servers }: StartResult, path: string): string {
  return readFile(servers.at(-1)!.files, path).text;
}

describe('entry points and wrapper programs', () => {
  test.each([
    [['docker-entrypoint.sh', '--port', '7000'], 'redis-server --port 7000'],
    [['docker-entrypoint.sh', '/etc/redis.conf'], 'redis-server /etc/redis.conf'],
    [['tini', '-s', '--', 'gosu', 'redis', 'redis-server', 'x'], 'redis-server x'],
    [['env', 'A=b', 'redis-sentinel', '/s.conf'], 'redis-sentinel /s.conf'],
    [['timeout', '-k', '5', '60', 'redis-server'], 'redis-server'],
  ])('%j starts %s', (words, server) => {
    expect(commandLinesOf(start(words))).toEqual([server]);
  });

  test('an unrelated program is reported as other-program, whatever its options', () => {
    expect(start(['docker-entrypoint.sh', 'mongod', '--replSet', 'rs0']).failure).toEqual({
      why: 'other-program',
      program: 'mongod',
    });
  });
});

describe('container start scripts', () => {
  test('a configuration written by the command exists when the Sentinel starts', () => {
    const script =
      'echo "port 26379" > /tmp/s.conf; echo "sentinel monitor m $HOST 6379 $' +
      '{QUORUM:-2}" >> /tmp/s.conf; exec redis-sentinel /tmp/s.conf';
    const started = start(['sh', '-c', script], { environment: { HOST: 'r1' } });
    expect(commandLinesOf(started)).toEqual(['redis-sentinel /tmp/s.conf']);
    expect(fileTextOf(started, '/tmp/s.conf')).toBe('port 26379\nsentinel monitor m r1 6379 2\n');
  });

  test('a script in the image fills in a template with sed and calls the official entry point', () => {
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
    expect(commandLinesOf(started)).toEqual(['redis-server /etc/sentinel.conf --sentinel']);
    expect(fileTextOf(started, '/etc/sentinel.conf')).toBe('sentinel monitor m r1 6379 3\n');
  });

  test('one container can start several servers', () => {
    const started = start([
      'bash',
      '-c',
      'redis-server --port 1 &\nredis-server --port 2 &\nredis-sentinel /s.conf',
    ]);
    expect(commandLinesOf(started)).toEqual([
      'redis-server --port 1',
      'redis-server --port 2',
      'redis-sentinel /s.conf',
    ]);
  });

  test('background servers stop if the script exits without waiting for them', () => {
    expect(start(['sh', '-c', 'redis-server & true']).failure).toMatchObject({ why: 'ended', status: 0 });
    expect(commandLinesOf(start(['sh', '-c', 'redis-server & wait']))).toEqual(['redis-server']);
    expect(commandLinesOf(start(['sh', '-c', 'redis-server --daemonize yes; tail -f /dev/null']))).toEqual([
      'redis-server --daemonize yes',
    ]);
  });

  test('echo expands \\n in dash but not in the sh of Alpine', () => {
    const words = ['sh', '-c', 'echo "a\\nb" > /tmp/x; redis-server /tmp/x'];
    expect(fileTextOf(start(words), '/tmp/x')).toBe('a\nb\n');
    expect(fileTextOf(start(words, { image: { isAlpine: true } }), '/tmp/x')).toBe('a\\nb\n');
  });

  test('a mounted file can be written but not replaced; a read-only mount cannot be written', () => {
    const files = { 's.conf': 'a\n' };
    const sed = ['sh', '-c', 'sed -i s/a/b/ /s.conf && redis-sentinel /s.conf'];
    expect(start(sed, { files, mounts: { '/s.conf': 's.conf' } }).failure).toMatchObject({
      message: 'sed: cannot rename /s.conf: Device or resource busy',
    });
    const echo = ['sh', '-c', 'echo b > /s.conf && redis-sentinel /s.conf'];
    expect(fileTextOf(start(echo, { files, mounts: { '/s.conf': 's.conf' } }), '/s.conf')).toBe('b\n');
    expect(start(echo, { files, mounts: { '/s.conf': 's.conf:ro' } }).failure).toMatchObject({
      why: 'ended',
    });
  });

  test('a script that needs bash does not start in an Alpine image without it', () => {
    const options = { files: { 'run.sh': '#!/bin/bash\nredis-server\n' }, mounts: { '/run.sh': 'run.sh' } };
    expect(start(['/run.sh'], { ...options, image: { isAlpine: true } }).failure).toMatchObject({
      why: 'ended',
      status: 127,
    });
    expect(commandLinesOf(start(['/run.sh'], options))).toEqual(['redis-server']);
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
  ])('a script can use the tools of its image: %s', (script) => {
    const started = start(['sh', '-c', `set -e; echo one > /etc/a; ${script}; exec redis-server`]);
    expect(started.failure).toBeNull();
    expect(started.servers).toHaveLength(1);
  });

  test('ps exists in Alpine images but not in Debian images', () => {
    const words = ['sh', '-c', 'ps aux | grep -q redis-server && exec redis-server'];
    expect(start(words).failure).toMatchObject({ why: 'ended' });
    expect(start(words, { image: { isAlpine: true } }).servers).toHaveLength(1);
  });

  test('a script that only supervises its server counts as started', () => {
    const words = ['sh', '-c', 'redis-server & while sleep 30; do redis-cli ping || exit 1; done'];
    expect(commandLinesOf(start(words))).toEqual(['redis-server']);
  });

  test('a compiled program is reported as other-program, not as an error', () => {
    const files = { app: '\u007fELF\0\0' };
    expect(start(['/app'], { files, mounts: { '/app': 'app' } }).failure).toEqual({
      why: 'other-program',
      program: '/app',
    });
  });

  test('a glob supports negated character classes', () => {
    const script = 'case abc in *[!a-z]*) exit 3;; esac; exec redis-server';
    expect(start(['sh', '-c', script]).servers).toHaveLength(1);
  });

  test('an infinite loop is reported as endless', () => {
    expect(start(['sh', '-c', 'while true; do sleep 1; done']).failure).toEqual({
      why: 'endless',
      message: '',
    });
  });

  test('a path that leaves a mounted folder reads no local files', () => {
    const started = start(['sh', '-c', 'cat /conf/../../etc/hostname /conf/x; redis-server'], {
      files: { 'conf/y': '' },
      mounts: { '/conf': 'conf' },
    });
    expect(started.servers[0]!.files.read.size).toBe(0);
  });
});

test.each([
  'port=$(( 7000 + ${POD##*-} ))',
  'port=1; if (( ${POD##*-} == 2 )); then port=7002; fi',
  'port=$(( ${POD: -1} + ${UNSET:-7000} ))',
  'port=$(( ${POD/redis-/700} ))',
])('arithmetic expands a parameter with an operator: %s', (script) => {
  const words = ['bash', '-c', `${script}; exec redis-server --port $port`];
  expect(commandLinesOf(start(words, { environment: { POD: 'redis-2' } }))).toEqual([
    'redis-server --port 7002',
  ]);
});

test("the lab's page runs a start script with the shell of its script tag", () => {
  // The page gets this bundle from a script tag.
  vi.stubGlobal('sentinelsimShell', loadShell());
  onTestFinished(() => void vi.unstubAllGlobals());
  const script = 'for REDIS_PASSWORD in plum-7-orchard; do :; done; exec redis-server';
  const [{ servers }] = runScriptsInLab([container(['sh', '-c', script])], [null]);
  expect(servers).toHaveLength(1);
});
