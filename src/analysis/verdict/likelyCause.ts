/** Selects the finding of `check` that can explain a failure, so that `test`, `run` and `explain` give its place and fix. */

import { clientFixedAddress } from '../../domain/causes/clientCauses.ts';
import { DATA_LOSS_RULE } from '../../domain/deployment/allowedRules.ts';
import { restartLossFix } from '../../domain/runResult/outcomeTexts.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { nameOf, serversOf } from '../../input/lint/lintContext.ts';
import { defectOf, fixWithoutRemark, type LintFinding } from '../../input/lint/runRules.ts';
import { FAILOVER_TIME_STEP, type MasterVerdict } from '../../simulation/run/failoverTestVerdicts.ts';
import { type RunResult, simulate } from '../../simulation/run/simulate.ts';
import { lintDeployment } from '../check/findings.ts';
import { lintContextOf } from '../check/loadLintContext.ts';
import { explainRun } from '../explain/explain.ts';
import type { Explanation, Finding, PermanentProblem } from '../explain/explanation.ts';
import type { PodRestart } from '../pods/podRestarts.ts';
import { ROOT_CAUSE_RULES } from './knownFailures.ts';

const losesData = ({ rule, consequence }: LintFinding): boolean =>
  rule.id === DATA_LOSS_RULE || consequence === 'loses-data';

/** The reports of runs say by themselves how to allow a loss of data. */
export const fixOutsideCheck = (finding: LintFinding): string =>
  losesData(finding) ? fixWithoutRemark(finding) : finding.fix;

const breaksLinks = ({ consequence }: LintFinding): boolean =>
  typeof consequence === 'object' && 'breaks' in consequence;

/** A broken link is only a warning while writes go on, but it keeps a node from rejoining. */
const LINK_CHECKS: readonly (string | undefined)[] = ['takes-over', 'writes-go-on', 'comes-back'];

/** `check` is the name of the check of `test` that has failed. */
export function findingBehindCheck(
  check: string | undefined,
  findings: readonly LintFinding[],
): LintFinding | undefined {
  const errors = findings.filter(({ severity }) => severity === 'error');
  const fitting = errors.filter(
    // The clients of a test always ask the Sentinels or the proxy.
    (each) => each.rule.cause !== clientFixedAddress && losesData(each) === (check === 'keeps-data'),
  );
  return (
    errors.find(({ rule }) => ROOT_CAUSE_RULES.includes(rule.id)) ??
    fitting.find(({ cause }) => check === 'takes-over' && cause !== undefined) ??
    fitting[0] ??
    (LINK_CHECKS.includes(check) ? findings.find(breaksLinks) : undefined)
  );
}

/** The failover test crashes only the master, once. These defects need a lost host or Sentinel, or a second failover. */
const NEED_OTHER_FAULTS: readonly string[] = [
  'majority-on-one-machine',
  'replicas-on-one-machine',
  'one-machine',
  'no-anti-affinity',
  'single-sentinel',
  'quorum-needs-all',
  'priority-zero',
  'names-and-addresses-mixed',
  'proxy-stops-writes',
];

function findingBehindTest(
  { master, heir }: MasterVerdict,
  findings: readonly LintFinding[],
): LintFinding | undefined {
  const own = findings.filter(
    (each) =>
      (each.consequence !== undefined || each.fault !== null) &&
      !NEED_OTHER_FAULTS.includes(each.rule.id) &&
      (each.fault?.group === undefined || serversOf(each.fault.group).map(nameOf).includes(master)),
  );
  return heir === null
    ? findingBehindCheck(
        'takes-over',
        own.filter(({ rule }) => rule.id !== 'min-replicas-too-high'),
      )
    : findingBehindCheck('comes-back', own);
}

/** Null unless a finding fits a failed failover test, or the data that a restart has lost. */
export function likelyCauseOfRun(
  prepared: PreparedRun,
  { document, tests }: RunResult,
  podRestarts: readonly PodRestart[] = [],
): PermanentProblem | null {
  // A failover that was only slow says nothing about a broken link.
  const failed = tests.find(
    ({ isWatched, steps }) =>
      isWatched &&
      steps.some(({ verdict, text }) => verdict === false && !text.startsWith(FAILOVER_TIME_STEP)),
  );
  const hasLostData =
    document.clients.some(({ lost }) => lost?.reasons['restarted-with-older-data']) ||
    podRestarts.some(({ runs }) => runs.some((run) => run.hasLostData));
  // A scenario's own topology has only the settings that its timeline needs.
  const hasFiles =
    prepared.isDeployment || prepared.scenario.deployment.redis.some(({ lines }) => lines !== undefined);
  const context = hasFiles && (failed !== undefined || hasLostData) ? lintContextOf(prepared) : null;
  if (context === null) return null;
  const { findings } = lintDeployment(context);
  const finding =
    (hasLostData ? findings.find(losesData) : undefined) ?? (failed && findingBehindTest(failed, findings));
  if (finding === undefined) return null;
  return { why: defectOf(finding), at: finding.at, fix: fixOutsideCheck(finding) };
}

/** Explains a run with its files at hand. A likely cause replaces the advice on speed and persistence, which knows only the events. */
export function explainRunOfFiles(prepared: PreparedRun, seed: number): Explanation {
  const explanation = explainRun(prepared, seed, lintContextOf);
  const hasBlocker = explanation.findings.some(({ lasting }) => lasting !== undefined);
  const mayHaveFailed =
    prepared.isDeployment || explanation.findings.some(({ kind }) => kind === 'lost-writes');
  const cause = hasBlocker || !mayHaveFailed ? null : likelyCauseOfRun(prepared, simulate(prepared, seed));
  if (cause === null) return explanation;
  const finding: Finding = {
    kind: 'cause',
    subject: cause.at.file,
    title: `Likely cause of the failure: ${cause.why} (${cause.at.file}:${cause.at.line})`,
    at: 0,
    until: null,
    steps: [],
    ahead: null,
    toChange: [cause.fix.replace(/\.$/, '')],
    unknown: [],
  };
  const generalFix = restartLossFix(prepared.scenario.deployment);
  const others = explanation.findings.map((each) => ({
    ...each,
    toChange: each.kind === 'failover' ? [] : each.toChange.filter((fix) => fix !== generalFix),
  }));
  return { ...explanation, findings: [...others, finding] };
}
