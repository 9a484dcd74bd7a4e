/** A sound cluster with one or two directives changed, on one node, one role or all nodes. */

import { setTimeout as sleep } from 'node:timers/promises';
import fc from 'fast-check';
import { bitsOf } from '../../../models/random.ts';
import type { PreparedRun } from '../../../src/domain/scenario/preparedRun.ts';
import type { Scenario } from '../../../src/domain/scenario/scenario.ts';
import type { Verdict } from '../../../src/domain/verdict/verdict.ts';
import { checkStatusOf, decideVerdict } from '../../../src/domain/verdict/verdict.ts';
import { withTestClients } from '../../../src/experiment/faults/testClients.ts';
import { CaseSampler } from '../../../src/experiment/runner/caseSampler.ts';
import { singleFaultCases } from '../../../src/experiment/runner/singleFaults.ts';
import { parseScenario, prepare } from '../../../src/library/load.ts';
import { TargetSimulation as Simulation } from '../../../src/library/simulation.ts';
import { processOf } from '../../../src/simulation/run/nodeRoles.ts';
import { finalViews as simulatedViews } from '../../../src/simulation/run/nodeViews.ts';
import { isInputError } from '../../../src/util/parsing/diagnostic.ts';
import { SECOND_US } from '../../../src/util/time.ts';
import { gatherEvidence } from '../../../src/verdict/evidence.ts';
import { judgeSingleFault } from '../../../src/verdict/search/judgeRun.ts';
import { sendRequest } from '../../record/controlSocket.ts';
import { finalViews } from '../../record/finalViews.ts';
import { type Session, withSession } from '../../record/recordRun.ts';
import { type Choices, choicesOf, MASTER_NAME } from './directives.ts';
import { type DrillCluster, runDrill } from './drill.ts';
import { addressesOf, type InputGenerator, serverNameOf } from './generator.ts';

export interface Configuration {
  readonly server: string;
  readonly changes: readonly { readonly nodes: readonly string[]; readonly line: string }[];
}

interface Prediction {
  readonly verdict: Verdict | 'refused';
  /** Why the simulated drill fails. Null if it succeeds. */
  readonly failure: string | null;
}

interface Observation {
  readonly failure: string | null;
  /** The end of each log, if the drill failed. */
  readonly logs: Readonly<Record<string, string>>;
}

const SERVERS = ['r1', 'r2', 'r3'];
const SENTINELS = ['s1', 's2', 's3'];
const NODES = [...SERVERS, ...SENTINELS];
const ADDRESSES = addressesOf(NODES);
const LOG_LENGTH = 3000;

const addedLines = ({ changes }: Configuration, node: string): string[] =>
  changes.flatMap(({ nodes, line }) => (nodes.includes(node) ? line : []));

/** A priority of 0 excludes a server on purpose, so the drill does not ask for its promotion. */
const promotableIn = (input: Configuration): string[] =>
  SERVERS.filter(
    (name) => !addedLines(input, name).some((line) => /^(?:replica|slave)-priority 0$/.test(line)),
  );

function scenarioOf(input: Configuration): object {
  const server = ['protected-mode no', 'appendonly yes', 'repl-diskless-sync-delay 0'];
  const sentinel = [
    `sentinel monitor ${MASTER_NAME} ${ADDRESSES.r1} 6379 2`,
    `sentinel down-after-milliseconds ${MASTER_NAME} 1000`,
    `sentinel failover-timeout ${MASTER_NAME} 5000`,
  ];
  const files = (names: readonly string[], lines: readonly string[]) =>
    Object.fromEntries(names.map((name) => [name, [...lines, ...addedLines(input, name)]]));
  const redis = {
    ...files(SERVERS, [...server, `replicaof ${ADDRESSES.r1} 6379`]),
    ...files(['r1'], server),
  };
  return {
    topology: {
      server: input.server,
      redis,
      sentinels: files(SENTINELS, sentinel),
      wiring: { addresses: ADDRESSES },
    },
  };
}

const soundScenarioOf = (input: Configuration): Scenario =>
  parseScenario(JSON.stringify(scenarioOf({ ...input, changes: [] })), 'sound.yaml');

/** The verdict of `test`, which ends at the first failure. */
function verdictOfTest(prepared: PreparedRun): Verdict {
  const base = withTestClients(prepared);
  const { cases, untriedMasters } = singleFaultCases(base, 1);
  const sampler = new CaseSampler(base.scenario.deployment);
  const holds = cases.every((each) => {
    if (!sampler.isNeeded(each)) return true;
    const { outcome, violation } = judgeSingleFault(base, each);
    sampler.add(each, outcome);
    return violation === null;
  });
  const knownFailures = gatherEvidence('test', {
    prepared,
    singleFaults: { untriedMasters },
    operations: null,
  });
  return decideVerdict([{ status: checkStatusOf(holds) }], knownFailures);
}

