/** The signatures of replicas that cannot sync. */

import { isNumeric } from '../../../../../models/network/address.ts';
import {
  protectedMode,
  renamedCommand,
  replicaPassword,
  replicaRights,
  tlsCertificate,
  tlsMismatch,
} from '../../../../domain/causes/accessCauses.ts';
import { masterLoading } from '../../../../domain/causes/replicationCauses.ts';
import { nameNotResolved, wrongMasterAddress } from '../../../../domain/causes/sentinelCauses.ts';
import { splitAddress } from '../../../../explain/replies/diagnosis/notes.ts';
import { loopbackNoteOf } from '../../../../explain/replies/liveState/masterAddresses.ts';
import { PROMOTED, SYNCED, spansOf } from '../history/history.ts';
import { countOf, lastTimeOf, linesMatching, type NodeLog, RETRY_MS, showsFailover } from './nodeLogs.ts';
import { anyLine, replicaLine, type Signature, type SignatureMatch } from './signature.ts';

/** The lines in which a replica quotes an error reply of its master. */
const refusal = (error: string) =>
  new RegExp(
    `^(?:Unexpected reply to PSYNC from \\w+|\\w+ aborted replication with an error|Error reply to PING from \\w+|\\(Non critical\\) \\w+ does not understand REPLCONF listening-port): '?-?(?:${error})`,
  );

/** A single failed attempt is part of a normal failover. */
const MIN_REPEATS = 2;

/**
 * The repeated failures of a replica's attempts to reach the master that it follows at the end of its log.
 * With `mayBeCutOff`, one failure is enough if the log ends before it could repeat.
 */
function lastingFailure(log: NodeLog, pattern: RegExp, mayBeCutOff = false): SignatureMatch[] {
  const masters = spansOf(log.history, 'master');
  const address = masters.at(-1)?.value;
  const changeT = masters.findLast(({ value }) => value !== address)?.toT ?? -Infinity;
  const lines = linesMatching(log, pattern).filter(({ t }) => t >= changeT);
  const recoveredT = lastTimeOf(log.lines.filter(({ text }) => SYNCED.test(text) || PROMOTED.test(text)));
  const lasting = lines.filter(({ lastT }) => lastT > recoveredT);
  const isCutOff = mayBeCutOff && lastTimeOf(log.lines) - lastTimeOf(lasting) < RETRY_MS;
  return countOf(lasting) < (isCutOff ? 1 : MIN_REPEATS) ? [] : [{ lines: lasting, address }];
}

function withLoopbackNote(match: SignatureMatch): SignatureMatch {
  const { host, port } = splitAddress(match.address ?? '');
  const follows = loopbackNoteOf(host, port);
  return follows === null ? match : { ...match, follows };
}

const MASTER_LOADING =
  /^(?:\w+ is currently unable to PSYNC|Error reply to PING|\w+ aborted replication).*: '?-?LOADING /;
const NO_MASTER_LINK = /-NOMASTERLINK|Can't SYNC while not connected with my master/;

/** A replica that lost a working link sees the same errors in every failover. */
function neverLinked(log: NodeLog, pattern: RegExp): SignatureMatch[] {
  const hadLink = log.lines.some(
    ({ text }) =>
      SYNCED.test(text) || /^Connection with (?:master|primary) lost|^\w+ timeout: no data/.test(text),
  );
  return hadLink ? [] : lastingFailure(log, pattern).map(withLoopbackNote);
}

const SENTINEL_PORT = '26379';
const unknownSync = replicaLine(refusal('ERR unknown command .P?SYNC'));
const isSentinelPort = ({ address = '' }: SignatureMatch) => splitAddress(address).port === SENTINEL_PORT;

const TLS_ERROR =
  '^(?:Error accepting a client connection|Error condition on socket for SYNC|Failed to read response).*SSL routines.*';

const PLAIN_TEXT = new RegExp(`${TLS_ERROR}(?:wrong version number|unknown protocol|packet length too long)`);

