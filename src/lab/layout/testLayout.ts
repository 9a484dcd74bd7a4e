/** Judges the default runs of `sentinelsim test` one by one, and sums them up for each single failure. */

import { placementAdvice } from '../../domain/deployment/placementAdvice.ts';
import type { IneffectiveAction } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import {
  checkStatusOf,
  decideVerdict,
  type KnownFailure,
  type Verdict,
} from '../../domain/verdict/verdict.ts';
import { withTestClients } from '../../experiment/faults/testClients.ts';
import { CaseSampler } from '../../experiment/runner/caseSampler.ts';
import { type SingleFaultCase, singleFaultCases } from '../../experiment/runner/singleFaults.ts';
import { groupBy } from '../../util/sorted.ts';
import { gatherEvidence } from '../../verdict/evidence.ts';
import { judgeSingleFault, type SingleFaultResult } from '../../verdict/search/judgeRun.ts';
import { domainLabel } from '../failureDomains.ts';
import { type SplitVoteRun, splitVoteRunOf } from './splitVoteRun.ts';

/** One fault of one node, host or site, over all its durations and masters. */
export interface FailureRow {
  readonly label: string;
  readonly violation: string | null;
  /** The maximum over the runs. */
  readonly downtimeMs: number;
  /** The first run that fails, or else the one with most lost writes, then downtime. Null before the first run. */
  readonly worst:
    | (SingleFaultResult & Pick<SingleFaultCase, 'master' | 'isAfterFailover'> & { readonly label: string })
    | null;
}

export interface LayoutReport {
  readonly rows: readonly FailureRow[];
  /** Falls as repetitions turn out to be needless. */
  readonly runs: number;
  readonly finishedRuns: number;
  /** Null until a run fails or all have finished. */
  readonly verdict: Verdict | null;
  readonly knownFailures: readonly KnownFailure[];
  /** How to place the nodes better. A layout can pass and still get advice, such as one with a single Sentinel. */
  readonly advice: string | null;
  /** Null until every failure is survived, and if the vote cannot be split. */
  readonly splitVote: SplitVoteRun | null;
}

const SEED = 1;
const SCOPE_ORDER = ['site', 'host', 'node'];
/** A layout has no pods, so it has none of their faults. */
const PREDICATES: Partial<Record<SingleFaultCase['kind'], string>> = {
  crash: 'crashes',
  restart: 'crashes and restarts at once',
  'host-down': 'goes down',
  partition: 'is partitioned',
  pause: 'is paused',
  shutdown: 'is shut down',
};

function labelOf({ kind, scope, name }: SingleFaultCase): string {
  if (kind === 'failover') return 'SENTINEL FAILOVER';
  return `${scope === 'node' ? name : domainLabel({ kind: scope, name })} ${PREDICATES[kind] ?? kind}`;
}

function isWorse(a: SingleFaultResult, b: SingleFaultResult): boolean {
  if (a.violation !== null || b.violation !== null) return b.violation === null;
  return ((a.lostWrites ?? 0) - (b.lostWrites ?? 0) || a.downtimeMs - b.downtimeMs) > 0;
}

function withResult(row: FailureRow, result: NonNullable<FailureRow['worst']>): FailureRow {
  return {
    ...row,
    violation: row.violation ?? result.violation,
    downtimeMs: Math.max(row.downtimeMs, result.downtimeMs),
    worst: row.worst === null || isWorse(result, row.worst) ? result : row.worst,
  };
}

function adviceOn({ scenario: { deployment } }: PreparedRun): string | null {
  const { redis, sentinels } = deployment;
  return placementAdvice(deployment, {
    servers: redis.map(({ name }) => name),
    sentinels: sentinels.map(({ name }) => name),
    quorum: sentinels[0]!.config.masters[0]!.quorum,
  });
}

/** Yields the report after each run. Every row gets its first run before any gets a second. */
export function* testLayout(prepared: PreparedRun): Generator<LayoutReport> {
  const base = withTestClients(prepared);
  // Identical nodes do not take turns, because each has rows of its own.
  const singleFaults = singleFaultCases(base, SEED, { isRefined: true });
  const { cases } = singleFaults;
  const firsts = [...groupBy(cases, labelOf).values()]
    .map(([first]) => first!)
    .sort(
      (a, b) =>
        SCOPE_ORDER.indexOf(a.scope) - SCOPE_ORDER.indexOf(b.scope) ||
        labelOf(a).localeCompare(labelOf(b), 'en'),
    );
  let rows = firsts.map(
    (each): FailureRow => ({
      label: labelOf(each),
      violation: null,
      downtimeMs: 0,
      worst: null,
    }),
  );
  const advice = adviceOn(prepared);
  const sampler = new CaseSampler(base.scenario.deployment);
  const ineffectiveActions: IneffectiveAction[] = [];
  let [runs, finishedRuns] = [cases.length, 0];
  for (const each of new Set([...firsts, ...cases])) {
    const { master, isAfterFailover } = each;
    if (sampler.isNeeded(each)) {
      const result = { ...judgeSingleFault(base, each), master, isAfterFailover, label: labelOf(each) };
      sampler.add(each, result.outcome);
      rows = rows.map((row) => (row.label === result.label ? withResult(row, result) : row));
      ineffectiveActions.push(...(result.ineffectiveActions ?? []));
      finishedRuns++;
    } else runs--;
    const isDone = finishedRuns === runs;
    const holds = rows.every(({ violation }) => violation === null);
    const knownFailures =
      isDone && holds ? gatherEvidence('lab', { prepared, singleFaults, ineffectiveActions }) : [];
    const verdict =
      holds && !isDone ? null : decideVerdict([{ status: checkStatusOf(holds) }], knownFailures);
    const splitVote = isDone && holds ? splitVoteRunOf(base) : null;
    yield { rows, runs, finishedRuns, verdict, knownFailures, advice, splitVote };
  }
}
