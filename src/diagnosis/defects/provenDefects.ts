/** Finds the defects that the state of a run proves, without further simulations. */

import { DATA_LOSS_RULE } from '../../domain/deployment/allowedRules.ts';
import { placeKeyOf } from '../../domain/deployment/config/nodeSettings.ts';
import { podsOf } from '../../domain/deployment/platforms/pods.ts';
import { missingKeysText } from '../../domain/metrics/lostDataset.ts';
import { resyncLoopOf } from '../../domain/metrics/resyncs.ts';
import { isNeverServed } from '../../domain/metrics/writeOutage.ts';
import { sentinelLoginProblem, serverLoginProblem } from '../../domain/scenario/clientCredentials.ts';
import { keysAtTimeZeroOf } from '../../domain/scenario/runConditions.ts';
import type { PermanentProblem } from '../../explain/explanation.ts';
import { LOSS_FIGURES } from '../../explain/figures.ts';
import { findingFor } from '../../explain/findingFor.ts';
import { outputLimitFix } from '../../explain/outputLimitFix.ts';
import { directivePosition, nameOf, serversOf } from '../../lint/lintContext.ts';
import { loadTooHigh } from '../../lint/rules/loadTooHigh.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { FAILOVER_CONDITIONS } from '../../simulation/conditions/failoverConditions.ts';
import { firstMaster, masterGroupOf } from '../../simulation/run/masterGroups.ts';
import { isSameLine } from '../../util/parsing/diagnostic.ts';
import { withoutFullStop } from '../../util/text/format.ts';
import { isAboutApplication } from '../../verdict/check/reportOrder.ts';
import { interruptedLoadOf } from '../../verdict/pods/interruptedLoad.ts';
import type { Harm } from '../harms.ts';
import { mainConditionOf } from '../harms.ts';
import { blockerOfRun } from '../noFailover.ts';
import type { Revision } from '../remedies/revision.ts';
import type { ReplayedRun } from '../replay.ts';
import type { Defect, FoundDefects } from './defect.ts';
import { defectOfFinding, NO_DEFECTS } from './defect.ts';
import type { FileSuspects } from './fileSuspects.ts';
import { idleSentinelFindingOf } from './missingVotes.ts';

export interface ProvenDefect {
  readonly defect: Defect;
  readonly finding?: LintFinding | undefined;
}

const NO_SENTINEL_RULE = 'no-sentinel';

function defectsOfProblem(
  { why, at, fix, rule }: PermanentProblem,
  { revision }: FileSuspects,
): ProvenDefect[] {
  const findings = rule === undefined ? [] : revision.findings().filter((each) => each.rule.id === rule);
  // `revision` is the user's files with edits in memory. If those have removed the finding, it is no defect.
  if (rule !== undefined && findings.length === 0 && revision.repairs.length > 0) return [];
  const finding = findings.find((each) => isSameLine(each.at, at)) ?? findings[0];
  const advice = finding === undefined ? { fix: withoutFullStop(fix) } : defectOfFinding(finding);
  return [{ defect: { ...advice, cause: why, at, rule }, finding }];
}

/**
 * The defect for a data-loss finding, reworded for the server `name`, which has lost its data in this run.
 */
function defectOfServer(finding: LintFinding, name: string | undefined, isPod: boolean): Defect {
  const defect = defectOfFinding(finding);
  const { group, nextMasterCandidates } = (finding.rule.id === DATA_LOSS_RULE && finding.fault) || {};
  const server = group && serversOf(group).find((each) => nameOf(each) === name);
  const isNamed = group && (nextMasterCandidates ?? [nameOf(group.master)]).includes(name!);
  if (!server || (isNamed && isPod)) return defect;
  const at = isNamed ? finding.at : directivePosition(server, 'save', 'appendonly');
  if (server.node.config.save.length === 0)
    return { ...defect, at, cause: `${name} has neither an AOF nor save points` };
  const cause = `${name} has no AOF, so it restarts without its latest writes`;
  return { ...defect, at, cause, choice: 'appendonly' };
}

/** The masters that have restarted with older data. */
function restartedMastersOf({ prepared: { scenario }, document }: ReplayedRun): string[] {
  const hasLostData =
    missingKeysText(document, keysAtTimeZeroOf(scenario)) !== null ||
    document.clients.some(({ lost }) => lost?.reasons['restarted-with-older-data']);
  if (!hasLostData) return [];
  const wasMaster = (server: string, atMs: number): boolean => {
    const last = document.failovers.findLast(
      ({ from, to, promotedAt }) => (promotedAt ?? Infinity) < atMs && [from, to].includes(server),
    );
    if (last !== undefined) return last.to === server;
    return scenario.deployment.redis.some(({ name, config }) => name === server && config.replicaof === null);
  };
  return document.events.flatMap(({ event, node, t }) =>
    event === 'ready' && wasMaster(node, t) ? node : [],
  );
}

