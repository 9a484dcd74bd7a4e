import { expect, test } from 'vitest';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';

const FAULT = 'partition @master for 20s';
const LIMIT = 'lostWrites atMost 1000';

async function answerTo(args, ...others) {
  const scenario = {
    deployment: { path: 'example:basic', change: { 'min-replicas-max-lag': 12 } },
    clients: [{ name: 'app', write: '200ms' }, ...others],
    timeline: [{ at: '0s', pause: 'redis-2', for: '100ms' }],
  };
  const cwd = writeFiles({ 'case.yaml': JSON.stringify(scenario) });
  const { status, out } = await runCli([args[0], 'case.yaml', ...args.slice(1), '--json'], { cwd });
  const { verdict, knownFailures = [] } = JSON.parse(out);
  return [status, verdict, ...knownFailures.map(({ code }) => code)];
}

test.each([
  [['run', '--fault', FAULT, '--require', LIMIT]],
  [['run', '--require', `${LIMIT} when ${FAULT}`]],
  [['test', '--runs', '2', '--fault', FAULT, '--require', LIMIT]],
  [['test', '--runs', '2', '--require', `${LIMIT} when ${FAULT}`]],
])("%j passes only with a client on the old master's side", async (args) => {
  expect(await answerTo(args)).toEqual([1, 'WARN', 'loss-not-measured']);
  expect(await answerTo(args, { name: 'local', at: 'redis-1', write: '200ms' })).toEqual([0, 'PASS']);
});
