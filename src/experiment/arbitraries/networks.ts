/**
 * Arbitraries for networks: latency, jitter and packet loss, optionally with different conditions for one
 * pair of nodes.
 */
import fc from 'fast-check';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { LinkConditions, NetworkPlan } from '../../domain/scenario/scenario.ts';
import { faultTargetsOf, pickWrapping } from './faultTargets.ts';

/** The numbers that define a network, independent of the deployment. */
export interface NetworkDraft {
  readonly everywhere: LinkConditions;
  /** Different conditions between two nodes. Null if all links are alike. */
  readonly between: {
    readonly left: number;
    readonly right: number;
    readonly conditions: LinkConditions;
  } | null;
}

const conditions: fc.Arbitrary<LinkConditions> = fc
  .tuple(
    fc.constantFrom(50, 50, 500, 5000, 40_000),
    fc.constantFrom(0, 0, 10),
    fc.constantFrom(0, 0, 0, 1000),
  )
  .map(([latencyUs, jitterPercent, lossPerMillion]) => ({
    latencyUs,
    jitterUs: Math.floor((latencyUs * jitterPercent) / 100),
    lossPerMillion,
  }));

export const networkArbitrary: fc.Arbitrary<NetworkDraft> = fc.record({
  everywhere: conditions,
  between: fc.option(fc.record({ left: fc.nat(999), right: fc.nat(999), conditions }), {
    freq: 3,
    nil: null,
  }),
});

export function networkOf(deployment: Deployment, draft: NetworkDraft, isLossless: boolean): NetworkPlan {
  const loss = isLossless && { lossPerMillion: 0 };
  const { between } = draft;
  const everywhere = { ...draft.everywhere, ...loss };
  const { nodes } = faultTargetsOf(deployment);
  if (between === null) return { ...everywhere, overrides: [] };
  const pair: NetworkPlan['overrides'][number]['between'] = [
    [pickWrapping(nodes, between.left)],
    [pickWrapping(nodes, between.right)],
  ];
  return {
    ...everywhere,
    overrides: [{ ...between.conditions, ...loss, between: pair }],
  };
}
