/** Reports what `run` finds in the fastest and the slowest cluster. */

import { type TimingDependence, timingDependenceOf } from '../../domain/deployment/changes/timingCorners.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { formatList } from '../../util/text/format.ts';
import { podFaultText, podRestartFailures } from '../../verdict/podFailures.ts';
import { hasFailed } from '../../verdict/pods/podRestarts.ts';
import type { ReportContext } from './reportContext.ts';

export type PodRuns = Pick<ReportContext, 'podRestarts' | 'cornerTests'>;

/** What fails in the further runs of pods, as clauses. */
export function podFailures({ podRestarts = [], cornerTests = [] }: PodRuns): string[] {
  return [
    ...podRestartFailures(podRestarts),
    ...podRestarts.flatMap((fault) => {
      const missed = fault.runs.find((run) => run.missed !== undefined)?.missed;
      return missed === undefined ? [] : `${podFaultText(fault)} misses ${missed}`;
    }),
    ...cornerTests.flatMap(({ corner, changes, newlyUnmet: [check] }) =>
      check === undefined
        ? []
        : `in the ${corner.speed} cluster (${changes.join(', ')}) the failover test fails at "${check.text}"`,
    ),
  ];
}

/** The failures as a sentence without its capital. Null if there are none. */
export function podFailureText(runs: PodRuns): string | null {
  const failures = podFailures(runs);
  return failures.length === 0 ? null : `${formatList(failures)}.`;
}

export function podRunAssumptions({ podRestarts: [first] = [], cornerTests = [] }: PodRuns): string[] {
  return [
    ...(first === undefined ? [] : [`${first.runs.length} runs each of container crash and pod deletion`]),
    ...(cornerTests.length === 0 ? [] : ['fastest and slowest cluster included']),
  ];
}

export function runDependenceOf(
  deployment: Deployment,
  { podRestarts = [], cornerTests = [] }: PodRuns,
): TimingDependence | null {
  return timingDependenceOf(deployment, [
    {
      subject: 'the failover test',
      failsIn: cornerTests.flatMap(({ corner, unmet }) => (unmet.length > 0 ? corner : [])),
    },
    ...podRestarts.map((fault) => ({
      subject: podFaultText(fault),
      failsIn: fault.runs.flatMap((run) => (hasFailed(run, fault) ? (run.corner ?? []) : [])),
    })),
  ]);
}

/** The keys that `--json` adds. None if no corner was tried. */
export function cornerFields(deployment: Deployment, runs: PodRuns): object {
  const { podRestarts = [], cornerTests = [] } = runs;
  if (cornerTests.length === 0) return {};
  const corners = cornerTests.map(({ corner, changes, seed, downtimeMs, lostWrites, unmet }) => ({
    corner: corner.speed,
    changes,
    seed,
    runs: [
      { fault: 'failover-test', passed: unmet.length === 0, downtimeMs, lostWrites },
      ...podRestarts.map((fault) => {
        const run = fault.runs.find((each) => each.corner === corner)!;
        const figures = { downtimeMs: run.downtimeMs, lostWrites: run.lostWrites };
        return {
          fault: fault.kind,
          master: fault.master,
          passed: !hasFailed(run, fault) && !run.missed,
          ...figures,
        };
      }),
    ],
  }));
  return { corners, timingDependence: runDependenceOf(deployment, runs) };
}
