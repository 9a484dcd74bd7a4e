/** Random faults for application code. Most hit a master, and every one ends, so that a correct body can finish. */

import fc from 'fast-check';
import type { Deployment } from '../../../../domain/deployment/deployment.ts';
import type { PodActionName } from '../../../../domain/scenario/actionTable.ts';
import type { Action, Target, TimelineEntry } from '../../../../domain/scenario/scenario.ts';
import { applicationFaultScale } from '../../../../domain/scenario/timeSpans.ts';
import { buildFault } from '../../../../experiment/arbitraries/buildFault.ts';
import {
  type FaultDraft,
  faultDraftArbitrary,
  faultKindOf,
} from '../../../../experiment/arbitraries/faultDrafts.ts';
import {
  FAULT_KINDS,
  type FaultGroup,
  type FaultKind,
  faultKindsFor,
  POD_KINDS,
  withoutGroups,
} from '../../../../experiment/arbitraries/faultKinds.ts';
import { entryAt, faultTargetsOf, pickWrapping } from '../../../../experiment/arbitraries/faultTargets.ts';
import { MIN_FAULT_MS, SENTINEL_KINDS } from '../../../../experiment/arbitraries/faultTimelines.ts';
import {
  containerCrash,
  crash,
  drain,
  type Fault,
  isolate,
  partition,
  pause,
  podDeletion,
  rollingUpdate,
} from '../../../../simulation/faults/catalogue.ts';
import { rolloutTargetsOf } from '../../../../simulation/faults/podTargets.ts';
import { firstMaster, masterGroupsOf } from '../../../../simulation/run/masterGroups.ts';

export interface FaultSpace {
  readonly deployment: Deployment;
  /** The hosts of the code under test. */
  readonly apps: readonly string[];
  readonly kinds: readonly ApplicationFaultKind[];
  readonly fromMs: number;
  readonly untilMs: number;
  readonly maxFaults: number;
}

/** The master and some of the application's hosts on one side, everything else on the other: a split brain. */
function partitionMaster(master: string, { extra }: FaultDraft, { deployment, apps }: FaultSpace): Fault {
  const { nodes } = faultTargetsOf(deployment);
  const hosts = apps.filter((name) => !nodes.includes(name));
  const side = [master, ...hosts.filter((_, index) => (extra >> (index % 9)) & 1)];
  const others = [...nodes, ...hosts].filter((name) => !side.includes(name));
  return others.length === 0 ? { begin: [], end: [] } : partition([side, others]);
}

/** The master two times in three, otherwise any node. */
function masterOrAny(master: string, { node, extra }: FaultDraft, { deployment }: FaultSpace): Target {
  return [extra % 3 < 2 ? master : pickWrapping(faultTargetsOf(deployment).nodes, node)];
}

type ApplicationFaultBuilder = (master: string, draft: FaultDraft, space: FaultSpace) => Fault;

const POD_FAULTS: Readonly<Record<PodActionName, ApplicationFaultBuilder>> = {
  'crash-container': (...choice) => containerCrash(masterOrAny(...choice)),
  'delete-pod': (...choice) => podDeletion(masterOrAny(...choice)),
  drain: (...choice) => drain(masterOrAny(...choice)),
  rollout: (_master, { node }, { deployment }) =>
    rollingUpdate(pickWrapping(rolloutTargetsOf(deployment), node)),
};

const MASTER_FAULTS = {
  'kill-master': (master: string) => crash([master]),
  'pause-master': (master: string) => pause([master]),
  'partition-master': partitionMaster,
  'isolate-master': (master: string) => isolate([master]),
} as const;

type MasterFaultKind = keyof typeof MASTER_FAULTS;
export type ApplicationFaultKind = MasterFaultKind | FaultKind;

const MASTER_KINDS = Object.keys(MASTER_FAULTS) as MasterFaultKind[];
export const ALL_KINDS: readonly ApplicationFaultKind[] = [
  ...new Set([...MASTER_KINDS, ...FAULT_KINDS, ...POD_KINDS]),
];
const BUILDERS: Partial<Record<ApplicationFaultKind, ApplicationFaultBuilder>> = {
  ...MASTER_FAULTS,
  ...POD_FAULTS,
};

