/** `defineProperty`, and the adapter from its handlers to the public `Property` and `Checker` interfaces. */

import type { EventName } from '../../models/events.ts';
import type { RunDocument } from '../../src/domain/runResult/runDocument.ts';
import type { SimulationEvent } from '../../src/engine/world.ts';
import { type ClusterEvent, EventReader, readSubscription } from '../../src/simulation/view/clusterEvents.ts';
import { type RunSummary, summaryOf } from '../../src/simulation/view/runSummary.ts';
import { RunView } from '../../src/simulation/view/runView.ts';
import {
  aBoolean,
  aFunction,
  aString,
  checkOptions,
  type Duration,
  durationUs,
  expecting,
  isRecord,
  listOf,
  type OptionChecks,
  oneOf,
} from '../../src/util/parsing/options.ts';
import type { CheckContext, Checker, Property, TimingObservation } from './property.ts';
import { PRECONDITIONS, type RunPrecondition } from './runPreconditions.ts';

/** The message of a failed assertion. A function is called only if the assertion fails. */
export type AssertionMessage = string | (() => string);

/** What `check` receives, once for each run. Times are milliseconds after time zero. */
export interface PropertyScope extends CheckContext {
  /** `raw` is the event as the engine emitted it, with addresses and IDs. */
  on<Name extends EventName>(
    event: Name | readonly Name[],
    handler: (event: ClusterEvent<Name>, raw: SimulationEvent) => void,
  ): void;
  /** Calls the handler at `atMs`, unless the run ends earlier. */
  at(atMs: number, handler: () => void): void;
  everySecond(handler: () => void): void;
  /** After each timeline action, such as the start or the end of a fault. */
  afterAction(handler: () => void): void;
  atEnd(handler: (end: { readonly summary: RunSummary; readonly result: RunDocument }) => void): void;
  nowMs(): number;
  /** Each assertion marks the property as exercised. The first that fails is the violation; none throws. */
  assert(condition: unknown, explanation?: AssertionMessage): void;
  /** Also records how close a duration came to its limit. */
  assertAtMost(durationMs: number, limitMs: number, explanation: AssertionMessage): void;
  assertAtLeast(durationMs: number, limitMs: number, explanation: AssertionMessage): void;
  fail(explanation: AssertionMessage): void;
  markExercised(): void;
  /** The state of the nodes, as a run of `defineCluster` shows it. */
  readonly run: RunView;
  /**
   * Calls the handler at each interval from time zero. If registered later, the first call is one interval
   * later.
   */
  every(interval: Duration, handler: (run: RunView) => void): void;
}

export interface PropertyDefinition
  extends Pick<Property, 'name'>,
    Partial<
      Pick<
        Property,
        | 'statement'
        | 'preconditions'
        | 'assumptions'
        | 'parameters'
        | 'formula'
        | 'rules'
        | 'holds'
        | 'dependsOnSettings'
        | 'counterexample'
      >
    > {
  /** The part of a run in which handlers other than `atEnd` are called. Default: `always`. */
  readonly precondition?: RunPrecondition;
  /** What must happen in a run for it to exercise the property. */
  readonly exercisedWhen?: string;
  /** Registers the handlers. Keep the state of one run in its local variables. */
  check(scope: PropertyScope): void;
}

const OPTIONS: OptionChecks<PropertyDefinition> = {
  name: aString,
  statement: aString,
  preconditions: listOf(
    expecting('a name and a text', (value) => isRecord(value) && 'name' in value && 'text' in value),
  ),
  assumptions: listOf(aString),
  parameters: listOf(aString),
  formula: aString,
  rules: listOf(aString),
  holds: aBoolean,
  dependsOnSettings: aBoolean,
  counterexample: aString,
  precondition: oneOf('precondition', Object.keys(PRECONDITIONS)),
  exercisedWhen: aString,
  check: aFunction,
};

export function defineProperty(definition: PropertyDefinition): Property {
  checkOptions('defineProperty', definition, OPTIONS, ['name', 'check']);
  const { check: _, precondition = 'always', exercisedWhen = 'an assertion ran', ...fields } = definition;
  return {
    statement: definition.name,
    parameters: [],
    rules: [],
    holds: true,
    ...fields,
    assumptions: [...(fields.preconditions ?? []).map(({ text }) => text), ...(fields.assumptions ?? [])],
    arena: precondition,
    witness: exercisedWhen,
    hears: [],
    begin: (context) => createChecker(definition, context),
  };
}

/** Creates a value once for each run, which all its properties share. */
export function oncePerRun<Value>(
  create: (context: CheckContext) => Value,
): (context: CheckContext) => Value {
  return (context) => context.cluster.world.observer(create, context);
}

const readerOf = oncePerRun(({ cluster, zeroUs }) => new EventReader(cluster, zeroUs));

const textOf = (explanation: AssertionMessage): string =>
  String(typeof explanation === 'function' ? explanation() : explanation);

class RunEnd {
  readonly result: RunDocument;

  constructor(result: RunDocument) {
    this.result = result;
  }

  get summary(): RunSummary {
    return summaryOf(this.result);
  }
}

