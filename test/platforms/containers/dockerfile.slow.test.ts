import { join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { BuildConfig } from '../../../src/platforms/containers/images/buildConfig.ts';
import { readBuild } from '../../../src/platforms/containers/images/dockerfile.ts';
import type { Image } from '../../../src/platforms/containers/images/image.ts';
import { buildImage } from '../../../src/platforms/containers/images/imageLayer.ts';
import type { Diagnostic } from '../../../src/util/parsing/diagnostic.ts';
import { type Files, writeFiles } from '../../support/inputFiles.ts';

interface BuildResult {
  readonly image: Image | null;
  readonly problems: readonly Diagnostic[];
  readonly context: string;
}

function build(dockerfile: string, files: Files = {}, options: Partial<BuildConfig> = {}): BuildResult {
  const context = writeFiles({ Dockerfile: dockerfile, ...files });
  const problems: Diagnostic[] = [];
  const image = readBuild(
    {
      at: { file: join(context, 'compose.yaml'), line: 3, column: 5 },
      context,
      dockerfile: { file: join(context, 'Dockerfile') },
      args: new Map(),
      target: null,
      contexts: new Map(),
      ...options,
    },
    problems,
  );
  return { image, problems, context };
}

/** Maps each file path in the image to its path in the build context, or to its text if it is inline. */
function filesIn({ image, context }: BuildResult): Readonly<Record<string, string>> {
  const { layer } = buildImage(image!);
  const files = [...layer].flatMap(([path, entry]) =>
    entry.kind === 'file'
      ? [[path, entry.origin === null ? entry.text : relative(context, entry.origin)]]
      : [],
  );
  return Object.fromEntries(files);
}

describe('the image built from a Dockerfile', () => {
  test('build arguments override ARG defaults, and an ARG before FROM must be redeclared', () => {
    const text = [
      'ARG TAG=6.2.1',
      // biome-ignore lint/suspicious/noTemplateCurlyInString: a variable of the Dockerfile
      'FROM redis:${TAG}-alpine',
      'ARG TAG',
      'ARG PORT=7000',
      'ENV A=$PORT B="x $TAG" C=\'$TAG\'',
      'ENV LONG two  words',
    ].join('\n');
    const { image } = build(text, {}, { args: new Map([['PORT', '7001']]) });
    expect(image).toMatchObject({
      name: 'redis:6.2.1-alpine',
      vendor: 'official',
      server: { product: 'redis', version: [6, 2, 1] },
      isAlpine: true,
    });
    expect(Object.fromEntries(image!.environment)).toEqual({
      A: '7001',
      B: 'x 6.2.1',
      C: '$TAG',
      LONG: 'two words',
    });
  });

  test.each([
    ['CMD ["redis-server", "/x.conf"]', ['docker-entrypoint.sh'], ['redis-server', '/x.conf']],
    ['CMD redis-server /x.conf', ['docker-entrypoint.sh'], ['/bin/sh', '-c', 'redis-server /x.conf']],
    ['ENTRYPOINT ["/start.sh"]', ['/start.sh'], []],
    ['CMD ["a"]\nENTRYPOINT ["/start.sh"]', ['/start.sh'], ['a']],
    ['ENTRYPOINT exec redis-server', ['/bin/sh', '-c', 'exec redis-server'], []],
  ])('%j: ENTRYPOINT resets only the CMD of the base image', (text, entrypoint, command) => {
    expect(build(`FROM redis:7\n${text}`).image).toMatchObject({ entrypoint, command });
  });

  test('COPY copies into the target if it is an existing folder or ends in a slash, otherwise to that name', () => {
    const built = build(
      [
        'FROM redis:7',
        'COPY redis.conf /data',
        'COPY redis.conf /etc/redis',
        'COPY conf/*.conf /conf/',
        'COPY conf /all',
        'WORKDIR /work',
        'COPY redis.conf .',
        'COPY <<EOF /inline.conf',
        'port 7000',
        'EOF',
      ].join('\n'),
      { 'redis.conf': '', 'conf/a.conf': '', 'conf/b.conf': '', 'conf/c.txt': '' },
    );
    expect(built.problems).toEqual([]);
    expect(filesIn(built)).toEqual({
      '/data/redis.conf': 'redis.conf',
      '/etc/redis': 'redis.conf',
      '/conf/a.conf': 'conf/a.conf',
      '/conf/b.conf': 'conf/b.conf',
      '/all/a.conf': 'conf/a.conf',
      '/all/b.conf': 'conf/b.conf',
      '/all/c.txt': 'conf/c.txt',
      '/work/redis.conf': 'redis.conf',
      '/inline.conf': 'port 7000\n',
    });
  });

  test('the last stage is built, with files copied from other stages, unless a target is given', () => {
    const text = [
      'FROM alpine AS configuration',
      'COPY redis.conf /made/redis.conf',
      'FROM valkey/valkey:8 AS server',
      'COPY --from=configuration /made/redis.conf /etc/valkey.conf',
      'FROM server',
      'USER valkey',
    ].join('\n');
    const files = { 'redis.conf': '' };
    const last = build(text, files);
    expect(last.image).toMatchObject({ server: { product: 'valkey', version: [8] }, user: 'valkey' });
    expect(filesIn(last)).toEqual({ '/etc/valkey.conf': 'redis.conf' });
    expect(build(text, files, { target: 'configuration' }).image?.server).toBeNull();
  });

  test('RUN continues across comments and line continuations; a lone here-document is its script', () => {
    const { image } = build('FROM redis:7\nRUN a && \\\n  # why\n  b\nRUN <<EOF\nc\nd\nEOF\nEXPOSE 1');
    expect(image?.steps.map((step) => step.do === 'run' && step.script)).toEqual(['a &&   b', 'c\nd\n']);
  });
});

describe('a failing build', () => {
  test('reports a source outside the context at its line, without reading it', () => {
    const { problems } = build('FROM redis:7\nCOPY ../../etc/passwd /x');
    expect(problems).toMatchObject([
      {
        severity: 'error',
        at: { line: 2, column: 1 },
        message: 'the image cannot be built: ../../etc/passwd is not in the build context',
      },
    ]);
  });

  test('suggests a similarly named file if the Dockerfile is missing', () => {
    const { image, problems, context } = build(
      '',
      { 'redis.dockerfile': '' },
      { dockerfile: { file: '/nowhere/Dockerfile' } },
    );
    expect(image).toBeNull();
    expect(problems[0]?.at.file).toBe(join(context, 'compose.yaml'));
    expect(problems[0]?.hint).toMatch(/^use dockerfile: /);
  });

  test('reports a Dockerfile without FROM', () => {
    expect(build('RUN x').problems).toMatchObject([{ message: expect.stringContaining('no FROM') }]);
  });
});
