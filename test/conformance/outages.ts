/** How long applications could not write, and what they lost: recordings against seeds of the same scenario. */

import { actOf, meaningOf } from '../../src/domain/document/actions/actions.ts';
import { downtimeMs } from '../../src/domain/metrics/outage.ts';
import { median } from '../../src/domain/metrics/quantile.ts';
import { forUsOf, type Scenario, type TimelineEntry } from '../../src/domain/scenario/scenario.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import type { RecordedRun } from './recordings.ts';

export interface Outage {
  /** The longest time without an acknowledged write. */
  readonly waitMs: number;
  readonly lost: number;
}

export interface ComparedOutage {
  readonly client: string;
  readonly recorded: readonly Outage[];
  readonly simulated: readonly Outage[];
  /** Recorded ones that no seed reaches, with a fault as long as theirs. */
  readonly outside: readonly Outage[];
}

/** One of four failovers in `clients-pools` came sooner than nearly all others do. */
const SEEDS: Readonly<Record<string, number>> = { 'clients-pools': 250 };

/** So many seeds have an outage like each that was recorded. */
export const seedsFor = (scenario: string): number => SEEDS[scenario] ?? 100;

/** The beginning and the end of a recorded fault are known to some milliseconds. */
const RECORDED_WITHIN_MS = 5;

export function compareOutages(
  scenario: Scenario,
  recordings: readonly RecordedRun[],
  seeds: number,
): ComparedOutage[] {
  const played = new Map<string, ReadonlyMap<string, Outage[]>>();
  const pairs = recordings.map((recording) => {
    const timeline = scenario.timeline.map((entry) => asLongAs(recording, entry));
    const key = JSON.stringify(timeline);
    const simulated = played.get(key) ?? play({ ...scenario, timeline }, seeds);
    played.set(key, simulated);
    return { recorded: outagesOf(recording), simulated };
  });
  return scenario.clients.map(({ name }) => {
    const known = pairs.filter(({ recorded }) => recorded.has(name));
    const isOutside = ({ recorded, simulated }: (typeof pairs)[number]) =>
      !covers(simulated.get(name)!, recorded.get(name)!);
    return {
      client: name,
      recorded: known.map(({ recorded }) => recorded.get(name)!),
      simulated: [...played.values()].flatMap((runs) => runs.get(name)!),
      outside: known.filter(isOutside).map(({ recorded }) => recorded.get(name)!),
    };
  });
}

/** Recorders wake late: a fault that ends by itself lasts as long as it did in the recording. */
function asLongAs({ actions = [] }: RecordedRun, { atUs, verb }: TimelineEntry): TimelineEntry {
  const begun = actions.find((action) => action.do === verb.do);
  const endedBy = meaningOf(actOf(verb))?.endedBy;
  const ended = actions.find((action) => action.do === endedBy && action.t > (begun?.t ?? 0));
  if (forUsOf(verb) === null || begun === undefined || ended === undefined) return { atUs, verb };
  const forMs = Math.round((ended.t - begun.t) / RECORDED_WITHIN_MS) * RECORDED_WITHIN_MS;
  return { atUs, verb: { ...verb, forUs: forMs * 1000 } as typeof verb };
}

/** A gap that begins earlier before the fault than any write takes is the machine's doing. */
const BEFORE_FAULT_MS = -200;

function outagesOf({ clients }: RecordedRun): ReadonlyMap<string, Outage> {
  return new Map(
    clients.map(({ name, gaps, lost }) => {
      const ofFault = gaps.filter(([from]) => from > BEFORE_FAULT_MS);
      return [name, { waitMs: downtimeMs([{ gaps: ofFault }]), lost: lost?.count ?? 0 }];
    }),
  );
}

function play(scenario: Scenario, seeds: number): ReadonlyMap<string, Outage[]> {
  const runs = Array.from({ length: seeds }, (_, index) =>
    outagesOf(simulate({ scenario, isDeployment: false, path: scenario.name }, index + 1).document),
  );
  return new Map(scenario.clients.map(({ name }) => [name, runs.map((run) => run.get(name)!)]));
}

function covers(simulated: readonly Outage[], { waitMs }: Outage): boolean {
  return (
    simulated.some((each) => each.waitMs >= waitMs - RECORDED_WITHIN_MS) &&
    simulated.some((each) => each.waitMs <= waitMs + RECORDED_WITHIN_MS)
  );
}

const MEDIAN_WITHIN = { share: 0.1, ms: 300 };

/** Medians of the waits, within a tenth or 0.3 s; of the lost writes, within a tenth. */
export function mediansAgree({ recorded, simulated }: ComparedOutage): boolean {
  const of = (outages: readonly Outage[], what: keyof Outage) => median(outages.map((each) => each[what]));
  const waitMs = of(recorded, 'waitMs');
  const lost = of(recorded, 'lost');
  return (
    Math.abs(of(simulated, 'waitMs') - waitMs) <= Math.max(MEDIAN_WITHIN.ms, MEDIAN_WITHIN.share * waitMs) &&
    Math.abs(of(simulated, 'lost') - lost) <= MEDIAN_WITHIN.share * lost
  );
}
