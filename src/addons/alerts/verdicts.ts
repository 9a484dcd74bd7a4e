/**
 * Assesses alert coverage: for each fault, which alerts fire and when; for each alert, which faults it
 * detects.
 */

import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import { checkStatusOf, decideVerdict, type Verdict } from '../../domain/verdict/verdict.ts';
import { maxOf } from '../../util/extremes.ts';
import { type AlertTimes, type MinMedianMax, summarizeAlertTimes } from './alertTimes.ts';
import type { AlertRunResult } from './alertWorker.ts';
import { type AlertFault, affectedNodesOf } from './faults.ts';
import type { IdleAlert } from './idleWeek.ts';
import type { RuleSet } from './rules/rule.ts';

export interface FaultVerdict {
  readonly fault: Pick<AlertFault, 'name' | 'text'> & { readonly nodes: readonly string[] };
  /** In how many of `AlertVerdicts.runs` an alert fires. Runs that were left out count as alerted. */
  readonly told: number;
  /** Fewer than `AlertVerdicts.runs` only if each of them had a lasting alert. */
  readonly simulatedRuns: number;
  /** The alert that most often fires first. Null if no alert ever fires. */
  readonly first: string | null;
  /** Time until the first alert, whichever it is. Null if no alert ever fires. */
  readonly firstS: MinMedianMax | null;
  /** The longest time without an acknowledged write, in the worst run. Null if no application writes. */
  readonly waitMs: number | null;
  /** Whether, in any run, writes keep failing until the fault is repaired. */
  readonly isOpen: boolean;
  readonly alerts: readonly AlertTimes[];
}

export interface AlertVerdicts {
  readonly runs: number;
  readonly faults: readonly FaultVerdict[];
  /** Alert name → the fault kinds for which it fires. */
  readonly useful: ReadonlyMap<string, readonly string[]>;
  readonly falseAlarms: FalseAlarms;
  /** Alerts that always resolve while the fault that raised them is still present. */
  readonly fleeting: readonly string[];
  readonly never: readonly string[];
}

/** Alerts that fire although nothing is broken. */
export interface FalseAlarms {
  /** Alerts that fire on a healthy cluster with writes going on. */
  readonly always: readonly string[];
  /** Alerts that fire after hours without writes. */
  readonly late: readonly IdleAlert[];
  /** Routine operation, such as a rolling restart → the alerts that fire during it. */
  readonly during: Readonly<Record<string, readonly string[]>>;
}

export type FaultResults = readonly (readonly [AlertFault, readonly AlertRunResult[]])[];

const alertsIn = (results: FaultResults): ReadonlySet<string> =>
  new Set(results.flatMap(([, runs]) => runs.flatMap(({ fired }) => fired.map(({ alert }) => alert))));

/**
 * Summarizes the runs of one fault. Alerts in `noise` also fire on a healthy cluster, so they do not count.
 */
function verdictOf(
  fault: AlertFault,
  runs: readonly AlertRunResult[],
  noise: ReadonlySet<string>,
  maxRuns: number,
): FaultVerdict {
  const relevantAlerts = runs.map(({ fired }) =>
    fired.filter(({ alert }) => !noise.has(alert)).sort((one, other) => one.firstMs - other.firstMs),
  );
  const firsts = relevantAlerts.flatMap(([first]) => first ?? []);
  const counts = new Map<string, number>();
  for (const { alert } of firsts) counts.set(alert, (counts.get(alert) ?? 0) + 1);
  const [mostFrequent] = [...counts].sort(([, one], [, other]) => other - one);
  const [times] = summarizeAlertTimes([firsts.map((each) => ({ ...each, alert: '', node: null }))]);
  const waits = runs.flatMap(({ waitMs }) => waitMs ?? []);
  return {
    fault: { name: fault.name, text: fault.text, nodes: affectedNodesOf(fault) },
    told: maxRuns - (runs.length - firsts.length),
    simulatedRuns: runs.length,
    first: mostFrequent?.[0] ?? null,
    firstS: times?.firstS ?? null,
    waitMs: waits.length === 0 ? null : maxOf(waits),
    isOpen: runs.some(({ isOpen }) => isOpen),
    alerts: summarizeAlertTimes(relevantAlerts),
  };
}

