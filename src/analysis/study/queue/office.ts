/**
 * What studies and workers share: a queue of BullMQ for each build of the simulator, as another build has other results, and a
 * way to see who else is there.
 */
import type * as BullMq from 'bullmq';
import { VERSION } from '../../../util/version.ts';
import type { Job, JobResult } from '../jobs.ts';
import type { QueueAddress } from './address.ts';
import { QueueError } from './queueError.ts';

/** An error of the simulator is a result too: playing the job again would not help. */
export type Played = JobResult | { readonly key: string; readonly error: string };

export type JobQueue = BullMq.Queue<Job, Played>;

export type Role = 'study' | 'worker';

export interface QueueConnection {
  readonly bullmq: typeof BullMq;
  readonly address: QueueAddress;
  /** For everything of BullMQ's. */
  readonly connection: Connection;
  /** Of the queue. */
  readonly name: string;
  /** How many there are of the same build. */
  count(role: Role): Promise<number>;
  /** Ends all connections, now or when they next try to reach a Redis that is away. */
  leave(): void;
}

type Retry = (times: number) => number | null;
type Connection = QueueAddress['connection'] & {
  readonly retryStrategy: Retry;
  readonly sentinelRetryStrategy: Retry;
};

/** For a farewell to a Redis that may be away. */
export const atMost = (promise: Promise<unknown>, ms: number) =>
  Promise.race([promise.catch(() => {}), new Promise((resolve) => setTimeout(resolve, ms).unref())]);

/** Loaded for this alone: who does not use it need not have it. */
async function libraries() {
  try {
    return { bullmq: await import('bullmq'), ioredis: await import('ioredis') };
  } catch {
    throw new QueueError(
      'Studies on several machines need two more packages beside sentinelsim:\n  npm install bullmq@6 ioredis@6',
    );
  }
}

const buildText = (version: string, build: string) => `sentinelsim ${version} (build ${build})`;

const NAMED = / name=sentinelsim\/(study|worker)\/([^/\s]+)\/(\S+)/g;

/**
 * Opens the door as a study or a worker of this build.
 * @param tell of a connection that is lost
 * @throws QueueError where only others wait, of another build: neither could ever help the other.
 */
export async function enter(
  role: Role,
  address: QueueAddress,
  wholeBuild: string,
  tell: (text: string) => void,
  stop: AbortSignal,
): Promise<QueueConnection> {
  const { bullmq, ioredis } = await libraries();
  const build = wholeBuild.slice(0, 8);
  let isOpen = true;
  const retryStrategy: Retry = (times) => (isOpen ? Math.min(100 * times, 1000) : null);
  const connection = { ...address.connection, retryStrategy, sentinelRetryStrategy: retryStrategy };
  const line = new ioredis.Redis({
    ...connection,
    connectionName: `sentinelsim/${role}/${VERSION}/${build}`,
  });
  const leave = () => {
    isOpen = false;
    line.disconnect();
  };
  line.on('error', ({ message }) => tell(`${address.text}: ${message}; trying again`));
  const present = async (other: Role) => {
    const list = String(await line.call('CLIENT', 'LIST'));
    return [...list.matchAll(NAMED)]
      .filter(([, is]) => is === other)
      .map(([, , version, its]) => buildText(version!, its!));
  };
  const own = buildText(VERSION, build);
  stop.addEventListener('abort', leave);
  const others = await present(role === 'study' ? 'worker' : 'study').catch(({ message }: Error) => {
    leave();
    throw new QueueError(`${address.text}: ${message}`);
  });
  stop.removeEventListener('abort', leave);
  if (others.length > 0 && !others.includes(own)) {
    leave();
    throw new QueueError(
      `At ${address.text} there is ${[...new Set(others)].join(', ')}; this is ${own}.\n` +
        'Results of different versions do not mix: install the same on all machines.',
    );
  }
  return {
    bullmq,
    address,
    connection,
    name: `sentinelsim-${VERSION}-${build}`,
    leave,
    count: async (other) => (await present(other)).filter((each) => each === own).length,
  };
}
