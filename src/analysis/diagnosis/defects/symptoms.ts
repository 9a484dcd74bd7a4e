/** What went wrong in a failed run, and which defects can do that. */

import * as access from '../../../domain/causes/accessCauses.ts';
import {
  minReplicasTooHigh,
  rdbVersion,
  replicaBufferLimit,
  requiredReplicaDown,
} from '../../../domain/causes/replicationCauses.ts';
import {
  masterNamesDiffer,
  wrongAnnouncedAddress,
  wrongMasterAddress,
} from '../../../domain/causes/sentinelCauses.ts';
import { resyncLoopOf } from '../../../domain/metrics/resyncs.ts';
import { promotionsOf } from '../../../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../../domain/metrics/writeOutage.ts';
import { endsProcess } from '../../../domain/runResult/actions/classifyActions.ts';
import type { FinalView, RunDocument } from '../../../domain/runResult/runDocument.ts';
import { failoverTimeout } from '../../../input/lint/rules/failoverTimeout.ts';
import { loadTooHigh } from '../../../input/lint/rules/loadTooHigh.ts';
import { moduleLoadedTwice } from '../../../input/lint/rules/moduleLoadedTwice.ts';
import { networkPolicyBlocks } from '../../../input/lint/rules/networkPolicyBlocks.ts';
import { waitTooHigh } from '../../../input/lint/rules/waitTooHigh.ts';
import { mainGapOf } from '../../../simulation/conditions/breakdown.ts';
import { outageCauseOf } from '../../../simulation/run/builtInChecks.ts';
import { isDownUntilRestart, type MasterVerdict } from '../../../simulation/run/failoverTestVerdicts.ts';
import { masterGroupsOf } from '../../../simulation/run/masterGroups.ts';
import type { RunSymptom } from '../../explain/findingFor.ts';
import type { Replay } from '../replay.ts';

/**
 * What a run shows of one master. `heir` has replaced it; `lastingErrors` are those that its client kept
 * getting.
 */
interface ObservedMaster extends Pick<MasterVerdict, 'name' | 'master' | 'servers' | 'heir'> {
  readonly lastingErrors: readonly string[];
}

const NO_CONNECTION = [
  access.nodeUnreachable,
  access.protectedMode,
  access.tlsMismatch,
  networkPolicyBlocks.id,
  wrongMasterAddress,
];
const REFUSED_COMMAND = [access.renamedCommand, access.sentinelRights];

/** The most specific symptom comes first. */
function symptomsOf(document: RunDocument, test: ObservedMaster): RunSymptom[] {
  const { name, servers, heir, lastingErrors, master: server } = test;
  const views = document.final.filter(({ node }) => servers.includes(node));
  const unlinked = views.filter((view) => 'link' in view && view.link === 'down');
  const rejected = unlinked.find(({ node }) =>
    document.events.some((each) => each.node === node && each.event === 'replica-auth-failed'),
  );
  const left = views.find((view) => heir !== null && 'link' in view && view.master === test.master);
  const stopped = views.find((view) => 'down' in view);
  const masterCount = views.filter((view) => 'role' in view && view.role === 'master').length;
  const maxOffset = Math.max(...views.map((view) => ('offset' in view ? view.offset : 0)));
  const lagging = views.find((view) => 'offset' in view && view.offset < maxOffset);
  const hasEvent = (wanted: string) =>
    document.events.some(({ event, node }) => event === wanted && servers.includes(node));
  const hasTimedOut = document.failovers.some(
    ({ master, outcome }) => master === name && outcome === 'replica-timeout',
  );
  const isPromotedUnderOtherName = promotionsOf(document).some(
    ({ master, to }) => master !== name && servers.includes(to!),
  );
  const outdated = document.final.find(
    (view) => 'name' in view && view.name === name && heir !== null && view.master !== heir,
  );
  const symptoms: [evidence: FinalView | boolean | undefined, defects: NonNullable<RunSymptom['defects']>][] =
    [
      [hasEvent('oom-killed') || lastingErrors.includes('OOM'), ['memory-limit']],
      [hasEvent('disk-error'), ['disk-limit']],
      [resyncLoopOf(document, 0).length > 0, [replicaBufferLimit, loadTooHigh.id]],
      [rejected, [access.replicaPassword]],
      [stopped, [moduleLoadedTwice.id]],
      [hasTimedOut, [...REFUSED_COMMAND, failoverTimeout.id]],
      [isPromotedUnderOtherName, [masterNamesDiffer]],
      [masterCount !== 1, [masterNamesDiffer, ...REFUSED_COMMAND, ...NO_CONNECTION]],
      [unlinked[0], [access.replicaRights, rdbVersion, ...NO_CONNECTION]],
      [left, [access.sentinelPassword, wrongAnnouncedAddress, ...REFUSED_COMMAND, ...NO_CONNECTION]],
      [lastingErrors.includes('NOREPLICAS'), [requiredReplicaDown, minReplicasTooHigh]],
      [lastingErrors.includes('UNCONFIRMED'), [waitTooHigh.id]],
      [outdated, [access.sentinelPassword, wrongAnnouncedAddress, ...NO_CONNECTION]],
      [lagging, [loadTooHigh.id]],
    ];
  return symptoms.flatMap(([evidence, defects]) => {
    if (typeof evidence === 'object') return { node: evidence.node, defects, server };
    return evidence ? { defects, server } : [];
  });
}

function symptomsOfTest(document: RunDocument, test: MasterVerdict): RunSymptom[] {
  const isDown = !test.isWritable || (test.heir !== null && isDownUntilRestart(document, test));
  const { refused = {} } = document.clients.find(({ name }) => name === test.client) ?? {};
  return symptomsOf(document, { ...test, lastingErrors: isDown ? Object.keys(refused) : [] });
}

const OBSTACLES = {
  quorum: 'too-few-votes',
  election: 'too-few-votes',
  promotion: 'nothing-to-promote',
} as const;

/** The nodes that an action had stopped, and none had started again, in the middle of the main outage. */
function stoppedInOutage(document: RunDocument): string[] {
  const outage = mainGapOf(document, null);
  if (outage === null) return [];
  const [fromMs, toMs] = outage.gap;
  const actions = document.actions.filter(
    (each) => each.t <= (fromMs + toMs) / 2 && (endsProcess(each) || each.do === 'start'),
  );
  return document.final.flatMap(({ node }) => {
    const last = actions.findLast(({ args }) => args.includes(node));
    return last && endsProcess(last) ? node : [];
  });
}

/** The symptoms of a run, the most specific first. */
export function symptomsOfRun({ document, prepared: { scenario }, tests }: Replay): RunSymptom[] {
  const failedTests = tests.filter(
    ({ isWatched, steps }) => isWatched && steps.some(({ verdict }) => verdict === false),
  );
  if (tests.length > 0) return failedTests.flatMap((test) => symptomsOfTest(document, test));
  const downtime = writeDowntimeOf(document);
  const step = outageCauseOf(document, scenario);
  const lastingErrors = downtime?.isOpen ? Object.keys(downtime.client.refused) : [];
  const stopped = stoppedInOutage(document);
  return masterGroupsOf(scenario.deployment).flatMap((group): RunSymptom[] => {
    const heir = promotionsOf(document).findLast(({ master }) => master === group.name)?.to ?? null;
    const observed = symptomsOf(document, { ...group, heir, lastingErrors });
    if (step === null || step === 'min-replicas') return observed;
    return [
      { server: group.master, obstacle: OBSTACLES[step], stopped, defects: NO_CONNECTION },
      ...observed,
    ];
  });
}
