/** Turns the random numbers of a fault draft into timeline entries. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { createSimpleAction } from '../../domain/scenario/actionSyntax.ts';
import {
  actionRowOf,
  type EndingActionName,
  isActionName,
  isEndedByStart,
} from '../../domain/scenario/actionTable.ts';
import type { Action, LinkConditions, Role, Target, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { firstMaster } from '../../simulation/run/masterGroups.ts';
import { SECOND_MS } from '../../util/time.ts';
import { buildCommandFault } from './commandFaults.ts';
import type { FaultDraft } from './faultDrafts.ts';
import type { FaultKind } from './faultKinds.ts';
import {
  entryAt,
  type FaultAim,
  type FaultTargets,
  faultTargetsOf,
  pickAimed,
  pickWrapping,
  US_PER_MS,
} from './faultTargets.ts';

const NODE_ROLES: readonly Role[] = ['@master', '@leader', '@replicas', '@sentinels'];
/** One in this many targets is a role instead of a node name. */
const ROLE_TARGET_INTERVAL = 4;
const OTHER_CONTAINERS = 9;

/**
 * Picks a node, or sometimes a role such as `@master`, which is resolved to nodes when the action is applied.
 */
function pickNodeOrRole({ nodes }: FaultTargets, draft: FaultDraft): Target {
  const isRole = draft.node % ROLE_TARGET_INTERVAL === ROLE_TARGET_INTERVAL - 1;
  return [
    isRole
      ? pickWrapping(NODE_ROLES, draft.extra)
      : pickWrapping(nodes, draft.node - Math.floor(draft.node / ROLE_TARGET_INTERVAL)),
  ];
}

/**
 * Takes the target down, and restarts it unless `draft.staysDown` is set. If the target is a role such as
 * `@master`, all nodes are started, because the role may have moved to another node by then.
 */
function downAndRestart(
  actionName: EndingActionName,
  target: Target,
  draft: FaultDraft,
  { nodes, boxes, hasPods }: FaultTargets,
): TimelineEntry[] {
  // The pods of a Kubernetes node change during a run, so it is started by its own name.
  const membersOf = (name: string) => (hasPods ? undefined : boxes.get(name)) ?? [name];
  const restarted = target.flatMap((name) => (name.startsWith('@') ? nodes : membersOf(name)));
  const down = entryAt(draft.atMs, { do: actionName, target });
  return draft.staysDown
    ? [down]
    : [down, entryAt(draft.atMs + draft.forMs, { do: 'start', target: restarted })];
}

function conditionsOf(extra: number): LinkConditions {
  const lossPerMillion = (extra % 3) * 20_000;
  const latencyUs = 50 + (extra % 40) * 1000;
  return { latencyUs, jitterUs: latencyUs >> 1, lossPerMillion };
}

/** Restarts a server from its last or second-to-last RDB file, if it has one. */
function restoreFromBackup(name: string, draft: FaultDraft): TimelineEntry[] {
  const save = entryAt(draft.atMs, { do: 'command', target: [name], words: ['BGSAVE'] });
  const killedMs = draft.atMs + SECOND_MS;
  return [
    save,
    entryAt(killedMs, { do: 'kill', target: [name] }),
    entryAt(killedMs, { do: 'restore', target: [name], backup: draft.extra % 2 }),
    entryAt(killedMs + draft.forMs, { do: 'start', target: [name] }),
  ];
}

/**
 * The time for which a failing DNS lookup blocks its caller: 0, 400, 800 or 1,200 ms. The range covers delays
 * that make Sentinels lose elections, and delays that keep them in TILT mode permanently.
 */
function lookupUs(extra: number): number {
  return (extra % 4) * 400 * US_PER_MS;
}

/** The timeline entries of one fault, in time order. */
export function buildFault(
  kind: FaultKind,
  draft: FaultDraft,
  deployment: Deployment,
  aim?: FaultAim,
): TimelineEntry[] {
  const targets = faultTargetsOf(deployment);
  const forUs = draft.forMs * US_PER_MS;
  const node = aim ? [aim.node] : pickNodeOrRole(targets, draft);
  const peers = aim?.peers?.filter((name) => name !== aim.node) ?? [];
  const sides: readonly [Target, Target] = [
    aim ? node : pickWrapping(targets.nodesAndGroups, draft.node),
    peers.length > 0 ? peers : pickWrapping(targets.nodesAndGroups, draft.other),
  ];
  const isReversed = aim !== undefined && kind === 'cut-one-way' && draft.extra % 2 === 1;
  const groups = isReversed ? ([sides[1], sides[0]] as const) : sides;
  const singleEntry = (action: Action) => [entryAt(draft.atMs, action)];
  if (isEndedByStart(kind)) {
    const { affectsMachines, onPods } = actionRowOf(kind);
    return downAndRestart(kind, affectsMachines || onPods === 'host' ? groups[0] : node, draft, targets);
  }
  switch (kind) {
    case 'kill-master':
      return downAndRestart('kill', [firstMaster(deployment)], draft, targets);
    case 'new-address': {
      const target = [pickAimed(targets.nodes, draft.node, aim)];
      return [
        entryAt(draft.atMs, { do: 'kill', target }),
        entryAt(draft.atMs + draft.forMs, { do: 'start', target, others: OTHER_CONTAINERS }),
      ];
    }
    case 'heal':
      return singleEntry({ do: kind, groups: draft.extra % 2 === 0 ? null : groups });
    case 'network':
      return singleEntry({ do: kind, conditions: conditionsOf(draft.extra), between: null, forUs });
    case 'link':
      return singleEntry({ do: 'network', conditions: conditionsOf(draft.extra), between: groups, forUs });
    case 'clock': {
      // Pods share the clock of their Kubernetes node.
      const target = targets.hasPods ? [pickWrapping([...targets.boxes.keys()], draft.node)] : node;
      // Most jumps are close to the trigger of TILT mode, and some are beyond the other timers.
      const stepMs = draft.other % 5 === 4 ? 100 : 10;
      return singleEntry({ do: kind, target, byUs: (draft.extra - 400) * stepMs * US_PER_MS });
    }
    case 'disk':
      return singleEntry({
        do: kind,
        target: [pickAimed(targets.nodes, draft.node, aim)],
        full: true,
        forUs,
      });
    case 'names':
      return singleEntry({
        do: kind,
        target: [pickWrapping(targets.nodes, draft.node)],
        afterUs: lookupUs(draft.extra),
        forUs,
      });
    case 'restore':
      return restoreFromBackup(pickAimed(targets.servers, draft.node, aim), draft);
    default:
      // An action with further parameters needs a case of its own.
      return isActionName(kind)
        ? singleEntry(
            createSimpleAction(kind, { processes: node, machines: groups[0], pairs: groups }, forUs),
          )
        : buildCommandFault(kind, draft, deployment, targets, aim);
  }
}
