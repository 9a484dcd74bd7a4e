/** The expectations in this file come from running `docker compose config` with Compose 5.5.1. */
import { describe, expect, test } from 'vitest';
import { readFixture, readRedisService, readValidProject } from './composeFixtures.ts';

function rejectionReasons(lines: string): readonly string[] {
  const text = `services:\n  m: { image: redis }\n  r:\n    image: redis\n    ${lines}\n`;
  const { project, problems } = readFixture({ 'compose.yaml': text });
  expect(project).not.toBeNull();
  return problems.flatMap(({ message }) => /^Docker Compose refuses the file: (.*)/.exec(message)?.[1] ?? []);
}

describe('a value that Compose rejects is read as intended, with a warning', () => {
  test.each([
    [
      'command: [redis-server, --port, 6379]',
      'this value must be quoted to be a string',
      'command: [redis-server, --appendonly, yes]',
    ],
    ['user: 1000', 'this value must be quoted to be a string', 'user: 1000:1000'],
    ['restart: false', 'this value must be quoted to be a string', 'restart: no'],
    ['environment: [A = 1]', 'the variable name A ends with a space', 'environment: [A= 1]'],
    ['environment: { A: [1] }', 'the value of a variable cannot be a list', 'environment: { A: 1, B: }'],
    ['healthcheck: { interval: 5 }', 'this is not a valid duration', 'healthcheck: { interval: 1m30s }'],
    ['healthcheck: { intervall: 5s }', 'the key intervall is not allowed here', 'healthcheck: { x-own: 1 }'],
    ['depends_on: { m: { condition: healthy } }', 'this is not a valid condition', 'depends_on: [m]'],
    [
      'depends_on: { m: service_healthy }',
      'the condition is missing',
      'depends_on: { m: { condition: service_healthy } }',
    ],
    ['deploy: { resources: { limits: { memory: 512Mi } } }', 'this is not a valid size', 'mem_limit: 1Gb'],
    [
      'scale: 2\n    deploy: { replicas: 3 }',
      'scale and deploy.replicas differ',
      'scale: 2\n    deploy: { replicas: 2 }',
    ],
    ['ports: ["localhost:6379:6379"]', 'this is not a valid address', 'ports: ["::1:6379:6379"]'],
  ])('%s warns: %s', (invalid, reason, valid) => {
    expect(rejectionReasons(invalid)).toEqual([reason]);
    expect(rejectionReasons(valid)).toEqual([]);
  });
});

test.each([
  ['0123456789', '1.23456789e+08'],
  ['12345678.90', '1.23456789e+07'],
  ['123456789012345678901234567890', '1.2345678901234568e+29'],
  ['1234567890123456789', '1234567890123456789'],
  ['123456.0', '123456'],
  ['00000', '0'],
])('the unquoted password %s reaches the container as %s', (yaml, expected) => {
  expect(readRedisService(`    environment: { P: ${yaml} }`).environment.get('P')).toBe(expected);
});

test('the later of two volumes with the same target wins, ignoring a trailing slash', () => {
  const { mounts } = readRedisService('    volumes: ["./one:/conf", "./two:/conf/"]');
  expect(mounts.map(({ source }) => source?.split('/').at(-1))).toEqual(['two']);
});

test('host port 0 means any free port', () => {
  expect(readRedisService('    ports: ["0:6379"]').ports).toMatchObject([{ published: null, target: 6379 }]);
});

test('a variable listed without a value in a later file loses its earlier value', () => {
  const { services } = readValidProject({
    'compose.yaml': 'services:\n  r: { image: redis, environment: [A=1, B=2] }\n',
    'compose.override.yaml': 'services:\n  r: { environment: [A] }\n',
  });
  expect([...services[0]!.environment]).toEqual([['B', '2']]);
});
