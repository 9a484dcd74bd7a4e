/** A cluster with Prometheus beside it: an exporter for each node, asked at a pace and at phases of its own. */

import { unixUs } from '../../../models/calendar.ts';
import type { ClientSpec } from '../../../models/client/state.ts';
import { below, bitsOf } from '../../../models/random.ts';
import { operatorAt } from '../../domain/deployment/credentials.ts';
import { DEFAULT_CLIENT } from '../../domain/scenario/defaults.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import type { Program } from '../../engine/program.ts';
import { Experiment } from '../../experiment/runner/experiment.ts';
import { processOf } from '../../simulation/run/roles.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import {
  type ExporterSpec,
  type ExporterState,
  exporterBehaviour,
  type Scrape,
} from './exporter/exporter.ts';
import { questionsFor } from './exporter/questions.ts';
import type { Installation, Target } from './installation.ts';

/** Prometheus has run for so long before time zero, at least. */
const LEAD_MS = 90_000;
/** And has asked each target so often, at least. */
const LEAD_SCRAPES = 2;
/** What began with the last entry of a timeline shows, and ends, within so long. */
export const AFTERMATH_MS = 150_000;
const SETTLE_SPREAD_US = 10_000_000;

/** No node and no client can have such a name. */
const PREFIX = 'exporter of ';

/** A target that is a node, with the name of its exporter. */
interface Exporter {
  readonly name: string;
  readonly target: Target & { readonly node: string };
}

/** A node that several jobs ask has several exporters. */
function exportersOf({ targets }: Installation): Exporter[] {
  const seen = new Map<string, number>();
  return targets.flatMap((target) => {
    const { node } = target;
    if (node === null) return [];
    const count = (seen.get(node) ?? 0) + 1;
    seen.set(node, count);
    return { name: `${PREFIX}${node}${count === 1 ? '' : ` (${count})`}`, target: { ...target, node } };
  });
}

/** All of them run on one machine. */
function clientsFor({ scenario }: PreparedRun, exporters: readonly Exporter[], leadMs: number): ClientPlan[] {
  const { redis, sentinels } = scenario.deployment;
  return exporters.map(({ name, target }, place): ClientPlan => {
    const node = [...redis, ...sentinels].find((each) => each.name === target.node)!;
    return {
      ...DEFAULT_CLIENT,
      name,
      at: place === 0 ? null : exporters[0]!.name,
      ...(node.kind === 'redis' ? { discover: null, connect: node.name } : { discover: [node.name] }),
      ...operatorAt(node),
      writeUs: target.everyMs * 1000,
      fromUs: -leadMs * 1000,
    };
  });
}

/**
 * The scenario with exporters, and some time before it.
 * @param aftermathMs how long to look on after the last entry of the timeline
 */
export function monitored(
  prepared: PreparedRun,
  installation: Installation,
  aftermathMs: number,
): PreparedRun {
  const { scenario } = prepared;
  const longestMs = Math.max(...installation.targets.map(({ everyMs }) => everyMs));
  const leadMs = Math.max(LEAD_MS, LEAD_SCRAPES * longestMs);
  const lastUs = Math.max(
    0,
    ...scenario.timeline.map(({ atUs, verb }) => atUs + ('forUs' in verb ? (verb.forUs ?? 0) : 0)),
  );
  const least = Math.max(scenario.settleUs.min, leadMs * 1000);
  return {
    ...prepared,
    isDeployment: false,
    scenario: {
      ...scenario,
      clients: [...scenario.clients, ...clientsFor(prepared, exportersOf(installation), leadMs)],
      settleUs: { min: least, max: Math.max(scenario.settleUs.max, least + SETTLE_SPREAD_US) },
      durationUs: Math.max(scenario.durationUs, lastUs + aftermathMs * 1000),
    },
  };
}

/** From 0 to 1, ever further into the gaps that the seeds before have left. */
export function evenly(seed: number, step: number): number {
  return (seed * step) % 1;
}

