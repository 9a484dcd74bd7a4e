/**
 * Forecasts how each client library behaves during a deployment's failovers, and finds options that shorten
 * long outages.
 */

import { findLibrary } from '../../../models/client/libraries/index.ts';
import type { LibraryAdvice } from '../../domain/clients/libraryProfile.ts';
import { adviceFor, evidenceFor, recommendedFirst } from '../../domain/clients/optionFixes.ts';
import { sentinelLoginProblem } from '../../domain/scenario/clientCredentials.ts';
import { clientFixesOf } from '../../domain/scenario/clientFixes.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, LibraryPlan } from '../../domain/scenario/scenario.ts';
import type { ApplicationUnderTest } from '../../experiment/runner/applications.ts';
import {
  CLIENT_FAULT_NAMES,
  type ClientExperimentSetup,
  type ClientFaultName,
  type ClientOutcome,
  hasRecoveredPromptly,
  measureClientOutcomes,
  type ObservedClient,
} from '../../experiment/runner/clientOutcomes.ts';
import { isDownUntilRestart, type MasterVerdict } from '../../simulation/run/failoverTestVerdicts.ts';
import type { RunResult } from '../../simulation/run/simulate.ts';

/** The simulated outcome of each fault for one application and its client library. */
export interface Forecast extends ApplicationUnderTest {
  readonly outcomes: Readonly<Record<ClientFaultName, ClientOutcome>>;
  /** True if the client finds the new master promptly under every fault. */
  readonly recoversPromptly: boolean;
  /** The faults under which it does not. */
  readonly slowFaults: readonly ClientFaultName[];
  /** The recommended options and the longest wait with them. Null if no fix is needed or none was found. */
  readonly fix: { readonly text: string; readonly waitMs: number } | null;
  /** Why the Sentinels turn the client away, as a clause. Null if they do not. */
  readonly loginProblem: string | null;
  /** What the fix rests on or, without a fix, the model of this version. */
  readonly evidence: LibraryAdvice['evidence'];
}

/** A client that writes to the new master within this time after the failover needs no fix. */
const PROMPT_RECOVERY_MS = 10_000;
/**
 * Time to simulate per fault beyond the limit for a prompt recovery. It is long enough for a master that is
 * paused for 40 s to resume and become a replica.
 */
const TIMEOUT_MS = 45_000;

export interface Forecasts {
  readonly master: string;
  /** True if the deployment has other masters too. */
  readonly isOneOfSeveral: boolean;
  /** Set if the faults hit the master's pod and its Kubernetes node. */
  readonly isPod?: true;
  readonly writesPerSecond: number;
  /** The seed of the single run behind each outcome. */
  readonly seed: number;
  /** Libraries that the deployment uses come first; then the longest wait first. */
  readonly forecasts: readonly Forecast[];
}

/** Returns the first failover test after which the generic client can write to the new master. */
export function findWorkingFailover({
  document,
  tests,
}: Pick<RunResult, 'document' | 'tests'>): MasterVerdict | undefined {
  return tests.find((each) => each.heir !== null && each.isWritable && !isDownUntilRestart(document, each));
}

/**
 * Returns the forecasts for the first master that is replaced in the built-in failover test. Null if no
 * master is replaced, because the client library then makes no difference.
 */
export function forecastsOf(
  { scenario }: PreparedRun,
  { document, tests }: Pick<RunResult, 'document' | 'tests'>,
  applications: readonly ApplicationUnderTest[],
): Forecasts | null {
  const test = findWorkingFailover({ document, tests });
  if (test === undefined || applications.length === 0) return null;
  const { master, servers, client, tookMs } = test;
  const baseClient = scenario.clients.find(({ name }) => name === client)!;
  const trial = { scenario, master, servers, seed: document.seed, promptMs: tookMs! + PROMPT_RECOVERY_MS };
  return {
    master,
    isOneOfSeveral: tests.length > 1,
    ...(test.isPod ? { isPod: test.isPod } : {}),
    writesPerSecond: Math.round(1_000_000 / baseClient.writeUs!),
    seed: trial.seed,
    forecasts: forecastsFor(trial, baseClient, applications),
  };
}

type Outcomes = Forecast['outcomes'];

/**
 * Simulates each application as configured and, if it recovers slowly, with candidate fixes to its options.
 * The first batch of runs already includes the first fix for libraries known to need one, so a second batch
 * is rarely needed.
 */
