/**
 * Finds the defect that prevents every failover of a master. The run shows which step fails, and the rules of `check`
 * say why, where and what to change.
 */

import { isNumeric } from '../../models/network/address.ts';
import type { MonitoredMaster } from '../../models/sentinel/config.ts';
import {
  helloBlocked,
  maxClients,
  nodeUnreachable,
  protectedMode,
  renamedCommand,
  replicaRights,
  sentinelPassword,
  sentinelRights,
} from '../domain/causes/accessCauses.ts';
import type { Cause } from '../domain/causes/cause.ts';
import { withNames } from '../domain/causes/cause.ts';
import { masterIsReplica } from '../domain/causes/replicationCauses.ts';
import {
  masterNamesDiffer,
  nameNotResolved,
  noReplicaKnown,
  priorityZero,
  tooFewSentinels,
  wrongMasterAddress,
} from '../domain/causes/sentinelCauses.ts';
import { resolveNode } from '../domain/deployment/addressResolution.ts';
import { suggestMonitorLine } from '../domain/deployment/config/monitorLine.ts';
import type { Deployment, RedisNode, SentinelNode } from '../domain/deployment/deployment.ts';
import type { RedisDraft } from '../domain/deployment/deploymentDraft.ts';
import { replicationRootsOf } from '../domain/deployment/replicationRoots.ts';
import { isFault } from '../domain/runResult/actions/classifyActions.ts';
import type { RunFailover } from '../domain/runResult/runDocument.ts';
import { BLOCKER_RULES } from '../lint/failoverBlockers.ts';
import type { LintContext } from '../lint/lintContext.ts';
import { createLintContext, directivePosition, nameOf, serversOf } from '../lint/lintContext.ts';
import { commandRenamed } from '../lint/rules/commandRenamed.ts';
import type { LintFinding } from '../lint/runRules.ts';
import { defectOf, findAll } from '../lint/runRules.ts';
import type { MasterGroup } from '../simulation/run/masterGroups.ts';
import { masterGroupsOf } from '../simulation/run/masterGroups.ts';
import { memoize } from '../util/memoize.ts';
import { findMonitoredMaster } from './eventContext.ts';
import type { RunEvidence } from './evidence.ts';
import { eventsIn, viewAt } from './evidence.ts';
import type { PermanentProblem } from './explanation.ts';
import { findingFor, type RunSymptom } from './findingFor.ts';
import type { Incident } from './incidents.ts';
import type { MasterView } from './masterView.ts';
import { knowsNoPeersOrReplicas } from './masterView.ts';
import { MAX_NORMAL_SILENCE_MS } from './undetectedFault.ts';

export interface PermanentBlocker {
  readonly cause: Cause | undefined;
  readonly problem: PermanentProblem;
}

interface BlockerSymptom extends Required<Pick<RunSymptom, 'obstacle' | 'defects'>> {
  /** What the run itself proves, for a defect that no rule finds. */
  readonly observed?: { readonly cause: Cause; readonly why?: string; readonly fix?: string };
}

interface BlockedGroup {
  readonly evidence: RunEvidence;
  readonly deployment: Deployment;
  readonly group: MasterGroup;
  readonly sentinels: readonly SentinelNode[];
  readonly record: MonitoredMaster;
}

/** After one of these commands, the files no longer describe the cluster. */
const RECONFIGURES =
  /^(?:sentinel (?:reset|monitor|config|set .+ (?:quorum|auth|rename))|config set \S*(?:pass|auth|user|priority|announce|bind|protected)|acl (?:set|del)user)/i;

function subjectOf(evidence: RunEvidence, master: string): BlockedGroup | null {
  const { deployment } = evidence.context;
  const group = deployment && masterGroupsOf(deployment).find(({ name }) => name === master);
  const isReconfigured = evidence.document.actions.some(({ args }) =>
    RECONFIGURES.test(args.slice(1).join(' ')),
  );
  if (deployment === undefined || group === undefined || isReconfigured) return null;
  const sentinels = deployment.sentinels.filter(({ name }) => group.sentinels.includes(name));
  return { evidence, deployment, group, sentinels, record: findMonitoredMaster(evidence.context, master)! };
}

/** For a run without files. The nodes keep the positions of their lines, but not the words. */
function contextInMemory(deployment: Deployment): LintContext {
  const toDraft = <Node extends RedisNode | SentinelNode>(node: Node) => ({
    node,
    places: new Map([...(node.lines ?? [])].map(([key, at]) => [key, { at, text: '', words: [] }])),
  });
  const { aliases, addresses, wiring, boxes, notes } = deployment;
  const nodes = { redis: deployment.redis.map(toDraft), sentinels: deployment.sentinels.map(toDraft) };
  const problems = notes.filter(({ code }) => code !== 'lint-finding');
  return createLintContext({ file: '', problems, aliases, addresses, wiring, ...nodes }, boxes, null);
}

