/** A scenario whose `expect` asks for a harm has accepted that harm. */

import { applicationClientsOf } from '../../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { Expectation, Scenario } from '../../domain/scenario/scenario.ts';
import type { BadOutcome } from '../../domain/verdict/outcomes.ts';

export function asksForLoss(expectation: Expectation): boolean {
  if (expectation.kind === 'lostWrites') return Boolean(expectation.atLeast);
  return expectation.kind === 'keys' && expectation.atMost !== null && !expectation.atLeast;
}

function asksForNoFailover(expectation: Expectation): boolean {
  if (expectation.kind === 'failover') return !expectation.happens;
  return expectation.kind === 'failovers' && expectation.atMost === 0;
}

const asksForRepeatedResyncs = (expectation: Expectation): boolean =>
  expectation.kind === 'fullResyncs' && (expectation.atLeast ?? 0) > 1;

function asksForOutageOf(name: string, { expect, clients }: Scenario): boolean {
  const isPinned = clients.some((each) => each.name === name && each.connect !== null);
  return expect.some((each) => {
    if (!('client' in each) || (each.client !== null && each.client !== name)) return false;
    // A client of one fixed server loses writes because that server is replaced, and cannot write afterwards.
    if (each.kind === 'lostWrites') return isPinned && asksForLoss(each);
    return Boolean(each.atLeastUs);
  });
}

/** With `hasThresholds`, "no failover" may be a limit of `--require`, which asks for no harm. */
export function expectedHarmsOf(run: RunDocument, scenario: Scenario, hasThresholds: boolean): BadOutcome[] {
  const { expect } = scenario;
  const harms: BadOutcome[] = [];
  if (expect.some(asksForLoss)) harms.push('data-lost');
  if (expect.some(asksForRepeatedResyncs)) harms.push('never-in-sync');
  const hasMaster = run.final.some((view) => 'role' in view && view.role === 'master');
  const isLeftWithoutMaster = !hasMaster && !hasThresholds && expect.some(asksForNoFailover);
  const stopped = applicationClientsOf(run).filter(({ hasOpenOutage }) => hasOpenOutage);
  const isOutageExpected = stopped.length > 0 && stopped.every(({ name }) => asksForOutageOf(name, scenario));
  if (!isLeftWithoutMaster && !isOutageExpected) return harms;
  // Without a master, no replica can be in sync.
  return hasMaster ? [...harms, 'writes-stop'] : [...harms, 'writes-stop', 'never-in-sync'];
}
