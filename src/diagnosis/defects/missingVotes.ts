/** Finds the error of `check` that has counted the very votes or replicas which a run lacks. */

import { masterNamesDiffer } from '../../domain/causes/sentinelCauses.ts';
import { endsProcess } from '../../domain/runResult/actions/classifyActions.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import { MAX_FAULT_MS } from '../../domain/scenario/timeSpans.ts';
import type { ReplicationGroup } from '../../lint/lintContext.ts';
import { slowDetection } from '../../lint/rules/slowDetection.ts';
import { breaksLinks, type LintFinding } from '../../lint/runRules.ts';
import { findWriteObstacles, type WriteObstacle } from '../../lint/writeObstacles.ts';
import { mainGapOf, mainPartOf } from '../../simulation/conditions/breakdown.ts';
import { mainConditionOf } from '../harms.ts';
import type { ReplayedRun } from '../replay.ts';
import type { FileSuspects } from './fileSuspects.ts';

const OBSTACLE_BY_CONDITION: Readonly<Record<string, WriteObstacle['cause']>> = {
  'too-few-sentinels': 'too-few-votes',
  'no-replica': 'nothing-to-promote',
};

/** The nodes that an action had stopped, and none had started again, in the middle of the main outage. */
function stoppedInOutage(document: RunDocument): string[] {
  const [fromMs, toMs] = mainGapOf(document, null)!.gap;
  const actions = document.actions.filter(
    (each) => each.t <= (fromMs + toMs) / 2 && (endsProcess(each) || each.do === 'start'),
  );
  return document.final.flatMap(({ node }) => {
    const last = actions.findLast(({ args }) => args.flat().includes(node));
    return last && endsProcess(last) ? node : [];
  });
}

/** The finding by which the loss of exactly the stopped nodes, one server, host or site, prevents a failover. */
export function layoutFindingOf(run: ReplayedRun, suspects: FileSuspects): LintFinding | undefined {
  const cause = OBSTACLE_BY_CONDITION[mainConditionOf(run)];
  if (cause === undefined) return undefined;
  const { context } = suspects.revision;
  const stopped = stoppedInOutage(run.document).sort().join();
  const obstaclesOf = (group: ReplicationGroup): WriteObstacle[] =>
    findWriteObstacles(context, group).filter(
      (each) => each.cause === cause && each.lost.nodes.toSorted().join() === stopped,
    );
  return suspects.findings().find(({ severity, consequence, fault }) => {
    if (severity !== 'error' || typeof consequence !== 'object' || !('explains' in consequence)) return false;
    const groups = fault?.group === undefined ? context.groups : [fault.group];
    return groups.flatMap(obstaclesOf).some(consequence.explains);
  });
}

/** The finding on Sentinels that run, but whose votes the run lacks: they use another name, or wait too long. */
export function idleSentinelFindingOf(run: ReplayedRun, suspects: FileSuspects): LintFinding | undefined {
  const breakdown = run.breakdown();
  // With several masters, the finding may be about another.
  if (breakdown === null || suspects.revision.context.groups.length > 1) return undefined;
  const { condition, setting } = mainPartOf(breakdown);
  if (condition === 'not-monitored')
    return suspects.findings().find(({ cause }) => cause === masterNamesDiffer);
  const waitsTooLong = condition === 'detection' && Number(setting?.value) >= MAX_FAULT_MS;
  if (!waitsTooLong) return undefined;
  return suspects.findings().find((each) => each.rule === slowDetection && breaksLinks(each));
}