function forecastsFor(
  trial: ClientExperimentSetup,
  baseClient: ClientPlan,
  applications: readonly ApplicationUnderTest[],
): Forecast[] {
  const cases = applications.map((application) => {
    const client = clientOf(baseClient, application.library);
    const fixes = clientFixesOf(client).map((fix) => ({
      ...fix,
      client: clientOf(baseClient, fix.client.library!),
    }));
    return {
      application,
      client,
      fixes,
      likely: adviceFor(application.library).isSticky ? fixes.slice(0, 1) : [],
    };
  });
  const likely = cases.flatMap((each) => each.likely);
  const firstBatch = simulateClients(trial, cases, likely);
  const unfixed = cases.filter(
    (each) =>
      ![each, ...each.likely].some(({ client }) =>
        alwaysRecoversPromptly(firstBatch.get(client.name)!, trial),
      ),
  );
  const untried = unfixed.flatMap(({ fixes }) => fixes).filter(({ client }) => !firstBatch.has(client.name));
  const outcomesByName = new Map([...firstBatch, ...simulateClients(trial, [], untried)]);
  const forecasts = cases.map(({ application, client, fixes }): Forecast => {
    const outcomes = outcomesByName.get(client.name)!;
    const isWell = alwaysRecoversPromptly(outcomes, trial);
    const fix = isWell
      ? undefined
      : fixes.find((each) => alwaysRecoversPromptly(outcomesByName.get(each.client.name)!, trial));
    return {
      ...application,
      outcomes,
      recoversPromptly: isWell,
      slowFaults: CLIENT_FAULT_NAMES.filter((name) => !hasRecoveredPromptly(outcomes[name], trial.promptMs)),
      loginProblem: sentinelLoginProblem(client, trial.scenario.deployment)?.text ?? null,
      evidence:
        fix?.evidence ??
        evidenceFor(application.library, recommendedFirst(adviceFor(application.library))[0] ?? {}),
      fix:
        fix === undefined
          ? null
          : { text: fix.text, waitMs: longestWaitMs(outcomesByName.get(fix.client.name)!) },
    };
  });
  return forecasts.sort(
    (a, b) => Number(b.isOwn) - Number(a.isOwn) || longestWaitMs(b.outcomes) - longestWaitMs(a.outcomes),
  );
}

type ForecastClients = readonly Pick<ObservedClient, 'client'>[];

/**
 * Simulates all clients together and returns the outcomes by client name. A client in `fixCandidates` is
 * dropped after its first slow recovery, unless it is also in `applications`.
 */
function simulateClients(
  trial: ClientExperimentSetup,
  applications: ForecastClients,
  fixCandidates: ForecastClients,
): ReadonlyMap<string, Outcomes> {
  const candidates = new Map<string, ObservedClient>();
  for (const { client } of fixCandidates) candidates.set(client.name, { client, dropsIfSlow: true });
  for (const { client } of applications) candidates.set(client.name, { client, dropsIfSlow: false });
  if (candidates.size === 0) return new Map();
  const outcomesByFault = measureClientOutcomes(trial, [...candidates.values()], trial.promptMs + TIMEOUT_MS);
  const outcomesFor = (name: string) =>
    Object.fromEntries(
      CLIENT_FAULT_NAMES.map((fault) => [fault, outcomesByFault[fault].get(name)]),
    ) as Outcomes;
  return new Map([...candidates.keys()].map((name) => [name, outcomesFor(name)]));
}

/**
 * True if the client recovers promptly from every fault. A dropped client has no outcome for the later
 * faults.
 */
function alwaysRecoversPromptly(outcomes: Partial<Outcomes>, { promptMs }: ClientExperimentSetup): boolean {
  return CLIENT_FAULT_NAMES.every((fault) => {
    const outcome = outcomes[fault];
    return outcome !== undefined && hasRecoveredPromptly(outcome, promptMs);
  });
}

function longestWaitMs(outcomes: Outcomes): number {
  const waits = Object.values(outcomes).map(({ end, waitMs }) =>
    end === 'forsaken' ? Number.MAX_VALUE : waitMs,
  );
  return Math.max(...waits);
}

/**
 * Names the client after its library and options. Random streams are keyed by name, so a client's outcome
 * does not depend on the other clients in the run.
 */
function clientOf(baseClient: ClientPlan, library: LibraryPlan): ClientPlan {
  const { library: name, version } = findLibrary(library.like)!;
  // One model has one name, however its version was written.
  const like = version === findLibrary(name)!.version ? name : `${name}@${version}`;
  return { ...baseClient, name: `${like} ${JSON.stringify(library.options)}`, library };
}