/**
 * When a target is asked for the first time. Prometheus spreads its targets by their names and its own, so each installation has an
 * arrangement that never changes: one that is rare among all is everyday for whoever has it. So the runs go through narrow and wide ones.
 */
function phaseUs(seed: number, target: string, everyMs: number): number {
  const everyUs = everyMs * 1000;
  const widthUs = 1 + below(bitsOf(seed, 'scrape/width'), everyUs);
  const firstUs = Math.floor(evenly(seed, 0.754877666) * everyUs);
  return (firstUs + below(bitsOf(seed, `scrape/${target}`), widthUs)) % everyUs;
}

/** The client that stands for an exporter becomes one. */
function exporterIn(seed: number, exporters: readonly Exporter[], wanted: ReadonlySet<string>) {
  const targets = new Map(exporters.map(({ name, target }) => [name, target]));
  const questions = questionsFor(wanted);
  return (client: Program): Program => {
    const target = targets.get(client.name);
    if (target === undefined) return client;
    const { direct, sentinels, user, password } = client.spec as ClientSpec;
    const { host, port } = direct ?? sentinels[0]!;
    const spec: ExporterSpec = {
      ...{ host, port, user, password, questions },
      isSentinel: direct === null,
      everyUs: target.everyMs * 1000,
      timeoutUs: target.timeoutMs * 1000,
      firstUs: phaseUs(seed, client.name, target.everyMs),
    };
    return { ...client, behaviour: exporterBehaviour, spec };
  };
}

export interface TargetScrape {
  readonly target: Target;
  readonly scrape: Scrape;
}

export interface Monitoring {
  /** In the order in which they ended. */
  readonly scrapes: readonly TargetScrape[];
  /** Metrics of the Redis exporter that are asked for, without \`redis_\`. */
  readonly wanted: ReadonlySet<string>;
  readonly zeroUs: number;
  /** When Prometheus began. */
  readonly sinceUs: number;
  readonly zeroUnixMs: number;
  readonly endMs: number;
  readonly play: Simulation;
}

/** What is no exporter of a node answers each time, or never. */
function answersOf(target: Target, place: number, seed: number, sinceUs: number, endUs: number) {
  const scrapes: TargetScrape[] = [];
  const everyUs = target.everyMs * 1000;
  const outcome = target.isMute ? 'silent' : 'answered';
  let atUs = sinceUs + phaseUs(seed, `target ${place}`, target.everyMs);
  for (; atUs <= endUs; atUs += everyUs) {
    const scrape: Scrape = {
      ...{ startedUs: atUs, endedUs: atUs, outcome },
      ...{ info: '', others: [], masters: [] },
    };
    scrapes.push({ target, scrape });
  }
  return scrapes;
}

/** Plays a monitored run to its end. */
export function monitor(
  prepared: PreparedRun,
  installation: Installation,
  wanted: ReadonlySet<string>,
  seed: number,
): Monitoring {
  const exporters = exportersOf(installation);
  const play = new Experiment(prepared, seed, {
    literalTicks: false,
    overhear: exporterIn(seed, exporters, wanted),
  }).run();
  const { cluster, zeroUs, endUs } = play;
  const [first] = exporters;
  const { fromUs } = prepared.scenario.clients.find(({ name }) => name === first!.name)!;
  const sinceUs = zeroUs + fromUs;
  const ofRedis = exporters.flatMap(({ name, target }) => {
    const { scrapes } = processOf(cluster, name).state as ExporterState;
    return scrapes.map((scrape) => ({ target, scrape }));
  });
  const ofOthers = installation.targets.flatMap((target, place) =>
    target.node === null ? answersOf(target, place, seed, sinceUs, zeroUs + endUs) : [],
  );
  const { machines } = cluster.world.state;
  const { machine } = processOf(cluster, first!.name);
  return {
    scrapes: [...ofRedis, ...ofOthers].sort((one, other) => one.scrape.endedUs - other.scrape.endedUs),
    ...{ wanted, zeroUs, sinceUs },
    zeroUnixMs: unixUs(zeroUs + machines[machine]!.clockOffsetUs) / 1000,
    endMs: endUs / 1000,
    play,
  };
}
