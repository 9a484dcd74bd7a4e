/** Applies the actions of a scenario's timeline to the cluster and records them. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { placementOf } from '../../domain/deployment/placement.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { recordedArgsOf, type TargetGroups } from '../../domain/runResult/actions/actionDescriptions.ts';
import { isRepair, toRecordedAction } from '../../domain/runResult/actions/classifyActions.ts';
import type { IneffectiveAction, RunAction } from '../../domain/runResult/runDocument.ts';
import { actionRowOf } from '../../domain/scenario/actionTable.ts';
import { ALL_NODES, isOperation } from '../../domain/scenario/operations.ts';
import {
  type Action,
  actionDurationUs,
  type Target,
  type TimelineEntry,
} from '../../domain/scenario/scenario.ts';
import { OTHER_NODES } from '../../domain/scenario/targets.ts';
import { shownCommand } from '../../domain/shown/shownCommand.ts';
import { rememberState } from '../../engine/rememberState.ts';
import { toMs } from '../../util/time.ts';
import { actionDelaysOf } from './actionDelays.ts';
import { commandNamesOf } from './actionEffects.ts';
import { type ActionResult, affectedNodes, applyAction } from './applyAction.ts';
import { beginOperation } from './beginOperation.ts';
import type { Cluster } from './cluster.ts';
import { EffectChecks } from './effectChecks.ts';
import { followMasters } from './followMaster.ts';
import { resolveTarget } from './nodeRoles.ts';
import { supervisorOf } from './platform.ts';
import type { SimulationContext } from './simulationContext.ts';

export interface AppliedAction {
  readonly atUs: number;
  readonly verb: Action;
  /** The names of the affected nodes. */
  readonly groups: readonly (readonly string[])[];
  readonly result: ActionResult;
}

export class Timeline {
  readonly #context: SimulationContext;
  #entries: readonly TimelineEntry[];
  /** Incremented on each reschedule, which invalidates the callbacks that were scheduled before. */
  #generation = 0;
  readonly #started = new Map<TimelineEntry, AppliedAction>();
  readonly #ended = new Set<TimelineEntry>();
  /** The applied actions, in order. */
  readonly #applied: AppliedAction[] = [];
  readonly #effects: EffectChecks;

  constructor(context: SimulationContext) {
    this.#context = context;
    this.#effects = new EffectChecks(context);
    this.#entries = context.cluster.scenario.timeline;
    this.#schedule();
  }

  /** All entries in order of time, including added ones. */
  get entries(): readonly TimelineEntry[] {
    return this.#entries;
  }

  /** Inserts an entry after those with the same time. Its time must not have passed. */
  add(entry: TimelineEntry): void {
    const next = this.#entries.findIndex(({ atUs }) => atUs > entry.atUs);
    this.#entries = this.#entries.toSpliced(next < 0 ? this.#entries.length : next, 0, entry);
    this.#schedule();
  }