/** Simplest first, because shrinking moves towards the first. A kind that is listed twice is drawn twice as often. */
const DEFAULT_KINDS: readonly ApplicationFaultKind[] = [
  'kill-master',
  ...(['pause-master', 'pause-master', 'pause-master'] as const),
  ...(['partition-master', 'partition-master', 'partition-master', 'partition-master'] as const),
  'isolate-master',
  'failover',
  'kill',
  'pause',
  'isolate',
  'cut',
  'stop',
  'power-off',
];

/** Why a kind of fault cannot happen to a deployment. Null if it can. */
function obstacleTo(kind: ApplicationFaultKind, deployment: Deployment): string | null {
  if (Object.hasOwn(MASTER_FAULTS, kind)) return null;
  if (!faultKindsFor(deployment).includes(kind as FaultKind))
    return deployment.kubernetes === undefined ? 'it has no pods' : 'it runs in pods';
  if (kind === 'rollout' && rolloutTargetsOf(deployment).length === 0)
    return 'its update strategy replaces no pod';
  return deployment.sentinels.length === 0 && SENTINEL_KINDS.has(kind as FaultKind)
    ? 'it has no Sentinel'
    : null;
}

/** Half the faults of `partition` are of the only kind that leaves the application with the old master. */
function kindsOf(word: ApplicationFaultKind | FaultGroup): ApplicationFaultKind[] {
  const kinds = withoutGroups<ApplicationFaultKind>([word]);
  const isPartition = kinds.length > 1 && kinds.includes('isolate');
  return isPartition ? [...kinds.map(() => 'partition-master' as const), ...kinds] : kinds;
}

/**
 * Those of the chosen or the default kinds that can happen to a deployment.
 * @throws TypeError if none can, because every run would pass without a fault.
 */
export function drawableKinds(
  deployment: Deployment,
  // Pods are replaced far more often than hosts fail.
  words: readonly (ApplicationFaultKind | FaultGroup)[] = [...DEFAULT_KINDS, ...POD_KINDS, ...POD_KINDS],
): ApplicationFaultKind[] {
  const chosen = words.flatMap(kindsOf);
  const kinds = chosen.filter((kind) => obstacleTo(kind, deployment) === null);
  if (kinds.length > 0) return kinds;
  throw new TypeError(
    `The fault ${chosen[0]} cannot happen to this deployment: ${obstacleTo(chosen[0]!, deployment)}. Choose other kinds.`,
  );
}

/** One entry with `for` where the action has one, so that a fault reads as one line. */
function entriesOf({ begin, end }: Fault, { atMs, forMs }: FaultDraft): TimelineEntry[] {
  if (begin.every((action) => 'forUs' in action))
    return begin.map((action) => entryAt(atMs, { ...action, forUs: forMs * 1000 } as Action));
  return [
    ...begin.map((action) => entryAt(atMs, action)),
    ...end.map((action) => entryAt(atMs + forMs, action)),
  ];
}

function build(kind: ApplicationFaultKind, draft: FaultDraft, space: FaultSpace): TimelineEntry[] {
  const { deployment } = space;
  const builder = BUILDERS[kind];
  if (builder === undefined) return buildFault(kind as FaultKind, draft, deployment);
  const masters = masterGroupsOf(deployment).map(({ master }) => master);
  const master = masters.length === 0 ? firstMaster(deployment) : pickWrapping(masters, draft.other);
  return entriesOf(builder(master, draft, space), draft);
}

/** Timelines of one or more faults. They shrink to fewer, simpler and shorter faults at whole seconds. */
export function applicationFaults(space: FaultSpace): fc.Arbitrary<TimelineEntry[]> {
  const { deployment, kinds, fromMs, untilMs, maxFaults } = space;
  const stretch = applicationFaultScale(deployment);
  return fc
    .record({
      // Counterexamples do not show the weights of the kinds, so they need not shrink.
      weights: fc.noShrink(
        fc.array(fc.constantFrom(0, 1, 2, 8), { minLength: kinds.length, maxLength: kinds.length }),
      ),
      drafts: fc.array(faultDraftArbitrary(untilMs - fromMs), { minLength: 0, maxLength: maxFaults }),
    })
    .filter(({ drafts }) => drafts.length > 0)
    .map(({ drafts, weights }) =>
      drafts
        .flatMap((draft) => {
          const forMs = Math.max(MIN_FAULT_MS, draft.forMs * stretch);
          const placed = { ...draft, atMs: fromMs + draft.atMs, forMs, staysDown: false };
          return build(faultKindOf(draft, weights, kinds), placed, space);
        })
        .sort((a, b) => a.atUs - b.atUs),
    );
}
