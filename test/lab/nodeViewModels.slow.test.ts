/**
 * Checks the node labels of the cluster diagram against the real state of the simulation, for random seeds
 * and times.
 */

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { WriteRecord } from '../../models/client/state.ts';
import { isOpen } from '../../models/network/conditions.ts';
import { type RedisState, whyWritesRefused } from '../../models/redis/index.ts';
import type { ArbitraryRun } from '../../src/experiment/arbitraries/printableRun.ts';
import { recordTrace, type Trace } from '../../src/explain/trace/recordTrace.ts';
import {
  clientViewModel,
  focusedMasterAt,
  type NodeViewModel,
  sentinelViewModel,
  serverViewModel,
} from '../../src/lab/nodeViewModels.ts';
import { prepare } from '../../src/load/prepare.ts';
import { createEndpointResolver } from '../../src/simulation/run/addressResolution.ts';
import { processOf } from '../../src/simulation/run/nodeRoles.ts';
import { Simulation } from '../../src/simulation/run/simulation.ts';
import { formatRoughTime } from '../../src/util/text/format.ts';
import { OBSTACLE_SCENARIOS, WAIT_SCENARIOS } from '../explain/explainScenarios.ts';
import { textFragmentsOf } from '../explain/textFragments.ts';
import { shortClusterOf, shortRunOf } from '../support/shortRuns.ts';

const SURPRISES = 'examples/surprises';

interface Probe {
  readonly simulation: Simulation;
  readonly trace: Trace;
  readonly node: string;
  readonly t: number;
}

type LabelCheck = (probe: Probe, captures: readonly string[]) => boolean;

const statusOf = ({ simulation, node }: Probe) => processOf(simulation.cluster, node).status;
/** A paused process keeps its role, so only running ones are checked. */
const isRole =
  (role: 'master' | 'replica'): LabelCheck =>
  (probe) =>
    statusOf(probe) !== 'running' ||
    probe.simulation.look(probe.node).some((view) => 'role' in view && view.role === role);
const replicatesFrom =
  (link: 'up' | 'down'): LabelCheck =>
  ({ simulation, node }, [master]) =>
    simulation
      .look(node)
      .some((view) => 'role' in view && view.master === master && (view.link === 'up') === (link === 'up'));
const isReceivingStream: LabelCheck = (probe, captures) => {
  const { cluster } = probe.simulation;
  const [master, replica] = [captures[0]!, probe.node].map((name) => processOf(cluster, name));
  const isReachable = isOpen(cluster.world.state.network, master!.machine, replica!.machine);
  return replicatesFrom('up')(probe, captures) && master!.status === 'running' && isReachable;
};
const isMaster =
  (isRefusing: boolean): LabelCheck =>
  (probe) =>
    isRole('master')(probe, []) &&
    (whyWritesRefused(processOf(probe.simulation.cluster, probe.node).state as RedisState) !== null) ===
      isRefusing;
const sentinelSees =
  (flag: string | null): LabelCheck =>
  ({ simulation, node }, [host]) =>
    simulation
      .look(node)
      .some(
        (view) =>
          'flags' in view &&
          (host === undefined || view.master === host) &&
          (flag === null || view.flags.includes(flag)),
      );
const recordOf = ({ simulation, node }: Probe) => processOf(simulation.cluster, node).state as WriteRecord;
const isConnected: LabelCheck = (probe, [server]) =>
  createEndpointResolver(probe.simulation.cluster)(recordOf(probe).connectedTo, probe.node) === server;
/** Allows 300 ms beyond the write interval: a due write takes some time, but less than counts as a gap. */
const isWriting: LabelCheck = (probe, captures) =>
  isConnected(probe, captures) && msSinceLastAck(probe) <= (recordOf(probe).writeUs ?? 0) / 1000 + 300;

/**
 * Checks that no PING reply from the server arrived in the stated period, with margins for replies in flight.
 */
const isSilent: LabelCheck = ({ trace, node, t }, [host, time]) => {
  const { names, from, to, kind, sentAt, answeredAfter } = trace.messages;
  const since = t - Number.parseFloat(time!) * 1000;
  const PING = 0;
  return !sentAt.some((sent, row) => {
    const isAnswer = kind[row] === PING && names[from[row]!] === node && names[to[row]!] === host;
    const at = sent + answeredAfter[row]!;
    return isAnswer && answeredAfter[row]! >= 0 && at > since + 600 && at < t - 300;
  });
};

