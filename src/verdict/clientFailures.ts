/** The known failures of the project's own applications: client libraries, and connections to one fixed server. */

import { basename } from 'node:path';
import { uniq } from 'es-toolkit';
import { hasDefaultOptions, howToStateOptions, libraryLabel } from '../domain/clients/libraryChoice.ts';
import { shownClientText } from '../domain/clients/shownClient.ts';
import { APPLICATION_RULE, APPLICATION_STOPS_ID } from '../domain/deployment/applicationWiring.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { narrowId } from '../domain/deployment/ids.ts';
import type { HarmKind } from '../domain/runResult/harmKinds.ts';
import { RUN_RULES } from '../domain/verdict/acceptance.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import type { ApplicationUnderTest } from '../experiment/runner/applications.ts';
import type { ClientFaultName, ClientOutcome } from '../experiment/runner/clientOutcomes.ts';
import { isAllowedAt } from '../lint/readAllowed.ts';
import type { RunResult } from '../simulation/run/simulate.ts';
import { type Clauses, paragraphOf } from '../util/text/clauses.ts';
import { formatDowntime, formatNumber } from '../util/text/format.ts';
import { shellQuote } from '../util/text/shellCommand.ts';
import type { Forecast, Forecasts } from './clients/libraryForecasts.ts';

/** Linux drops a connection after 15 unanswered retransmissions, which takes at least 924 s. */
const TCP_TIMEOUT_TEXT = '15 min';

export function clientOutcomeText({ end, waitMs, lost }: ClientOutcome, moreThan = '>'): string {
  if (end === 'gone') return 'client down too';
  if (end === 'masterless') return 'no failover';
  if (end === 'forsaken') return `${moreThan} ${TCP_TIMEOUT_TEXT}`;
  const wait = end === 'waits' ? `${moreThan} ${Math.floor(waitMs / 1000)} s` : formatDowntime(waitMs);
  return lost === 0 ? wait : `${wait}, ${formatNumber(lost)} lost`;
}

const FAULT_CLAUSES: Readonly<Record<ClientFaultName, string>> = {
  crash: 'the master crashes',
  hang: 'the master is paused',
  gone: 'the master’s host is down',
};

function failureText({ outcomes, slowFaults, loginProblem }: Forecast): string {
  if (loginProblem !== null) return `the client ${loginProblem}`;
  const fault = slowFaults.find((name) => outcomes[name].end !== 'writes') ?? slowFaults[0]!;
  const outcome = outcomes[fault];
  const effect = outcome.wroteToOldMaster
    ? 'writes go to the old master and are lost'
    : `writes stop for ${clientOutcomeText({ ...outcome, lost: 0 }, 'over')}`;
  return `${effect} when ${FAULT_CLAUSES[fault]}`;
}

function harmsOfOutcome({ end, wroteToOldMaster }: ClientOutcome): HarmKind[] {
  if (end === 'writes') return [wroteToOldMaster ? 'lost-writes' : 'downtime'];
  return wroteToOldMaster ? ['writes-stop', 'lost-writes'] : ['writes-stop'];
}

function harmsOf({ outcomes, slowFaults, loginProblem }: Forecast): HarmKind[] {
  if (loginProblem !== null) return ['login-refused'];
  return slowFaults.flatMap((name) => harmsOfOutcome(outcomes[name]));
}

/** `failure` says what fails with this library. */
function libraryFailure(
  application: ApplicationUnderTest,
  failure: Clauses,
  harms: readonly string[],
): KnownFailure {
  const label = libraryLabel(application.library);
  const options = hasDefaultOptions(application.library) ? 'its default' : 'your';
  const flag = `--client ${shellQuote(shownClientText(application.text))}`;
  const { service, library } = application;
  const hint = service !== undefined && hasDefaultOptions(library) ? howToStateOptions(service) : '';
  const main = `With ${label}${service === undefined ? '' : ' (assumed)'} and ${options} options (${flag}), ${failure.main}`;
  const text = paragraphOf([{ ...failure, main }, hint]);
  const rule = narrowId(RUN_RULES.clientLibrary, library.like.split('@')[0]!);
  const allow = uniq(harms.map((harm) => narrowId(rule, harm))).join(',');
  return { source: 'library', code: label, text, allow, sentences: [{ ...failure, main }, hint] };
}

export interface OwnLibraryResult {
  readonly application: ApplicationUnderTest;
  readonly failedChecks: readonly string[];
  /** What fails first with the library. */
  readonly failure: Clauses | undefined;
}

const harmOfCheck = (name: string): string => (name === 'writes-go-on' ? 'writes-stop' : name);

/** A library's test may end at its first failure, unless that may be allowed and so hide another. */
export const allowsLibraryHarm = ({ allow = [] }: Deployment): boolean =>
  allow.some((id) => id.startsWith(`${RUN_RULES.clientLibrary}/`));

export const testedLibraryFailures = (tested: readonly OwnLibraryResult[]): KnownFailure[] =>
  tested.flatMap(({ application, failure, failedChecks }) =>
    failure ? libraryFailure(application, failure, failedChecks.map(harmOfCheck)) : [],
  );

export const isResultBehind = ({ text }: KnownFailure, result: OwnLibraryResult): boolean =>
  testedLibraryFailures([result])[0]?.text === text;

/** The libraries that do not follow a failover promptly, each with its worst fault. */
export const slowLibraryFailures = (all: Forecasts | null): KnownFailure[] =>
  (all?.forecasts ?? []).flatMap((each) =>
    each.recoversPromptly
      ? []
      : {
          ...libraryFailure(each, { main: failureText(each) }, harmsOf(each)),
          ...(each.fix && {
            fix: `Give it the options ${each.fix.text}. Tried: writes resume within ${formatDowntime(each.fix.waitMs)}.`,
          }),
        },
  );

/** The applications that connect to a master which the failover test has replaced. */
export function pinnedApplicationFailures(
  { pinned = [] }: Deployment,
  test: () => Pick<RunResult, 'tests'>,
): KnownFailure[] {
  return pinned.flatMap(({ service, node, at }) => {
    if (isAllowedAt(at, APPLICATION_RULE, APPLICATION_STOPS_ID)) return [];
    if (!test().tests.some(({ master, heir }) => master === node && heir !== null)) return [];
    const text = `${service} connects directly to ${node}, without Sentinel (${basename(at.file)}:${at.line}).`;
    return { source: 'run', code: 'direct-connection', text, allow: APPLICATION_STOPS_ID };
  });
}
