/** The course of the built-in failover test, from what the deployment itself sets. */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { type Group, groupsOf, mastersOf, rootsOf } from './groups.ts';

/** How long a master stays away at least. */
const AWAY_MS = 30_000;
/** For what comes after down-after: the votes, the promotion, and who is slow at either. */
const TAKEOVER_MS = 15_000;
const LONGEST_MS = 3_600_000;
/** A failover is in time until so long after down-after. */
const IN_TIME_MS = 5000;
/** An old master is told its role after ten seconds, and may need a full copy then. */
const AFTERMATH_MS = 30_000;

/** When what happens to one master; in ms after time zero. */
export interface MasterPlan {
  readonly group: Group;
  readonly client: string;
  readonly crashAt: number;
  readonly backAt: number;
  readonly endAt: number;
  /** The failover is in time until so long after the crash. */
  readonly withinMs: number;
}

/** Long enough to be replaced. */
function awayMs({ downAfterMs }: Group): number {
  return Math.min(LONGEST_MS, Math.max(AWAY_MS, downAfterMs + TAKEOVER_MS));
}

/** Where there are no Sentinels each master stands for itself, under its own name. */
function unwatched(deployment: Deployment): Group[] {
  const roots = rootsOf(deployment);
  return mastersOf(deployment).map((master) => ({
    name: master,
    master,
    servers: [...roots.keys()].filter((server) => roots.get(server) === master),
    sentinels: [],
    downAfterMs: 0,
  }));
}

/** One test after the other, in the order of the `sentinel monitor` lines; a group with two names has one. */
export function plansOf(deployment: Deployment): MasterPlan[] {
  const all = deployment.sentinels.length === 0 ? unwatched(deployment) : groupsOf(deployment);
  const groups = all.filter(
    ({ servers }, place) => all.findIndex((each) => each.servers[0] === servers[0]) === place,
  );
  let crashAt = 0;
  return groups.map((group, place) => {
    const backAt = crashAt + awayMs(group);
    const plan = {
      group,
      client: place === 0 ? 'app' : `app-${group.name}`,
      crashAt,
      backAt,
      endAt: backAt + AFTERMATH_MS,
      withinMs: group.downAfterMs + IN_TIME_MS,
    };
    crashAt = plan.endAt;
    return plan;
  });
}