function createChecker(
  { name, statement = name, check }: PropertyDefinition,
  context: CheckContext,
): Checker {
  const { cluster, zeroUs } = context;
  const reader = readerOf(context);
  const eventHandlers = new Map<EventName, ((event: never, raw: SimulationEvent) => void)[]>();
  const probes: (() => void)[] = [];
  const actionHandlers: (() => void)[] = [];
  const endHandlers: Parameters<PropertyScope['atEnd']>[0][] = [];
  let hasStarted = false;
  const seen = cluster.world.rewindable({
    violation: null as string | null,
    violatedAtMs: 0,
    witnessed: false,
    closest: null as { readonly marginUs: number; readonly observed: TimingObservation } | null,
  });

  const notTrue = `not true: ${statement}`;
  const assert = (condition: unknown, explanation: AssertionMessage = notTrue) => {
    if (typeof condition === 'function')
      throw new TypeError(`${name}: assert takes a condition, not a function.`);
    seen.witnessed = true;
    if (condition || seen.violation !== null) return;
    seen.violation = textOf(explanation);
    seen.violatedAtMs = (cluster.world.nowUs - zeroUs) / 1000;
  };
  const assertLimit =
    (sign: 1 | -1) => (durationMs: number, limitMs: number, explanation: AssertionMessage) => {
      const us: number = Math.round(1000 * durationMs);
      const limitUs: number = Math.round(1000 * limitMs);
      const marginUs = sign * (limitUs - us);
      if (seen.closest === null || marginUs < seen.closest.marginUs)
        seen.closest = {
          marginUs,
          observed: { bound: limitUs / 1000, tightest: us / 1000, ...(sign < 0 && { isMinimum: true }) },
        };
      if (marginUs >= 0) seen.witnessed = true;
      else
        assert(
          false,
          () => `${textOf(explanation)}: ${Math.round(durationMs)} ms, limit ${Math.round(limitMs)} ms`,
        );
    };
  // An assertion after an `await` would come after the verdict.
  const rejectPromise = (value: unknown) => {
    if (value instanceof Promise) throw new TypeError(`${name}: check and its handlers must be synchronous.`);
  };
  // Catches a predicate that was meant as an assertion. Not applied to the handlers during the run, which may
  // return a boolean by accident, such as that of `Set.delete`.
  const rejectResult = (value: unknown, what: string) => {
    rejectPromise(value);
    if (typeof value === 'boolean')
      throw new TypeError(`${name}: ${what} must call assert instead of returning a result.`);
  };
  const run = new RunView(cluster, zeroUs);
  const returned: unknown = check({
    run,
    every(interval, handler) {
      const intervalUs = durationUs(interval, `${name}: every`);
      if (intervalUs < 1000) throw new RangeError(`${name}: every needs an interval of at least 1 ms.`);
      aFunction(handler, `${name}: every: the handler`);
      const callAt = (atUs: number): void =>
        context.lookAt(atUs, () => {
          rejectPromise(handler(run));
          callAt(atUs + intervalUs);
        });
      callAt(run.nowMs < 0 ? zeroUs : cluster.world.nowUs + intervalUs);
    },
    on(events, handler) {
      for (const event of readSubscription(events, handler)) {
        eventHandlers.set(event, [...(eventHandlers.get(event) ?? []), handler]);
        context.subscribe?.(event);
      }
    },
    at(atMs, handler) {
      const atUs = zeroUs + Math.round(1000 * atMs);
      if (!(atUs >= cluster.world.nowUs))
        throw new RangeError(`${name}: at needs a future time in milliseconds, not ${atMs}.`);
      context.lookAt(atUs, () => rejectPromise(handler()));
    },
    everySecond(handler) {
      if (hasStarted) throw new Error(`${name}: call everySecond in check itself, not in a handler.`);
      probes.push(handler);
    },
    afterAction: (handler) => void actionHandlers.push(handler),
    atEnd: (handler) => void endHandlers.push(handler),
    nowMs: () => (cluster.world.nowUs - zeroUs) / 1000,
    assert,
    assertAtMost: assertLimit(1),
    assertAtLeast: assertLimit(-1),
    fail: (explanation) => assert(false, explanation),
    markExercised: () => assert(true),
    ...context,
  });
  rejectResult(returned, 'check');
  hasStarted = true;
  const callAll = (handlers: readonly (() => void)[]) => () => {
    for (const handler of handlers) rejectPromise(handler());
  };
  return {
    announced(raw) {
      const handlers = eventHandlers.get(raw.event);
      if (handlers !== undefined)
        for (const handler of handlers) rejectPromise(handler(reader.read(raw) as never, raw));
    },
    ...(probes.length > 0 && { probed: callAll(probes) }),
    acted: callAll(actionHandlers),
    end(result) {
      const end = new RunEnd(result);
      for (const handler of endHandlers) rejectResult(handler(end), 'the handler of atEnd');
      const { violation, violatedAtMs, witnessed, closest } = seen;
      return {
        violation,
        witnessed,
        ...(violation !== null && { violatedAtMs }),
        ...(closest && { observed: closest.observed }),
      };
    },
  };
}
