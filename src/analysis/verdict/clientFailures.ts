/** The known failures of the project's own applications: client libraries, and connections to one fixed server. */

import { basename } from 'node:path';
import { hasDefaultOptions, howToStateOptions, libraryLabel } from '../../domain/clients/libraryChoice.ts';
import { maskPasswordsIn } from '../../domain/clients/maskPasswords.ts';
import { APPLICATION_RULE } from '../../domain/deployment/applicationWiring.ts';
import type { Deployment, PinnedApplication } from '../../domain/deployment/deployment.ts';
import { totalOutageMs } from '../../domain/metrics/writeOutage.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import type { Application } from '../../experiment/runner/applications.ts';
import type { ClientFaultName, ClientOutcome } from '../../experiment/runner/clientOutcomes.ts';
import { isAllowedAt } from '../../input/lint/readAllowed.ts';
import { pinnedClientName } from '../../simulation/run/failoverTest.ts';
import type { RunResult } from '../../simulation/run/simulate.ts';
import {
  formatDowntime,
  formatExactMs,
  formatList,
  formatNumber,
  pluralize,
} from '../../util/text/format.ts';
import { shellQuote } from '../../util/text/shellCommand.ts';
import type { Forecast, Forecasts } from '../clients/libraryForecasts.ts';

/** Linux drops a connection after 15 unanswered retransmissions, which takes at least 924 s. */
const TCP_TIMEOUT_TEXT = '> 15 min';

export function clientOutcomeText({ end, waitMs, lost }: ClientOutcome): string {
  if (end === 'gone') return 'client down too';
  if (end === 'masterless') return 'no failover';
  if (end === 'forsaken') return TCP_TIMEOUT_TEXT;
  const wait = end === 'waits' ? `> ${Math.floor(waitMs / 1000)} s` : formatDowntime(waitMs);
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
    : `writes stop for ${clientOutcomeText({ ...outcome, lost: 0 }).replace('>', 'over')}`;
  return `${effect} when ${FAULT_CLAUSES[fault]}`;
}

/** `text` says what fails with this library, as a clause. */
function libraryFailure(application: Application, text: string): KnownFailure {
  const label = libraryLabel(application.library);
  const options = hasDefaultOptions(application.library) ? 'its default' : 'your';
  const flag = `--client ${shellQuote(maskPasswordsIn(application.text))}`;
  const { service, library } = application;
  const hint = service !== undefined && hasDefaultOptions(library) ? ` ${howToStateOptions(service)}` : '';
  return {
    source: 'library',
    code: label,
    text: `With ${label} and ${options} options (${flag}), ${text}.${hint}`,
  };
}

export interface OwnLibraryResult {
  readonly application: Application;
  readonly failedCheck?: string | undefined;
  /** What fails first with the library, as a clause. */
  readonly failure: string | undefined;
}

export const testedLibraryFailures = (tested: readonly OwnLibraryResult[]): KnownFailure[] =>
  tested.flatMap(({ application, failure }) => (failure ? libraryFailure(application, failure) : []));

/** The libraries that do not follow a failover promptly, each with its worst fault. */
export const slowLibraryFailures = (all: Forecasts | null): KnownFailure[] =>
  (all?.forecasts ?? []).flatMap((each) =>
    each.recoversPromptly ? [] : libraryFailure(each, failureText(each)),
  );

type FailoverTest = Pick<RunResult, 'document' | 'tests'>;

/** Describes what a failover costs the applications that connect to one fixed server. */
export function pinnedApplicationFailures(
  { pinned = [], allow }: Deployment,
  test: () => FailoverTest,
): KnownFailure[] {
  const reported = pinned.filter(({ at }) => !isAllowedAt(at, APPLICATION_RULE));
  if (reported.length === 0 || allow?.includes(APPLICATION_RULE)) return [];
  return pinnedApplicationTexts(test(), reported).map((text) => ({
    source: 'run',
    code: 'direct-connection',
    text,
  }));
}

function pinnedApplicationTexts(
  { document: run, tests }: FailoverTest,
  pinned: readonly PinnedApplication[],
): string[] {
  return tests.flatMap(({ master, heir, crashAt, endAt }) => {
    const affected = pinned.flatMap((each) => {
      const client =
        run.clients.find(({ name }) => name === pinnedClientName(each.service)) ??
        run.clients.find(({ name }) => name === each.service);
      return each.node === master && client !== undefined ? [{ ...each, client }] : [];
    });
    const [first, ...others] = affected;
    if (heir === null || first === undefined) return [];
    const downtimesMs = affected.map(({ client }) => totalOutageMs.within(client.gaps, crashAt, endAt));
    const lost = Math.max(...affected.map(({ client }) => client.lost?.count ?? 0));
    const target = `directly to ${master}, without Sentinel (${basename(first.at.file)}:${first.at.line})`;
    const downtime = `${formatDowntime(Math.max(...downtimesMs))} of the ${formatExactMs(endAt - crashAt)} after the crash`;
    const writes = pluralize(lost, 'acknowledged write');
    if (others.length === 0) {
      const loses = lost === 0 ? '' : `, and loses ${writes}`;
      return `${first.service} connects ${target}. It cannot write for ${downtime}${loses}.`;
    }
    const lose = lost === 0 ? '' : `, and lose up to ${writes} each`;
    return `${formatList(affected.map(({ service }) => service))} connect ${target}. They cannot write for up to ${downtime}${lose}.`;
  });
}
