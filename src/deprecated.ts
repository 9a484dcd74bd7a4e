/** Names that earlier releases exported from `index.ts`. */
export type {
  /** @deprecated Use `eventsWithStartUp`. */
  eventsWithStartUp as fromTheStart,
} from './domain/runResult/runDocument.ts';
export type {
  /** @deprecated Use `Action`. */
  Action as Verb,
  /** @deprecated Use `actionDurationUs`. */
  actionDurationUs as forUsOf,
  /** @deprecated Use `EventMatcher`. */
  EventMatcher as Moment,
} from './domain/scenario/scenario.ts';
export type {
  /** @deprecated Use `SimulationEvent`. */
  SimulationEvent as Announcement,
} from './engine/world.ts';
export {
  /** @deprecated Use `Simulation`. */
  Simulation as Play,
} from './library/simulation.ts';
