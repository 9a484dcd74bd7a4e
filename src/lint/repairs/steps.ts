/** What to do on a running cluster, so that edited files cost no data. */

import {
  commandsText,
  ENABLE_AOF,
  FORCE_FAILOVER,
  SET_ON_SENTINELS,
  SET_ON_SERVERS,
  stepsText,
} from '../../domain/causes/manualRepairs.ts';
import { SUBSTITUTE_FILE_RULE } from '../../util/parsing/problems.ts';
import { formatList } from '../../util/text/format.ts';
import { serverDataFolder, serversSharingData } from '../dataFolders.ts';
import { type LintContext, nameOf } from '../lintContext.ts';
import {
  prepareProject,
  type RepairInstruction,
  recreateProject,
  updateServices,
  when,
} from './composeSteps.ts';

export type RepairStep =
  | 'review-durability'
  | 'review-access'
  | 'enable-aof'
  | 'recreate'
  | 'new-addresses'
  | 'new-nodes';

/** Servers that get a folder of their own still share the old one, where they would overwrite each other's AOF. */
function enableAof(before: LintContext, after: LintContext): RepairInstruction {
  const moved = serversSharingData(before).flatMap(({ server }) =>
    serverDataFolder(before, server).store === serverDataFolder(after, server).store ? [] : nameOf(server),
  );
  const except = moved.length === 0 ? '' : ` except ${formatList(moved)} (still in a shared folder)`;
  return {
    text: `Before any restart, run ${stepsText(ENABLE_AOF)}${except}, or it starts empty. Wait until INFO persistence shows aof_rewrite_in_progress:0, aof_rewrite_scheduled:0 and aof_last_bgrewrite_status:ok.`,
  };
}

/** Takes the deployment before and after the repairs. */
export function instructionsFor(
  before: LintContext,
  after: LintContext,
  steps: readonly RepairStep[],
): RepairInstruction[] {
  const { compose } = after;
  const has = (step: RepairStep) => steps.includes(step);
  const apply =
    has('recreate') && compose !== null
      ? recreateProject(before, compose, has('new-addresses'))
      : [
          ...when(
            has('recreate'),
            'The volume claims of a StatefulSet cannot change. Remove it with kubectl delete statefulset NAME -n NAMESPACE --cascade=orphan, which keeps the pods, and apply the new one.',
          ),
          // A higher quorum or min-replicas-to-write cannot be met without them.
          ...when(has('new-nodes'), 'Start the new nodes first, and wait until the Sentinels list them.'),
          {
            text: `Restart one node at a time, and wait until it is in sync. Run ${commandsText(FORCE_FAILOVER)} before you restart the master. That can rewrite its config file, so check the edits there first.`,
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
    ...(has('enable-aof') ? [enableAof(before, after)] : []),
    ...when(
      before.problems.some(({ rule }) => rule === SUBSTITUTE_FILE_RULE),
      'Run the commands below where the real .env of the cluster is. Here it is missing, and its template has other values.',
    ),
    ...(compose === null ? [] : prepareProject(compose)),
    ...apply,
    ...when(
      has('new-nodes'),
      'Run each new node on another host than the others of its kind, and add new Sentinels to the clients.',
    ),
  ];
}

/** Applies to all the instructions. */
export const OWN_CONFIG_CAVEAT = `A node that keeps its own copy of its config does not read the edits. Give it the new values with ${commandsText(SET_ON_SENTINELS)}, or with ${commandsText(SET_ON_SERVERS)}.`;