const lintOf = memoize(({ loadFiles, context: { deployment } }: RunEvidence) => {
  const context = loadFiles?.() ?? contextInMemory(deployment!);
  return { context, findings: findAll(context, BLOCKER_RULES) };
});

/** A Sentinel that starts without state while the master is down shows the symptoms of these causes too. */
const DISCOVERY_CAUSES = [helloBlocked, noReplicaKnown, nodeUnreachable, sentinelPassword];

/** One period of INFO, and one of the hello messages. */
const DISCOVERY_MS = 12_000;

function mayHaveStartedInFault(evidence: RunEvidence, { sentinels }: MasterGroup): boolean {
  const { actions, startUp } = evidence.run?.document ?? evidence.document;
  const startedAt = startUp.find(({ event }) => event === '+monitor')?.t ?? 0;
  const discoveredAt = Math.min(0, startedAt + DISCOVERY_MS);
  if (actions.some((action) => action.t < discoveredAt && isFault(action))) return true;
  const starts = eventsIn(evidence, new Set(['+monitor']), 0, evidence.document.durationMs);
  return starts.some(({ node }) => sentinels.includes(node));
}

const blockerFrom = (finding: LintFinding): PermanentBlocker => ({
  cause: finding.cause,
  problem: { why: defectOf(finding), at: finding.at, fix: finding.fix, rule: finding.rule.id },
});

function blockerOf(
  { evidence, group, sentinels }: BlockedGroup,
  { observed, ...symptom }: BlockerSymptom,
): PermanentBlocker | null {
  const { context, findings } = lintOf(evidence);
  const own = context.groups.find((each) => serversOf(each).map(nameOf).includes(group.master));
  const isOwn = ({ fault }: LintFinding) => own === undefined || (fault?.group ?? own) === own;

  const candidates = findings.filter(isOwn);
  const finding = findingFor([{ ...symptom, server: group.master }], findings, context)?.finding;
  if (finding !== undefined) return blockerFrom(finding);
  if (observed === undefined) return null;
  if (DISCOVERY_CAUSES.includes(observed.cause) && mayHaveStartedInFault(evidence, group)) return null;
  // Each Sentinel has two connections to a server.
  const needed = 2 * sentinels.length + group.servers.length - 1;
  if (
    own !== undefined &&
    DISCOVERY_CAUSES.includes(observed.cause) &&
    own.master.node.config.maxclients < needed
  ) {
    const why = `maxclients of ${group.master} is below the ${needed} connections of its Sentinels and replicas`;
    return {
      cause: maxClients,
      problem: { why, at: directivePosition(own.master, 'maxclients'), fix: maxClients.prevention! },
    };
  }
  const ofSameCause = candidates.find(({ cause }) => cause === observed.cause);
  if (ofSameCause !== undefined) return blockerFrom(ofSameCause);
  const { cause, why = cause.title, fix = withNames(cause.fix, group) } = observed;
  return { cause, problem: { why, fix, at: sentinels[0]!.lines?.get(group.name) ?? sentinels[0]!.at } };
}

/** If the monitored node is a replica, the line names that replica's master. */
function monitorLineFix({ deployment, group, sentinels, record }: BlockedGroup): string {
  const root = replicationRootsOf(deployment).get(group.master);
  const master = deployment.redis.find(({ name }) => name === root)!;
  return `Use ${suggestMonitorLine(sentinels[0]!, record, master, [...deployment.redis, ...sentinels], deployment).advice}.`;
}

/** Null unless all Sentinels monitor an address without a server. `host` is the master in the run's events. */
function addressSymptom(subject: BlockedGroup, host: string): BlockerSymptom | null {
  const { deployment, sentinels, group } = subject;
  const findsServer = ({ name, config }: SentinelNode) =>
    config.masters.some(
      (each) => each.name === group.name && resolveNode(each, name, deployment.redis, deployment) !== null,
    );
  if (deployment.redis.some(({ name }) => name === host) || sentinels.some(findsServer)) return null;
  return {
    obstacle: 'too-few-votes',
    defects: [wrongMasterAddress],
    observed: { cause: wrongMasterAddress, fix: monitorLineFix(subject) },
  };
}

const TOO_FEW_VOTES: BlockerSymptom = {
  obstacle: 'too-few-votes',
  defects: [tooFewSentinels, masterNamesDiffer, nodeUnreachable, protectedMode],
};

