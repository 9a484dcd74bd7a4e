/** What a finding is about, so that it can be played (`played.ts`). */
import { majority } from '../../../models/sentinel/quorum.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { type Group, nameOf, serversOf } from './site.ts';

export type OutageName =
  /** The master does not start. */
  | 'never-there'
  /** The machine with all nodes restarts. */
  | 'reboot'
  /** Nodes die, and are started again later. */
  | 'death'
  /** The same, where only a failover that does not come is worth a word. */
  | 'no-failover'
  /** All servers die, and the replicas are back when the first attempt at a failover has failed. */
  | 'late-replicas'
  /** The old master comes back, and the new one does not let it in. */
  | 'no-return'
  /** The master dies, and is started again before anybody has noticed. */
  | 'restart'
  /** The same after another server has died that saves into the same folder. */
  | 'shared-folder'
  /** All containers are made anew. */
  | 'made-anew'
  /** Containers are made anew, and somebody else has the address of the master. */
  | 'moved'
  /** The machine of the master is cut off, with an application on it. */
  | 'cut-off'
  /** The master hangs for a little longer than down-after. */
  | 'stall'
  /** One Sentinel, and no other, does not reach a healthy master. */
  | 'one-blind'
  /** The master dies, and each look-up of its name takes long to fail. */
  | 'name-gone'
  /** Somebody empties a server. */
  | 'emptied'
  /** Somebody has Sentinels forget the master, which then dies. */
  | 'forgotten'
  /** Another server is made the master, and restarts at once. */
  | 'new-master-restarts'
  /** The same, where what it has not saved is worth a word. */
  | 'new-master-forgets'
  /** Another server is made the master, and cut off with an application beside it. */
  | 'new-master-cut-off'
  /** The master dies, and before it is back so does the one that took over. */
  | 'new-master-dies'
  /** Another server is made the master, and Sentinels restart. */
  | 'sentinels-restart'
  /** The master dies, and an application goes on asking it alone. */
  | 'pinned'
  /** The master dies, and with it the only Sentinel that an application asks. */
  | 'no-answer'
  /** The master falls silent, and an application waits long for its answers. */
  | 'silence'
  /** The machine of the master is gone, and an application leaves its client library as it comes. */
  | 'as-it-comes'
  /** An application writes to a replica. */
  | 'astray';

export interface Fault {
  readonly outage: OutageName;
  /** Undefined: none that is known. */
  readonly group: Group | undefined;
  /** Who is lost; the master, where it says nothing else. */
  readonly nodes?: readonly string[];
  /** Replicas that it is about once they are the master: any of them. */
  readonly heirs?: readonly string[];
  /** Nodes that run, and might as well not: nobody understands them. */
  readonly useless?: readonly string[];
  readonly application?: string;
  /** How long the application waits for an answer. */
  readonly timeoutMs?: number;
  /** The client library of the application. */
  readonly library?: string;
}

/** What a run showed of it. */
export interface Cost {
  readonly text: string;
  readonly withoutWritesMs?: number;
  readonly lostWrites?: number;
}

export interface Played extends Cost {
  readonly seed: number;
  /** What was played. */
  readonly scenario: Scenario;
}

/** Whether one of these would take over: all other servers die with the master. */
export function leftTo(group: Group, names: readonly string[]): Fault {
  const nodes = serversOf(group)
    .map(nameOf)
    .filter((name) => name === nameOf(group.master) || !names.includes(name));
  return { outage: 'no-failover', group, nodes };
}

/** Whether these Sentinels can do without the others: as many as may be missing die with the master. */
export function agreedBy(group: Group | undefined, names: readonly string[]): Fault {
  if (group === undefined) return { outage: 'no-failover', group };
  const sentinels = group.watchers.map(({ sentinel }) => nameOf(sentinel));
  const others = sentinels.filter((name) => !names.includes(name));
  const meant = new Set([...sentinels, ...names]).size;
  const lost = others.slice(0, meant - majority(meant));
  return { outage: 'no-failover', group, nodes: [...lost, nameOf(group.master)] };
}
