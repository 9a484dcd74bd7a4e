/** Selects the finding of `check` that can explain a failed run, so that `run` and `explain` give its place and fix. */

import { restartLossFix } from '../../domain/runResult/outcomeTexts.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { nameOf, serversOf } from '../../input/lint/lintContext.ts';
import {
  breaksLinks,
  defectOf,
  fixOutsideCheck,
  type LintFinding,
  losesData,
} from '../../input/lint/runRules.ts';
import { type RunResult, simulate } from '../../simulation/run/simulate.ts';
import { lineText } from '../../util/parsing/diagnostic.ts';
import { lintDeployment } from '../check/findings.ts';
import { lintContextOf } from '../check/loadLintContext.ts';
import { explainRun } from '../explain/explain.ts';
import type { Explanation, Finding, PermanentProblem } from '../explain/explanation.ts';
import type { PodRestart } from '../pods/podRestarts.ts';
import { symptomsOf } from './testSymptoms.ts';

export interface LikelyCause extends PermanentProblem {
  readonly symptom: string;
  readonly losesData: boolean;
}

const concerns = ({ fault }: LintFinding, server: string): boolean =>
  fault?.group === undefined || serversOf(fault.group).map(nameOf).includes(server);

/** A finding about lost data stands for the servers that its fault restarts, and for all of their group without an AOF. */
function losesDataOf(finding: LintFinding, server: string): boolean {
  const { group, nextMasterCandidates } = finding.fault ?? {};
  if (!losesData(finding) || group === undefined) return false;
  return (
    (nextMasterCandidates ?? [nameOf(group.master)]).includes(server) ||
    serversOf(group).some(({ node }) => node.name === server && !node.config.appendonly)
  );
}

/** Null unless a finding fits the data that a restart has lost, or a symptom of a failed failover test. */
export function likelyCauseOfRun(
  prepared: PreparedRun,
  { document, tests }: RunResult,
  podRestarts: readonly PodRestart[] = [],
): LikelyCause | null {
  // A scenario's own topology has only the settings that its timeline needs.
  if (!prepared.isDeployment && prepared.scenario.deployment.redis.every(({ lines }) => lines === undefined))
    return null;
  const hasLostData = document.clients.some(({ lost }) => lost?.reasons['restarted-with-older-data']);
  const wasMaster = (server: string, atMs: number): boolean => {
    const last = document.failovers.findLast(
      ({ from, to, promotedAt }) => (promotedAt ?? Infinity) < atMs && [from, to].includes(server),
    );
    if (last !== undefined) return last.to === server;
    return prepared.scenario.deployment.redis.some(
      ({ name, config }) => name === server && config.replicaof === null,
    );
  };
  const restarted = [
    ...document.events.flatMap(({ event, node, t }) =>
      hasLostData && event === 'ready' && wasMaster(node, t) ? node : [],
    ),
    ...podRestarts.flatMap(({ master, runs }) => (runs.some((run) => run.hasLostData) ? master : [])),
  ];
  const symptoms = [
    ...restarted.map((server) => ({
      text: `${server} restarts with older data`,
      node: server,
      fits: (finding: LintFinding) => losesDataOf(finding, server),
    })),
    ...tests
      .filter(({ isWatched, steps }) => isWatched && steps.some(({ verdict }) => verdict === false))
      .flatMap((test) =>
        symptomsOf(document, test).map(({ defects, ...symptom }) => ({
          ...symptom,
          fits: (finding: LintFinding) =>
            (finding.severity === 'error' || breaksLinks(finding)) &&
            concerns(finding, test.master) &&
            defects.some((each) => each === finding.cause || each === finding.rule),
        })),
      ),
  ];
  const context = symptoms.length === 0 ? null : lintContextOf(prepared);
  if (context === null) return null;
  const findings = lintDeployment(context).findings.flatMap((first) => [
    first,
    ...first.repeats.map((repeat) => ({ ...first, ...repeat })),
  ]);
  for (const { text, node, fits } of symptoms) {
    const fitting = findings.filter(fits);
    const finding =
      fitting.find(({ message }) => message.split(/[.,]? /).some((word) => word === node)) ?? fitting[0];
    if (finding === undefined) continue;
    return {
      symptom: text,
      why: defectOf(finding),
      at: finding.at,
      fix: fixOutsideCheck(finding),
      losesData: losesData(finding),
    };
  }
  return null;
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
    title: `${cause.symptom}. Likely cause: ${cause.why} (${lineText(cause.at)})`,
    at: 0,
    until: null,
    steps: [],
    ahead: null,
    toChange: [cause.fix.replace(/\.$/, '')],
    unknown: [],
  };
  const generalFix = cause.losesData ? restartLossFix(prepared.scenario.deployment) : null;
  const others = explanation.findings.map((each) => ({
    ...each,
    toChange: each.kind === 'failover' ? [] : each.toChange.filter((fix) => fix !== generalFix),
  }));
  return { ...explanation, findings: [...others, finding] };
}