function quorumSymptom(subject: BlockedGroup, view: MasterView, { actions, from }: Incident): BlockerSymptom {
  const { group, record } = subject;
  if (group.servers.length === 1) return replicaSymptom(subject, view);
  const wasNeverUp = (view.silentSince ?? Infinity) < (actions[0]?.t ?? from) - MAX_NORMAL_SILENCE_MS;
  if (knowsNoPeersOrReplicas(view) && wasNeverUp) {
    const observed = {
      cause: view.answersWithErrors ? sentinelPassword : nodeUnreachable,
      why: `the Sentinels get no valid reply from the master at ${record.host}:${record.port}`,
    };
    return { ...TOO_FEW_VOTES, defects: [sentinelRights, renamedCommand, wrongMasterAddress], observed };
  }
  if (view.peers.length + 1 >= view.quorum) return TOO_FEW_VOTES;
  return {
    ...TOO_FEW_VOTES,
    defects: [...TOO_FEW_VOTES.defects, helloBlocked],
    observed: { cause: helloBlocked },
  };
}

function whyNoReplicaIsKnown(subject: BlockedGroup): NonNullable<BlockerSymptom['observed']> {
  const { deployment, group, sentinels } = subject;
  const servers = deployment.redis.filter(({ name }) => group.servers.includes(name));
  if (servers.some(({ name, config }) => name === group.master && config.replicaof !== null))
    return { cause: masterIsReplica, fix: monitorLineFix(subject) };
  const hosts = servers.flatMap(({ name, config }) =>
    name === group.master ? [] : config.replicaAnnounceIp,
  );
  // S-HOST-1.
  const areRejected = hosts.length > 0 && hosts.every((host) => host !== '' && !isNumeric(host));
  return areRejected && sentinels.every(({ config }) => !config.resolveHostnames)
    ? {
        cause: nameNotResolved,
        why: 'the replicas announce hostnames, but the Sentinels accept only IP addresses',
      }
    : { cause: noReplicaKnown };
}

function replicaSymptom(subject: BlockedGroup, { replicas }: MasterView): BlockerSymptom {
  const obstacle = 'nothing-to-promote';
  if (replicas.length > 0 && subject.group.servers.length > 1)
    return {
      obstacle,
      defects: replicas.every(({ slavePriority }) => slavePriority === 0) ? [priorityZero] : [],
    };
  return {
    obstacle,
    defects: [noReplicaKnown, replicaRights, sentinelRights, renamedCommand],
    observed: whyNoReplicaIsKnown(subject),
  };
}

/** If only some replicas refuse the commands of a promotion, another run may select one of the others. */
function refusesEveryPromotion({ evidence, group }: BlockedGroup): boolean {
  const { context } = lintOf(evidence);
  const own = context.groups.find(({ master }) => nameOf(master) === group.master);
  const refuses = (master: RedisDraft) =>
    commandRenamed
      .find({ ...context, groups: [{ ...own!, master, replicas: [] }] })
      .some(({ fault }) => fault !== null);
  return own?.replicas.every(refuses) ?? false;
}

function attemptSymptom(
  subject: BlockedGroup,
  { master, outcome, leader, abortedAt }: RunFailover,
): BlockerSymptom | null {
  if (outcome === 'not-elected') return TOO_FEW_VOTES;
  if (outcome === 'replica-timeout' && refusesEveryPromotion(subject))
    return { obstacle: 'nothing-to-promote', defects: [renamedCommand, sentinelRights] };
  const view = viewAt(subject.evidence, leader, master, '-failover-abort-no-good-slave', abortedAt!);
  return view === undefined ? null : replicaSymptom(subject, view);
}

/** Why no attempt starts. `view` is that of the Sentinel with the most agreeing peers, if they miss the quorum. */
export function findQuorumBlocker(
  evidence: RunEvidence,
  incident: Incident,
  view?: MasterView,
): PermanentBlocker | null {
  const subject = subjectOf(evidence, incident.master);
  if (subject === null) return null;
  const symptom = addressSymptom(subject, incident.host) ?? (view && quorumSymptom(subject, view, incident));
  return symptom === undefined ? null : blockerOf(subject, symptom);
}

/** Why this attempt failed, if further attempts will fail in the same way. */
export function findAttemptBlocker(evidence: RunEvidence, attempt: RunFailover): PermanentBlocker | null {
  const subject = subjectOf(evidence, attempt.master);
  if (subject === null || attempt.abortedAt === null) return null;
  const symptom = addressSymptom(subject, attempt.from) ?? attemptSymptom(subject, attempt);
  return symptom && blockerOf(subject, symptom);
}
