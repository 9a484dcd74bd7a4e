/**
 * The timeline actions: every fault, and every repair. Analyses ask these columns instead of comparing names. After a
 * row is added, the type checker names the tables that need its syntax, texts and effect.
 */
import { lookUp } from '../../../models/lookUp.ts';

interface ActionRow {
  /** How it ends the processes of its targets, which then stay down until a `start`. Null if it does not. */
  readonly ends: 'crash' | 'shutdown' | 'power-loss' | 'eviction' | null;
  /** True if it also affects the other nodes on the machines of its targets. */
  readonly affectsMachines: boolean;
  /** What the kubelet applies it to. Null if it has the same effect on a node in a pod as on any other. */
  readonly onPods: 'container' | 'pod' | 'host' | 'workload' | null;
  readonly needsPods: boolean;
  /** True if the properties that assume an `unattended` cluster need not hold after it. */
  readonly isAttended: boolean;
  /** Set if `--help` lists it under this name. */
  readonly summary?: string;
}

const ON_PROCESS = {
  ends: null,
  affectsMachines: false,
  onPods: null,
  needsPods: false,
  isAttended: false,
} as const;
const ON_MACHINE = { ...ON_PROCESS, affectsMachines: true } as const;
const BY_KUBERNETES = { ...ON_PROCESS, needsPods: true } as const;
const BY_OPERATOR = { ...ON_PROCESS, isAttended: true } as const;

/** The order determines the draws of random faults. */
const ACTIONS = {
  kill: { ...ON_PROCESS, ends: 'crash', onPods: 'pod' },
  stop: { ...ON_PROCESS, ends: 'shutdown', onPods: 'pod' },
  start: { ...ON_PROCESS, onPods: 'pod', summary: 'ends a crash or shutdown' },
  pause: ON_PROCESS,
  resume: ON_PROCESS,
  isolate: ON_MACHINE,
  rejoin: ON_MACHINE,
  cut: ON_MACHINE,
  'cut-one-way': ON_MACHINE,
  heal: ON_MACHINE,
  command: BY_OPERATOR,
  'redis-cli': BY_OPERATOR,
  network: ON_MACHINE,
  clock: ON_MACHINE,
  restore: ON_PROCESS,
  'power-off': { ...ON_MACHINE, ends: 'power-loss', onPods: 'host' },
  disk: { ...ON_MACHINE, isAttended: true },
  names: BY_OPERATOR,
  'crash-container': { ...BY_KUBERNETES, onPods: 'container', summary: 'in a pod' },
  'delete-pod': { ...BY_KUBERNETES, onPods: 'pod', summary: 'with its hooks' },
  drain: { ...BY_KUBERNETES, ends: 'eviction', onPods: 'host', summary: 'a Kubernetes node' },
  rollout: { ...BY_KUBERNETES, onPods: 'workload', summary: 'all pods in turn' },
  restart: { ...ON_PROCESS, summary: 'shutdown, then start' },
  recreate: { ...BY_OPERATOR, summary: 'a new container' },
  'rolling-restart': { ...ON_PROCESS, summary: 'all nodes in turn' },
  'rolling-reboot': { ...BY_OPERATOR, summary: 'all hosts in turn' },
  deploy: BY_OPERATOR,
  'add-node': {
    ...BY_OPERATOR,
    onPods: 'pod',
    summary: 'absent until then; declare it with --change replicas=3 or sentinels=4',
  },
  'remove-node': { ...BY_OPERATOR, onPods: 'pod', summary: 'permanently' },
  login: BY_OPERATOR,
} as const satisfies Record<string, ActionRow>;

export type ActionName = keyof typeof ACTIONS;

/** The actions whose row has these values. */
type ActionsWith<Columns> = {
  [Name in ActionName]: (typeof ACTIONS)[Name] extends Columns ? Name : never;
}[ActionName];

export type PodActionName = ActionsWith<{ needsPods: true }>;
export type KubeletActionName = ActionsWith<{ onPods: string }>;
export type EndingActionName = ActionsWith<{ ends: string }>;

export const ACTION_NAMES = Object.keys(ACTIONS) as readonly ActionName[];

export const isActionName = (text: string): text is ActionName => Object.hasOwn(ACTIONS, text);

/** A recording of real Redis can have actions that the simulator lacks. They count as having no effect. */
export const actionRowOf = (name: string): ActionRow => lookUp<ActionRow>(ACTIONS, name) ?? ON_PROCESS;

export const isPodAction = (name: string): name is PodActionName => actionRowOf(name).needsPods;

export const isKubeletAction = (name: string): name is KubeletActionName => actionRowOf(name).onPods !== null;

export const isEndedByStart = (name: string): name is EndingActionName => actionRowOf(name).ends !== null;

export const MEMBERSHIP_ACTIONS = ['add-node', 'remove-node'] as const;
export type MembershipAction = (typeof MEMBERSHIP_ACTIONS)[number];

export const changesMembership = (name: string): name is MembershipAction =>
  MEMBERSHIP_ACTIONS.includes(name as MembershipAction);

export const isPowerLoss = (name: string): boolean => actionRowOf(name).ends === 'power-loss';

/** True if it ends processes without giving them time to shut down. */
export const isAbruptEnd = (name: string): boolean => actionRowOf(name).ends === 'crash' || isPowerLoss(name);

export const POD_ACTION_NAMES: readonly PodActionName[] = ACTION_NAMES.filter(isPodAction);