function mastersOf({ simulation, node }) {
  const { state } = processOf(simulation.cluster, node);
  return state?.masterIds.map((id) => state.instances[id]) ?? [];
}

/** Each label pattern with the check that proves it. Empty labels are not checked. */
const LABEL_CHECKS: readonly (readonly [RegExp, LabelCheck])[] = [
  [/^down$/, (probe) => statusOf(probe) === 'down'],
  [
    /^since t = (.+)$/,
    ({ trace, node }, [time]) => {
      const { actions, events } = trace.document;
      const ends = [
        ...actions.filter(({ args }) => args.flat().includes(node)),
        ...events.filter((event) => event.node === node),
      ];
      return ends.some(({ t }) => formatRoughTime(t) === time);
    },
  ],
  [/^starting$/, (probe) => statusOf(probe) === 'booting'],
  [/^paused$/, (probe) => statusOf(probe) === 'stopped'],
  [/^replica$/, isRole('replica')],
  [/^master$/, isRole('master')],
  [/^replicates from (\S+)$/, isReceivingStream],
  [
    /^no data from (\S+)$/,
    (probe, captures) => replicatesFrom('up')(probe, captures) && !isReceivingStream(probe, captures),
  ],
  [
    /^full resync from (\S+)$/,
    (probe, captures) =>
      replicatesFrom('down')(probe, captures) &&
      probe.trace.document.events.findLast(
        ({ node, t, event }) =>
          node === probe.node && t <= probe.t && /^full-resync-(started|done)$/.test(event),
      )?.event === 'full-resync-started',
  ],
  [/^no link to (\S+)$/, replicatesFrom('down')],
  [/^(?:accepts writes|ready for writes|its writes will be lost)$/, isMaster(false)],
  [/^(?:rejects writes.*|loading its dataset)$/, isMaster(true)],
  [/^reports (\S+) as master$/, sentinelSees(null)],
  [
    /^knows only the master, (\S+)$/,
    (probe, captures) =>
      sentinelSees(null)(probe, captures) &&
      mastersOf(probe).some(({ replicaIds, sentinelIds }) => replicaIds.length + sentinelIds.length === 0),
  ],
  [
    /^config epoch (\d+)$/,
    (probe, [epoch]) => mastersOf(probe).some(({ configEpoch }) => configEpoch === Number(epoch)),
  ],
  [
    /^ODOWN: requests votes$/,
    (probe) => ['o_down', 'failover_in_progress'].every((flag) => sentinelSees(flag)(probe, [])),
  ],
  [/^marks (\S+) as down \(SDOWN\)$/, sentinelSees('s_down')],
  [/^ODOWN: \d+ of \d+ agree$/, sentinelSees('o_down')],
  [
    /^voted for (\S+), epoch (\d+)$/,
    ({ trace, node, t }, [candidate, epoch]) =>
      trace.document.events.some(
        (event) =>
          event.t <= t &&
          event.node === node &&
          event.event === '+vote-for-leader' &&
          event.message === `${candidate} ${epoch}`,
      ),
  ],
  [/^no reply from (\S+) for (.+)$/, isSilent],
  [/^only errors from (\S+) for .+$/, sentinelSees(null)],
  [
    /^(?:requests votes|selects a replica|promotes a replica|waits for the promotion)$/,
    sentinelSees('failover_in_progress'),
  ],
  [
    /^in TILT mode$/,
    ({ trace, node, t }) =>
      trace.document.events.some((event) => event.node === node && event.event === '+tilt' && event.t <= t),
  ],
  [/^writes to (\S+)$/, isWriting],
  [/^connected to (\S+)$/, isConnected],
  [
    /^(?:no write succeeds|finds no master|gets no reply|cannot connect|loses its connection|WAIT times out)$/,
    (probe) => msSinceLastAck(probe) >= (recordOf(probe).writeUs ?? 0) / 1000,
  ],
  [
    /^gets the error (\S+)$/,
    (probe, [kind]) => recordOf(probe).refused.some((refusal) => refusal.kind === kind),
  ],
];

/** Returns the time in ms since the client's last acknowledged write. */
function msSinceLastAck(probe: Probe): number {
  return (probe.simulation.cluster.world.nowUs - (recordOf(probe).ackedAtUs.at(-1) ?? 0)) / 1000;
}

function labelsOf({ head, detail, epoch }: NodeViewModel, node: string): string[] {
  return [head, detail, epoch?.text ?? ''].filter(
    (text) => text !== '' && text !== node && text !== `${node}, leader`,
  );
}

