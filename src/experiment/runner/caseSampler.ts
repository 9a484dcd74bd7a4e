/** Leaves out the repetitions of a single fault whose earlier runs give no reason to expect another outcome. */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { promotableReplicas } from './firstFailovers.ts';
import { outcomesDiffer } from './sampleRuns.ts';
import type { SingleFaultCase } from './singleFaults.ts';

export interface CaseOutcome {
  /** True if a check failed or needed more time, or a figure came close to its threshold. */
  readonly isNearLimit: boolean;
  /** What each requirement has measured. */
  readonly figures: readonly number[];
  readonly promoted: readonly string[];
  readonly downtimeMs: number;
  readonly hasLostWrites: boolean;
}

/** Failure detection and the election each vary by one period of a second. */
const USUAL_SPREAD_MS = 2000;
const MIN_AGREEING_RUNS = 2;
const REFINED_RUNS = 2;

const isHarmless = ({ promoted, downtimeMs, hasLostWrites }: CaseOutcome): boolean =>
  promoted.length === 0 && downtimeMs === 0 && !hasLostWrites;

/** A fault without an end, such as SENTINEL FAILOVER, is the same at any duration. */
const isLong = ({ shortMs, fault }: SingleFaultCase): boolean => shortMs === null || fault.end.length === 0;
const targetOf = ({ scope, name, master, turn }: SingleFaultCase): string =>
  turn?.target ?? `${scope} ${name} ${master}`;

/** A decision depends only on earlier rounds, so the runs of one round can go to any number of workers. */
export class CaseSampler {
  readonly #deployment: Deployment;
  readonly #byTarget = new Map<string, (SingleFaultCase & CaseOutcome)[]>();
  /** The runs with a stated length, the longest write downtime first. */
  readonly #ranking: { readonly faultCase: SingleFaultCase; readonly downtimeMs: number }[] = [];

  constructor(deployment: Deployment) {
    this.#deployment = deployment;
  }

  add(faultCase: SingleFaultCase, outcome: CaseOutcome): void {
    const target = targetOf(faultCase);
    this.#byTarget.set(target, [...(this.#byTarget.get(target) ?? []), { ...faultCase, ...outcome }]);
    if (isLong(faultCase) || outcome.downtimeMs === 0) return;
    this.#ranking.push({ faultCase, downtimeMs: outcome.downtimeMs });
    this.#ranking.sort((a, b) => b.downtimeMs - a.downtimeMs);
  }

  /** Call it once the needed cases of all earlier rounds have been added. */
  isNeeded(faultCase: SingleFaultCase): boolean {
    const { kind, nodes, master, round, corner, refines, seeksDowntimeMs } = faultCase;
    const worst = this.#ranking.filter((each) => each.faultCase.round < round).slice(0, REFINED_RUNS);
    if (refines !== undefined) return worst.some((each) => each.faultCase === refines);
    if (seeksDowntimeMs !== undefined) return worst.every(({ downtimeMs }) => downtimeMs < seeksDowntimeMs);
    if (round === 0 || corner !== null) return true;
    const earlier = (this.#byTarget.get(targetOf(faultCase)) ?? []).filter((each) => each.round < round);
    if (earlier.some(({ isNearLimit }) => isNearLimit)) return true;
    if (faultCase.turn?.isReserve) return false;
    if (faultCase.isAtBoundary) return true;
    if (!nodes.includes(master)) return !earlier.filter((each) => each.kind !== 'failover').every(isHarmless);
    // The end of a short fault races with the failover, and so does a container's script.
    if (!isLong(faultCase) || this.#deployment.containerSetup !== undefined) return true;
    return !this.#agree(
      earlier.filter((each) => each.kind === kind && isLong(each)),
      faultCase,
    );
  }

  /** True if the runs ended alike, and each replica that can take over, or one like it, did so in one of them. */
  #agree(runs: readonly CaseOutcome[], { kind, nodes, master, turn }: SingleFaultCase): boolean {
    const classOf = (server: string) => turn?.classes.get(server) ?? server;
    const downtimesMs = runs.map(({ downtimeMs }) => downtimeMs);
    const successors = masterGroupsOf(this.#deployment)
      .filter(({ servers }) => servers.includes(master))
      .flatMap((group) => promotableReplicas(this.#deployment, { ...group, master }))
      .filter(({ name }) => kind === 'failover' || !nodes.includes(name));
    return (
      runs.length >= MIN_AGREEING_RUNS &&
      !outcomesDiffer(runs, ({ promoted, hasLostWrites }) => `${promoted.length} ${hasLostWrites}`) &&
      Math.max(...downtimesMs) - Math.min(...downtimesMs) <= USUAL_SPREAD_MS &&
      successors.every(({ name }) =>
        runs.some(({ promoted }) => promoted.map(classOf).includes(classOf(name))),
      )
    );
  }
}
