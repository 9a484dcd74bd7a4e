/** Names that earlier releases exported from `index.ts`. */

export type {
  /** @deprecated Use `TimingObservation`. */
  TimingObservation as Observed,
} from './definition/property.ts';
export type {
  /** @deprecated Use `EvaluatedRun`. */
  EvaluatedRun as JudgedRun,
  /** @deprecated Use `PropertyResult`. */
  PropertyResult as Judgement,
} from './runner/checkRun.ts';
export {
  /** @deprecated Use `evaluateRun`. */
  evaluateRun as judgeRun,
} from './runner/checkRun.ts';
export {
  /** @deprecated Use `protocolPropertiesOf`. */
  protocolPropertiesOf as lawsOf,
} from './runner/protocolPropertiesOf.ts';
