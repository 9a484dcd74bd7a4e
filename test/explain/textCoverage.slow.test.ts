/**
 * Checks that every sentence that explain can print is produced by some scenario, so that no text goes
 * untested.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { explanationText } from '../../src/cli/explanation/explanationText.ts';
import type { PreparedRun } from '../../src/domain/scenario/preparedRun.ts';
import { explainDocument, explainRun, whyNoFailover } from '../../src/explain/explain.ts';
import type { Explanation } from '../../src/explain/explanation.ts';
import { explainableRun, runDocumentSchema } from '../../src/input/runResults/explainableRun.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { createPaint } from '../../src/util/text/terminalColours.ts';
import { RECORDED_CLUSTERS, readRecordings } from '../conformance/recordings.ts';
import { copyOf } from '../support/editedExamples.ts';
import { explainTexts } from '../support/pastedLogs.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import {
  HANDOVER_SCENARIOS,
  OBSTACLE_SCENARIOS,
  PERMANENT_BLOCKER_CASES,
  scenario,
  WAIT_SCENARIOS,
} from './explainScenarios.ts';
import { SERVER_SCENARIOS } from './serverScenarios.ts';
import { textFragmentsOf } from './textFragments.ts';

const SOURCE_FOLDER = 'src/explain';

/**
 * Returns all text of an explanation on one line: its JSON, its formatted output and the summary that `run`
 * prints.
 */
function textOf(explanation: Explanation): string {
  const text = explanationText(explanation, createPaint(false));
  return [
    JSON.stringify(explanation),
    ...whyNoFailover(explanation).map((each) => each.text),
    text.replaceAll(/\s+/g, ' '),
  ].join(' ');
}

const SETTINGS = { quorum: null, downAfterMs: null, failoverTimeoutMs: null };

/** Kinds of refusal that would otherwise each need a dedicated client or library. */
const REFUSED = {
  NOREPLICA: 1,
  NOAUTH: 1,
  WRONGPASS: 1,
  NOPERM: 1,
  UNREACHABLE: 1,
  MASTERDOWN: 1,
  READONLY: 1,
  OOM: 1,
  OTHER: 1,
};

/**
 * Explains a run from its run result alone: with the configuration, like a recording, and without, like
 * imported logs.
 */
function* fromDocuments(prepared: PreparedRun): Generator<Explanation> {
  const run = { ...simulate(prepared, 1).document, settings: SETTINGS };
  const clients = run.clients.map((client) => ({ ...client, refused: REFUSED, refusedAt: {} }));
  yield explainDocument(run, prepared.scenario.deployment);
  yield explainDocument({ ...run, clients, actions: [] });
}

function withoutSentinelPassword(): string {
  const topology = {
    redis: { r1: [] },
    sentinels: {
      s1: ['requirepass secret', 'sentinel resolve-hostnames yes', 'sentinel monitor m r1 6379 1'],
    },
  };
  const file = join(temporaryFolder(), 'no-password.yaml');
  writeFileSync(
    file,
    JSON.stringify({ topology, clients: [{ name: 'app', write: '100ms' }], duration: '5s' }),
  );
  return file;
}

const INCIDENTS = 'examples/kubernetes-incidents';

/** A run of `base` with other actions, each given as its time in seconds, its verb and its target. */
function withActions(base: PreparedRun, seconds: number, ...actions): PreparedRun {
  const timeline = actions.map(([atSec, verb, node]) => ({
    atUs: atSec * 1e6,
    verb: { do: verb, target: [node] },
  }));
  return {
    ...base,
    isDeployment: false,
    scenario: { ...base.scenario, timeline, durationUs: seconds * 1e6 },
  };
}

function* podRuns(): Generator<PreparedRun> {
  for (const file of readdirSync(INCIDENTS)) if (file.endsWith('.yaml')) yield prepare(join(INCIDENTS, file));
  const example = prepare('examples/kubernetes');
  // The runs end at different stages of the pod's replacement.
  for (const seconds of [3, 9, 60]) yield withActions(example, seconds, [0, 'delete-pod', 'redis-0']);
  yield withActions(prepare('examples/kubernetes', { change: [{ name: 'pod-start', value: '20s' }] }), 15, [
    0,
    'delete-pod',
    'redis-0',
  ]);
  yield withActions(example, 90, [0, 'delete-pod', 'redis-1'], [45, 'delete-pod', 'redis-1']);
  yield withActions(example, 60, [0, 'kill', 'redis-1'], [1, 'drain', 'redis-2']);
  yield withActions(example, 60, [0, 'crash-container', 'redis-0']);
  yield withActions(prepare(`${INCIDENTS}/empty-master.yaml`), 30, [5, 'crash-container', 'redis-0']);
  yield withActions(prepare(`${INCIDENTS}/stale-addresses.yaml`), 90, [0, 'rollout', 'redis-0']);
}

