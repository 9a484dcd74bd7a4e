/**
 * The registry of modelled client libraries, by their usual names, and the process behaviour that runs an
 * application with one of them.
 */

import { compareVersions } from 'compare-versions';
import type { Message } from '../../commands.ts';
import type { Behaviour, ConnectionId, Host } from '../../process.ts';
import { smallInteger } from '../../smallInteger.ts';
import { CONNECT_FAILURES, isRefusedLogin } from '../refusals.ts';
import { type ClientDisk, continueRecord } from '../state.ts';
import { recordReceived, type TaskCommand } from '../tasks.ts';
import {
  type Application,
  type ApplicationSpec,
  beginWrite,
  createApplication,
  endSubscription,
  type Library,
  NEVER,
} from './application.ts';
import type { ClientCredentials } from './credentials.ts';
import { goRedis } from './goRedis/goRedis.ts';
import { ioredis } from './ioredis/ioredis.ts';
import { jedis } from './jedis.ts';
import { lettuce } from './lettuce/lettuce.ts';
import { nodeRedis } from './nodeRedis/nodeRedis.ts';
import type { OptionTable } from './options.ts';
import { redisClient } from './redisClient/redisClient.ts';
import { redisPy } from './redisPy/redisPy.ts';
import { redisson } from './redisson/redisson.ts';
import { stackExchangeRedis } from './stackExchangeRedis/stackExchangeRedis.ts';
import { matchesVersion, nearestVersion } from './versions.ts';

// biome-ignore lint/suspicious/noExplicitAny: each library has its own state type
type AnyLibrary = Library<any>;

export const LIBRARIES: Readonly<Record<string, AnyLibrary>> = {
  ioredis,
  'node-redis': nodeRedis,
  'redis-py': redisPy,
  jedis,
  'go-redis': goRedis,
  lettuce,
  redisson,
  'redis-client': redisClient,
  'stackexchange-redis': stackExchangeRedis,
};

/** A modelled version of a library, with its option table. */
export interface KnownLibrary {
  readonly library: string;
  readonly version: string;
  readonly options: OptionTable;
  /** False if the version asked for is not modelled, so that `version` is only the nearest one. */
  readonly isExact: boolean;
  /** All modelled versions, oldest first. The last is the current release. */
  readonly versions: readonly string[];
  /** See {@link Library.commands}. */
  readonly commands: readonly TaskCommand[] | undefined;
  /** See {@link Library.credentials}. */
  credentials(options: unknown, given: ClientCredentials): ClientCredentials;
  /** See {@link Library.sentinelQueries}. */
  sentinelQueries(options: unknown): readonly string[] | undefined;
}

/**
 * Looks up a library by name (`ioredis`) or by name and version (`ioredis@5`). Null if the library is not
 * modelled, or the version is not a dotted number.
 */
export function findLibrary(like: string): KnownLibrary | null {
  const [, name, wanted] = /^([^@]+)(?:@(\d+(?:\.\d+)*))?$/.exec(like) ?? [];
  // Take the name from the registry rather than from the input, for speed: it is used as a property key on
  // every write.
  const library = Object.keys(LIBRARIES).find((each) => each === name);
  if (library === undefined) return null;
  const model = LIBRARIES[library]!;
  const versions = Object.keys(model.versions).sort(compareVersions);
  const version = wanted === undefined ? model.bareVersion : nearestVersion(wanted, versions);
  const isExact = wanted === undefined || matchesVersion(wanted, version);
  return {
    library,
    version,
    options: model.versions[version]!,
    isExact,
    commands: model.commands,
    versions,
    credentials: (options, given) => model.credentials?.(options, given, version) ?? given,
    sentinelQueries: (options) => model.sentinelQueries?.(options),
  };
}

const libraryOf = ({ spec }: Application): AnyLibrary => LIBRARIES[spec.library]!;

/**
 * Returns the next wake-up time: the earliest library timer or the time of the next write. If that time has
 * passed while a write is still in progress, only the timers count.
 */
function nextWakeUs({ isWriting, nextWriteUs, timers }: Application, nowUs: number): number {
  let dueUs = isWriting && nextWriteUs <= nowUs ? NEVER : nextWriteUs;
  // An index loop, because with `for...of` V8 would allocate each number on the heap.
  for (let timer = 0; timer < timers.length; timer++) if (timers[timer]! < dueUs) dueUs = timers[timer]!;
  return smallInteger(dueUs);
}

/**
 * Runs after every event: ends the subscription if either side has closed its connection, and schedules the
 * next wake-up.
 */
function afterEvent(application: Application, host: Host): void {
  const { subscription } = application;
  if (subscription !== 0 && host.peerAddress(subscription) === '') endSubscription(application, host);
  host.wakeAt(nextWakeUs(application, host.nowUs));
}

function dispatchMessage(
  application: Application,
  host: Host,
  connection: ConnectionId,
  message: Message,
): void {
  const library = libraryOf(application);
  if (application.subscription !== connection || message.kind !== 'message') {
    application.lastMessage = message;
    application.lastMessageConnection = connection;
    library.receive(application, host, connection, message);
  } else recordReceived(application.task, application.received!, host, message);
  if (application.subscription === connection) library.subscriptionMessage?.(application, host);
}

export const libraryBehaviour: Behaviour<ApplicationSpec, Application, ClientDisk | null> = {
  format: () => null,

  boot(spec, disk, host) {
    const library = LIBRARIES[spec.library]!;
    const application = createApplication(spec, library, host);
    if (disk !== null) continueRecord(disk, application);
    library.start(application, host);
    afterEvent(application, host);
    return application;
  },

  accepted() {},

  connected(application, host, connection) {
    libraryOf(application).connected(application, host, connection);
    afterEvent(application, host);
  },

  failed(application, host, connection, reason) {
    libraryOf(application).lost(application, host, connection, CONNECT_FAILURES[reason]);
    afterEvent(application, host);
  },

  closed(application, host, connection) {
    libraryOf(application).lost(application, host, connection, 'CLOSED');
    afterEvent(application, host);
  },

  receive(application, host, connection, message) {
    const library = libraryOf(application);
    if (isRefusedLogin(message) && !library.receivesRefusedLogin) {
      host.close(connection);
      library.lost(application, host, connection, 'WRONGPASS');
    } else if (application.received === null) library.receive(application, host, connection, message);
    else dispatchMessage(application, host, connection, message);
    afterEvent(application, host);
  },

  wake(application, host) {
    const library = libraryOf(application);
    const { timers } = application;
    for (let timer = 0; timer < timers.length; timer++) {
      if (timers[timer]! > host.nowUs) continue;
      timers[timer] = NEVER;
      library.timers[timer]!(application, host);
    }
    if (!application.isWriting && host.nowUs >= application.nextWriteUs) {
      beginWrite(application, host);
      library.write(application, host);
    }
    afterEvent(application, host);
  },

  resumed() {},

  signal(_application, host) {
    host.exit(0);
  },

  powerLoss() {},
};
