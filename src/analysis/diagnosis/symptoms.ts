/** What went wrong in a failed run, and which defects can do that. */

import * as access from '../../domain/causes/accessCauses.ts';
import {
  minReplicasTooHigh,
  rdbVersion,
  replicaBufferLimit,
  requiredReplicaDown,
} from '../../domain/causes/replicationCauses.ts';
import {
  masterNamesDiffer,
  wrongAnnouncedAddress,
  wrongMasterAddress,
} from '../../domain/causes/sentinelCauses.ts';
import { resyncLoopOf } from '../../domain/metrics/resyncs.ts';
import { promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { FinalView, RunDocument } from '../../domain/runResult/runDocument.ts';
import { failoverTimeout } from '../../input/lint/rules/failoverTimeout.ts';
import { loadTooHigh } from '../../input/lint/rules/loadTooHigh.ts';
import { moduleLoadedTwice } from '../../input/lint/rules/moduleLoadedTwice.ts';
import { networkPolicyBlocks } from '../../input/lint/rules/networkPolicyBlocks.ts';
import { waitTooHigh } from '../../input/lint/rules/waitTooHigh.ts';
import { outageCauseOf } from '../../simulation/run/builtInChecks.ts';
import { isDownUntilRestart, type MasterVerdict } from '../../simulation/run/failoverTestVerdicts.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import type { RunSymptom } from '../explain/findingFor.ts';
import { outcomeOfCheck } from '../search/checkAdvice.ts';
import type { Check } from '../search/searchPlan.ts';
import type { Counterexample } from '../search/searchTasks.ts';

export interface TestSymptom extends RunSymptom {
  readonly text: string;
}

/** One master in a run. `heir` has replaced it, and `lastingErrors` are those that its client kept getting. */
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
function symptomsOf(document: RunDocument, test: ObservedMaster): TestSymptom[] {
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
  const outdated = document.final.find(
    (view) => 'name' in view && view.name === name && heir !== null && view.master !== heir,
  );
  const symptom = (
    evidence: FinalView | boolean | undefined,
    text: string,
    defects: NonNullable<RunSymptom['defects']>,
  ): TestSymptom[] => {
    if (typeof evidence === 'object')
      return [{ node: evidence.node, text: `${evidence.node} ${text}`, defects, server }];
    return evidence ? [{ text, defects, server }] : [];
  };
  return [
    ...symptom(hasEvent('oom-killed') || lastingErrors.includes('OOM'), 'A server runs out of memory', [
      'memory-limit',
    ]),
    ...symptom(hasEvent('disk-error'), 'A server cannot write to its disk', ['disk-limit']),
    ...symptom(resyncLoopOf(document, 0).length > 0, 'A full resync starts over', [
      replicaBufferLimit,
      loadTooHigh.id,
    ]),
    ...symptom(rejected, 'cannot log in to its master', [access.replicaPassword]),
    ...symptom(stopped, 'is down at the end', [moduleLoadedTwice.id]),
    ...symptom(hasTimedOut, 'A promotion is not confirmed in time', [...REFUSED_COMMAND, failoverTimeout.id]),
    ...symptom(masterCount !== 1, `The run ends with ${masterCount} masters`, [
      masterNamesDiffer,
      ...REFUSED_COMMAND,
      ...NO_CONNECTION,
    ]),
    ...symptom(unlinked[0], 'has no link to its master at the end', [
      access.replicaRights,
      rdbVersion,
      ...NO_CONNECTION,
    ]),
    ...symptom(left, 'still replicates from the old master', [
      access.sentinelPassword,
      wrongAnnouncedAddress,
      ...REFUSED_COMMAND,
      ...NO_CONNECTION,
    ]),
    ...symptom(lastingErrors.includes('NOREPLICAS'), 'The master refuses writes for lack of replicas', [
      requiredReplicaDown,
      minReplicasTooHigh,
    ]),
    ...symptom(lastingErrors.includes('UNCONFIRMED'), 'Too few replicas confirm the writes', [
      waitTooHigh.id,
    ]),
    ...symptom(outdated, 'does not report the new master', [
      access.sentinelPassword,
      wrongAnnouncedAddress,
      ...NO_CONNECTION,
    ]),
    ...symptom(lagging, 'is behind its master at the end', [loadTooHigh.id]),
  ];
}

export function symptomsOfTest(document: RunDocument, test: MasterVerdict): TestSymptom[] {
  const isDown = !test.isWritable || (test.heir !== null && isDownUntilRestart(document, test));
  const { refused = {} } = document.clients.find(({ name }) => name === test.client) ?? {};
  return symptomsOf(document, { ...test, lastingErrors: isDown ? Object.keys(refused) : [] });
}

const OBSTACLES = {
  quorum: 'too-few-votes',
  election: 'too-few-votes',
  promotion: 'nothing-to-promote',
} as const;

/** Replays the run that has failed a check of `test`. The outcome alone is the weakest evidence, so it comes last. */
export function symptomsOfCounterexample(check: Check, { prepared, seed }: Counterexample): RunSymptom[] {
  const outcome = outcomeOfCheck(check);
  if (outcome === 'data-lost') return [{ outcome }];
  const { document } = simulate(prepared, seed);
  const step = outageCauseOf(document, prepared.scenario);
  const lastingErrors =
    outcome === 'writes-stop' ? Object.keys(writeDowntimeOf(document)?.client.refused ?? {}) : [];
  const observed = masterGroupsOf(prepared.scenario.deployment).flatMap((group): RunSymptom[] => {
    const heir = promotionsOf(document).findLast(({ master }) => master === group.name)?.to ?? null;
    return [
      ...(step === null || step === 'min-replicas'
        ? []
        : [{ server: group.master, obstacle: OBSTACLES[step], defects: NO_CONNECTION }]),
      ...symptomsOf(document, { ...group, heir, lastingErrors }),
    ];
  });
  return outcome === undefined
    ? observed
    : [...observed, { outcome: 'writes-stop' }, { outcome: 'never-in-sync' }];
}
