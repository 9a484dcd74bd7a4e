/** Finds out whether a cluster is broken without any fault, so that no report blames a fault for it. */

import { isNeverServed, writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { failoverTestScenario } from '../../simulation/run/failoverTest.ts';
import { describeUnhealthyState } from '../../simulation/run/finalState.ts';
import { type MasterGroup, masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import { memoize } from '../../util/memoize.ts';
import { formatList } from '../../util/text/format.ts';

/** After down-after-milliseconds, Sentinel needs up to 20 s more to replace a master that starts as a replica. */
const SETTLE_MS = 40_000;
const MAX_DOWN_AFTER_MS = 120_000;

function sentinelProblemOf({ final }: RunDocument, { name, servers, sentinels }: MasterGroup): string[] {
  const views = final.flatMap((view) =>
    'configEpoch' in view && view.name === name && sentinels.includes(view.node) ? view : [],
  );
  const problem = (has: (view: (typeof views)[number]) => boolean, text: string) =>
    views.some(has) ? [`${formatList(views.filter(has).map(({ node }) => node))} ${text}`] : [];
  return [
    ...problem(
      ({ master }) => final.some((each) => each.node === master && 'role' in each && each.role === 'replica'),
      `would send clients of ${name} to a replica`,
    ),
    ...problem(({ flags }) => flags.includes('s_down'), 'cannot get a valid reply from the master'),
    ...problem(({ replicas }) => replicas === 0 && servers.length > 1, 'cannot find any replica'),
    ...problem((view) => view.sentinels === 0 && sentinels.length > 1, 'cannot find another Sentinel'),
  ];
}

function writeProblemOf(document: RunDocument): string | null {
  const failing = document.clients.find(isNeverServed);
  if (failing !== undefined) return `no write succeeds (${Object.keys(failing.refused).join(', ')})`;
  const { gap, client } = writeDowntimeOf(document) ?? {};
  if (!gap || gap[1] <= 0 || Object.keys(client!.refused).length === 0) return null;
  const looped = [...document.startUp, ...document.events].find(
    ({ node, event, message }) => event === 'role-changed' && message === `replica ${node}`,
  );
  return `${looped ? `the Sentinels make ${looped.node} replicate from itself, and ` : ''}writes fail`;
}

/** What is wrong after a run without faults, as a clause. Null if the cluster is healthy and accepts writes. */
export const problemWithoutFaults = memoize((scenario: Scenario): string | null => {
  const { failoverTest: _, ...plain } = scenario;
  const { deployment } = scenario;
  const groups = masterGroupsOf(deployment);
  const downAfterMs = Math.min(MAX_DOWN_AFTER_MS, Math.max(0, ...groups.map((each) => each.downAfterMs)));
  const { clients } = failoverTestScenario(deployment);
  const idle = {
    ...plain,
    clients,
    timeline: [],
    expect: [],
    durationUs: 1000 * (downAfterMs + SETTLE_MS),
  };
  const { document } = simulate(prepareScenario(idle), 1);
  return (
    groups.flatMap((group) => sentinelProblemOf(document, group))[0] ??
    describeUnhealthyState(document, deployment) ??
    writeProblemOf(document)
  );
});
