/** What one Sentinel's list of replicas shows. */

import {
  masterNamedDifferently,
  priorityZero,
  replicasOutdated,
  wrongAnnouncedAddress,
} from '../../../domain/causes/sentinelCauses.ts';
import { addressIn, type Fields, hasFlag, numberIn } from '../../../domain/liveState/liveState.ts';
import { groupBy } from '../../../util/sorted.ts';
import {
  entryLabel,
  formatAge,
  isComplete,
  isUnreachable,
  linkText,
  obstacleOf,
} from '../diagnosis/entries.ts';
import { sentence, shortList } from '../diagnosis/notes.ts';
import { ask } from '../diagnosis/requests.ts';
import { wasNeverReached } from './masterFindings.ts';
import { linkDownNotes, MAX_PLAUSIBLE_AGE_MS } from './serverFindings.ts';
import { certainCause, type SentinelMasterView, type StateFinding, shownBy } from './stateFinding.ts';

/** Until its first INFO, and while it is unreachable, the entry has defaults or old values. */
const isCurrent = (entry: Fields) =>
  !isUnreachable(entry) && entry.runid !== '' && entry['master-host'] !== '?';

function linkDownText(entry: Fields): string {
  const ms = numberIn(entry, 'master-link-down-time') ?? 0;
  return `${entryLabel(entry)} with its link to the master down${ms > 0 && ms < MAX_PLAUSIBLE_AGE_MS ? ` for ${formatAge(ms)}` : ''}`;
}

/** `answered` are the addresses of servers whose own replies are known, which are newer than Sentinel's. */
export function replicaFindings(view: SentinelMasterView, answered: ReadonlySet<string>): StateFinding[] {
  const replicas = view.replicas ?? [];
  const secondHand = replicas.filter((entry) => isCurrent(entry) && !answered.has(addressIn(entry) ?? ''));
  return [
    ...emptyFindings(view),
    ...fitnessFindings(view, replicas),
    ...aliasFindings(view, replicas),
    ...secondHand.flatMap((entry) => reportedFindings(view, entry)),
  ];
}

function emptyFindings({
  node,
  label,
  name,
  master,
  replicas,
  argument,
}: SentinelMasterView): StateFinding[] {
  const count = numberIn(master, 'num-slaves');
  if (wasNeverReached(master) || (count ?? replicas?.length) !== 0) return [];
  return [
    {
      severity: 'error',
      topic: 'sentinels',
      title: `Sentinel ${count === null ? 'lists' : 'knows'} no replica of ${label}`,
      shown: shownBy(node, count === null ? 'replies with an empty list of replicas' : 'counts 0 replicas'),
      symptom: { id: 'replicas-unknown', name },
      unknown:
        count === null
          ? [
              ask(
                'whether replica-announced no hides some',
                `num-slaves in SENTINEL MASTER ${argument}`,
                'SENTINEL MASTER',
              ),
            ]
          : [],
    },
  ];
}

function fitnessFindings(view: SentinelMasterView, replicas: readonly Fields[]): StateFinding[] {
  const { node, label, name, argument } = view;
  const ineligible = replicas.filter((entry) => obstacleOf(entry, view) !== null);
  const unreachable = replicas.filter(isUnreachable);
  const isWhole = isComplete(view, replicas, 'num-slaves');
  const isNoneEligible = ineligible.length > 0 && ineligible.length === replicas.length;
  if (!isNoneEligible && unreachable.length === 0) return [];
  const textOf = (entry: Fields) =>
    ({
      unreachable: linkText(entry),
      priority: `${entryLabel(entry)} with slave-priority 0`,
      outdated: linkDownText(entry),
    })[obstacleOf(entry, view)!];
  const obstacles = new Set(ineligible.map((entry) => obstacleOf(entry, view)));
  const others = [
    ...(obstacles.has('priority') ? [priorityZero] : []),
    ...(obstacles.has('outdated') ? [replicasOutdated] : []),
  ];
  const [first] = unreachable;
  const reach = first && {
    symptom: { id: 'replica-silent', observer: 'that Sentinel', address: entryLabel(first), name } as const,
  };
  if (!isNoneEligible)
    return [
      {
        severity: 'warning',
        topic: 'sentinels',
        title: `Sentinel cannot use ${unreachable.length === 1 ? 'a replica' : 'some replicas'} of ${label}`,
        shown: shownBy(node, ...unreachable.map((entry) => `lists ${linkText(entry)}`)),
        follows: [
          `Nothing in this reply rules out ${shortList(replicas.filter((entry) => !ineligible.includes(entry)).map(entryLabel))}`,
        ],
        ...reach,
      },
    ];
  return [
    {
      severity: isWhole ? 'error' : 'warning',
      topic: 'sentinels',
      title: `No ${isWhole ? '' : 'listed '}replica of ${label} is fit for promotion`,
      shown: shownBy(node, ...ineligible.map((entry) => `lists ${textOf(entry)}`)),
      follows: [
        `${isWhole ? 'A' : 'Unless there is another replica, a'} failover that this Sentinel leads ends with -failover-abort-no-good-slave`,
      ],
      // "Every replica has priority 0" is a known cause only if it holds for all.
      causes: others.length === 1 ? [others[0]!.id] : [],
      ...reach,
      unknown: [
        ...(isWhole
          ? []
          : [
              `the rest of the list. The whole reply to SENTINEL REPLICAS ${argument} would settle it, unless replica-announced is no`,
            ]),
      ],
      fixes: others.flatMap((cause) => certainCause(cause).fixes),
    },
  ];
}

