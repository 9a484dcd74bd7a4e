/** The signatures of Kubernetes operators and scripts that change roles or reconfigure Sentinel. */
import { outsideControl } from '../../../../domain/causes/sentinelCauses.ts';
import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import { countOf, eventsOf, linesMatching, type NodeLog } from './nodeLogs.ts';
import type { Signature, SignatureMatch } from './signature.ts';

/** An operator also does each of these once when it sets a cluster up. */
const MIN_REPEATS = 3;

function findResets(log: NodeLog): SignatureMatch[] {
  const lines = ['+reset-master', '-monitor']
    .flatMap((event) => eventsOf(log, event))
    .map(({ line }) => line)
    .sort((a, b) => a.t - b.t);
  if (countOf(lines) < MIN_REPEATS) return [];
  const follows =
    'A client resets this Sentinel again and again. Each time it forgets its replicas and peers, and cannot fail over until it has found them again';
  return [{ lines, follows }];
}

/** Sentinel names its connections. Without the whole client line, the name may be cut off. */
export const BY_OTHER_CLIENT =
  /^(?:(?:MASTER|PRIMARY) MODE|(?:REPLICAOF|SLAVE OF) \S+) enabled \(user request from '.* name=(?!sentinel-)\S* .* cmd=(?:replicaof|slaveof)/;

const HANDED_OVER = /^(?:Failover target \S+ is synced|FAILOVER to \S+ time out exceeded), failing over/;
/** In a coordinated failover, the leader sends FAILOVER within this time of its selection. */
const COORDINATED_MS = 5000;

/** The lines at which a master gives up its role for a FAILOVER command, unless a Sentinel's log shows it as the sender. */
export function handoversOf(log: NodeLog, all: readonly NodeLog[]): ImportedLine[] {
  const attempts = all.flatMap((each) =>
    ['+selected-slave', '+vote-for-leader'].flatMap((event) => eventsOf(each, event)),
  );
  const requests = linesMatching(log, /^FAILOVER requested/);
  return linesMatching(log, HANDED_OVER).filter(({ t }) => {
    const requestT = requests.findLast((each) => each.t <= t)?.t ?? t;
    return attempts.every(({ line }) => Math.abs(line.t - requestT) > COORDINATED_MS);
  });
}

function findRoleChanges(log: NodeLog): SignatureMatch[] {
  const lines = linesMatching(log, BY_OTHER_CLIENT);
  return lines.length === 0
    ? []
    : [
        {
          lines,
          follows: 'The client that sent this REPLICAOF is no Sentinel. addr= in the line is its address',
        },
      ];
}

export const OPERATOR_SIGNATURES: readonly Signature[] = [
  { cause: outsideControl, isMinor: true, shows: 'repeated `+reset-master` or `-monitor`', find: findResets },
  {
    cause: outsideControl,
    isMinor: true,
    shows: 'a role change by a client that is no Sentinel',
    find: findRoleChanges,
  },
];
