/** Detection of Redis client libraries from a project's dependency manifests. */
import { expect, test } from 'vitest';
import { loadDeployment } from '../../../src/input/load/loadDeployment.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const COMPOSE = `services:
  r1: { image: redis:7.0.15 }
  s1:
    image: redis:7.0.15
    command: redis-server /etc/sentinel.conf --sentinel
    volumes: ["./sentinel.conf:/etc/sentinel.conf"]
  app: { build: ./app }
`;

test.each([
  ['go.mod', 'require github.com/redis/go-redis/v9 v9.22.0', 'go-redis'],
  ['go.mod', 'require github.com/go-redis/redis/v8 v8.11.5', 'go-redis'],
  ['pom.xml', '<groupId>io.lettuce</groupId><artifactId>lettuce-core</artifactId>', 'lettuce'],
  ['pom.xml', '<artifactId>spring-boot-starter-data-redis</artifactId>', 'lettuce'],
  ['build.gradle', "implementation 'org.redisson:redisson:4.7.0'", 'redisson'],
  ['build.gradle.kts', 'implementation("redis.clients:jedis:7.5.0")', 'jedis'],
  ['gradle/libs.versions.toml', 'lettuce = { module = "io.lettuce:lettuce-core" }', 'lettuce'],
  ['package.json', '{ "dependencies": { "ioredis": "^6" } }', 'ioredis'],
  ['pyproject.toml', 'dependencies = [\n  "redis>=5",\n]', 'redis-py'],
])('%s with %s is detected as %s', (file, text, library) => {
  const folder = writeFiles({
    'docker-compose.yml': COMPOSE,
    'sentinel.conf': 'sentinel resolve-hostnames yes\nsentinel monitor mymaster r1 6379 1\n',
    'app/Dockerfile': 'FROM scratch\n',
    [`app/${file}`]: `${text}\n`,
  });
  expect(loadDeployment(folder).libraries).toEqual([{ library, service: 'app' }]);
});
