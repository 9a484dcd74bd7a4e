/** Judges settings on the few runs that were the worst in earlier tests, which costs far less than a test. */

import { setImmediate } from 'node:timers/promises';
import { uniqBy } from 'es-toolkit';
import type { Change } from '../../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { type PropertyVerdict, upperBoundOf } from '../../../domain/verdict/propertyVerdict.ts';
import { withTestClients } from '../../../experiment/faults/testClients.ts';
import { limitOf } from '../../../experiment/requirements/evaluateRequirement.ts';
import { type SingleFaultCase, variationOf, variedIndexOf } from '../../../experiment/runner/singleFaults.ts';
import { withChanges } from '../../../library/defineCluster.ts';
import { memoize } from '../../../util/memoize.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import { judgeCase } from '../../../verdict/search/judgeRun.ts';
import { isNamedFaultRun, judgeNamedFault } from '../../../verdict/search/namedFaultRuns.ts';
import {
  caseOfRun,
  faultClassOf,
  type RecordedSearch,
  runsOfCheck,
  verdictOfCheck,
} from '../../../verdict/search/recordedSearch.ts';
import { type Check, checksOf, type SearchPlan } from '../../../verdict/search/searchPlan.ts';
import { limitsUnbounded, unboundedFiguresOf } from '../../../verdict/search/unboundedFigures.ts';
import type { TestSetup } from '../../../verdict/testDeployment.ts';
import type { Tunable } from './tunables.ts';

/** The tunables that differ from the files, each with its value. */
export type TunedValues = ReadonlyMap<Tunable, number>;

export const changesOf = (choice: TunedValues): Change[] =>
  uniqBy(
    [...choice].flatMap(([tunable, value]) => tunable.changesOf(value)).reverse(),
    ({ name }) => name,
  ).reverse();

export const keyOf = (choice: TunedValues): string =>
  String(
    changesOf(choice)
      .map(({ name, value }) => `${name}=${value}`)
      .sort(),
  );

/** A check without a figure measures 1 if it fails, and 0 otherwise. */
export const limitOfCheck = ({ requirement }: Check): number =>
  (requirement && limitOf(requirement.expectation)) ?? 0;

function figureOf({ requirement }: Check, verdict: PropertyVerdict | undefined): number {
  if (!verdict?.witnessed) return requirement?.faults ? Infinity : 0;
  if (requirement === null || verdict.value === undefined) return Number(verdict.violation !== null);
  const isUnexplained =
    verdict.violation !== null && upperBoundOf(verdict) <= limitOf(requirement.expectation)!;
  return isUnexplained ? Infinity : upperBoundOf(verdict);
}

interface SearchRunProbe {
  readonly plan: SearchPlan;
  readonly index: number;
}

const PROBES_PER_TEST = 3;

/** Identifies the length of a fault, whatever the timeouts are. */
const stepOf = ({ round, refines, shortMs }: SingleFaultCase): string =>
  refines ? `${refines.round} ${shortMs! - refines.shortMs!}` : String(round);

/** The run of `plan` with the fault of the probe. Its length follows the new timeouts, so a race stays a race. */
function counterpartIn(plan: SearchPlan, probe: SearchRunProbe): number {
  const { space } = probe.plan;
  if (isNamedFaultRun(probe.index) || space.kind !== 'single' || plan.space.kind !== 'single')
    return probe.index;
  const wanted = space.cases[probe.index % space.cases.length]!;
  const { cases } = plan.space;
  const alike = [...cases.keys()].filter(
    (index) => faultClassOf(plan, index) === faultClassOf(probe.plan, probe.index),
  );
  const inRound = alike.filter((index) => stepOf(cases[index]!) === stepOf(wanted));
  const onNode = inRound.filter((index) => cases[index]!.name === wanted.name);
  const same = onNode.find(
    (index) => cases[index]!.master === wanted.master && cases[index]!.seed === wanted.seed,
  );
  const planned = same ?? onNode[0] ?? inRound[0] ?? alike[0] ?? 0;
  return variedIndexOf(plan.space, planned, variationOf(space, probe.index));
}

