/**
 * The queue connection shared by the coordinator of a study and its workers. Each simulator build has its own
 * BullMQ queue, because results differ between builds. The coordinator and the workers (peers) find each
 * other through `CLIENT LIST`, if the server allows it. The queue works without.
 */

import type * as BullMq from 'bullmq';
import { connectionErrorText } from '../../../domain/secrets/connectionError.ts';
import { InterruptedError } from '../../../util/environmentError.ts';
import { VERSION } from '../../../util/version.ts';
import type { Job, JobResult } from '../jobs/jobs.ts';
import type { QueueAddress } from './address.ts';
import { importQueueLibraries } from './libraries.ts';
import { QueueError } from './queueError.ts';
import { checkRequirements, isLoginFailure, isRefusal, withFix } from './requirements.ts';

/** Why a job has failed. BullMQ keeps only the message of an error, so that is this record as JSON. */
export interface JobFailure {
  readonly text: string;
  readonly isEnvironment: boolean;
}

export type JobQueue = BullMq.Queue<Job, JobResult>;

export type QueueRole = 'study' | 'worker';

export interface QueueConnection {
  readonly bullmq: typeof BullMq;
  readonly address: QueueAddress;
  /** Connection options for all BullMQ objects. */
  readonly connection: QueueConnectionOptions;
  /** The name of the queue. */
  readonly name: string;
  /** The id of the queue's newest event at the time of connecting. Events up to it belong to earlier studies. */
  readonly lastEventId: string;
  /** Counts the connected peers that have this role and the same build. Null without `CLIENT LIST`. */
  countPeers(role: QueueRole): Promise<number | null>;
  /**
   * Closes the main connection, and stops this process's other connections from reconnecting to an
   * unreachable Redis.
   */
  close(): void;
}

type RetryStrategy = (times: number) => number | null;
type QueueConnectionOptions = QueueAddress['connection'] & {
  readonly retryStrategy: RetryStrategy;
  readonly sentinelRetryStrategy: RetryStrategy;
};

/**
 * Waits for `promise` for at most `ms` and ignores its errors. Used on shutdown, when Redis may be
 * unreachable.
 */
export const waitAtMost = (promise: Promise<unknown>, ms: number) =>
  Promise.race([promise.catch(() => {}), new Promise((resolve) => setTimeout(resolve, ms).unref())]);

function connectTimeout(): Promise<never> {
  const message =
    `the queue did not answer within ${STUDY_CONNECT_TIMEOUT_SEC} s\n` +
    'Fix: Check the address and start its Redis, or leave out --on to run the study on this machine.';
  return new Promise((_, reject) => {
    setTimeout(() => reject(new QueueError(message)), 1000 * STUDY_CONNECT_TIMEOUT_SEC).unref();
  });
}

const buildText = (version: string, build: string) => `sentinelsim ${version} (build ${build})`;

/** A study gives up on a queue that does not answer for this long. A worker waits, since it may start first. */
const STUDY_CONNECT_TIMEOUT_SEC = 10;

const CLIENT_NAME_PATTERN = / name=sentinelsim\/(study|worker)\/([^/\s]+)\/(\S+)/g;

/**
 * Connects to this build's job queue as coordinator (`study`) or worker.
 * @param log reports connection errors
 * @throws QueueError if a study cannot reach the server, if the server refuses the login or a needed command, or if
 * all connected peers of the other role have a different build, because they cannot share jobs.
 */
export async function connectToQueue(
  role: QueueRole,
  address: QueueAddress,
  fullBuild: string,
  log: (text: string) => void,
  stop: AbortSignal,
): Promise<QueueConnection> {
  const { bullmq, Redis } = await importQueueLibraries();
  const build = fullBuild.slice(0, 8);
  let isOpen = true;
  const retryStrategy: RetryStrategy = (times) => (isOpen ? Math.min(100 * times, 1000) : null);
  const connection = { ...address.connection, retryStrategy, sentinelRetryStrategy: retryStrategy };
  const client = new Redis({
    ...connection,
    connectionName: `sentinelsim/${role}/${VERSION}/${build}`,
  });
  const close = () => {
    isOpen = false;
    client.disconnect();
  };
  const logError = (error: Error) => log(`${address.text}: ${connectionErrorText(error)}; retrying`);
  const loginFailure = new Promise<never>((_, reject) => {
    client.on('error', (error) => (isLoginFailure(error) ? reject(error) : logError(error)));
  });
  const listPeerBuilds = async (peerRole: QueueRole) => {
    const list = await client.call('CLIENT', 'LIST').catch((error: Error) => {
      if (isRefusal(error)) return null;
      throw error;
    });
    const peers = [...String(list).matchAll(CLIENT_NAME_PATTERN)];
    // If this connection is not listed by its name, then CLIENT LIST or CLIENT SETNAME was refused.
    if (peers.length === 0) return null;
    return peers
      .filter(([, clientRole]) => clientRole === peerRole)
      .map(([, , version, clientBuild]) => buildText(version!, clientBuild!));
  };
  const name = `sentinelsim-${VERSION}-${build}`;
  const ownBuild = buildText(VERSION, build);
  const start = async () => {
    await checkRequirements(client, name, (text) => log(`${address.text}: ${text}`));
    const [newest] = await client.xrevrange(`bull:${name}:events`, '+', '-', 'COUNT', 1);
    const peerBuilds = await listPeerBuilds(role === 'study' ? 'worker' : 'study');
    return { lastEventId: newest?.[0] ?? '0', peerBuilds };
  };
  stop.addEventListener('abort', close);
  // Loading the libraries takes a while, and a signal in that time has no listener yet.
  if (stop.aborted) close();
  const { lastEventId, peerBuilds } = await Promise.race([
    start(),
    loginFailure,
    ...(role === 'study' ? [connectTimeout()] : []),
  ]).catch((error: Error) => {
    close();
    if (stop.aborted) throw new InterruptedError(`Interrupted while connecting to ${address.text}.`);
    throw new QueueError(`${address.text}: ${withFix(error)}`);
  });
  stop.removeEventListener('abort', close);
  client.on('error', (error) => isLoginFailure(error) && logError(error));
  if (peerBuilds === null) {
    log(
      `${address.text} does not list its clients, so a missing worker or another version goes unnoticed.\nEvery host needs ${ownBuild}.`,
    );
  } else if (peerBuilds.length > 0 && !peerBuilds.includes(ownBuild)) {
    close();
    throw new QueueError(
      `The queue at ${address.text} is used by ${[...new Set(peerBuilds)].join(', ')}, but this is ${ownBuild}.\n` +
        'Fix: Install the same version on all hosts. Results of different versions cannot be combined.',
    );
  }
  return {
    bullmq,
    address,
    connection,
    name,
    lastEventId,
    close,
    countPeers: async (peerRole) =>
      (await listPeerBuilds(peerRole))?.filter((each) => each === ownBuild).length ?? null,
  };
}
