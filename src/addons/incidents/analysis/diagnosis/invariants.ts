/** What must hold across all nodes, whichever log, reply or config file tells of them. */

import { uniq, uniqBy } from 'es-toolkit';
import { isNumeric, leadsBack } from '../../../../../models/network/address.ts';
import type { Cause } from '../../../../domain/causes/cause.ts';
import type { FactKind } from '../../../../domain/causes/facts.ts';
import {
  clustersMerged,
  masterNamesDiffer,
  replicaMonitored,
} from '../../../../domain/causes/sentinelCauses.ts';
import { isMasked } from '../../../../domain/liveState/liveState.ts';
import { adviceFor } from '../../../../explain/replies/diagnosis/advice.ts';
import type { Fact, Facts, MemberEntry, SentinelId } from '../../../../explain/replies/diagnosis/fact.ts';
import { factStep, namesOf, sentence, splitAddress } from '../../../../explain/replies/diagnosis/notes.ts';
import type { DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { formatList } from '../../../../util/text/format.ts';
import { USUAL_SENTINELS, viewFacts } from './viewFacts.ts';

interface InvariantViolation {
  readonly cause: Cause;
  readonly kind: FactKind;
  readonly memberEntries: readonly MemberEntry[];
  readonly follows: string;
  /** False if an innocent reading remains. */
  readonly isCertain: boolean;
}

const MAX_VIOLATIONS = 3;

/** The same address means the same server only if it is neither hidden nor each host's own. */
function isIdentifying({ address }: MemberEntry, all: readonly MemberEntry[]): boolean {
  const { host, port } = splitAddress(address);
  if (isMasked(host) || port === '0') return false;
  return (
    !leadsBack(host) ||
    all.some((each) => each.role === 'replica' && leadsBack(splitAddress(each.address).host))
  );
}

const overlap = ({ period: a }: MemberEntry, { period: b }: MemberEntry) =>
  a === undefined || b === undefined || (a[0] <= b[1] && b[0] <= a[1]);

/** A group whose first master was a replica of another without being told to, and that has no server of its own. */
function monitoredReplicas(servers: readonly MemberEntry[]): InvariantViolation[] {
  const masters = uniqBy(
    servers.filter(({ role }) => role === 'master'),
    ({ name }) => name,
  );
  return masters.flatMap((master) => {
    const { name, address, node } = master;
    const others = servers.filter(
      (each) => each.address === address && each.name !== name && overlap(each, master),
    );
    const replica = others.find((each) => each.node === node) ?? others[0];
    if (replica?.role !== 'replica' || others.some(({ wasConverted }) => wasConverted)) return [];
    const members = new Set(servers.flatMap((each) => (each.name === replica.name ? each.address : [])));
    if (servers.some((each) => each.name === name && !members.has(each.address))) return [];
    return {
      cause: replicaMonitored,
      kind: 'groups-overlap',
      memberEntries: [master, replica],
      follows: `"sentinel monitor ${name}" names ${address}, which is a replica of ${replica.name}`,
      isCertain: replica.node === node,
    };
  });
}

/** An address belongs to one master name. */
function sharedAddresses(all: readonly MemberEntry[]): InvariantViolation[] {
  const servers = all.filter((each) => isIdentifying(each, all));
  const violations = [...groupBy(servers, ({ address }) => address)].flatMap(
    ([address, group]): InvariantViolation[] => {
      const seen = uniqBy(
        group,
        ({ node, name, role, wasConverted }) => `${node} ${name} ${role} ${wasConverted}`,
      );
      const pairs = seen.flatMap((a) =>
        seen.flatMap((b) => (a.name !== b.name && overlap(a, b) ? [[a, b] as const] : [])),
      );
      const [a, b] =
        pairs.find(([one, other]) => one.wasConverted && other.role === 'master') ?? pairs[0] ?? [];
      if (a === undefined || b === undefined) return [];
      const mastersOf = ({ name }: MemberEntry) =>
        servers.filter((each) => each.name === name && each.role === 'master');
      const [own, others] = [mastersOf(a), mastersOf(b)];
      if (own[0] !== undefined && own[0].address === others[0]?.address) {
        // One Sentinel that monitors a master under two names still counts all its peers.
        if (own.some(({ node }) => others.some((each) => each.node === node))) return [];
        const follows = `${own[0].address} is ${a.name} for ${own[0].node}, and ${b.name} for ${others[0].node}`;
        return [
          {
            cause: masterNamesDiffer,
            kind: 'names-differ',
            memberEntries: [own[0], others[0]],
            follows,
            isCertain: true,
          },
        ];
      }
      const follows = a.wasConverted
        ? `A Sentinel of ${a.name} told ${address}, the ${b.role} of ${b.name}, to replicate from the master of ${a.name}. A full resync then replaces the data of ${b.name} on it and on its replicas`
        : `${address} is a member of both ${a.name} and ${b.name}`;
      return [
        {
          cause: clustersMerged,
          kind: 'groups-overlap',
          memberEntries: [a, b],
          follows,
          isCertain: a.wasConverted === true,
        },
      ];
    },
  );
  return uniqBy(
    [...monitoredReplicas(servers), ...violations.sort((x, y) => Number(y.isCertain) - Number(x.isCertain))],
    ({ memberEntries }) =>
      uniq(memberEntries.map(({ name }) => name))
        .sort()
        .join(),
  );
}

/** The Service and the namespace in the DNS name of a pod. */
const installationOf = ({ address }: MemberEntry) =>
  /^[\w-]+-\d+\.([\w-]+\.[\w-]+)\.svc\b/.exec(address)?.[1];

/** The servers of a group come from one installation. */
function mixedInstallations(all: readonly MemberEntry[]): InvariantViolation[] {
  const pods = all.filter((each) => installationOf(each) !== undefined);
  return [...groupBy(pods, ({ node, name }) => `${node} ${name}`).values()].flatMap((members) => {
    const memberEntries = uniqBy(members, (each) => installationOf(each)!.split('.')[1]!);
    if (memberEntries.length < 2) return [];
    const follows = `${members[0]!.name} has servers from ${formatList(memberEntries.map((each) => installationOf(each)!))}. That is right only if the group is meant to span these namespaces`;
    return [{ cause: clustersMerged, kind: 'groups-overlap', memberEntries, follows, isCertain: false }];
  });
}

function factsOf({ cause, kind, memberEntries }: InvariantViolation): Fact[] {
  return memberEntries.map(({ node, name, role, address, wasConverted, t, source }) => ({
    node,
    // A second name explains no outage of the real master.
    name: cause === replicaMonitored ? memberEntries[0]!.name : name,
    kind,
    cause,
    text: wasConverted
      ? `tells ${address} to become a replica of the master of ${name}`
      : `has ${address} as ${role === 'master' ? 'the' : 'a'} ${role} of ${name}`,
    t,
    source,
  }));
}

function findingOf(violation: InvariantViolation): DraftFinding {
  const { cause, memberEntries, follows, isCertain } = violation;
  const names = formatList(uniq(memberEntries.map(({ name }) => name)));
  return {
    kind: 'cause',
    subject: memberEntries[0]!.node,
    title: `${isCertain ? 'Cause' : 'Likely cause'}: ${cause.title} (${names})`,
    at: memberEntries[0]!.t ?? 0,
    until: null,
    steps: factsOf(violation)
      .map(factStep)
      .sort((a, b) => (a.at ?? 0) - (b.at ?? 0)),
    ahead: null,
    causes: [cause.id],
    follows: [follows, sentence(cause.meaning)],
    toChange: [adviceFor(cause, namesOf(memberEntries[0]!), isCertain)],
    unknown: [],
  };
}

/** Sentinels have different IDs. A log and a reply may be of one Sentinel, so only two of a kind are compared. */
function idFacts(ids: readonly SentinelId[], memberEntries: readonly MemberEntry[]): Fact[] {
  const own = uniqBy(ids, ({ node, id }) => `${node} ${id}`);
  const twins = [
    ...groupBy(
      own.filter(({ isLogged }) => !isLogged),
      ({ id, isConfig }) => `${id} ${isConfig}`,
    ).values(),
  ].find((group) => group.length > 1);
  if (twins !== undefined)
    return [{ ...twins[0]!, kind: 'ids-equal', text: `has the same Sentinel ID as ${twins[1]!.node}` }];
  // A Sentinel that lost its file has several IDs in its log.
  const latest = own.filter((each) => each === own.findLast(({ node }) => node === each.node));
  const count = Math.max(
    ...[...groupBy(latest, ({ isLogged, isConfig }) => `${isLogged} ${isConfig}`).values()].map(
      (group) => uniq(group.map(({ id }) => id)).length,
    ),
  );
  const quorum = Math.max(...memberEntries.map((each) => each.quorum ?? 0));
  const subject = { node: 'the input', text: `shows ${count} Sentinels with different IDs` };
  return [
    ...(count >= USUAL_SENTINELS ? [{ ...subject, kind: 'ids-differ' } as const] : []),
    ...(count >= Math.max(quorum, 2) && (quorum > 0 || count >= USUAL_SENTINELS)
      ? [{ ...subject, kind: 'enough-sentinels' } as const]
      : []),
  ];
}

/** What the Sentinels' masters say about the names and addresses in the errors of an application. */
function namingFacts(
  memberEntries: readonly MemberEntry[],
  asked: readonly { name?: string | undefined; address?: string | undefined }[],
): Fact[] {
  const masters = memberEntries.filter(({ role }) => role === 'master');
  const names = uniq(masters.map(({ name }) => name));
  const current = masters.filter(({ isReply }) => isReply);
  const at = ({ node, source }: MemberEntry) => ({ node, source });
  if (masters[0] === undefined) return [];
  const text = `monitors ${formatList(names)}`;
  const count = Math.max(
    ...[true, undefined].map(
      (isReply) =>
        uniq(
          masters
            .filter((each) => each.isReply === isReply && (isReply || each.period))
            .map(({ node }) => node),
        ).length,
    ),
  );
  return [
    ...(names.length === 1 && count >= USUAL_SENTINELS
      ? [
          {
            node: 'the input',
            kind: 'names-equal',
            text: `shows ${count} Sentinels with the name ${names[0]}`,
          } as const,
        ]
      : []),
    ...uniq(asked.flatMap(({ name }) => name ?? [])).map(
      (name): Fact => ({
        ...at(masters[0]!),
        name,
        kind: names.includes(name) ? 'name-known' : 'name-unknown',
        text,
      }),
    ),
    ...current.slice(0, 1).flatMap((first) =>
      uniq(asked.flatMap(({ address }) => address ?? [])).flatMap((address): Fact[] => {
        const isMaster = current.some((each) => each.address === address);
        // A hostname and an IP address may lead to one server.
        const isComparable = current.every(
          (each) => isNumeric(splitAddress(each.address).host) === isNumeric(splitAddress(address).host),
        );
        if (!isMaster && !isComparable) return [];
        const kind = isMaster ? 'is-named-master' : 'is-other-than-master';
        return [
          {
            ...at(first),
            address,
            isSecondHand: true,
            kind,
            text: `names ${isMaster ? address : first.address} as the master`,
          },
        ];
      }),
    ),
  ];
}

/** `asked` are the errors of an application. */
export function checkInvariants(
  { memberEntries = [], ids = [] }: Facts,
  asked: Parameters<typeof namingFacts>[1],
): { readonly allFacts: Facts; readonly findings: readonly DraftFinding[] } {
  const violations = [
    ...sharedAddresses(memberEntries),
    ...uniqBy(mixedInstallations(memberEntries), ({ follows }) => follows),
  ].slice(0, MAX_VIOLATIONS);
  const sentinels = uniq(
    memberEntries.filter(({ isReply, role }) => isReply && role === 'master').map(({ node }) => node),
  );
  return {
    allFacts: {
      facts: [
        ...violations.flatMap(factsOf),
        ...idFacts(ids, memberEntries),
        ...viewFacts(memberEntries),
        ...namingFacts(memberEntries, asked),
      ],
      answers: sentinels.length > 1 ? [{ node: '', question: 'SENTINEL MASTERS' }] : [],
    },
    findings: violations.map(findingOf),
  };
}