function dataLossDefects(
  run: ReplayedRun,
  suspects: FileSuspects,
  emptiedMasters: readonly string[],
): ProvenDefect[] {
  const symptoms = [...restartedMastersOf(run), ...emptiedMasters].map((node) => ({
    node,
    outcome: 'data-lost' as const,
  }));
  const found = symptoms.length > 0 && findingFor(symptoms, suspects.findings(), suspects.revision.context);
  if (!found) return [];
  const isPod = podsOf(run.prepared.scenario.deployment).size > 0;
  return [{ defect: defectOfServer(found.finding, found.symptom.node, isPod), finding: found.finding }];
}

/** A client's login that the files refuse. After a command or a rollout, the files may no longer tell. */
function clientLoginDefects(run: ReplayedRun): ProvenDefect[] {
  const { clients, deployment, timeline, next } = run.prepared.scenario;
  const condition = mainConditionOf(run);
  const waiting = run.breakdown()?.client;
  const isAsInFiles = next === undefined && timeline.every(({ verb }) => verb.do !== 'command');
  return clients.flatMap((client) => {
    const isUnserved = run.document.clients.some((each) => each.name === client.name && isNeverServed(each));
    const shows = (name: typeof condition) => isUnserved || (client.name === waiting && condition === name);
    const group = masterGroupOf(deployment, client.master);
    const names = group ? [group.master, ...group.servers] : [firstMaster(deployment)];
    const servers = [...new Set(names)].flatMap((name) =>
      deployment.redis.filter((each) => each.name === name),
    );
    const problem =
      (shows('no-sentinel-answer') && sentinelLoginProblem(client, deployment)) ||
      (shows('client-rejected') && (isUnserved || isAsInFiles) && serverLoginProblem(client, servers));
    return problem
      ? { defect: { cause: `the client ${client.name} ${problem.text}`, fix: problem.fix } }
      : [];
  });
}

/** The lack of any Sentinel, if a failover would have ended the outage. */
function noSentinelDefects(run: ReplayedRun, suspects: FileSuspects): ProvenDefect[] {
  if (run.prepared.scenario.deployment.sentinels.length > 0) return [];
  if (!FAILOVER_CONDITIONS.some(({ name }) => name === mainConditionOf(run))) return [];
  const finding = suspects.findings().find(({ rule }) => rule.id === NO_SENTINEL_RULE);
  return finding ? [{ defect: defectOfFinding(finding), finding }] : [];
}

/**
 * Reports a resync loop at the output buffer limit as proven. Otherwise the search for a fix might advise
 * another replica, which only hides the loop.
 */
function resyncLoopDefects({ document, prepared }: ReplayedRun, suspects: FileSuspects): ProvenDefect[] {
  const last = resyncLoopOf(document, document.actions.at(-1)?.t ?? 0).at(-1);
  const fix = last?.cause.endsWith('-limit') ? outputLimitFix(prepared, last.replica) : undefined;
  if (fix === undefined) return [];
  const load = suspects.findings().find(({ rule }) => rule.id === loadTooHigh.id);
  const at = prepared.scenario.deployment.redis
    .map(({ lines }) => lines?.get(placeKeyOf('client-output-buffer-limit')))
    .find(Boolean);
  const own = { cause: `${last!.replica} is in a resync loop`, ...(at && { at }) };
  const defect = load ? defectOfFinding(load) : own;
  return [{ defect: { ...defect, fix, edit: fix } }];
}

/** The first error with which a node does not start, or the lack of any Sentinel. */
export function startDefectOf(revision: Revision): FoundDefects {
  const findings = revision.findings().filter((each) => !isAboutApplication(each, revision.context));
  const symptom = { outcome: 'cannot-start', defects: [NO_SENTINEL_RULE] } as const;
  const found = findingFor([symptom], findings, revision.context);
  return found ? { defects: [defectOfFinding(found.finding)], evidence: 'proven' } : NO_DEFECTS;
}

/**
 * The defects that the run proves, the most certain first. `emptiedMasters` have lost their data in a related
 * run, such as a restart of their pod.
 */
export function* provenDefectsOf(
  run: ReplayedRun,
  harm: Harm | undefined,
  suspects: FileSuspects,
  emptiedMasters: readonly string[],
): Generator<ProvenDefect> {
  const { document, prepared } = run;
  const { revision } = suspects;
  const interrupted = interruptedLoadOf(document.events, prepared.scenario.deployment);
  const problem = revision.read(() => blockerOfRun(run)) ?? interrupted;
  if (problem) yield* defectsOfProblem(problem, suspects);
  // A defect that loses data does not explain an outage.
  if (harm?.figure !== 'downtimeMs' || !harm.needsFix) yield* dataLossDefects(run, suspects, emptiedMasters);
  if (!harm?.needsFix || LOSS_FIGURES.includes(harm.figure)) return;
  if (harm.figure === 'downtimeMs') yield* noSentinelDefects(run, suspects);
  const finding = harm.figure === 'downtimeMs' ? idleSentinelFindingOf(run, suspects) : undefined;
  if (finding !== undefined) yield { defect: defectOfFinding(finding), finding };
  yield* [...clientLoginDefects(run), ...resyncLoopDefects(run, suspects)];
}
