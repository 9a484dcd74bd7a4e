import { expect, test } from 'vitest';
import { taskValue } from '../../../src/domain/scenario/clientTasks.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { InputError } from '../../../src/util/parsing/diagnostic.ts';

const SENTINEL = ['sentinel resolve-hostnames yes', 'sentinel monitor m r1 6379 1'];

function problemsOf(client: string): string {
  const text = `topology: { redis: { r1: [] }, sentinels: { s1: [sentinel resolve-hostnames yes, sentinel monitor m r1 6379 1] } }\nclients:\n  - { name: app, ${client} }\n`;
  try {
    parseScenario(text, 'tasks.yaml');
    return '';
  } catch (problem) {
    if (problem instanceof InputError) return problem.message;
    throw problem;
  }
}

test.each([
  ['connect: r1, blpop: jobs', ''],
  ['connect: r1, blpop: { queue: jobs, timeout: 5s }', ''],
  ['connect: r1, write: 1s, reads: 1s', ''],
  [
    'connect: r1, blpop: jobs, write: 1s',
    'tasks.yaml:3:51: error: this client cannot have both blpop and write',
  ],
  ['connect: r1, blpop: jobs, listen: news', 'a client cannot have both blpop and listen'],
  ['connect: r1, rpush: jobs', 'rpush requires a write interval'],
  ['like: ioredis, write: 1s, reads: 1s', 'this client cannot have both write and reads'],
  ['like: ioredis, write: 1s, busy: 0%..95%', ''],
  ['like: ioredis, write: 1s, busy: 100%', 'tasks.yaml:3:50: error'],
  ['like: ioredis, write: 1s, busy: 0.5', 'a percentage from 0% to 95%, or a range such as 0%..60%'],
  ['connect: r1, write: 1s, busy: 50%', 'busy requires a client library'],
  ['connect: r1, write: 1s, connections: 0', 'expected a number of connections from 1 to 100'],
])('validates a client with %s: %s', (client, problem) => {
  if (problem === '') expect(problemsOf(client)).toBe('');
  else expect(problemsOf(client)).toContain(problem);
});

test.each([
  { rpush: 'jobs' },
  { publish: 'news' },
  { blpop: 'jobs' },
  { blpop: { queue: 'jobs', timeout: '5s' } },
  { listen: 'news' },
])('a client with %o survives a parse and serialize round trip', (task) => {
  const [key] = Object.keys(task);
  const write = key === 'rpush' || key === 'publish' ? { write: '1s' } : {};
  const topology = { redis: { r1: [] }, sentinels: { s1: SENTINEL } };
  const text = JSON.stringify({ topology, clients: [{ name: 'app', connect: 'r1', ...task, ...write }] });
  expect(taskValue(parseScenario(text, 'tasks.json').clients[0]!)).toEqual(task);
});
