/** What to do on a running cluster, so that edited files cost no data. */

import type { LintContext } from '../lintContext.ts';
import { type Instruction, prepareProject, recreateProject, updateServices, when } from './composeSteps.ts';

export type RepairStep =
  | 'review-durability'
  | 'review-access'
  | 'enable-aof'
  | 'recreate'
  | 'new-addresses'
  | 'new-nodes';

/** Takes the deployment before and after the repairs. */
export function instructionsFor(
  before: LintContext,
  { compose }: LintContext,
  steps: readonly RepairStep[],
): Instruction[] {
  const has = (step: RepairStep) => steps.includes(step);
  const apply =
    has('recreate') && compose !== null
      ? recreateProject(before, compose, has('new-addresses'))
      : [
          ...when(
            has('recreate'),
            'The volume claims of a StatefulSet cannot change. Remove it with kubectl delete statefulset NAME -n NAMESPACE --cascade=orphan, which keeps the pods, and apply the new one.',
          ),
          {
            text: 'Restart one node at a time, and wait until it is in sync. Run SENTINEL FAILOVER before you restart the master.',
          },
          ...(compose === null ? [] : [updateServices(compose)]),
        ];
  return [
    ...when(
      has('review-durability'),
      'Back up the data, and read the diff: it changes how data is stored or protected.',
    ),
    ...when(
      has('review-access'),
      'Read the diff: it changes who can reach the nodes, or what they may do there.',
    ),
    ...when(has('new-addresses'), 'Check that no other network of the host uses the new addresses.'),
    ...when(
      has('enable-aof'),
      'Before any restart, run CONFIG SET appendonly yes on each server, or it starts empty. Wait until INFO persistence shows aof_rewrite_in_progress:0, aof_rewrite_scheduled:0 and aof_last_bgrewrite_status:ok.',
    ),
    ...(compose === null ? [] : prepareProject(compose)),
    ...apply,
    ...when(
      has('new-nodes'),
      'Run each new node on another host than the others of its kind, and add new Sentinels to the clients.',
    ),
    {
      text: 'A node that keeps its own copy of its config does not read the edits. Give it the new values with SENTINEL SET, or with CONFIG SET and CONFIG REWRITE.',
    },
  ];
}
