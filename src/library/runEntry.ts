/** The type of a timeline entry in code. docs/reference/scenarios.md describes each action. */
import type { Login } from '../domain/scenario/actionSyntax.ts';
import type { ActionName } from '../domain/scenario/actionTable.ts';
import type { FaultWord } from '../domain/scenario/faultTable.ts';
import type { Role } from '../domain/scenario/targets.ts';
import type { Duration } from '../util/parsing/options.ts';

/** Nodes, hosts, sites or roles. */
type Nodes = Role | (string & {}) | readonly (Role | (string & {}))[];
type Sides = readonly [Nodes, Nodes];
type Word = string | number | boolean;

/** The values of the actions that take more than nodes. */
interface Values {
  partition: Nodes | Sides;
  'link-down': Nodes | Sides;
  'packet-loss': Nodes | Sides;
  failover: true;
  cut: Sides;
  'cut-one-way': Sides;
  heal: Sides | 'all' | true;
  command: readonly [Nodes, ...Word[]];
  'redis-cli': readonly Word[] | { at: string; words?: readonly Word[]; input?: string; within?: Duration };
  network: {
    latency?: Duration;
    jitter?: Duration;
    bandwidth?: string;
    loss?: number | `${number}%`;
    between?: Sides;
  };
  clock: { node: Nodes; by: Duration };
  restore: Nodes | { node: Nodes; backup?: number };
  login: { client: Nodes } & Login;
  disk: { node: Nodes; full: boolean };
  names: { unresolvable: Nodes; after?: Duration } | { resolvable: Nodes };
}

type Key = ActionName | FaultWord;

/** One fault or action, such as `{ crash: '@master', for: '30s' }`. */
export type RunEntry = {
  [Name in Key]: Readonly<Record<Name, Name extends keyof Values ? Values[Name] : Nodes>> & {
    readonly [Other in Exclude<Key, Name>]?: never;
  } & {
    /** The time after time zero. Default: now. */
    readonly at?: Duration;
    /** Default: the fault never ends. */
    readonly for?: Duration;
    /** The other side of a partition. Default: everything else. */
    readonly from?: Name extends 'partition' | 'link-down' | 'packet-loss' ? Nodes : never;
  };
}[Key];