/** Since Redis 7, the line names the other side of the connection. */
function findPlainText(log: NodeLog): SignatureMatch[] {
  const lines = linesMatching(log, PLAIN_TEXT);
  if (lines.length === 0) return [];
  if (!lines.every(({ text }) => /\(addr=(?:127\.|\[?::1\]?:)/.test(text))) return [{ lines }];
  return [
    {
      lines,
      follows: 'The connection without TLS comes from the same host or pod, or through a proxy there',
      fix: 'Add --tls to redis-cli in probes and scripts, and use TLS in exporters. A server or Sentinel there needs tls-replication yes',
    },
  ];
}

export const REPLICATION_SIGNATURES: readonly Signature[] = [
  {
    cause: replicaPassword,
    shows: '`Unable to AUTH to MASTER`, or `NOAUTH` in a replica’s log',
    find: replicaLine(
      new RegExp(
        `^Unable to AUTH to \\w+: -?(?:WRONGPASS|ERR (?:invalid password|AUTH|Client sent AUTH))|${refusal('NOAUTH').source}`,
      ),
    ),
  },
  { cause: replicaRights, shows: '`NOPERM` in a replica’s log', find: replicaLine(refusal('NOPERM')) },
  { cause: protectedMode, shows: '`DENIED` in a replica’s log', find: replicaLine(refusal('DENIED')) },
  {
    cause: renamedCommand,
    shows: '`unknown command` for SYNC',
    find: (log, all) => unknownSync(log, all).filter((match) => !isSentinelPort(match)),
  },
  {
    cause: wrongMasterAddress,
    shows: '`unknown command` for SYNC from port 26379',
    find: (log, all) =>
      unknownSync(log, all)
        .filter(isSentinelPort)
        .map((match) => ({
          ...match,
          follows: `${match.address} has the port of a Sentinel, which serves no data`,
        })),
  },
  {
    cause: tlsMismatch,
    shows: '`SSL routines` with `wrong version number`',
    find: findPlainText,
  },
  {
    cause: tlsCertificate,
    shows: '`SSL routines` with `certificate` or `unknown ca`',
    find: anyLine(new RegExp(`${TLS_ERROR}(?:certificate|unknown ca)`)),
  },
  {
    cause: tlsCertificate,
    shows: '`-tls-identity-mismatch`',
    find: (log, all) =>
      anyLine(/^-tls-identity-mismatch /)(log, all).map((match) => ({
        ...match,
        follows: 'From Redis 8.12 on, Sentinel refuses a certificate that lacks the address of the node',
        fix: 'Add each address to the subject alternative names of its certificate, or set sentinel tls-verify-hostnames no',
      })),
  },
  {
    cause: masterLoading,
    shows: '`LOADING` from the master that no sync follows',
    find: (log, all) => lastingFailure(log, MASTER_LOADING, !showsFailover(all)),
  },
  {
    cause: nameNotResolved,
    shows: 'repeated `Unable to connect to MASTER` for a hostname',
    find: (log) =>
      lastingFailure(
        log,
        /^Unable to connect to \w+: (?:Invalid argument|Success|No such file|No error|Resource temporarily|Name or service|Name does not|Temporary failure)/,
      ).filter(({ address }) => address !== undefined && !isNumeric(splitAddress(address).host)),
  },
  {
    title: 'a connection ends during the TLS handshake',
    symptom: 'handshake-ends',
    isMinor: true,
    shows: '`Error accepting a client connection` without a reason',
    find: (log, all) =>
      anyLine(/^Error accepting a client connection: (?:\(null\)|Success|.*unexpected eof)/)(log, all).map(
        (match) => ({
          ...match,
          follows: 'A health check that only opens the port causes this too, and is harmless',
        }),
      ),
  },
  {
    title: 'a replica follows a server that is itself a replica without a link',
    symptom: 'master-has-no-link',
    shows: '`NOMASTERLINK` that no sync follows',
    find: (log, all) => lastingFailure(log, NO_MASTER_LINK, !showsFailover(all)).map(withLoopbackNote),
  },
  {
    title: 'the master’s address accepts connections of a replica and closes them',
    symptom: 'no-link',
    facts: ['connection-closed'],
    shows: 'a lasting `Connection reset by peer` or `Failed to read response` on a replica',
    find: (log, all) =>
      lastingFailure(
        log,
        /^Failed to read response from the server|^Error condition on socket for SYNC: Connection reset|^Error reply to PING from \w+: '-Reading from/,
        // A master that is killed resets the first attempt to reconnect.
        !showsFailover(all) && linesMatching(log, /^Connection with (?:master|primary) lost/).length === 0,
      ),
  },
  {
    title: 'a replica cannot connect to its master',
    symptom: 'no-link',
    facts: ['no-connection', 'no-handshake'],
    isMinor: true,
    shows: 'repeated `Connection refused` or `No route to host` on a replica that had no link',
    find: (log) =>
      neverLinked(
        log,
        /^Error condition on socket for SYNC: (?:Connection refused|No route|Host is unreachable|\w+ timed out)/,
      ),
  },
  {
    title: 'a replica gets no answer from its master',
    symptom: 'no-link',
    facts: ['no-connection'],
    isMinor: true,
    shows: 'repeated `Timeout connecting to the MASTER` on a replica that had no link',
    find: (log) => neverLinked(log, /^Timeout connecting to the/),
  },
];