/** One run ID under two addresses is one process. */
function aliasFindings(
  { node, label, master }: SentinelMasterView,
  replicas: readonly Fields[],
): StateFinding[] {
  const entries = [...(master === null ? [] : [master]), ...replicas].filter(
    (entry) => /^[\da-f]{40}$/.test(entry.runid ?? '') && !isUnreachable(entry),
  );
  return [...groupBy(entries, ({ runid }) => runid).values()]
    .filter((group) => group.length > 1)
    .map((group) => {
      const hasMaster = group[0] === master;
      return {
        severity: hasMaster ? 'error' : 'warning',
        topic: 'sentinels',
        title: hasMaster
          ? `Sentinel lists the master of ${label} as its own replica`
          : `Sentinel lists one replica of ${label} under several addresses`,
        shown: shownBy(node, `has the same runid for ${shortList(group.map(entryLabel))}`),
        ...certainCause(wrongAnnouncedAddress),
        follows: [
          `These addresses lead to one process. Sentinel can tell it to replicate from itself${hasMaster ? '' : ' after a failover'}`,
        ],
      };
    });
}

/** What a replica told Sentinel in its last INFO. */
function reportedFindings(
  { node, label, master, argument }: SentinelMasterView,
  entry: Fields,
): StateFinding[] {
  const replica = entryLabel(entry);
  if (entry['role-reported'] === 'master') {
    // A promoted replica is a master by design, and the master under another address is reported as such.
    if (
      hasFlag(entry, 'promoted') ||
      hasFlag(master, 'failover_in_progress') ||
      (entry.runid !== undefined && entry.runid === master?.runid)
    )
      return [];
    return [
      {
        severity: 'warning',
        topic: 'replication',
        title: `${replica} is listed as a replica of ${label}, but reports that it is a master`,
        shown: shownBy(node, `lists ${replica} with role-reported master`),
        follows: ['Writes that it accepts are lost when Sentinel makes it a replica'],
        unknown: [
          'whether this lasts. Sentinel converts it within seconds if the master is healthy. ROLE on that server would settle it',
        ],
      },
    ];
  }
  const [upstream, expected] = [addressIn(entry, 'master-host', 'master-port'), addressIn(master)];
  const findings: StateFinding[] = [];
  if (
    upstream !== null &&
    expected !== null &&
    upstream !== expected &&
    !hasFlag(master, 'failover_in_progress')
  )
    findings.push({
      severity: 'warning',
      topic: 'replication',
      title: `${replica} follows ${upstream}, not the address that Sentinel has for ${label}`,
      shown: shownBy(node, `lists the master at ${expected}, and ${replica} with the master ${upstream}`),
      unknown: [
        `whether both addresses lead to one server. run_id in its INFO and runid in SENTINEL MASTER ${argument} would settle it`,
      ],
      fixes: [`if they do: ${sentence(masterNamedDifferently.fix)}`],
    });
  // While the master is down, every link is.
  if (entry['master-link-status'] === 'err' && !hasFlag(master, 's_down') && !hasFlag(entry, 'master_down'))
    findings.push({
      severity: 'warning',
      topic: 'replication',
      title: `The replica ${replica} has no link to its master`,
      shown: shownBy(node, `lists ${linkDownText(entry)}`),
      ...linkDownNotes(upstream),
    });
  return findings;
}
