/**
 * Simulates a cluster together with Prometheus: one exporter per node, each scraped at its own interval and
 * phase.
 */

import { unixUs } from '../../../models/calendar.ts';
import type { ClientSpec } from '../../../models/client/state.ts';
import { below, bitsOf } from '../../../models/random.ts';
import { operatorCredentials } from '../../domain/deployment/credentials.ts';
import { DEFAULT_CLIENT } from '../../domain/scenario/defaults.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import type { Program } from '../../engine/worldPlan.ts';
import { shareStartUps } from '../../experiment/runner/sharedStartUps.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import type { SimulationMode } from '../../simulation/run/cluster.ts';
import { processOf } from '../../simulation/run/nodeRoles.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import {
  type ExporterSpec,
  type ExporterState,
  exporterBehaviour,
  type Scrape,
} from './exporter/exporter.ts';
import { queriesFor } from './exporter/queries.ts';
import type { PrometheusSetup, ScrapeTarget } from './prometheusSetup.ts';
import { asSidecarScrapes } from './sidecarExporters.ts';
import type { TargetScrape } from './targetScrape.ts';

/** Minimum time that Prometheus has been running before time zero. */
const LEAD_MS = 90_000;
/** Minimum number of scrapes of each target before time zero. */
const LEAD_SCRAPES = 2;
/** Time after the last timeline entry within which the resulting alerts fire and resolve. */
export const ALERT_TAIL_MS = 150_000;
const SETTLE_SPREAD_US = 10_000_000;

/** Prefix of exporter names. No node or client can have such a name. */
const EXPORTER_NAME_PREFIX = 'exporter of ';

/** A scrape target that is a node, with the process name of its exporter. */
interface Exporter {
  readonly name: string;
  readonly target: ScrapeTarget & { readonly node: string };
}

/** Returns one exporter per node target. A node that several jobs scrape gets several exporters. */
function exportersOf({ targets }: PrometheusSetup): Exporter[] {
  const countByNode = new Map<string, number>();
  return targets.flatMap((target) => {
    const { node } = target;
    if (node === null) return [];
    const count = (countByNode.get(node) ?? 0) + 1;
    countByNode.set(node, count);
    return {
      name: `${EXPORTER_NAME_PREFIX}${node}${count === 1 ? '' : ` (${count})`}`,
      target: { ...target, node },
    };
  });
}

/**
 * Returns a placeholder client for each exporter, so that the simulation gives it a process, a machine and
 * its node's credentials. `createExporterInstaller` later swaps in the exporter's behaviour. All run on one
 * machine.
 */
function placeholderClients(
  { scenario }: PreparedRun,
  exporters: readonly Exporter[],
  leadMs: number,
): ClientPlan[] {
  const { redis, sentinels } = scenario.deployment;
  return exporters.map(({ name, target }, index): ClientPlan => {
    const node = [...redis, ...sentinels].find((each) => each.name === target.node)!;
    return {
      ...DEFAULT_CLIENT,
      name,
      at: index === 0 ? null : exporters[0]!.name,
      ...(node.kind === 'redis' ? { discover: null, connect: node.name } : { discover: [node.name] }),
      ...operatorCredentials(node),
      writeUs: target.everyMs * 1000,
      fromUs: -leadMs * 1000,
    };
  });
}

/**
 * Adds the exporters to a scenario, and enough time before time zero for their first scrapes.
 * @param aftermathMs how long the run continues after the last timeline entry
 */
export function withExporters(
  prepared: PreparedRun,
  setup: PrometheusSetup,
  aftermathMs: number,
): PreparedRun {
  const { scenario } = prepared;
  const longestMs = Math.max(...setup.targets.map(({ everyMs }) => everyMs));
  const leadMs = Math.max(LEAD_MS, LEAD_SCRAPES * longestMs);
  const lastUs = Math.max(
    0,
    ...scenario.timeline.map(({ atUs, verb }) => atUs + ('forUs' in verb ? (verb.forUs ?? 0) : 0)),
  );
  const minSettleUs = Math.max(scenario.settleUs.min, leadMs * 1000);
  return {
    ...prepared,
    isDeployment: false,
    scenario: {
      ...scenario,
      clients: [...scenario.clients, ...placeholderClients(prepared, exportersOf(setup), leadMs)],
      settleUs: { min: minSettleUs, max: Math.max(scenario.settleUs.max, minSettleUs + SETTLE_SPREAD_US) },
      durationUs: Math.max(scenario.durationUs, lastUs + aftermathMs * 1000),
      resyncWait: undefined,
    },
  };
}

/** Returns a low-discrepancy value in [0, 1): consecutive seeds fill the gaps that earlier seeds left. */
export function lowDiscrepancy(seed: number, step: number): number {
  return (seed * step) % 1;
}

/**
 * Returns the delay of a target's first scrape. A real Prometheus derives it from its own name and the
 * target's, so an installation with unlucky offsets has them at every scrape. The seeds therefore cover both
 * targets scraped almost together and targets spread over the whole interval.
 */
function phaseUs(seed: number, target: string, everyMs: number): number {
  const everyUs = everyMs * 1000;
  const widthUs = 1 + below(bitsOf(seed, 'scrape/width'), everyUs);
  const firstUs = Math.floor(lowDiscrepancy(seed, 0.754877666) * everyUs);
  return (firstUs + below(bitsOf(seed, `scrape/${target}`), widthUs)) % everyUs;
}