export class Probes {
  runs = 0;
  readonly #base: PreparedRun;
  readonly #setupOf: (seed: number) => TestSetup;
  readonly #byCheck = new Map<string, { check: Check; probes: SearchRunProbe[] }>();
  readonly #prepared = new Map<string, PreparedRun | null>();
  readonly #verdicts = new Map<string, readonly PropertyVerdict[]>();
  readonly #plans = memoize((_: PreparedRun) => new Map<number, SearchPlan>());

  constructor(base: PreparedRun, setupOf: (seed: number) => TestSetup) {
    this.#base = base;
    this.#setupOf = setupOf;
  }

  /** The thresholds, and the other checks that have failed in some test. */
  get checks(): Check[] {
    return [...this.#byCheck.values()].map(({ check }) => check);
  }

  /** Null if the deployment cannot take these settings. */
  prepare(choice: TunedValues): PreparedRun | null {
    const key = keyOf(choice);
    if (!this.#prepared.has(key))
      this.#prepared.set(
        key,
        choice.size === 0 ? this.#base : unlessInputError(() => withChanges(this.#base, changesOf(choice))),
      );
    return this.#prepared.get(key)!;
  }

  /** Adds the failing runs, and the worst runs of the thresholds that are new or among `narrow`. */
  learnFrom(test: RecordedSearch, narrow: readonly string[] = []): void {
    for (const { check, verdict, atPercentile } of test.summary.findings) {
      const known = this.#byCheck.get(check.name)?.probes;
      const needsWorstRuns =
        check.requirement !== null && (known === undefined || narrow.includes(check.name));
      if (verdict !== 'falsified' && !needsWorstRuns) continue;
      const runs = runsOfCheck(test, check.name).filter((run) =>
        atPercentile
          ? upperBoundOf(run) <= upperBoundOf(atPercentile)
          : verdict !== 'falsified' || run.violation !== null,
      );
      const distinct = check.requirement?.faults ? runs : uniqBy(runs, ({ faultClass }) => faultClass);
      const added = distinct.slice(0, PROBES_PER_TEST).map(({ index }) => ({ plan: test.plan, index }));
      this.#byCheck.set(check.name, {
        check: this.#byCheck.get(check.name)?.check ?? check,
        probes: [...added, ...(known ?? [])],
      });
    }
  }

  /** The worst figure of the check. It ends with the first that exceeds `enough`. */
  async measure(choice: TunedValues, check: Check, enough = Infinity): Promise<number> {
    const prepared = this.prepare(choice);
    if (prepared === null) return Infinity;
    let worst = 0;
    for (const probe of this.#byCheck.get(check.name)!.probes) {
      const key = `${keyOf(choice)} ${probe.plan.seed} ${probe.index}`;
      if (!this.#verdicts.has(key)) this.#verdicts.set(key, await this.#run(prepared, probe));
      worst = Math.max(
        worst,
        figureOf(check, verdictOfCheck(probe.plan, this.#verdicts.get(key)!, check.name)),
      );
      if (worst > enough || worst === Infinity) break;
    }
    return worst;
  }

  async #run(prepared: PreparedRun, probe: SearchRunProbe): Promise<readonly PropertyVerdict[]> {
    // Lets the handler of Ctrl-C run.
    await setImmediate();
    const { seed } = probe.plan;
    const { planOf, optionsOf, progress } = this.#setupOf(seed);
    progress(++this.runs);
    if (isNamedFaultRun(probe.index))
      return judgeNamedFault(withTestClients(prepared), probe.plan, probe.index, seed).verdicts;
    const plans = this.#plans(prepared);
    const plan = plans.get(seed) ?? planOf(prepared);
    plans.set(seed, plan);
    const checks = { ...probe.plan, evaluateProperties: optionsOf(plan).evaluateProperties };
    const { verdicts, document, run } = judgeCase(
      withTestClients(prepared),
      caseOfRun(plan, counterpartIn(plan, probe))!,
      checks,
    );
    // A figure that grows with the fault meets no threshold.
    const unbounded = unboundedFiguresOf(document, run.prepared.scenario);
    return checksOf(checks).map(({ requirement }, index) =>
      requirement && limitsUnbounded(requirement, unbounded)
        ? { ...verdicts[index]!, isOpen: true }
        : verdicts[index]!,
    );
  }
}