function* lossRuns(): Generator<PreparedRun> {
  const change = [{ name: 'min-replicas-to-write', value: '0' }];
  const basic = (...fault: string[]) => prepare('example:basic', { change, fault });
  yield basic('power-off redis-2,redis-3 for 2s', 'crash redis-1');
  yield basic('crash redis-1 for 2s', 'failover at 2s');
  const { scenario: outage, ...rest } = basic('power-off redis-1');
  const clients = outage.clients.map((client) => ({ ...client, subscribe: true, timeoutUs: 20e6 }));
  yield { ...rest, scenario: { ...outage, clients } };
}

/** The client gets the change, and none of the nodes that it concerns. */
function* lockoutRuns(): Generator<PreparedRun> {
  for (const [from, to, deployed] of [
    ['mymaster', 'VERSION', 'redis-3'],
    ['mymaster 5000', '$&\nrequirepass VERSION', 'redis-3'],
    ['appendonly yes', '$&\nrequirepass VERSION\nmasterauth VERSION', 'sentinel-3'],
  ]) {
    const [old, { scenario: next }] = ['v1-text', 'v2-text'].map((version) =>
      prepare(copyOf('basic', [[from, to.replace('VERSION', version)]])),
    );
    const run = withActions(old, 80, [0, 'deploy', deployed]);
    yield { ...run, scenario: { ...run.scenario, next: { deployment: next.deployment, replacements: {} } } };
  }
}

function* explanations(): Generator<Explanation> {
  for (const prepared of lockoutRuns()) yield explainRun(prepared, 1);
  for (const prepared of lossRuns()) yield explainRun(prepared, 1);
  for (const prepared of podRuns()) yield explainRun(prepared, 1);
  for (const [setting] of Object.values(PERMANENT_BLOCKER_CASES))
    yield explainRun(scenario([{ at: '0s', kill: '@master' }], setting), 1);
  for (const obstacle of Object.values(OBSTACLE_SCENARIOS)) {
    yield explainRun(obstacle(), 1);
    yield* fromDocuments(obstacle());
  }
  for (const run of Object.values(SERVER_SCENARIOS)) yield explainRun(run(), 1);
  for (const waitScenario of Object.values(WAIT_SCENARIOS)) yield explainRun(waitScenario(), 1);
  for (const handover of HANDOVER_SCENARIOS) yield explainRun(handover(), 1);
  yield explainRun(prepare('test/deployments/sentinels-that-share-a-file'), 1);
  yield explainRun(prepare(withoutSentinelPassword()), 1);
  const logs = 'test/addons/incidents/logs/fixtures/three-hosts';
  yield explainTexts(
    Object.fromEntries(readdirSync(logs).map((name) => [name, readFileSync(join(logs, name), 'utf8')])),
  );
  const repointed = ['pause redis-1 for 10s', 'at: 11s, command: [redis-1, REPLICAOF, 10.0.0.3, 6379]'];
  yield explainRun(prepare('examples/basic', { fault: repointed }), 1);
  const unresolved = { at: '0s', names: { unresolvable: ['r2', 'r3'] } };
  const redis = { r2: ['replica-announce-ip r2'], r3: ['replica-announce-ip r3'] };
  const sentinel = ['sentinel announce-hostnames yes'];
  yield explainRun(scenario([unresolved, { at: '5s', kill: 'r1' }], { redis, sentinel }), 1);
  const forced = simulate(prepare('examples/basic', { fault: ['failover'] }), 1).document;
  const failovers = forced.failovers.map(({ requested: _, ...failover }) => failover);
  yield explainDocument({ ...forced, failovers, actions: [], settings: SETTINGS });
  for (const id of ['no-sentinel', 'peer-rights']) yield explainRun(prepare(`examples/causes/${id}.yaml`), 1);
  for (const folder of ['examples/scenarios', 'examples/surprises']) {
    for (const file of readdirSync(folder)) yield explainRun(prepare(join(folder, file)), 1);
  }
  for (const name of RECORDED_CLUSTERS) {
    const [recording] = readRecordings(name);
    yield explainDocument(explainableRun(runDocumentSchema.parse(recording)));
  }
}

it('every sentence in src/explain appears in the output for some scenario or recording', {
  tags: 'long',
}, () => {
  const uncovered = new Set(
    readdirSync(SOURCE_FOLDER)
      // These two tell of replayed fixes, which an explanation alone lacks.
      .filter((file) => file.endsWith('.ts') && file !== 'figures.ts' && file !== 'fixText.ts')
      .flatMap((file) => textFragmentsOf(join(SOURCE_FOLDER, file))),
  );
  for (const explanation of explanations()) {
    if (uncovered.size === 0) break;
    const text = textOf(explanation);
    for (const fragment of uncovered) if (text.includes(fragment)) uncovered.delete(fragment);
  }
  expect([...uncovered]).toEqual([]);
});
