/** Evaluates a scenario's expectations against its run result. */

import { lookUp } from '../../../models/lookUp.ts';
import { failoverTimeMs, lostWritesOf, promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { downtimeMs } from '../../domain/metrics/writeOutage.ts';
import type {
  FinalView,
  RunClient,
  RunDocument,
  RunEvent,
  RunExpectation,
} from '../../domain/runResult/runDocument.ts';
import type { EventMatcher, Expectation } from '../../domain/scenario/scenario.ts';

type EvaluatedRun = Pick<RunDocument, 'events' | 'actions' | 'failovers' | 'clients' | 'final'>;
type Verdict = Omit<RunExpectation, 'expect'>;

export function evaluateExpectations(
  expectations: readonly Expectation[],
  run: EvaluatedRun,
): RunExpectation[] {
  return expectations.map((expectation) => ({ expect: expectation.text, ...evaluate(expectation, run) }));
}

function evaluate(expectation: Expectation, run: EvaluatedRun): Verdict {
  switch (expectation.kind) {
    case 'failover':
      return evaluateFailover(expectation.happens, expectation.withinUs, run);
    case 'failovers': {
      const completed = promotionsOf(run).length;
      const held = isWithin(completed, expectation.atLeast, expectation.atMost);
      return { held, observed: String(completed) };
    }
    case 'lostWrites': {
      const clients = clientsOf(run, expectation.client);
      if (clients.some(({ lost }) => lost === null))
        return { held: false, observed: 'no single master at the end' };
      const lost = lostWritesOf(clients) ?? 0;
      return { held: isWithin(lost, expectation.atLeast, expectation.atMost), observed: String(lost) };
    }
    case 'downtime':
      return evaluateDuration(downtimeMs(clientsOf(run, expectation.client)), expectation);
    case 'refused':
      return evaluateRefused(expectation, run);
    case 'keys': {
      const view = run.final.find(({ node }) => node === expectation.node);
      if (view === undefined || !('keys' in view)) return { held: false, observed: 'not running' };
      const held = isWithin(view.keys, expectation.atLeast, expectation.atMost);
      return { held, observed: String(view.keys) };
    }
    case 'master': {
      const master = run.final.find(isMaster)?.node ?? null;
      return { held: master === expectation.node, observed: master ?? 'none' };
    }
    case 'event': {
      const [firstMatch] = occurrences(expectation, run);
      const observed =
        firstMatch === undefined ? 'never' : `at ${seconds(firstMatch.t)} on ${firstMatch.node}`;
      return { held: (firstMatch !== undefined) === expectation.happens, observed };
    }
    case 'elapsed':
      return evaluateElapsed(expectation, run);
  }
}

function clientsOf(run: EvaluatedRun, name: string | null): readonly RunClient[] {
  return name === null ? run.clients : run.clients.filter((client) => client.name === name);
}

interface SpanBounds {
  readonly atLeastUs: number | null;
  readonly atMostUs: number | null;
}

function evaluateDuration(ms: number, { atLeastUs, atMostUs }: SpanBounds): Verdict {
  return { held: isWithin(ms * 1000, atLeastUs, atMostUs), observed: seconds(ms) };
}

function evaluateRefused(expectation: Expectation & { kind: 'refused' }, run: EvaluatedRun): Verdict {
  const spans = clientsOf(run, expectation.client).flatMap(({ refusedAt }) => {
    const at = lookUp(refusedAt, expectation.refusal);
    return at === undefined ? [] : [at[1] - at[0]];
  });
  // The expectation limits how long clients got this error. If they never got it, it passes only if it has an
  // upper bound and no lower bound.
  if (spans.length === 0)
    return { held: expectation.atMostUs !== null && expectation.atLeastUs === null, observed: 'never' };
  return evaluateDuration(Math.max(...spans), expectation);
}

/** Returns, in order, the events with this name and, if given, this node and message prefix. */
function occurrences({ event, node, message }: EventMatcher, run: EvaluatedRun): RunEvent[] {
  return run.events.filter(
    (candidate) =>
      candidate.event === event &&
      (node === null || matchesNode(candidate.node, node, run)) &&
      (message === null || candidate.message.startsWith(message)),
  );
}

function matchesNode(node: string, wanted: string, run: EvaluatedRun): boolean {
  if (!wanted.startsWith('@')) return node === wanted;
  const leader = promotionsOf(run)[0]?.leader;
  return leader !== undefined && (node === leader) === (wanted === '@leader');
}

function evaluateElapsed(
  { from, to, ...bounds }: Expectation & { kind: 'elapsed' },
  run: EvaluatedRun,
): Verdict {
  const [first] = occurrences(from, run);
  if (first === undefined) return { held: false, observed: `never ${from.event}` };
  const after = run.events.indexOf(first);
  const next = occurrences(to, run).find((event) => event !== first && run.events.indexOf(event) > after);
  if (next === undefined) return { held: false, observed: `no ${to.event} after ${seconds(first.t)}` };
  return evaluateDuration(next.t - first.t, bounds);
}

function evaluateFailover(happens: boolean, withinUs: number | null, run: EvaluatedRun): Verdict {
  const [completed] = promotionsOf(run);
  if (completed === undefined) {
    const attempt = run.failovers[0];
    return { held: !happens, observed: attempt === undefined ? 'no failover' : `attempt ${attempt.outcome}` };
  }
  const tookMs = failoverTimeMs(completed, run);
  const inTime = withinUs === null || tookMs * 1000 <= withinUs;
  return { held: happens && inTime, observed: seconds(tookMs) };
}

function isMaster(view: FinalView): boolean {
  return 'role' in view && view.role === 'master';
}

function isWithin(value: number, atLeast: number | null, atMost: number | null): boolean {
  return (atLeast === null || value >= atLeast) && (atMost === null || value <= atMost);
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}