  /** Returns a function that forgets the entries that are added or applied from now on. */
  checkpoint(): () => void {
    const [entries, generation] = [this.#entries, this.#generation];
    const restoreProgress = rememberState([this.#started, this.#ended, this.#applied]);
    const restoreEffects = this.#effects.checkpoint();
    return () => {
      this.#entries = entries;
      this.#generation = generation;
      restoreProgress();
      restoreEffects();
    };
  }

  /** Returns the result of an entry's action. Undefined if the action has not been applied yet. */
  deedOf(entry: TimelineEntry): ActionResult | undefined {
    return this.#started.get(entry)?.result;
  }

  /**
   * Schedules all pending entries again. A command takes effect after a random delay, and later entries must
   * not overtake it, so a new entry can move the others.
   */
  #schedule(): void {
    this.#generation++;
    const delays = actionDelaysOf(this.#entries, this.#context.seed);
    for (const entry of this.#entries) {
      const { atUs, verb, after } = entry;
      // `withEventTimes` has found that its event never comes.
      if (after !== undefined) continue;
      const delayUs = delays.get(entry)!;
      if (!this.#started.has(entry)) this.#at(atUs + delayUs, () => this.#begin(entry, delayUs));
      const forUs = actionDurationUs(verb);
      if (forUs === null || this.#ended.has(entry)) continue;
      this.#at(atUs + Math.max(delayUs, forUs), () => this.#end(entry));
    }
  }

  #at(atUs: number, act: () => void): void {
    const generation = this.#generation;
    this.#context.at(atUs, () => {
      if (generation === this.#generation) this.#act(act);
    });
  }

  #act(act: () => void): void {
    const { bus } = this.#context.cluster.world;
    bus.emit('acting');
    act();
    bus.emit('acted');
  }

  #apply(verb: Action, delayUs = 0): AppliedAction {
    const { cluster } = this.#context;
    this.#effects.beforeAction(verb);
    const groups = resolveGroups(this.#context, verb);
    const atUs = cluster.world.nowUs - delayUs;
    const applied = { atUs, verb, groups, result: applyAction(cluster, groups, verb) };
    this.#applied.push(applied);
    return applied;
  }

  #begin(entry: TimelineEntry, delayUs: number): void {
    const { verb } = entry;
    const context = this.#context;
    const { cluster, zeroUs } = context;
    if (!isRepair(toRecordedAction(verb))) followMasters(cluster, this.#applied);
    if (!isOperation(verb.do)) {
      const eventCount = context.recorder.announcements.length;
      const applied = this.#apply(verb, delayUs);
      this.#started.set(entry, applied);
      this.#effects.begin({ entry, nodes: applied.groups.flat(), result: applied.result, eventCount });
      return;
    }
    const groups = resolveGroups(context, verb);
    this.#started.set(entry, { atUs: cluster.world.nowUs, verb, groups, result: {} });
    beginOperation(verb.do, groups[0]!, {
      cluster,
      hasOrder: !targetsOf(verb).flat().includes(ALL_NODES),
      apply: (step) => this.#act(() => this.#apply(step)),
      after: (us, act) => context.at(cluster.world.nowUs - zeroUs + us, act),
      finish: () => this.#ended.add(entry),
    });
  }

  /** True while an operation has steps left. */
  get isOperating(): boolean {
    return [...this.#started.keys()].some((entry) => isOperation(entry.verb.do) && !this.#ended.has(entry));
  }

  #end(entry: TimelineEntry): void {
    const { groups, result } = this.#started.get(entry)!;
    this.#ended.add(entry);
    this.#effects.beforeEndOf(entry);
    const { as, act } = result.end!;
    act();
    this.#applied.push({ atUs: this.#context.cluster.world.nowUs, verb: as, groups, result: {} });
  }

  ineffectiveActions(): IneffectiveAction[] {
    return this.#effects.ineffectiveActions();
  }

  get appliedCount(): number {
    return this.#applied.length;
  }

  appliedAfter(count: number): readonly AppliedAction[] {
    return this.#applied.slice(count);
  }

  /** Returns the actions applied so far, for the run result, except the first `skipped`. */
  actions(skipped = 0): RunAction[] {
    return this.#recordsOf(this.#applied.slice(skipped));
  }

  /** Like `actions`, for the chosen ones. */
  actionsOf(isChosen: (verb: Action) => boolean): RunAction[] {
    return this.#recordsOf(this.#applied.filter(({ verb }) => isChosen(verb)));
  }

  #recordsOf(actions: readonly AppliedAction[]): RunAction[] {
    const { zeroUs, cluster } = this.#context;
    return actions
      .flatMap((applied) => toRunActions(applied, cluster))
      .sort((one, other) => one.atUs - other.atUs)
      .map(({ atUs, ...act }) => ({ t: toMs(atUs - zeroUs), ...act }));
  }
}

/**
 * Converts an applied action to entries of the run result. A redis-cli call is recorded as the commands that
 * it sent.
 */
function toRunActions(
  { atUs, verb, groups, result }: AppliedAction,
  cluster: Cluster,
): (Omit<RunAction, 't'> & { readonly atUs: number })[] {
  if (result.sent !== undefined) {
    return result.sent().map(({ node, words, reply, ...sent }) => ({
      atUs: sent.atUs,
      do: 'command',
      args: [node, ...words],
      reply,
    }));
  }
  if (verb.do === 'network' && verb.forUs !== null)
    return [{ atUs, do: verb.do, args: [], remainingMs: result.end ? toMs(verb.forUs) : 0 }];
  if (verb.do !== 'command') {
    const pods = affectedPods(cluster.scenario.deployment, verb, groups);
    return [
      { atUs, do: verb.do, args: recordedArgsOf(verb, groups), ...(pods.length === 0 ? {} : { pods }) },
    ];
  }
  return groups[0]!.map((name) => ({
    atUs,
    do: verb.do,
    args: [name, ...shownCommand(verb.words, commandNamesOf(cluster, name))],
    reply: result.reply!(name),
  }));
}

/** Returns the nodes that an action affects now, with roles such as `@master` resolved. */
export function resolveGroups(context: SimulationContext, action: Action): TargetGroups {
  const inPods = supervisorOf(context.cluster.world)?.affectedNodes(action, (target) =>
    resolveTarget(context, target),
  );
  if (inPods != null) return [inPods];
  const { deployment } = context.cluster.scenario;
  const named = targetsOf(action).map((target) =>
    resolveTarget(
      context,
      target.filter((word) => word !== OTHER_NODES),
    ),
  );
  const targets = 'wholeHost' in action ? [nodesOnHostsOf(named[0]!, deployment)] : named;
  const groups = affectedNodes(action, targets, deployment);
  return groups.map((names, side) => {
    if (!targetsOf(action)[side]!.includes(OTHER_NODES)) return names;
    const all = [...deployment.redis, ...deployment.sentinels].map(({ name }) => name);
    return [...names, ...all.filter((node) => !groups.flat().includes(node))];
  });
}

function nodesOnHostsOf(names: readonly string[], deployment: Deployment): string[] {
  const { hosts } = placementOf(deployment);
  return [
    ...new Set(names.flatMap((name) => hosts.find(({ nodes }) => nodes.includes(name))?.nodes ?? name)),
  ];
}

export function targetsOf(action: Action): readonly Target[] {
  if ('target' in action) return [action.target];
  return ('groups' in action ? action.groups : action.between) ?? [];
}

/** When the last action of the timeline ends, in µs after time zero. */
export function timelineEndUs({ timeline }: { readonly timeline: Timeline }): number {
  return Math.max(0, ...timeline.entries.map(({ atUs, verb }) => atUs + (actionDurationUs(verb) ?? 0)));
}

/** Returns the pods that an action on these nodes affects as a whole. */
function affectedPods(deployment: Deployment, action: Action, [nodes = []]: TargetGroups): string[] {
  const { onPods } = actionRowOf(action.do);
  if (onPods === null || onPods === 'container') return [];
  return [...new Set(nodes.flatMap((node) => podOfNode(deployment, node)?.pod.name ?? []))];
}
