/** Gives a step its verdict: `wrong` needs a finding that rests only on what was simulated. */
import type { DockerHost } from '../host/dockerHost.ts';
import type { Runbook } from '../parser/runbook.ts';
import type { LineResult, StepRun } from '../stepRun.ts';
import { clusterContextOf, DisruptionTracker } from './clusterContext.ts';
import { describeStep } from './describeStep.ts';
import { findExit, type StepFinding } from './errorFindings.ts';
import { StepEvaluator } from './stepEvaluator.ts';
import { shellProblemIn, Uncertainty } from './uncertainty.ts';

export type RunbookStepVerdict = 'ok' | 'wrong' | 'skip';

export interface Judgement {
  readonly verdict: RunbookStepVerdict;
  /** One sentence on what happened, or on why the step was skipped. */
  readonly what: string;
  /** Differences from what the runbook says, each with its line. */
  readonly findings: readonly StepFinding[];
  /** True if the step is skipped because it holds nothing to follow. */
  readonly isNoCommand?: boolean;
}

export const skipped = (what: string): Judgement => ({ verdict: 'skip', what, findings: [] });

const NO_EFFECT: Judgement = { ...skipped('no command affects Redis'), isNoCommand: true };

const sleeps = ({ source }: LineResult): boolean => /^\s*sleep\s/.test(source);

function fixedAddressesOf({ runtime }: DockerHost): ReadonlySet<string> | null {
  if (runtime.project === null) return null;
  const addresses = runtime.containers.flatMap(({ place }) => [...place.addresses.values()]);
  return new Set(addresses.filter(({ isCertain }) => isCertain).map(({ address }) => address));
}

export class StepJudge {
  readonly uncertainty: Uncertainty;
  readonly #host: DockerHost;
  readonly #kind: Runbook['kind'];
  readonly #evaluator = new StepEvaluator();
  readonly #disruptions: DisruptionTracker;

  /** With `assumesDisruption`, a claim of a failover is checked even if no command has disrupted anything. */
  constructor(runbook: Runbook, host: DockerHost, assumesDisruption = false) {
    this.#host = host;
    this.#kind = runbook.kind;
    this.uncertainty = new Uncertainty(runbook, fixedAddressesOf(host));
    this.#disruptions = new DisruptionTracker(host, assumesDisruption);
  }

  #wasLastCommandFollowed(): boolean {
    const { gaps, records } = this.#host;
    return (gaps.findLast(({ reach }) => reach !== 'detail')?.recordCount ?? 0) < records.length;
  }

  /** Explains why a step without findings is not judged. Undefined if it passes. */
  #judgeSkip({ step, lineResults }: StepRun): Judgement | undefined {
    const gaps = lineResults.flatMap((result) => result.gaps).filter(({ reach }) => reach !== 'detail');
    const essential = gaps.find(({ reach }) => reach !== 'output' && reach !== 'data' && reach !== 'partial');
    if (essential !== undefined) return skipped(essential.reason);
    const known = lineResults.map((result) => ({ result, ...this.uncertainty.mergeFacts(result) }));
    const hasEvidence = known.some(
      ({ result, unknownInput, testsReply }) =>
        result.records.length > 0 || (testsReply && unknownInput === undefined && result.gaps.length === 0),
    );
    const problem =
      gaps[0]?.reason ?? known.map((each) => each.unknownInput ?? each.shellProblem).find(Boolean);
    // A wait is a step only if it waits for something that was simulated.
    const waits = lineResults.some(sleeps) && this.#wasLastCommandFollowed();
    if (!hasEvidence && problem !== undefined) return skipped(problem);
    if (!hasEvidence && !waits) return NO_EFFECT;
    const missingFault = this.uncertainty.missingFaultOf(step, this.#kind === 'script');
    return missingFault === undefined ? undefined : skipped(missingFault);
  }

  /** Judges the steps in the order in which they ran. */
  judge(run: StepRun): Judgement {
    const { uncertainty } = this;
    uncertainty.update(run);
    const context = clusterContextOf(this.#host, this.#disruptions.update(run));
    const shellProblem =
      /syntax error|exceeded|too many|executionLimits/i.test(run.stderr) && run.exitCode !== 0
        ? shellProblemIn(run.stderr)
        : undefined;
    const isRelevant = (result: LineResult) =>
      result.records.length > 0 || uncertainty.mergeFacts(result).testsReply;
    const textOf = (result: LineResult) => uncertainty.mergeFacts(result).text;
    const isChecked = run.lineResults.some((result) => isRelevant(result) || sleeps(result));
    const candidates = isChecked
      ? this.#evaluator.findingsOf(run, context, { kind: this.#kind, isRelevant, textOf })
      : [];
    if (shellProblem === undefined && candidates.length === 0)
      candidates.push(...findExit(run, this.#kind, isRelevant));
    const doubts = candidates.map((finding) => uncertainty.doubtAbout(finding, run));
    // A command's record holds the whole reply, which a report must not carry.
    const findings = candidates
      .filter((_, index) => doubts[index] === undefined)
      .map(({ record, ...finding }) => finding);
    if (findings.length > 0) return { verdict: 'wrong', what: findings[0]!.what, findings };
    if (shellProblem !== undefined) uncertainty.skip(run.step, shellProblem);
    const reason = shellProblem ?? doubts[0];
    const skip = reason === undefined ? this.#judgeSkip(run) : skipped(reason);
    if (skip !== undefined) return skip;
    const gap = run.lineResults.flatMap(({ gaps }) => gaps).find(({ reach }) => reach !== 'detail');
    return {
      verdict: 'ok',
      what: describeStep(run, context) + (gap === undefined ? '' : ` (${gap.reason})`),
      findings: [],
    };
  }
}
