/** What applications see of a deployment's failovers, by their client library, and what to set where that is bad. */

import { isStaying, mendsOf } from '../../domain/clients/mends.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, LibraryPlan } from '../../domain/scenario/scenario.ts';
import type { Application } from '../../experiment/runner/applications.ts';
import {
  type Candidate,
  FAULT_NAMES,
  type FaultName,
  isPrompt,
  type Outcome,
  outcomesOf,
  type Trial,
} from '../../experiment/runner/clientOutcomes.ts';
import type { RunResult } from '../../simulation/run/simulate.ts';
import { isWaitingForReturn } from '../../simulation/run/steps.ts';

export interface Forecast extends Application {
  readonly outcomes: Readonly<Record<FaultName, Outcome>>;
  /** It finds the new master soon, whatever happens to the old one. */
  readonly isWell: boolean;
  /** What helps, and the longest wait that is left; null: nothing is needed, or nothing was found. */
  readonly mend: { readonly text: string; readonly waitMs: number } | null;
}

/** Who writes to the new master so soon after it was named needs no other settings. */
const PROMPT_MS = 10_000;
/** Longer than a master that hung for 40 s needs to be a replica again. */
const PATIENCE_MS = 45_000;

export interface Forecasts {
  readonly master: string;
  /** The deployment has other masters, too. */
  readonly isOneOfSeveral: boolean;
  readonly writesPerSecond: number;
  /** Those in use come first, then the worst. */
  readonly forecasts: readonly Forecast[];
}

/** For the first master that is replaced in the built-in test; null: none is, so that no library can make a difference. */
export function forecastsOf(
  { scenario }: PreparedRun,
  { document, tests }: Pick<RunResult, 'document' | 'tests'>,
  applications: readonly Application[],
): Forecasts | null {
  const test = tests.find(
    (each) => each.heir !== null && each.isWritable && !isWaitingForReturn(document, each),
  );
  if (test === undefined) return null;
  const { master, servers, client, tookMs } = test;
  const plain = scenario.clients.find(({ name }) => name === client)!;
  const trial = { scenario, master, servers, seed: document.seed, promptMs: tookMs! + PROMPT_MS };
  return {
    master,
    isOneOfSeveral: tests.length > 1,
    writesPerSecond: Math.round(1_000_000 / plain.writeUs!),
    forecasts: forecastsFor(trial, plain, applications),
  };
}

type Outcomes = Forecast['outcomes'];

/** As they are, and with what may help where that is bad. Mostly one run tells it all, as what is advised helps those who need it. */
function forecastsFor(trial: Trial, plain: ClientPlan, applications: readonly Application[]): Forecast[] {
  const cases = applications.map((application) => {
    const client = clientOf(plain, application.library);
    const mends = mendsOf(client).map((mend) => ({ ...mend, client: clientOf(plain, mend.client.library!) }));
    return { application, client, mends, likely: isStaying(application.library) ? mends.slice(0, 1) : [] };
  });
  const likely = cases.flatMap((each) => each.likely);
  const first = played(trial, cases, likely);
  const unhelped = cases.filter(
    (each) => ![each, ...each.likely].some(({ client }) => isGood(first.get(client.name)!, trial)),
  );
  const untried = unhelped.flatMap(({ mends }) => mends).filter(({ client }) => !first.has(client.name));
  const seen = new Map([...first, ...played(trial, [], untried)]);
  const told = cases.map(({ application, client, mends }): Forecast => {
    const outcomes = seen.get(client.name)!;
    const isWell = isGood(outcomes, trial);
    const mend = isWell ? undefined : mends.find((each) => isGood(seen.get(each.client.name)!, trial));
    return {
      ...application,
      outcomes,
      isWell,
      mend: mend === undefined ? null : { text: mend.text, waitMs: worstOf(seen.get(mend.client.name)!) },
    };
  });
  return told.sort((a, b) => Number(b.isOwn) - Number(a.isOwn) || worstOf(b.outcomes) - worstOf(a.outcomes));
}

type Clients = readonly Pick<Candidate, 'client'>[];

/** All in one run, by their names. Who is among the applications as well is not on trial. */
function played(trial: Trial, applications: Clients, onTrial: Clients): ReadonlyMap<string, Outcomes> {
  const candidates = new Map<string, Candidate>();
  for (const { client } of onTrial) candidates.set(client.name, { client, isOnTrial: true });
  for (const { client } of applications) candidates.set(client.name, { client, isOnTrial: false });
  if (candidates.size === 0) return new Map();
  const seen = outcomesOf(trial, [...candidates.values()], trial.promptMs + PATIENCE_MS);
  const outcomesFor = (name: string) =>
    Object.fromEntries(FAULT_NAMES.map((fault) => [fault, seen[fault].get(name)])) as Outcomes;
  return new Map([...candidates.keys()].map((name) => [name, outcomesFor(name)]));
}

/** Prompt in every fault; who was given up after one has seen no other. */
function isGood(outcomes: Partial<Outcomes>, { promptMs }: Trial): boolean {
  return FAULT_NAMES.every((fault) => {
    const outcome = outcomes[fault];
    return outcome !== undefined && isPrompt(outcome, promptMs);
  });
}

function worstOf(outcomes: Outcomes): number {
  const waits = Object.values(outcomes).map(({ end, waitMs }) =>
    end === 'forsaken' ? Number.MAX_VALUE : waitMs,
  );
  return Math.max(...waits);
}

/** Luck goes by the name, so what it sees does not depend on who else is there. */
function clientOf(plain: ClientPlan, library: LibraryPlan): ClientPlan {
  return { ...plain, name: `${library.like} ${JSON.stringify(library.options)}`, library };
}
