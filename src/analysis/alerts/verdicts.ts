/** For each fault who would have known, and when; for each rule what it is good for. */
import type { Fault } from './faults.ts';
import type { Watched } from './playing.ts';
import type { Late } from './quietWeek.ts';
import type { RuleBook } from './rules/rule.ts';
import { type AlertTimes, type Spread, tallied } from './tally.ts';

export interface FaultVerdict {
  readonly fault: Pick<Fault, 'name' | 'text'>;
  /** In how many of the runs at least one alert tells of it. */
  readonly told: number;
  /** The alert that mostly comes first; null: none ever comes. */
  readonly first: string | null;
  /** When the first one comes, whichever it is; null: none ever comes. */
  readonly firstS: Spread | null;
  /** The longest time without an acknowledged write, in the worst run; null where nobody writes. */
  readonly waitMs: number | null;
  /** It goes on for as long as nobody mends it. */
  readonly isOpen: boolean;
  readonly alerts: readonly AlertTimes[];
}

export interface Verdicts {
  readonly runs: number;
  readonly faults: readonly FaultVerdict[];
  /** Alert → for which kinds of faults it fires. */
  readonly useful: ReadonlyMap<string, readonly string[]>;
  readonly falseAlarms: FalseAlarms;
  /** Alerts that go out by themselves, while every fault for which they fire goes on. */
  readonly fleeting: readonly string[];
  readonly never: readonly string[];
}

/** Alerts that fire though nothing is broken. */
export interface FalseAlarms {
  /** All is well, and applications write. */
  readonly always: readonly string[];
  /** Nobody has written for hours. */
  readonly late: readonly Late[];
  /** By what is done to the cluster. */
  readonly during: Readonly<Record<string, readonly string[]>>;
}

type Plays = readonly (readonly [Fault, readonly Watched[]])[];

const alertsIn = (plays: Plays): ReadonlySet<string> =>
  new Set(plays.flatMap(([, runs]) => runs.flatMap(({ fired }) => fired.map(({ alert }) => alert))));

/** `noise` fires anyway, and tells nobody anything. */
function verdictOf(
  { name, text }: Fault,
  runs: readonly Watched[],
  noise: ReadonlySet<string>,
): FaultVerdict {
  const telling = runs.map(({ fired }) =>
    fired.filter(({ alert }) => !noise.has(alert)).sort((one, other) => one.firstMs - other.firstMs),
  );
  const firsts = telling.flatMap(([first]) => first ?? []);
  const counts = new Map<string, number>();
  for (const { alert } of firsts) counts.set(alert, (counts.get(alert) ?? 0) + 1);
  const [most] = [...counts].sort(([, one], [, other]) => other - one);
  const [times] = tallied([firsts.map((each) => ({ ...each, alert: '', node: null }))]);
  const waits = runs.flatMap(({ waitMs }) => waitMs ?? []);
  return {
    fault: { name, text },
    told: firsts.length,
    first: most?.[0] ?? null,
    firstS: times?.firstS ?? null,
    waitMs: waits.length === 0 ? null : Math.max(...waits),
    isOpen: runs.some(({ isOpen }) => isOpen),
    alerts: tallied(telling),
  };
}

/** Without those that fire all the time anyway. */
function falseAlarmsIn(harmless: Plays, always: ReadonlySet<string>): FalseAlarms {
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

/** A scrape, an evaluation and a little more. */
const LAST_LOOK_MS = 60_000;

function isFleeting(alert: string, harmful: Plays): boolean {
  const found = harmful.flatMap(([, runs]) =>
    runs.flatMap(({ fired, endMs }) =>
      fired.filter((each) => each.alert === alert).map(({ lastMs }) => endMs - lastMs),
    ),
  );
  return found.length > 0 && found.every((beforeEndMs) => beforeEndMs > LAST_LOOK_MS);
}

/** `played`: the runs of each fault. */
export function judge(played: Plays, { groups }: RuleBook): Verdicts {
  const harmless = played.filter(([{ isHarmless }]) => isHarmless);
  const harmful = played.filter(([{ isHarmless }]) => !isHarmless);
  const always = alertsIn(harmless.filter(([{ timeline }]) => timeline.length === 0));
  const rules = groups.flatMap((group) => group.rules).filter(({ kind }) => kind === 'alert');
  const alerts = [...new Set(rules.map(({ name }) => name))];
  const falseAlarms = falseAlarmsIn(harmless, always);
  const alive = new Set([...alertsIn(played), ...falseAlarms.late.map(({ alert }) => alert)]);
  const kindsFor = (alert: string) => {
    const kinds = harmful.filter((play) => alertsIn([play]).has(alert)).map(([{ kind }]) => kind);
    return [...new Set(kinds)];
  };
  const telling = alerts.filter((alert) => !always.has(alert) && alive.has(alert));
  return {
    runs: played[0]?.[1].length ?? 0,
    faults: harmful.map(([fault, runs]) => verdictOf(fault, runs, always)),
    useful: new Map(telling.map((alert) => [alert, kindsFor(alert)])),
    falseAlarms,
    fleeting: telling.filter((alert) => isFleeting(alert, harmful)),
    never: alerts.filter((alert) => !alive.has(alert)),
  };
}

/** Somebody is told in every run. */
export function isAlerted({ told }: FaultVerdict, { runs }: Verdicts): boolean {
  return told === runs;
}
