/**
 * Random faults can exceed what the layout tolerates, or end in the middle of a recovery. So an outage that lasts until
 * a repair fails a run only if the layout should tolerate the faults, and writes would not have resumed without the repair.
 */

import { pathOf } from '../../../models/network/conditions.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { certainSitesOf, placementOf } from '../../domain/deployment/placement.ts';
import type { Action, Scenario } from '../../domain/scenario/scenario.ts';
import { entryEndUs, recoveryMs, runLengthOf } from '../../domain/scenario/timeSpans.ts';
import { REPAIR_KINDS } from '../../experiment/arbitraries/faultTimelines.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { monitorsOf } from '../../simulation/faults/elections.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import {
  type ClientOutage,
  OUTAGE_CHECKS,
  outagesUntilRepairOf,
} from '../../simulation/run/builtInChecks.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { type MasterGroup, masterGroupsOf, replicationRootOf } from '../../simulation/run/masterGroups.ts';
import { processOf } from '../../simulation/run/nodeRoles.ts';
import type { JudgedRun, RunChecks } from './judgeRun.ts';

/** True if the other nodes can elect a leader, and give it a master with the replicas that writes need. */
function hasEnoughLeft(
  group: MasterGroup,
  failed: readonly string[],
  deployment: Deployment,
  waitReplicas: number,
): boolean {
  const servers = deployment.redis.filter(
    ({ name }) => group.servers.includes(name) && !failed.includes(name),
  );
  const votes = Math.max(
    (group.sentinels.length >> 1) + 1,
    ...monitorsOf(deployment, group).map(({ quorum }) => quorum),
  );
  return (
    group.sentinels.filter((name) => !failed.includes(name)).length >= votes &&
    servers.some(
      ({ config }) =>
        config.replicaPriority > 0 && servers.length > Math.max(config.minReplicasToWrite, waitReplicas),
    )
  );
}

/**
 * Every layout must tolerate the failure of one host, one site, or one link between hosts. Only the nodes of the
 * client's own master count.
 */
function shouldTolerate(cluster: Cluster, client: string): boolean {
  const { scenario } = cluster;
  const { deployment, workload, clients } = scenario;
  const { network, machines } = cluster.world.state;
  const root = replicationRootOf(scenario, clients.find(({ name }) => name === client)!);
  const group = masterGroupsOf(deployment).find(({ servers }) => servers.some((name) => name === root));
  if (group === undefined) return true;
  const nodes = [...group.servers, ...group.sentinels].map((name) => processOf(cluster, name));
  const down = nodes.filter(
    ({ status, machine }) =>
      status !== 'running' || network.isolation[machine] !== 0 || !machines[machine]!.diskWritable,
  );
  const cut = nodes.flatMap((from) =>
    nodes.flatMap((to) => (pathOf(network, from.machine, to.machine).cuts > 0 ? [from, to] : [])),
  );
  const failed = [...down, ...cut].map(({ name }) => name);
  const isOneDomain = [...placementOf(deployment).hosts, ...certainSitesOf(deployment)].some((domain) =>
    failed.every((name) => domain.nodes.includes(name)),
  );
  const isOneLink = down.length === 0 && new Set(cut.map(({ machine }) => machine)).size === 2;
  return (
    new Set(failed).size <= 1 ||
    isOneDomain ||
    isOneLink ||
    hasEnoughLeft(group, failed, deployment, workload?.waitReplicas ?? 0)
  );
}

/** The faults that are in force just before `untilUs` stay, and nothing else happens. */
function withoutActionsFrom(untilUs: number, scenario: Scenario): Scenario {
  const timeline = scenario.timeline
    .filter(({ atUs }) => atUs < untilUs)
    .map((entry) =>
      'forUs' in entry.verb && entryEndUs(entry) >= untilUs
        ? { ...entry, verb: { ...entry.verb, forUs: null } as Action }
        : entry,
    );
  return {
    ...scenario,
    timeline,
    ...runLengthOf(scenario, (each) => untilUs + 1000 * recoveryMs(each, 'thirdAttempt')),
  };
}

function needsRepairAt(
  atUs: number,
  outages: readonly ClientOutage[],
  { prepared, seed }: ArbitraryRun,
): boolean {
  const waiting = outages.flatMap(({ client, from, to }) =>
    atUs > 1000 * from && atUs <= 1000 * to ? client.name : [],
  );
  if (waiting.length === 0) return false;
  const experiment = new Experiment(
    { ...prepared, scenario: withoutActionsFrom(atUs, prepared.scenario) },
    seed,
  );
  const { said, cluster } = experiment.run();
  return said.clients.some(
    ({ name, hasOpenOutage, gaps }) =>
      waiting.includes(name) &&
      hasOpenOutage &&
      1000 * gaps.at(-1)![0] < atUs &&
      shouldTolerate(cluster, name),
  );
}

/** Clears the violations of outages if that of every client is expected. */
export function withExpectedOutages(judged: JudgedRun, { questions }: RunChecks): JudgedRun {
  const { run, document, verdicts } = judged;
  const isOfOutage = (index: number) => OUTAGE_CHECKS.includes(questions[index]!);
  if (!verdicts.some(({ violation }, index) => violation !== null && isOfOutage(index))) return judged;
  const { scenario } = run.prepared;
  const outages = outagesUntilRepairOf(document, scenario);
  if (outages.length === 0) return judged;
  const repairsUs = scenario.timeline
    .flatMap((entry) =>
      entryEndUs(entry) > entry.atUs || REPAIR_KINDS.some((kind) => kind === entry.verb.do)
        ? entryEndUs(entry)
        : [],
    )
    .concat(1000 * document.durationMs);
  if ([...new Set(repairsUs)].some((us) => needsRepairAt(us, outages, run))) return judged;
  return {
    ...judged,
    verdicts: verdicts.map((verdict, index) =>
      isOfOutage(index) ? { ...verdict, violation: null } : verdict,
    ),
    hasExpectedOutage: true,
  };
}
