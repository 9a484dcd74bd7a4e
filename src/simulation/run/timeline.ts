/** Carries out what a scenario's timeline asks for, and notes what was done. */

import { argumentsOf, type Groups } from '../../domain/document/actions/descriptions.ts';
import type { RunAction } from '../../domain/document/runDocument.ts';
import { type Action, forUsOf, type Target, type TimelineEntry } from '../../domain/scenario/scenario.ts';
import { toMs } from '../../util/time.ts';
import { type ActionResult, affectedNodes, applyAction } from './applyAction.ts';
import { latenessOf } from './lateness.ts';
import { resolveTarget } from './roles.ts';
import type { SimulationContext } from './simulationContext.ts';

interface Done {
  readonly atUs: number;
  readonly verb: Action;
  /** Whom it was done to, by name. */
  readonly groups: readonly (readonly string[])[];
  readonly deed: ActionResult;
}

export class Timeline {
  readonly #stage: SimulationContext;
  #entries: readonly TimelineEntry[];
  /** Goes up with each entry that is added: what waits in the world for an earlier plan is void. */
  #plan = 0;
  readonly #begun = new Map<TimelineEntry, Done>();
  readonly #ended = new Set<TimelineEntry>();
  /** In the order in which it was done. */
  readonly #done: Done[] = [];

  constructor(stage: SimulationContext) {
    this.#stage = stage;
    this.#entries = stage.cluster.scenario.timeline;
    this.#schedule();
  }

  /** In order of time, with what was added. */
  get entries(): readonly TimelineEntry[] {
    return this.#entries;
  }

  /** Puts an entry behind those of its instant; it must not have passed. */
  add(entry: TimelineEntry): void {
    const next = this.#entries.findIndex(({ atUs }) => atUs > entry.atUs);
    this.#entries = this.#entries.toSpliced(next < 0 ? this.#entries.length : next, 0, entry);
    this.#schedule();
  }

  /** What came of an entry; undefined: its time has not come. */
  deedOf(entry: TimelineEntry): ActionResult | undefined {
    return this.#begun.get(entry)?.deed;
  }

  /** Plans what is still to be done: how late a command is may depend on those before it. */
  #schedule(): void {
    this.#plan++;
    const lateness = latenessOf(this.#entries, this.#stage.seed);
    for (const entry of this.#entries) {
      const { atUs, verb } = entry;
      const lateUs = lateness.get(entry)!;
      if (!this.#begun.has(entry)) this.#at(atUs + lateUs, () => this.#begin(entry, lateUs));
      const forUs = forUsOf(verb);
      if (forUs === null || this.#ended.has(entry)) continue;
      this.#at(atUs + Math.max(lateUs, forUs), () => this.#end(entry));
    }
  }

  #at(atUs: number, act: () => void): void {
    const plan = this.#plan;
    const { bus } = this.#stage.cluster.world;
    this.#stage.at(atUs, () => {
      if (plan !== this.#plan) return;
      bus.emit('acting');
      act();
      bus.emit('acted');
    });
  }

  #begin(entry: TimelineEntry, lateUs: number): void {
    const { cluster } = this.#stage;
    const { verb } = entry;
    const groups = resolveGroups(this.#stage, verb);
    const atUs = cluster.world.nowUs - lateUs;
    const done = { atUs, verb, groups, deed: applyAction(cluster, groups, verb) };
    this.#begun.set(entry, done);
    this.#done.push(done);
  }

  #end(entry: TimelineEntry): void {
    const { groups, deed } = this.#begun.get(entry)!;
    this.#ended.add(entry);
    const { as, act } = deed.end!;
    act();
    this.#done.push({ atUs: this.#stage.cluster.world.nowUs, verb: as, groups, deed: {} });
  }

  /** The actions so far, for the run document. */
  actions(): RunAction[] {
    const { zeroUs } = this.#stage;
    return this.#done
      .flatMap(actsOf)
      .sort((one, other) => one.atUs - other.atUs)
      .map(({ atUs, ...act }) => ({ t: toMs(atUs - zeroUs), ...act }));
  }
}

/** What a run document says of something that was done; what a command line has sent stands there as commands. */
function actsOf({ atUs, verb, groups, deed }: Done): (Omit<RunAction, 't'> & { readonly atUs: number })[] {
  if (deed.sent !== undefined) {
    return deed.sent().map(({ node, words, reply, ...sent }) => ({
      atUs: sent.atUs,
      do: 'command',
      args: [node, ...words],
      reply,
    }));
  }
  const { reply } = deed;
  if (reply === undefined) return [{ atUs, do: verb.do, args: argumentsOf(verb, groups) }];
  return groups[0]!.map((name) => ({
    atUs,
    do: verb.do,
    args: argumentsOf(verb, [[name]]),
    reply: reply(name),
  }));
}

/** The nodes that an action affects now, with roles such as `@master` resolved. */
export function resolveGroups(context: SimulationContext, action: Action): Groups {
  const targets = targetsOf(action).map((target) => resolveTarget(context, target));
  return affectedNodes(action, targets, context.cluster.scenario.deployment);
}

function targetsOf(verb: Action): readonly Target[] {
  if ('target' in verb) return [verb.target];
  return ('groups' in verb ? verb.groups : verb.between) ?? [];
}
