/** Where a law can be judged: a function of the scenario alone, decided before its run. */
import { greatest, type RedisNode, type SentinelNode } from '../src/domain/deployment/deployment.ts';
import type { Action, NetworkPlan, Scenario } from '../src/domain/scenario/scenario.ts';

export const ARENAS = {
  always: 'Whatever is done.',
  unattended:
    'Until somebody types a command, a disk is full or a name does not resolve; every Sentinel can write its file.',
  calm: 'Until more is done than to kill processes, switch machines off and start them again; in a network that loses nothing.',
  healed: 'Where all that is done is undone, and the time follows in which a cluster converges.',
} as const;

export type Precondition = keyof typeof ARENAS;

const BY_AN_OPERATOR: ReadonlySet<Action['do']> = new Set(['command', 'redis-cli', 'disk', 'names']);
const DEATHS: ReadonlySet<Action['do']> = new Set(['kill', 'power-off', 'start']);

function losesNothing({ lossPerMillion = 0, overrides }: NetworkPlan): boolean {
  return lossPerMillion === 0 && overrides.every(({ lossPerMillion: own = 0 }) => own === 0);
}

export function canWrite(nodes: readonly (RedisNode | SentinelNode)[]): boolean {
  return nodes.every(({ configFile }) => configFile === 'writable');
}

/** TILT, the limits of roles, time-outs of links, and three attempts with everything that may wait. */
function hasTimeToConverge({ deployment, timeline, durationUs }: Scenario): boolean {
  const ends = timeline.map(({ atUs, verb }) => atUs + (('forUs' in verb ? verb.forUs : null) ?? 0));
  const neededMs =
    90_000 + 2 * greatest(deployment, 'downAfterMs') + 10 * greatest(deployment, 'failoverTimeoutMs');
  return timeline.length > 0 && durationUs - Math.max(...ends) >= 1000 * neededMs;
}

/** When the run leaves the arena, in microseconds after time zero. */
export function leftAtUs(arena: Precondition, scenario: Scenario): number {
  const { timeline, network, deployment } = scenario;
  const until = (isOutside: (verb: Action) => boolean) =>
    timeline.find(({ verb }) => isOutside(verb))?.atUs ?? Number.POSITIVE_INFINITY;
  switch (arena) {
    case 'always':
      return Number.POSITIVE_INFINITY;
    case 'unattended':
      return canWrite(deployment.sentinels) ? until((verb) => BY_AN_OPERATOR.has(verb.do)) : 0;
    case 'calm':
      return losesNothing(network) ? until((verb) => !DEATHS.has(verb.do)) : 0;
    case 'healed':
      return hasTimeToConverge(scenario) ? Number.POSITIVE_INFINITY : 0;
  }
}

/** True when a run is unattended to its end. */
export function isUnattended(scenario: Scenario): boolean {
  return leftAtUs('unattended', scenario) === Number.POSITIVE_INFINITY;
}
