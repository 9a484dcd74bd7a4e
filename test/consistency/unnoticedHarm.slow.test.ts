/** A harm that `run` shows is not missed by `test` or `check`. */
import fc from 'fast-check';
import { expect } from 'vitest';
import { keysAtTimeZeroOf } from '../../src/domain/scenario/runConditions.ts';
import { prepare } from '../../src/load/prepare.ts';
import { worstOutcomeOf } from '../../src/simulation/run/runOutcome.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { unlessInputError } from '../../src/util/parsing/diagnostic.ts';
import { checkDeployment } from '../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { add } from '../mutations/layout.ts';
import { judgeTest } from '../support/judging.ts';
import { defective, law, seeds, soundDeployments, writeDeployment } from './laws.ts';

const DRAWS_PER_CASE = 100;

const nodeFaults = fc
  .tuple(
    fc.constantFrom('crash', 'pause', 'partition', 'down', 'shutdown'),
    fc.constantFrom('@master', '@master', 'redis-1', 'redis-2', 'sentinel-1', 'sentinel-0,sentinel-2'),
    fc.nat(20),
    fc.constantFrom('', '', ' for 3s', ' for 25s'),
  )
  .map(([kind, target, atSec, length]) => `${kind} ${target} at ${atSec}s${length}`);

const timelines = fc
  .tuple(
    fc.constantFrom([], [], ['add-node redis-2 at 0s'], ['failover at 5s']),
    fc.array(nodeFaults, { minLength: 1, maxLength: 3 }),
  )
  .map((parts) => parts.flat());

law(
  'if a run ends badly, test with the same faults and seed is no plain PASS',
  fc.record({ deployment: soundDeployments, fault: timelines, seed: seeds }),
  4,
  async ({ deployment, fault, seed }) => {
    const prepared = unlessInputError(() => prepare(writeDeployment(deployment), { fault }));
    fc.pre(prepared !== null);
    const { scenario } = prepared;
    const { document } = simulate(prepared, seed);
    const worst = worstOutcomeOf(document, scenario.deployment, keysAtTimeZeroOf(scenario));
    fc.pre(worst !== undefined);
    expect((await judgeTest(prepared, { runs: 1, seed })).verdict, worst.text).not.toBe('PASS');
  },
  DRAWS_PER_CASE,
);

/** Lines that can prevent a failover, whether or not a rule knows them. NAME is the node's own. */
const RISKY_LINES = {
  servers: [
    'replica-announce-ip NAME',
    'replica-announce-port 6380',
    'replica-priority 0',
    'maxclients 2',
    'bind 127.0.0.1',
    ...['INFO', 'PING', 'EXEC', 'SLAVEOF', 'PSYNC', 'REPLCONF', 'SUBSCRIBE'].map(
      (name) => `rename-command ${name} ""`,
    ),
  ],
  sentinels: [
    'sentinel announce-ip NAME',
    'sentinel announce-port 26380',
    'sentinel failover-timeout main 1',
    'sentinel rename-command main SLAVEOF FOLLOW',
    'sentinel rename-command main INFO ABOUT',
    `sentinel myid ${'a'.repeat(40)}`,
    'requirepass of-NAME',
  ],
};

const riskyEdits = Object.entries(RISKY_LINES).flatMap(([kind, lines]) =>
  lines.map((line) => ({ kind, line })),
);

law(
  'if the failover test gets no failover, check has an error',
  fc.record({
    deployment: fc.oneof(soundDeployments, soundDeployments, defective),
    edit: fc.constantFrom(...riskyEdits),
    firstNode: fc.nat(1),
  }),
  4,
  async ({ deployment, edit: { kind, line }, firstNode }) => {
    const path = writeDeployment(deployment, (layout) => {
      for (const node of layout[kind].slice(firstNode)) add(node, line.replace('NAME', node.name));
    });
    const prepared = unlessInputError(() => prepare(path));
    fc.pre(prepared !== null && simulate(prepared, 1).tests.some(({ heir }) => heir === null));
    const { findings } = checkDeployment(loadLintContext(path, {}), () => false);
    expect(findings.map(({ severity }) => severity)).toContain('error');
  },
  DRAWS_PER_CASE,
);
