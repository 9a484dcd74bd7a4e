/** Types for protocol properties and for the checkers that evaluate them on one run. */
import type { EventName } from '../../models/events.ts';
import type { RunDocument } from '../../src/domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../src/domain/scenario/preparedRun.ts';
import type { SimulationEvent } from '../../src/engine/world.ts';
import type { Cluster } from '../../src/simulation/run/cluster.ts';
import type { InterferenceTracker } from './interferenceTracker.ts';
import type { PreconditionText } from './precondition.ts';
import type { RunPrecondition } from './runPreconditions.ts';

/** A time limit that a run was checked against, and the run's worst observation. Both in milliseconds. */
export interface TimingObservation {
  readonly bound: number;
  /** The observation that came closest to the limit, or exceeded it the most. */
  readonly tightest: number;
  /** Set if the limit is a lower bound. */
  readonly isMinimum?: true;
}

export interface CheckerVerdict {
  /** Description of the violation. Null if the property holds. */
  readonly violation: string | null;
  /** When a protocol property was violated, in ms after time zero. */
  readonly violatedAtMs?: number;
  /** True if the run exercised the property, so that a pass is not vacuous. */
  readonly witnessed: boolean;
  readonly observed?: TimingObservation;
}

/** The run that a checker observes. A checker may read everything but must change nothing. */
export interface CheckContext {
  readonly prepared: PreparedRun;
  readonly seed: number;
  readonly cluster: Cluster;
  /** Time zero of the scenario, in microseconds of simulation time. */
  readonly zeroUs: number;
  readonly interference: InterferenceTracker;
  /** False once the precondition has stopped holding. Left out if there is none. */
  readonly isActive?: () => boolean;
  /** Schedules a callback at simulation time `atUs`, before any other event at that time. */
  lookAt(atUs: number, callback: () => void): void;
  /** Has the checker receive this event from now on, besides those of `Property.hears`. */
  readonly subscribe?: (event: EventName) => void;
}

export interface Checker {
  /** Called for each event that it subscribes to, before the event has any further effect. */
  announced(simEvent: SimulationEvent): void;
  /** The probe: called once per simulated second from time zero, to check state that no event reports. */
  probed?(nowUs: number): void;
  /** Called right after each timeline action. */
  acted?(nowUs: number): void;
  /** Called after the last event. The parts of `run` are computed lazily, on access. */
  end(run: RunDocument): CheckerVerdict;
}

export interface Property {
  /** Identifier in kebab-case. */
  readonly name: string;
  readonly statement: string;
  /** The part of a run in which the property is checked. */
  readonly arena: RunPrecondition;
  /** What else must be true for it to be checked. */
  readonly preconditions?: readonly PreconditionText[];
  /** The texts of `preconditions`, and any further assumptions. */
  readonly assumptions: readonly string[];
  /** The sentinel.conf and redis.conf directives that the property's limits depend on. */
  readonly parameters: readonly string[];
  /** The limit as a formula over the configuration, if there is one. */
  readonly formula?: string;
  /** Describes what must happen in a run for it to exercise the property. */
  readonly witness: string;
  /** Ids of the protocol rules that the property follows from (docs/reference/protocol-rules.md). */
  readonly rules: readonly string[];
  /** False for a property that users commonly expect but that real Sentinel violates. */
  readonly holds: boolean;
  /** True if real servers satisfy it only with a sound configuration. */
  readonly dependsOnSettings?: boolean;
  /** Scenario name of the smallest known counterexample. Set only if `holds` is false. */
  readonly counterexample?: string;
  /** Events that the property's checker receives without a call of `subscribe`. */
  readonly hears: readonly EventName[];
  begin(context: CheckContext): Checker;
}

/** Checker for runs to which a property does not apply. Reports neither a violation nor a witness. */
export const NOOP_CHECKER: Checker = { announced() {}, end: () => ({ violation: null, witnessed: false }) };
