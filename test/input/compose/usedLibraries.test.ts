/** Detection of Redis client libraries from a project's dependency manifests. */

import { expect, test } from 'vitest';
import { libraryLabel, planOfUsed } from '../../../src/domain/clients/libraryChoice.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const COMPOSE = `services:
  r1: { image: redis:7.0.15 }
  s1:
    image: redis:7.0.15
    command: redis-server /etc/sentinel.conf --sentinel
    volumes: ["./sentinel.conf:/etc/sentinel.conf"]
  app: { build: ./app }
`;

function detect(files) {
  const folder = writeFiles({
    'docker-compose.yml': COMPOSE,
    'sentinel.conf': 'sentinel resolve-hostnames yes\nsentinel monitor mymaster r1 6379 1\n',
    'app/Dockerfile': 'FROM scratch\n',
    ...Object.fromEntries(Object.entries(files).map(([file, text]) => [`app/${file}`, `${text}\n`])),
  });
  return (loadDeployment(folder).libraries ?? []).map((used) => libraryLabel(planOfUsed(used))).join('; ');
}

const IOREDIS = '{ "dependencies": { "ioredis": ">=5" } }';
const pom = (group, artifact, more = '', element = 'dependency') =>
  `<${element}><groupId>${group}</groupId><artifactId>${artifact}</artifactId>${more}</${element}>`;
const BOOT = 'org.springframework.boot';
const BOOT_3_4 = pom(BOOT, 'spring-boot-starter-parent', '<version>3.4.1</version>', 'parent');
const starter = (more) => BOOT_3_4 + pom(BOOT, 'spring-boot-starter-data-redis', more);

test.each([
  [{ 'package.json': IOREDIS }, 'ioredis 6.2'],
  [{ 'package.json': '{ "dependencies": { "ioredis": "^5.3.2" } }' }, 'ioredis 5'],
  [{ 'package.json': '{ "dependencies": { "redis": "~4.6.1" } }' }, 'node-redis 6.4 (nearest to 4.6.1)'],
  [
    {
      'package.json': IOREDIS,
      'package-lock.json': '{"packages":{"node_modules/ioredis":{"version":"5.4.1"}}}',
    },
    'ioredis 5',
  ],
  [{ 'package.json': IOREDIS, 'package-lock.json': '{ broken' }, 'ioredis 6.2'],
  [
    {
      'package.json': IOREDIS,
      'yarn.lock': 'ioredis@^4.0.0:\n  version "4.28.5"\n\n"ioredis@npm:>=5":\n  version: 5.4.1',
    },
    'ioredis 5',
  ],
  [
    {
      'package.json': IOREDIS,
      'pnpm-lock.yaml':
        "importers:\n  .:\n    dependencies:\n      ioredis:\n        specifier: '>=5'\n        version: 5.4.1",
    },
    'ioredis 5',
  ],
  [{ 'package.json': '{}', 'yarn.lock': 'ioredis@^5:\n  version "5.4.1"' }, ''],
  [{ 'requirements.txt': 'redis' }, 'redis-py 8.2'],
  [{ 'requirements.txt': '# redis==4.3.0\nfakeredis==2.0\nredis-om==0.3' }, ''],
  [{ 'requirements.txt': 'Redis[hiredis]==7.1.0 \\\n  --hash=sha256:00\r' }, 'redis-py 7.1'],
  [{ 'requirements-prod.txt': 'redis>=5,<7 ; python_version > "3.8"' }, 'redis-py 6.4'],
  [{ 'requirements.txt': 'redis~=5.0.1' }, 'redis-py 5.0'],
  [{ 'requirements.txt': 'redis==3.5.3' }, 'redis-py 4.3 (nearest to 3.5.3)'],
  [{ 'requirements.txt': 'celery[redis]==5.5.3' }, 'Celery on redis-py 5.2'],
  [{ 'requirements.txt': 'celery==5.6.0\nredis==7.4.0' }, 'Celery on redis-py 7.4'],
  [{ 'requirements.txt': 'celery' }, ''],
  [
    {
      'pyproject.toml': 'dependencies = ["flask", "redis>=5"]',
      'uv.lock': '[[package]]\nname = "redis"\nversion = "6.2.0"',
    },
    'redis-py 6.2',
  ],
  [
    { 'pyproject.toml': '[tool.poetry.dependencies]\nredis = { version = "^4.5", extras = ["hiredis"] }' },
    'redis-py 4.6',
  ],
  [
    { 'pyproject.toml': '[tool.poetry.dependencies]\ncelery = { version = "^5.3", extras = ["redis"] }' },
    'Celery on redis-py 6.4',
  ],
  [{ 'pyproject.toml': 'keywords = ["redis"]' }, ''],
  [{ 'Pipfile.lock': '{"default":{"redis":{"version":"==5.2.1"}}}' }, 'redis-py 5.2'],
  [{ 'go.mod': 'require (\n\tgithub.com/redis/go-redis/v9 v9.17.3\n)' }, 'go-redis 9.17'],
  [{ 'go.mod': 'require github.com/go-redis/redis/v8 v8.11.5' }, 'go-redis 9.17 (nearest to 8.11.5)'],
  [
    { 'pom.xml': `<v>6.8.2.RELEASE</v>${pom('io.lettuce', 'lettuce-core', `<version>$\{v}</version>`)}` },
    'lettuce 6.8',
  ],
  [{ 'pom.xml': starter() }, 'Spring Boot on lettuce 6.4'],
  [
    { 'pom.xml': `<lettuce.version>7.7.0.RELEASE</lettuce.version>${starter()}` },
    'Spring Boot on lettuce 7.7',
  ],
  [
    {
      'pom.xml':
        starter(`<exclusions>${pom('io.lettuce', 'lettuce-core', '', 'exclusion')}</exclusions>`) +
        pom('redis.clients', 'jedis'),
    },
    'jedis 8',
  ],
  [
    { 'pom.xml': starter() + pom('org.redisson', 'redisson-spring-boot-starter') },
    'Spring Boot on redisson 4.7',
  ],
  [
    {
      'build.gradle': `id '${BOOT}' version '3.2.5'\nimplementation '${BOOT}:spring-boot-starter-data-redis'`,
    },
    'Spring Boot on lettuce 6.3',
  ],
  [{ 'build.gradle.kts': 'val v = "3.47.0"\nimplementation("org.redisson:redisson:$v")' }, 'redisson 3.47'],
  [
    {
      'gradle/libs.versions.toml':
        '[versions]\nl = "6.6.0.RELEASE"\n[libraries]\nlettuce = { module = "io.lettuce:lettuce-core", version.ref = "l" }',
    },
    'lettuce 6.6',
  ],
  [
    {
      'src/App/App.csproj': '<PackageReference Include="StackExchange.Redis" />',
      'Directory.Packages.props': '<PackageVersion Include="StackExchange.Redis" Version="2.8.16" />',
    },
    'stackexchange-redis 3.1 (nearest to 2.8.16)',
  ],
  [
    {
      Gemfile: 'gem "sidekiq", "~> 8.0"',
      'Gemfile.lock': '    redis-client (0.30.1)\n    sidekiq (8.0.1)\n      redis-client (>= 0.23)',
    },
    'Sidekiq on redis-client 0.30',
  ],
  [{ Gemfile: 'gem "sidekiq", "7.1.0"' }, 'redis-client 0.30'],
  [{ Gemfile: 'gem "sidekiq", "~> 6.5"' }, ''],
])('%j is detected as %s', (files, label) => {
  expect(detect(files)).toBe(label);
});
