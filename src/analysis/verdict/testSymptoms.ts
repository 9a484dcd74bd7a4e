/** What went wrong in a failover test, and which defects can do that. */

import * as access from '../../domain/causes/accessCauses.ts';
import type { Cause } from '../../domain/causes/cause.ts';
import {
  minReplicasTooHigh,
  rdbVersion,
  requiredReplicaDown,
} from '../../domain/causes/replicationCauses.ts';
import {
  masterNamesDiffer,
  wrongAnnouncedAddress,
  wrongMasterAddress,
} from '../../domain/causes/sentinelCauses.ts';
import type { FinalView, RunDocument } from '../../domain/runResult/runDocument.ts';
import type { LintRule } from '../../input/lint/rule.ts';
import { failoverTimeout } from '../../input/lint/rules/failoverTimeout.ts';
import { loadTooHigh } from '../../input/lint/rules/loadTooHigh.ts';
import { moduleLoadedTwice } from '../../input/lint/rules/moduleLoadedTwice.ts';
import { networkPolicyBlocks } from '../../input/lint/rules/networkPolicyBlocks.ts';
import { waitTooHigh } from '../../input/lint/rules/waitTooHigh.ts';
import { isDownUntilRestart, type MasterVerdict } from '../../simulation/run/failoverTestVerdicts.ts';

export interface TestSymptom {
  readonly text: string;
  readonly node?: string;
  readonly defects: readonly (Cause | LintRule)[];
}

const NO_CONNECTION = [
  access.nodeUnreachable,
  access.protectedMode,
  access.tlsMismatch,
  networkPolicyBlocks,
  wrongMasterAddress,
];
const REFUSED_COMMAND = [access.renamedCommand, access.sentinelRights];

/** The most specific symptom comes first. */
export function symptomsOf(document: RunDocument, test: MasterVerdict): TestSymptom[] {
  const { name, servers, heir, isWritable } = test;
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
  const keepsFailingWith = (error: string): boolean =>
    document.clients.some((each) => each.name === test.client && error in each.refused) &&
    (!isWritable || (heir !== null && isDownUntilRestart(document, test)));
  const hasTimedOut = document.failovers.some(
    ({ master, outcome }) => master === name && outcome === 'replica-timeout',
  );
  const outdated = document.final.find(
    (view) => 'name' in view && view.name === name && heir !== null && view.master !== heir,
  );
  const symptom = (
    evidence: FinalView | boolean | undefined,
    text: string,
    defects: TestSymptom['defects'],
  ): TestSymptom[] => {
    if (typeof evidence === 'object')
      return [{ node: evidence.node, text: `${evidence.node} ${text}`, defects }];
    return evidence ? [{ text, defects }] : [];
  };
  return [
    ...symptom(rejected, 'cannot log in to its master', [access.replicaPassword]),
    ...symptom(stopped, 'is down at the end', [moduleLoadedTwice]),
    ...symptom(hasTimedOut, 'A promotion is not confirmed in time', [...REFUSED_COMMAND, failoverTimeout]),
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
    ...symptom(keepsFailingWith('NOREPLICAS'), 'The master refuses writes for lack of replicas', [
      requiredReplicaDown,
      minReplicasTooHigh,
    ]),
    ...symptom(keepsFailingWith('UNCONFIRMED'), 'Too few replicas confirm the writes', [waitTooHigh]),
    ...symptom(outdated, 'does not report the new master', [
      access.sentinelPassword,
      wrongAnnouncedAddress,
      ...NO_CONNECTION,
    ]),
    ...symptom(lagging, 'is behind its master at the end', [loadTooHigh]),
  ];
}
