import { unreachableSince } from '../../domain/metrics/outageStart.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import { isOperation } from '../../domain/scenario/operations.ts';
import type { Expectation, Scenario } from '../../domain/scenario/scenario.ts';
import { entryEndUs, platformWorkMs, promptFailoverMs, WAITS_MS } from '../../domain/scenario/timeSpans.ts';
import { isReplacingPods } from './podReplacement.ts';

type TimelineRun = Pick<RunDocument, 'actions' | 'events' | 'final' | 'failovers'>;

function isFailoverDue(run: TimelineRun, { deployment, durationUs }: Scenario): boolean {
  const endAt = durationUs / 1000;
  const recentAt = endAt - promptFailoverMs(deployment);
  if (!run.actions.some(({ t }) => t > recentAt)) return false;
  const isPromoting = run.failovers.some(
    ({ electedAt, promotedAt, abortedAt }) =>
      electedAt !== null && electedAt > recentAt && promotedAt === null && abortedAt === null,
  );
  return (
    isPromoting ||
    run.final.some(
      (view) =>
        'configEpoch' in view &&
        view.master !== null &&
        (unreachableSince(run, view.master, view.node, endAt) ?? recentAt) > recentAt,
    )
  );
}

function mayBeOperating({ actions }: TimelineRun, scenario: Scenario): boolean {
  const endAt = scenario.durationUs / 1000;
  return (
    actions.some(({ t }) => t > endAt - WAITS_MS.restart()) &&
    scenario.timeline.some(
      (entry) => isOperation(entry.verb.do) && entry.atUs / 1000 + platformWorkMs(entry, scenario) > endAt,
    )
  );
}

/** Completes "the run ends …". Null if the run is not cut short. The scenario must be that of `withEventTimes`. */
export function unfinishedPartOf(run: TimelineRun, scenario: Scenario): string | null {
  const { timeline, durationUs } = scenario;
  if (timeline.length === 0) return null;
  const waiting = timeline.find(({ after }) => after !== undefined);
  if (waiting !== undefined) return `while an action still waits for ${waiting.after!.event}`;
  if (timeline.some(({ atUs }) => atUs > durationUs)) return 'before its last action';
  if (timeline.some((entry) => entryEndUs(entry) > durationUs)) return 'before its last fault does';
  if (mayBeOperating(run, scenario)) return 'while nodes are still being restarted';
  if (isReplacingPods(run, scenario)) return 'while pods are still being replaced';
  return isFailoverDue(run, scenario) ? 'before the Sentinels can replace the master' : null;
}

/** False for an expectation that stays true once it holds. */
export function canBreakLater(expectation: Expectation): boolean {
  if ('happens' in expectation) return !expectation.happens;
  if (expectation.kind === 'elapsed') return false;
  if ('atMostUs' in expectation) return expectation.atMostUs !== null;
  return expectation.kind === 'keys' || !('atMost' in expectation) || expectation.atMost !== null;
}
