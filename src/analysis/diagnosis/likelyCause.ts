/** Selects the finding of `check` that can explain a failed run, so that `run` and `explain` give its place and fix. */

import { DATA_LOSS_RULE } from '../../domain/deployment/allowedRules.ts';
import { podsOf } from '../../domain/deployment/platforms/pods.ts';
import { missingKeysText } from '../../domain/metrics/lostDataset.ts';
import { keysAtTimeZeroOf } from '../../domain/scenario/runConditions.ts';
import { directivePosition, nameOf, serversOf } from '../../input/lint/lintContext.ts';
import { defectOf, fixOutsideCheck, type LintFinding, losesData } from '../../input/lint/runRules.ts';
import { lintDeployment } from '../check/findings.ts';
import type { PermanentProblem } from '../explain/explanation.ts';
import { findingFor } from '../explain/findingFor.ts';
import { interruptedLoadOf } from '../pods/interruptedLoad.ts';
import type { PodRestart } from '../pods/podRestarts.ts';
import { filesOf } from '../verdict/filesOf.ts';
import type { Replay } from './replay.ts';
import { symptomsOfTest } from './symptoms.ts';

export interface LikelyCause extends PermanentProblem {
  readonly symptom: string;
  readonly losesData: boolean;
  /** Set if it says no more than the value of this setting. */
  readonly setting?: string;
}

/** The finding about a missing AOF says what could happen to one server. The run shows which one it has happened to. */
function defectOfServer(
  finding: LintFinding,
  name: string | undefined,
  isPod: boolean,
): Pick<LikelyCause, 'why' | 'at' | 'setting'> {
  const { group, nextMasterCandidates } = (finding.rule.id === DATA_LOSS_RULE && finding.fault) || {};
  const server = group && serversOf(group).find((each) => nameOf(each) === name);
  const isNamed = group && (nextMasterCandidates ?? [nameOf(group.master)]).includes(name!);
  if (!server || (isNamed && isPod)) return { why: defectOf(finding), at: finding.at };
  const loss =
    server.node.config.save.length === 0
      ? 'has neither an AOF nor save points'
      : 'has no AOF, so it restarts without its latest writes';
  return {
    why: `${name} ${loss}`,
    ...(server.node.config.save.length > 0 && { setting: 'appendonly' }),
    at: isNamed ? finding.at : directivePosition(server, 'save', 'appendonly'),
  };
}

/** Null unless a finding fits the data that a restart has lost, or a symptom of a failed failover test. */
export function likelyCauseOfRun(
  { prepared, document, tests }: Pick<Replay, 'prepared' | 'document' | 'tests'>,
  podRestarts: readonly PodRestart[] = [],
): LikelyCause | null {
  const interrupted = interruptedLoadOf(document.events, prepared.scenario.deployment);
  if (interrupted !== null)
    return { ...interrupted, symptom: 'A server never finishes loading', losesData: false };
  // A scenario's own topology has only the settings that its timeline needs.
  if (!prepared.isDeployment && prepared.scenario.deployment.redis.every(({ lines }) => lines === undefined))
    return null;
  const hasLostData =
    missingKeysText(document, keysAtTimeZeroOf(prepared.scenario)) !== null ||
    document.clients.some(({ lost }) => lost?.reasons['restarted-with-older-data']);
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
      outcome: 'data-lost' as const,
    })),
    ...tests
      .filter(({ isWatched, steps }) => isWatched && steps.some(({ verdict }) => verdict === false))
      .flatMap((test) => symptomsOfTest(document, test)),
  ];
  const context = symptoms.length === 0 ? null : filesOf(prepared);
  if (context === null) return null;
  const found = findingFor(symptoms, lintDeployment(context).findings, context);
  if (found === undefined) return null;
  const { symptom, finding } = found;
  return {
    symptom: symptom.text,
    ...defectOfServer(finding, symptom.node, podsOf(prepared.scenario.deployment).size > 0),
    fix: fixOutsideCheck(finding),
    rule: finding.rule.id,
    losesData: losesData(finding),
  };
}