function isLabelTrue(probe: Probe, text: string): boolean {
  for (const [pattern, check] of LABEL_CHECKS) {
    const match = pattern.exec(text);
    if (match !== null) return check(probe, match.slice(1));
  }
  throw new Error(`nobody checks "${text}"`);
}

function viewModelsAt(trace: Trace, t: number): (readonly [string, NodeViewModel])[] {
  const master = focusedMasterAt(trace, t);
  return [
    ...Object.keys(trace.servers).map((node) => [node, serverViewModel(trace, node, t)] as const),
    ...Object.keys(trace.sentinels).map((node) => [node, sentinelViewModel(trace, node, master, t)] as const),
    ...Object.keys(trace.clients).map((node) => [node, clientViewModel(trace, node, t)] as const),
  ];
}

/**
 * Maximum lag of a trace: a change without an event is sampled after 200 ms, or after 1/600 of a long run.
 */
const maxLagMs = (durationMs: number) => Math.max(200, durationMs / 600) + 1;

/** Returns the labels that were false throughout the sampling window before the chosen time. */
function falseLabels({ prepared, seed }: ArbitraryRun, fraction: number): string[] {
  const trace = recordTrace(prepared, seed);
  const { durationMs } = trace.document;
  const t = fraction * durationMs;
  const simulation = new Simulation(prepared, seed);
  simulation.runTo(Math.round((t - maxLagMs(durationMs)) * 1000));
  let unconfirmed = viewModelsAt(trace, t).flatMap(([node, viewModel]) =>
    labelsOf(viewModel, node).map((text) => ({ node, text })),
  );
  do {
    unconfirmed = unconfirmed.filter(({ node, text }) => !isLabelTrue({ simulation, trace, node, t }, text));
  } while (unconfirmed.length > 0 && simulation.nowUs <= t * 1000 && simulation.step());
  return unconfirmed.map(({ node, text }) => `${node} at ${t} with seed ${seed}: ${text}`);
}

const obstacles = fc
  .record({ name: fc.constantFrom(...Object.keys(OBSTACLE_SCENARIOS)), seed: fc.nat(1_000_000) })
  .map(({ name, seed }) => ({ prepared: OBSTACLE_SCENARIOS[name]!(), seed }));
const waits = fc
  .record({ name: fc.constantFrom(...Object.keys(WAIT_SCENARIOS)), seed: fc.nat(1_000_000) })
  .map(({ name, seed }) => ({ prepared: WAIT_SCENARIOS[name]!(), seed }));

it.each([
  ['any cluster', shortClusterOf()],
  ['any obstacle', obstacles],
  ['clients that wait', waits],
  ['examples/redis-ha', shortRunOf('examples/redis-ha')],
])(
  '%s: every node label is true at any time',
  (_, runs) => {
    fc.assert(
      fc.property(runs, fc.double({ min: 0, max: 1, noNaN: true }), (run, fraction) => {
        expect(falseLabels(run, fraction)).toEqual([]);
      }),
      { numRuns: 20 },
    );
  },
  600_000,
);

function* traces(): Generator<Trace> {
  for (const make of [...Object.values(OBSTACLE_SCENARIOS), ...Object.values(WAIT_SCENARIOS)])
    yield recordTrace(make(), 1);
  for (const file of readdirSync(SURPRISES)) yield recordTrace(prepare(join(SURPRISES, file)), 1);
}

it('every label appears in at least one scenario', () => {
  const unused = new Set(textFragmentsOf('src/lab/nodeViewModels.ts'));
  for (const trace of traces()) {
    if (unused.size === 0) break;
    for (let t = 0; t < trace.document.durationMs; t += 250)
      for (const [, { head, detail, predicate, brief, epoch }] of viewModelsAt(trace, t))
        for (const fragment of unused)
          if (`${head} ${detail} ${predicate} ${brief} ${epoch?.text}`.includes(fragment))
            unused.delete(fragment);
  }
  expect([...unused]).toEqual([]);
}, 600_000);

it('the leader reports the promoted replica before it ends the failover', () => {
  const trace = recordTrace(prepare('examples/lessons/first-failover.yaml'), 1);
  const { leader, to, promotedAt } = trace.document.failovers[0];
  expect(sentinelViewModel(trace, leader, 'mymaster', promotedAt + 500)).toMatchObject({
    isLeading: true,
    host: to,
    detail: `reports ${to} as master`,
  });
});