/** Returns a function that replaces each placeholder client with the exporter program. */
function createExporterInstaller(seed: number, exporters: readonly Exporter[], wanted: ReadonlySet<string>) {
  const targets = new Map(exporters.map(({ name, target }) => [name, target]));
  return (client: Program): Program => {
    const target = targets.get(client.name);
    if (target === undefined) return client;
    const { direct, sentinels, user, password } = client.spec as ClientSpec;
    const { host, port } = direct ?? sentinels[0]!;
    const spec: ExporterSpec = {
      ...{ host, port, user, password },
      queries: queriesFor(wanted, target.exporter),
      isSentinel: direct === null,
      everyUs: target.everyMs * 1000,
      timeoutUs: target.timeoutMs * 1000,
      connectionTimeoutUs: target.exporter.connectionTimeoutMs * 1000,
      firstUs: phaseUs(seed, client.name, target.everyMs),
    };
    return { ...client, behaviour: exporterBehaviour, spec };
  };
}

export interface MonitoredRun {
  /** Sorted by end time. */
  readonly scrapes: readonly TargetScrape[];
  /** The Redis exporter metrics to collect, without the `redis_` prefix. */
  readonly wanted: ReadonlySet<string>;
  readonly zeroUs: number;
  /** When Prometheus started. */
  readonly sinceUs: number;
  readonly zeroUnixMs: number;
  readonly endMs: number;
  readonly simulation: Simulation;
}

/** Generates the scrapes of a target that is not a node's exporter. Either all succeed or all fail. */
function syntheticScrapes(target: ScrapeTarget, index: number, seed: number, sinceUs: number, endUs: number) {
  const scrapes: TargetScrape[] = [];
  const everyUs = target.everyMs * 1000;
  const outcome = target.isDown ? 'silent' : 'answered';
  let atUs = sinceUs + phaseUs(seed, `target ${index}`, target.everyMs);
  for (; atUs <= endUs; atUs += everyUs) {
    const scrape: Scrape = {
      ...{ startedUs: atUs, endedUs: atUs, outcome },
      ...{ info: '', others: [], masters: [] },
    };
    scrapes.push({ target, scrape });
  }
  return scrapes;
}

/** Simulates a run prepared by {@link withExporters} to its end and collects the scrapes. */
export function simulateMonitoredRun(
  prepared: PreparedRun,
  setup: PrometheusSetup,
  wanted: ReadonlySet<string>,
  seed: number,
): MonitoredRun {
  return collectScrapes(new Experiment(prepared, seed, modeOf(setup, wanted, seed)).run(), setup, wanted);
}

/**
 * {@link simulateMonitoredRun} for runs that differ only in their duration and their timeline from time zero
 * on. Calls with one seed share their start-up, so a result is valid until the next call.
 */
export function createFaultMonitor(
  runs: readonly PreparedRun[],
  setup: PrometheusSetup,
  wanted: ReadonlySet<string>,
): (prepared: PreparedRun, seed: number) => MonitoredRun {
  const longest = runs.reduce((a, b) => (b.scenario.durationUs > a.scenario.durationUs ? b : a));
  const startUps = shareStartUps(longest, (seed) => modeOf(setup, wanted, seed));
  return ({ scenario }, seed) => {
    const { simulation } = startUps(seed);
    for (const entry of scenario.timeline) simulation.add(entry);
    simulation.runTo(scenario.durationUs);
    return collectScrapes(simulation, setup, wanted);
  };
}

function modeOf(setup: PrometheusSetup, wanted: ReadonlySet<string>, seed: number): SimulationMode {
  return { literalTicks: false, overhear: createExporterInstaller(seed, exportersOf(setup), wanted) };
}

function collectScrapes(
  simulation: Simulation,
  setup: PrometheusSetup,
  wanted: ReadonlySet<string>,
): MonitoredRun {
  const exporters = exportersOf(setup);
  const { cluster, seed, zeroUs, nowUs: endUs } = simulation;
  const [first] = exporters;
  const { fromUs } = cluster.scenario.clients.find(({ name }) => name === first!.name)!;
  const sinceUs = zeroUs + fromUs;
  const nodeScrapes = exporters.flatMap(({ name, target }) => {
    const { scrapes } = processOf(cluster, name).state as ExporterState;
    return asSidecarScrapes(
      scrapes.map((scrape) => ({ target, scrape })),
      target.node,
      simulation,
    );
  });
  const otherScrapes = setup.targets.flatMap((target, index) =>
    target.node === null ? syntheticScrapes(target, index, seed, sinceUs, zeroUs + endUs) : [],
  );
  const { machines } = cluster.world.state;
  const { machine } = processOf(cluster, first!.name);
  return {
    scrapes: [...nodeScrapes, ...otherScrapes].sort(
      (one, other) => one.scrape.endedUs - other.scrape.endedUs,
    ),
    ...{ wanted, zeroUs, sinceUs },
    zeroUnixMs: unixUs(zeroUs + machines[machine]!.clockOffsetUs) / 1000,
    endMs: endUs / 1000,
    simulation,
  };
}
