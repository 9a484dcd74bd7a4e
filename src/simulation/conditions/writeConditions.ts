/**
 * The conditions for a write. An instant of an outage belongs to the first that is not met. What waiting cannot cure
 * comes before the timers. The conditions in docs/reference/downtime.md are generated from this table.
 */

import { processOf } from '../run/nodeRoles.ts';
import { FAILOVER_CONDITIONS } from './failoverConditions.ts';
import { SERVING_CONDITIONS } from './servingConditions.ts';
import { unavailableText } from './unavailableNodes.ts';
import type { WriteCondition } from './writeCondition.ts';
import { mustReplaceMaster, type WriteFacts } from './writeFacts.ts';

const CLIENT_CONDITIONS: readonly WriteCondition[] = [
  {
    name: 'client-stopped',
    text: 'the client is not running',
    isUnmet: ({ cluster, client }) => processOf(cluster, client.process).status !== 'running',
    reason: (facts) => `the client ${unavailableText(facts, [facts.client.process])}`,
  },
  {
    name: 'fixed-address',
    text: 'the client has the fixed address of another server',
    isOfClient: true,
    isUnmet: ({ client: { plan, proxy }, master }) =>
      plan.connect !== null && plan.connect !== master && proxy === undefined,
    reason: ({ client: { plan }, master }) =>
      `the client ${plan.name} connects only to ${plan.connect} and asks no Sentinel, but ${master} is the master`,
  },
];

export const UNEXPLAINED: WriteCondition = {
  name: 'other',
  text: 'no known condition explains it',
  isUnmet: () => true,
};

/** By when they apply. */
export const WRITE_CONDITIONS = {
  always: CLIENT_CONDITIONS,
  failover: FAILOVER_CONDITIONS,
  serving: SERVING_CONDITIONS,
} as const;

export function conditionNamed(name: string): WriteCondition {
  return (
    Object.values(WRITE_CONDITIONS)
      .flat()
      .find((each) => each.name === name) ?? UNEXPLAINED
  );
}

export function conditionsGovernedBy(setting: string): WriteCondition[] {
  return Object.values(WRITE_CONDITIONS)
    .flat()
    .filter(
      ({ settings, timers }) => settings?.includes(setting) || timers?.some(({ name }) => name === setting),
    );
}

export function unmetConditionOf(facts: WriteFacts): WriteCondition {
  const conditions = [
    ...CLIENT_CONDITIONS,
    ...(mustReplaceMaster(facts) ? FAILOVER_CONDITIONS : SERVING_CONDITIONS),
  ];
  return conditions.find(({ isUnmet }) => isUnmet(facts)) ?? UNEXPLAINED;
}