function simulatedCluster(prepared: PreparedRun): DrillCluster {
  const simulation = new Simulation(
    { ...prepared, scenario: { ...prepared.scenario, durationUs: 3600 * SECOND_US } },
    1,
  );
  const wait = async (ms: number): Promise<void> => void simulation.runTo(simulation.nowUs + 1000 * ms);
  simulation.runTo(0);
  return {
    act: (action, node) => simulation.do({ do: action, target: [node] }),
    wait,
    views: async () => simulatedViews(simulation.cluster),
    isRunning: (node) => processOf(simulation.cluster, node).status === 'running',
    async write(server, key) {
      simulation.do({ do: 'command', target: [server], words: ['SET', key, 'x'] });
      await wait(10);
      return simulation.said.actions.at(-1)!.reply === 'OK';
    },
  };
}

async function startRealCluster(
  { plan, servers, context }: Session,
  input: Configuration,
): Promise<DrillCluster> {
  const names = new Map(NODES.map((name) => [ADDRESSES[name]!, name]));
  const wait = (ms: number): Promise<void> => sleep(ms, undefined, { signal: context.interrupted });
  // A Sentinel that starts before the replicas have connected learns of them only 10 s later.
  for (const group of [SERVERS.slice(0, 1), SERVERS.slice(1), SENTINELS]) {
    for (const name of group) {
      servers.appendLines(name, addedLines(input, name));
      servers.start(name);
    }
    await wait(500);
  }
  return {
    act: (action, node) => (action === 'kill' ? servers.signal(node, 'SIGKILL') : servers[action](node)),
    wait,
    views: () => finalViews(plan, servers, names),
    isRunning: (node) => servers.isRunning(node),
    write: async (server, key) => (await sendRequest(servers.controlOf(server), ['SET', key, 'x'])) === 'OK',
  };
}

function changeOf(
  choices: Choices,
  groups: readonly (readonly string[])[],
): fc.Arbitrary<Configuration['changes'][number]> {
  return fc.record({
    nodes: fc.constantFrom(...groups),
    line: fc.constantFrom(...choices).chain((lines) => fc.constantFrom(...lines)),
  });
}

export const configurations: InputGenerator<Configuration, Prediction, Observation> = {
  async draw(seed, programs) {
    const { server, sentinel } = await choicesOf(programs);
    const change = fc.oneof(
      {
        weight: 4,
        arbitrary: changeOf(server, [['r1'], ['r2'], ['r3'], ['r2', 'r3'], SERVERS, SENTINELS, NODES]),
      },
      { weight: 1, arbitrary: changeOf(sentinel, [['s1'], SENTINELS]) },
    );
    const [changes] = fc.sample(fc.array(change, { minLength: 1, maxLength: 2 }), {
      seed: bitsOf(seed, 'configurations'),
      numRuns: 1,
      unbiased: true,
    });
    return { server: serverNameOf(programs), changes: changes! };
  },
  scenarioOf,
  async predict(file, input) {
    try {
      const prepared = prepare(file);
      const failure = await runDrill(
        simulatedCluster(prepared),
        soundScenarioOf(input).deployment,
        promotableIn(input),
      );
      return { verdict: verdictOfTest(prepared), failure };
    } catch (error) {
      if (!isInputError(error)) throw error;
      return { verdict: 'refused', failure: error.diagnostics[0]!.message };
    }
  },
  observe(_, input, setup) {
    // The recorder logs in with the passwords of its scenario.
    const changes = input.changes.filter(({ line }) => line.startsWith('requirepass '));
    const scenario = parseScenario(JSON.stringify(scenarioOf({ ...input, changes })), 'recorded.yaml');
    return withSession({ ...setup, scenario }, 1, setup.slot, async (session) => {
      const failure = await runDrill(
        await startRealCluster(session, input),
        scenario.deployment,
        promotableIn(input),
      );
      const logs =
        failure === null ? [] : NODES.map((name) => [name, session.servers.log(name).slice(-LOG_LENGTH)]);
      return { failure, logs: Object.fromEntries(logs) };
    });
  },
  compare(predicted, real) {
    if (real.failure !== null)
      return predicted.verdict === 'PASS' ? [{ kind: 'false PASS', text: real.failure }] : [];
    return predicted.failure === null ? [] : [{ kind: 'false failure', text: predicted.failure }];
  },
};
