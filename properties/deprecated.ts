/** Names that earlier releases exported from `index.ts`. */
export type {
  /** @deprecated Use `EvaluatedRun`. */
  EvaluatedRun as JudgedRun,
  /** @deprecated Use `PropertyResult`. */
  PropertyResult as Judgement,
} from './checkRun.ts';
export {
  /** @deprecated Use `evaluateRun`. */
  evaluateRun as judgeRun,
} from './checkRun.ts';
export type {
  /** @deprecated Use `TimingObservation`. */
  TimingObservation as Observed,
} from './property.ts';
export {
  /** @deprecated Use `protocolPropertiesOf`. */
  protocolPropertiesOf as lawsOf,
} from './protocolPropertiesOf.ts';
