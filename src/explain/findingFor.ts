/** The one selector of causes: picks the finding of `check` that can produce what a run has shown. */

import type { Cause } from '../domain/causes/cause.ts';
import { clientFixedAddress } from '../domain/causes/clientCauses.ts';
import { failoverObstaclesOf } from '../lint/failoverBlockers.ts';
import { outcomeOfFinding } from '../lint/findingOutcome.ts';
import { type LintContext, nameOf, serversOf } from '../lint/lintContext.ts';
import { type LintFinding, losesData } from '../lint/runRules.ts';
import { nodesConfiguredAt } from '../lint/startupFailures.ts';
import type { WriteObstacle } from '../lint/writeObstacles.ts';

export interface RunSymptom {
  /** The node that shows it. */
  readonly node?: string;
  /** A server of the group that it concerns. */
  readonly server?: string;
  /** The known causes, and the ids of the rules, that produce it. */
  readonly defects?: readonly (Cause | string)[];
  /** A finding also fits if it is proven to leave this obstacle to a failover. */
  readonly obstacle?: WriteObstacle['cause'];
  /** A finding also fits if it has this outcome. */
  readonly outcome?: 'data-lost' | 'cannot-start';
}

/** A finding about lost data stands for the servers that its fault restarts, and for all of their group without an AOF. */
function losesDataOf({ fault }: LintFinding, server: string): boolean {
  const { group, nextMasterCandidates } = fault ?? {};
  return (
    group !== undefined &&
    ((nextMasterCandidates ?? [nameOf(group.master)]).includes(server) ||
      serversOf(group).some(({ node }) => node.name === server && !node.config.appendonly))
  );
}

function hasOutcome(finding: LintFinding, { outcome, node }: RunSymptom): boolean {
  if (outcome === 'data-lost')
    return losesData(finding) && (node === undefined || losesDataOf(finding, node));
  // The simulated clients always ask the Sentinels or the proxy.
  return (
    finding.severity === 'error' &&
    finding.rule.cause !== clientFixedAddress &&
    outcomeOfFinding(finding) === outcome
  );
}

function fits(
  finding: LintFinding,
  symptom: RunSymptom,
  findings: readonly LintFinding[],
  context: LintContext,
): boolean {
  const { server, defects = [], obstacle } = symptom;
  const group = context.groups.find((each) => serversOf(each).some((member) => nameOf(member) === server));
  if (group !== undefined && (finding.fault?.group ?? group) !== group) return false;
  const isSevere = finding.severity === 'error' || finding.consequence === 'stops-writes';
  return (
    (isSevere && defects.some((each) => each === finding.cause || each === finding.rule.id)) ||
    hasOutcome(finding, symptom) ||
    (obstacle !== undefined &&
      group !== undefined &&
      failoverObstaclesOf(finding, findings, context, group).includes(obstacle))
  );
}

/** The first symptom that a finding fits, with that finding or its cause. A line of the symptom's own node wins. */
export function findingFor<Symptom extends RunSymptom>(
  symptoms: readonly Symptom[],
  findings: readonly LintFinding[],
  context: LintContext,
): { readonly symptom: Symptom; readonly finding: LintFinding } | undefined {
  const all = findings.flatMap((first) => [
    first,
    ...first.repeats.map((repeat) => ({ ...first, ...repeat })),
  ]);
  for (const symptom of symptoms) {
    const fitting = all.filter((each) => fits(each, symptom, all, context));
    const best =
      fitting.find(({ at }) => nodesConfiguredAt(context, at).some((name) => name === symptom.node)) ??
      fitting[0];
    if (best !== undefined)
      return { symptom, finding: all.find(({ rule }) => rule === best.causedBy) ?? best };
  }
  return undefined;
}
