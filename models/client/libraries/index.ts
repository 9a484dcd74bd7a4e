/** The client libraries that are modelled, by the names under which people know them. */

import type { Message } from '../../commands.ts';
import type { Behaviour, ConnectionId, Host } from '../../process.ts';
import { smallInteger } from '../../smallInteger.ts';
import { CONNECT_FAILURES } from '../refusals.ts';
import { receive } from '../tasks.ts';
import {
  type Application,
  type ApplicationSpec,
  beginWrite,
  createApplication,
  endSubscription,
  type Library,
  NEVER,
} from './application.ts';
import { goRedis } from './goRedis/goRedis.ts';
import { ioredis } from './ioredis/ioredis.ts';
import { jedis } from './jedis.ts';
import { lettuce } from './lettuce.ts';
import { nodeRedis } from './nodeRedis/nodeRedis.ts';
import type { OptionTable } from './options.ts';
import { redisPy } from './redisPy/redisPy.ts';
import { redisson } from './redisson.ts';

// biome-ignore lint/suspicious/noExplicitAny: each library knows its own memory
type AnyLibrary = Library<any>;

export const LIBRARIES: Readonly<Record<string, AnyLibrary>> = {
  ioredis,
  'node-redis': nodeRedis,
  'redis-py': redisPy,
  jedis,
  'go-redis': goRedis,
  lettuce,
  redisson,
};

/** A library in a version whose options are known. */
export interface KnownLibrary {
  readonly library: string;
  readonly version: string;
  readonly options: OptionTable;
}

/** `ioredis`, or `ioredis@5` for a version of its own; null: it is not modelled. */
export function findLibrary(like: string): KnownLibrary | null {
  const [name, wanted] = like.split('@');
  // The table's own text, not an equal one: it is looked up with every write.
  const library = Object.keys(LIBRARIES).find((each) => each === name);
  if (library === undefined) return null;
  const { versions } = LIBRARIES[library]!;
  const known = Object.keys(versions).toReversed();
  const version = wanted === undefined ? known[0] : known.find((each) => isWithin(wanted, each));
  return version === undefined ? null : { library, version, options: versions[version]! };
}

/** 5 and 5.4 are within what is known as 5, 6 within 6.2; 6.1 is not. */
function isWithin(wanted: string, known: string): boolean {
  return `${wanted}.`.startsWith(`${known}.`) || `${known}.`.startsWith(`${wanted}.`);
}

/** As they are asked for. */
export const LIBRARY_NAMES: readonly string[] = Object.entries(LIBRARIES).flatMap(([name, { versions }]) => [
  name,
  ...Object.keys(versions).map((version) => `${name}@${version}`),
]);

const libraryOf = ({ spec }: Application): AnyLibrary => LIBRARIES[spec.library]!;

/** While a write is under way the next slot is waited for first: its reply nearly always comes before. */
function nextUs({ isWriting, nextWriteUs, timers }: Application, nowUs: number): number {
  let dueUs = isWriting && nextWriteUs <= nowUs ? NEVER : nextWriteUs;
  // By index: `of` makes an object of each time.
  for (let timer = 0; timer < timers.length; timer++) if (timers[timer]! < dueUs) dueUs = timers[timer]!;
  return smallInteger(dueUs);
}

/** After each stimulus; a subscription ends with its connection, whoever closed it. */
function goOn(application: Application, host: Host): void {
  const { subscription } = application;
  if (subscription !== 0 && host.peerAddress(subscription) === '') endSubscription(application, host);
  host.wakeAt(nextUs(application, host.nowUs));
}

function hear(application: Application, host: Host, connection: ConnectionId, message: Message): void {
  const library = libraryOf(application);
  if (application.subscription !== connection || message.kind !== 'message') {
    application.heard = message;
    application.heardOver = connection;
    library.receive(application, host, connection, message);
  } else receive(application.task, application.received!, host, message);
  if (application.subscription === connection) library.listened?.(application, host);
}

export const libraryBehaviour: Behaviour<ApplicationSpec, Application, null> = {
  format: () => null,

  boot(spec, _disk, host) {
    const library = LIBRARIES[spec.library]!;
    const application = createApplication(spec, library, host);
    library.start(application, host);
    goOn(application, host);
    return application;
  },

  accepted() {},

  connected(application, host, connection) {
    libraryOf(application).connected(application, host, connection);
    goOn(application, host);
  },

  failed(application, host, connection, reason) {
    libraryOf(application).lost(application, host, connection, CONNECT_FAILURES[reason]);
    goOn(application, host);
  },

  closed(application, host, connection) {
    libraryOf(application).lost(application, host, connection, 'CLOSED');
    goOn(application, host);
  },

  receive(application, host, connection, message) {
    if (application.received === null) libraryOf(application).receive(application, host, connection, message);
    else hear(application, host, connection, message);
    goOn(application, host);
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
    goOn(application, host);
  },

  resumed() {},

  signal(_application, host) {
    host.exit(0);
  },

  powerLoss() {},
};
