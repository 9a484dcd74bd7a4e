/** What the reports of a run need besides its run result. */

import type { RunAdvice } from '../../diagnosis/adviseOnRun.ts';
import type { RunCause } from '../../diagnosis/cause.ts';
import type { OtherEndings } from '../../diagnosis/otherEndings.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { AfterRun } from '../../domain/runResult/followUp.ts';
import type { StaleReads } from '../../experiment/runner/staleReads.ts';
import type { Explanation, NoFailover, Step } from '../../explain/explanation.ts';
import type { MasterVerdict } from '../../simulation/run/failoverTestVerdicts.ts';
import type { Forecasts } from '../../verdict/clients/libraryForecasts.ts';
import type { ExhaustedResource } from '../../verdict/exhaustedResources.ts';
import type { VerdictContext } from '../../verdict/runVerdict.ts';
import type { Footer } from '../footer.ts';
import type { RunNote } from './runNote.ts';

export interface ReportContext extends VerdictContext, AfterRun {
  /** What is wrong even without a fault. Only looked for after a failure. */
  readonly problemWithoutFaults?: string | null;
  readonly deployment?: Deployment;
  /** Result of the built-in failover test for each master. Empty if it did not run. */
  readonly tests: readonly MasterVerdict[];
  /** The number of keys that the master has before the run. */
  readonly datasetKeys?: number;
  /** The command that reproduces the run. */
  readonly replay?: string;
  /** Such as `60 s simulated in 2.1 ms, 28,000 × real time`. Empty to omit it. */
  readonly speed?: string;
  /** Why no replica was promoted, as determined by `explain`. */
  readonly noFailover: readonly NoFailover[];
  /** The findings of `explain`, whose steps the verbose report prints. Simulates the run again. */
  readonly explanation?: () => Explanation;
  /** Takes replays. */
  readonly cause?: () => RunCause;
  /** By client name: what the client was waiting for during each of its outages. */
  readonly waits?: ReadonlyMap<string, readonly string[]>;
  /** Simulates the client libraries. Slow, so the verbose report calls it after it has printed the verdict. */
  readonly applications?: () => Forecasts | null;
  /** Warnings about client libraries and DNS, which take further simulations. Also called lazily. */
  readonly furtherWarnings?: () => readonly string[];
  /** The limits on memory and disk that are reached. */
  readonly exhaustedResources?: readonly ExhaustedResource[];
  /** Why writes were lost, and what else takes a replay to find out. They precede the other warnings. */
  readonly replayNotes?: readonly RunNote[];
  /** Replays the run with each fix that may suit it. Also called lazily. */
  readonly advice?: () => RunAdvice;
  readonly otherEndings?: () => OtherEndings | null;
  /** Set by `explain`, which gives no verdict: the steps of the protocol that it adds. */
  readonly steps?: readonly Step[];
  /** Set if the stated duration ends the run during a write outage that would end later. */
  readonly outlook?: string | null;
  /** The thresholds that were judged in a run with another fault than the reported one. */
  readonly separateThresholds?: readonly string[];
  readonly staleReads?: StaleReads | null;
  readonly footer?: Footer;
}

export interface ReportOptions {
  readonly colour: boolean;
}