/** Collects the false alarms. Alerts that always fire are not repeated under `during`. */
function findFalseAlarms(harmless: FaultResults, always: ReadonlySet<string>): FalseAlarms {
  const texts = [...new Set(harmless.flatMap(([{ text, timeline }]) => (timeline.length > 0 ? text : [])))];
  const during = texts.map((text) => {
    const alerts = alertsIn(harmless.filter(([fault]) => fault.text === text));
    return [text, [...alerts].filter((alert) => !always.has(alert)).sort()] as const;
  });
  return {
    always: [...always].sort(),
    late: harmless.flatMap(([, runs]) => runs.flatMap(({ late }) => late)),
    during: Object.fromEntries(during.filter(([, alerts]) => alerts.length > 0)),
  };
}

/**
 * An alert that last fired within this time before the end of a run counts as still firing: one scrape, one
 * evaluation and a margin.
 */
export const STILL_FIRING_MARGIN_MS = 60_000;

function resolvesEarly(alert: string, harmful: FaultResults): boolean {
  // A slow command ends by itself, so its alert is right to resolve.
  const lasting = harmful.filter(([{ kind, mayEndEarly }]) => kind !== 'slow' && !mayEndEarly);
  const timesBeforeEndMs = lasting.flatMap(([, runs]) =>
    runs.flatMap(({ fired, endMs }) =>
      fired.filter((each) => each.alert === alert).map(({ lastMs }) => endMs - lastMs),
    ),
  );
  return (
    timesBeforeEndMs.length > 0 &&
    timesBeforeEndMs.every((beforeEndMs) => beforeEndMs > STILL_FIRING_MARGIN_MS)
  );
}

/** Computes the verdicts. `results` pairs each fault with its runs. */
export function assessAlerts(results: FaultResults, { groups }: RuleSet): AlertVerdicts {
  const harmless = results.filter(([{ isHarmless }]) => isHarmless);
  const harmful = results.filter(([{ isHarmless }]) => !isHarmless);
  const always = alertsIn(harmless.filter(([{ timeline }]) => timeline.length === 0));
  const rules = groups.flatMap((group) => group.rules).filter(({ kind }) => kind === 'alert');
  const alerts = [...new Set(rules.map(({ name }) => name))];
  const falseAlarms = findFalseAlarms(harmless, always);
  const everFired = new Set([...alertsIn(results), ...falseAlarms.late.map(({ alert }) => alert)]);
  const kindsFor = (alert: string) => {
    const kinds = harmful.filter((result) => alertsIn([result]).has(alert)).map(([{ kind }]) => kind);
    return [...new Set(kinds)];
  };
  const informative = alerts.filter((alert) => !always.has(alert) && everFired.has(alert));
  const maxRuns = Math.max(0, ...results.map(([, runs]) => runs.length));
  return {
    runs: maxRuns,
    faults: harmful.map(([fault, runs]) => verdictOf(fault, runs, always, maxRuns)),
    useful: new Map(informative.map((alert) => [alert, kindsFor(alert)])),
    falseAlarms,
    fleeting: informative.filter((alert) => resolvesEarly(alert, harmful)),
    never: alerts.filter((alert) => !everFired.has(alert)),
  };
}

/** Whether the fault raises an alert in every run. */
export function isAlerted({ told }: FaultVerdict, { runs }: AlertVerdicts): boolean {
  return told === runs;
}

/** Every fault must raise an alert in every run. */
export function alertingVerdictOf(verdicts: AlertVerdicts, knownFailures: readonly KnownFailure[]): Verdict {
  return decideVerdict(
    verdicts.faults.map((each) => ({ status: checkStatusOf(isAlerted(each, verdicts)) })),
    knownFailures,
  );
}
