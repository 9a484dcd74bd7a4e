/** What to do on a running cluster, so that edited files cost no data. */

import { mountOf } from '../../../containers/containerFiles.ts';
import { formatList } from '../../../util/text/format.ts';
import { shellQuote } from '../../../util/text/shellCommand.ts';
import { configPathOf } from '../configPersistence.ts';
import { containerDataPath, lacksDataVolume } from '../dataFolders.ts';
import { type LintContext, nameOf } from '../lintContext.ts';

export type RepairStep =
  | 'review-durability'
  | 'review-access'
  | 'enable-aof'
  | 'recreate'
  | 'new-addresses'
  | 'new-nodes';

export interface Instruction {
  readonly text: string;
  readonly commands?: readonly string[];
}

const when = (condition: boolean, text: string, commands: readonly string[] = []): Instruction[] =>
  condition ? [{ text, commands }] : [];

/** `docker compose down` leaves behind what is in no named volume, so that data is copied out and back. */
function recreateProject(context: LintContext, hasNewAddresses: boolean): Instruction[] {
  const { draft, groups } = context;
  const { origins } = context.compose!;
  // A replica gets its data from the master.
  const unsaved = groups.flatMap(({ master }) => {
    const origin = origins.get(nameOf(master));
    if (origin === undefined || !lacksDataVolume(context, master)) return [];
    return { service: origin.instance.service.name, path: containerDataPath(origin, master) };
  });
  const copy = ({ service, path }: (typeof unsaved)[number], isBack: boolean) => {
    const archive = shellQuote(`${service}.tar`);
    return isBack
      ? `docker compose cp -a - ${shellQuote(`${service}:${path}`)} < ${archive}`
      : `docker compose cp ${shellQuote(`${service}:${path}/.`)} - > ${archive}`;
  };
  const stale = [...draft.redis, ...draft.sentinels].flatMap(({ node }) => {
    const origin = origins.get(node.name);
    const path = origin?.keepsFile === true ? configPathOf(origin) : null;
    return path !== null &&
      mountOf(origin!.server.files, path)?.readOnly === false &&
      node.configFile === 'writable'
      ? `${path} of ${node.name}`
      : [];
  });
  const masters = formatList(groups.map(({ master }) => nameOf(master)));
  return [
    {
      text: `Stop the applications. If ${masters} is not the master now, use SENTINEL FAILOVER until it is. Run SAVE there.`,
    },
    {
      text: `Remove the containers, but not their volumes.${unsaved.length > 0 ? ' Go on only if the copy has worked.' : ''}`,
      commands: ['docker compose stop', ...unsaved.map((each) => copy(each, false)), 'docker compose down'],
    },
    ...when(
      hasNewAddresses && stale.length > 0,
      `Replace the old addresses that the nodes have saved, and delete their known-replica and known-sentinel lines: ${formatList(stale)}.`,
    ),
    {
      text: 'Start them again, and compare DBSIZE before you start the applications.',
      commands: [
        ...(unsaved.length > 0 ? ['docker compose create'] : []),
        ...unsaved.map((each) => copy(each, true)),
        'docker compose up -d',
      ],
    },
  ];
}

/** `context` is the deployment before the repairs. */
export function instructionsFor(context: LintContext, steps: readonly RepairStep[]): Instruction[] {
  const has = (step: RepairStep) => steps.includes(step);
  const apply =
    has('recreate') && context.compose !== null
      ? recreateProject(context, has('new-addresses'))
      : [
          ...when(
            has('recreate'),
            'The volume claims of a StatefulSet cannot change. Remove it with kubectl delete statefulset NAME --cascade=orphan, which keeps the pods, and apply the new one.',
          ),
          {
            text: `Restart one node at a time, and wait until it is in sync. Run SENTINEL FAILOVER before you restart the master.${context.compose === null ? '' : ' A change of the Compose file takes effect only with docker compose up -d --no-deps SERVICE.'}`,
          },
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
