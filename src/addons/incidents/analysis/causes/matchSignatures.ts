import { groupBy } from '../../../../util/sorted.ts';
import { DISCOVERY_SIGNATURES } from './discoverySignatures.ts';
import { FAILOVER_SIGNATURES } from './failoverSignatures.ts';
import type { NodeLog } from './nodeLogs.ts';
import { OPERATOR_SIGNATURES } from './operatorSignatures.ts';
import { PROCESS_SIGNATURES } from './processSignatures.ts';
import { REPLICATION_SIGNATURES } from './replicationSignatures.ts';
import { RESTART_SIGNATURES } from './restartSignatures.ts';
import { RESYNC_SIGNATURES } from './resyncSignatures.ts';
import { ROLE_SIGNATURES } from './roleSignatures.ts';
import { SCRIPT_SIGNATURES } from './scriptSignatures.ts';
import { LOST_STATE_SIGNATURE } from './sentinelIds.ts';
import type { Signature, SignatureMatch } from './signature.ts';
import { TILT_SIGNATURES } from './tiltSignatures.ts';

/** Causes come before their typical effects, because findings of equal rank keep this order. */
export const LOG_SIGNATURES: readonly Signature[] = [
  ...PROCESS_SIGNATURES,
  ...SCRIPT_SIGNATURES,
  ...TILT_SIGNATURES,
  ...ROLE_SIGNATURES,
  ...REPLICATION_SIGNATURES,
  ...RESYNC_SIGNATURES,
  ...RESTART_SIGNATURES,
  LOST_STATE_SIGNATURE,
  ...DISCOVERY_SIGNATURES,
  ...FAILOVER_SIGNATURES,
  ...OPERATOR_SIGNATURES,
];

export interface SignatureMatches {
  readonly signature: Signature;
  /** Not empty. */
  readonly matches: readonly SignatureMatch[];
}

/** A report quotes a few matches. The limit keeps their evaluation cheap. */
const MAX_MATCHES_PER_LOG = 20;

/** The signatures that the logs match. Several signatures of one cause count as one. */
export function matchSignatures(logs: readonly NodeLog[]): SignatureMatches[] {
  const found = LOG_SIGNATURES.map((signature) => ({
    signature,
    matches: logs.flatMap((log) => signature.find(log, logs).slice(0, MAX_MATCHES_PER_LOG)),
  })).filter(({ matches }) => matches.length > 0);
  const keyOf = ({ signature }: SignatureMatches) =>
    'cause' in signature ? signature.cause.id : signature.title;
  return [...groupBy(found, keyOf).values()].map((group) => ({
    signature: group[0]!.signature,
    matches: group.flatMap(({ matches }) => matches),
  }));
}
