/** Evaluates a property on a finished run result, which has the events and the clients but not the state of the nodes. */

import { EVENTS, type EventName } from '../../models/events.ts';
import { defineProperty } from '../../properties/definition/defineProperty.ts';
import type { CheckContext, CheckerVerdict, Property } from '../../properties/definition/property.ts';
import type { RunDocument } from '../../src/domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../src/domain/scenario/preparedRun.ts';
import type { SimulationEvent } from '../../src/engine/world.ts';
import { orViolation, withNamedErrors } from '../../src/library/properties/checkErrors.ts';
import { createCluster } from '../../src/simulation/run/cluster.ts';
import { masterGroupsOf } from '../../src/simulation/run/masterGroups.ts';

/** Real servers do not log these. */
const UNLOGGED_EVENTS: readonly string[] = ['writes-refused', 'writes-accepted', 'loading', 'loaded'];

class StateAccessError extends Error {}

/** The properties of a run share the parsed form of an event, and parsing needs the cluster. So this one goes first. */
const eventParser = defineProperty({
  name: 'event-parser',
  check: ({ on }) => on(Object.keys(EVENTS) as EventName[], () => {}),
});

/** A context in which only the scenario, the time and the events can be read while `isRestricted` is set. */
function replayContextOf(prepared: PreparedRun, seed: number, lookAt: CheckContext['lookAt']) {
  const replay = { nowUs: -Infinity, isRestricted: false };
  const restricted = <Target extends object>(
    target: Target,
    allowed: Record<string, () => unknown>,
  ): Target =>
    new Proxy(target, {
      get(_, key: string) {
        if (Object.hasOwn(allowed, key)) return allowed[key]!();
        if (replay.isRestricted) throw new StateAccessError();
        const value: unknown = Reflect.get(target, key);
        return typeof value === 'function' ? value.bind(target) : value;
      },
    });
  const idle = createCluster(prepared.scenario, seed, { literalTicks: false });
  const world = restricted(idle.world, {
    nowUs: () => replay.nowUs,
    rewindable: () => (state: unknown) => state,
    observer: () => idle.world.observer.bind(idle.world),
  });
  const cluster = restricted(idle, { scenario: () => idle.scenario, world: () => world });
  const interference = restricted({} as CheckContext['interference'], {});
  return {
    replay,
    bus: idle.world.bus,
    context: { prepared, seed, cluster, zeroUs: 0, interference, lookAt },
  };
}

function replayed(property: Property, prepared: PreparedRun, run: RunDocument): CheckerVerdict {
  const steps: { readonly atUs: number; act(): void }[] = [];
  const schedule = (atUs: number, act: () => void) => {
    if (atUs <= 1000 * run.durationMs)
      steps.splice(steps.findLastIndex((each) => each.atUs <= atUs) + 1, 0, { atUs, act });
  };
  const { replay, bus, context } = replayContextOf(prepared, run.seed, schedule);
  const parser = eventParser.begin(context);
  replay.isRestricted = true;
  const heard = new Set<EventName>(property.hears);
  const checker = property.begin({ subscribe: (event) => heard.add(event), ...context });
  const master = masterGroupsOf(prepared.scenario.deployment)[0]?.name;
  const announce = (raw: SimulationEvent) => {
    replay.isRestricted = false;
    bus.emit('announce', raw);
    parser.announced(raw);
    replay.isRestricted = true;
    if (heard.has(raw.event)) checker.announced(raw);
  };
  for (let us = 0; checker.probed && us <= 1000 * run.durationMs; us += 1_000_000)
    schedule(us, () => checker.probed!(us));
  for (const { t } of run.actions) schedule(Math.round(1000 * t), () => checker.acted?.(replay.nowUs));
  for (const { t, node, event, message } of [...run.startUp, ...run.events]) {
    const raw = { atUs: Math.round(1000 * t), process: 0, node, event, message, master } as SimulationEvent;
    if (!UNLOGGED_EVENTS.includes(event)) schedule(raw.atUs, () => announce(raw));
  }
  for (let step = steps.shift(); step !== undefined; step = steps.shift()) {
    replay.nowUs = step.atUs;
    step.act();
  }
  replay.nowUs = 1000 * run.durationMs;
  return checker.end(run);
}

/** Null if the property reads the state of the nodes, or has a precondition. */
export function replayCheck(
  property: Property,
  prepared: PreparedRun,
  run: RunDocument,
): CheckerVerdict | null {
  if (property.arena !== 'always') return null;
  try {
    const verdict = orViolation(() => replayed(withNamedErrors(property), prepared, run));
    return { witnessed: true, ...verdict } as CheckerVerdict;
  } catch (error) {
    if ((error as Error).cause instanceof StateAccessError) return null;
    throw error;
  }
}
