/**
 * The simulated server against redis-server 7.0.15, and its hash field expiry against 8.8: three clients send both the same random commands.
 * DIFFERENTIAL_RUNS=<sequences per family> makes the test longer.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { pairsOf } from '../../../../models/pairs.ts';
import { DATA_COMMANDS } from '../../../../models/redis/data/commands.ts';
import { commandSpecs } from '../../../../models/redis/syntax/commandSpecs.ts';
import { hasNewerCommand } from '../../../../models/redis/syntax/newerCommands.ts';
import { predatesCommand } from '../../../../models/redis/syntax/olderVersions.ts';
import { DEFAULT_TRAITS } from '../../../../models/serverTraits.ts';
import { loadScriptEngine } from '../../../../src/addons/applications/scripting/luaEngine.ts';
import { hasProgram, REDIS_8 } from '../../../support/programs.ts';
import { group } from '../../../support/redisLab.ts';
import { commandsAround, DUMP, FAMILIES, FILL, GENERATED_WORDS, type Words } from './commandArbitraries.ts';
import { normalise, type Tree } from './replyTrees.ts';
import { ask, type Connection, connectSimulated, RealServer } from './servers.ts';

const RUNS = Number(process.env.DIFFERENTIAL_RUNS ?? 12);

const CONFIG = [
  'save ""',
  'repl-ping-replica-period 100000',
  'notify-keyspace-events EA',
  // Small nodes, so that approximate trimming has something to remove.
  'stream-node-max-entries 3',
  'stream-node-max-bytes 60',
  'user limited on >secret ~?1 %R~?2 %W~x* &* +@all -@hash -zadd -xgroup|create',
];

/** Scripts that run the command in their arguments. */
const SCRIPTS = [
  'return redis.call(unpack(ARGV))',
  'return redis.pcall(unpack(ARGV))',
  'redis.setresp(3) return redis.pcall(unpack(ARGV))',
  "redis.call('SET', 's2', #ARGV) local reply = redis.call(unpack(ARGV)) redis.call('RPUSH', 'l2', type(reply)) return reply",
];

/** The text of these errors differs between releases of Redis 8. */
const MALFORMED = [
  'HEXPIRE kept 100 FIELDS 2 b',
  'HEXPIRE kept 100 FIELDS 1 b c',
  'HEXPIRE kept 100 FIELDS 0 b',
  'HEXPIRE kept 100 NX XX FIELDS 1 b',
  'HEXPIRE kept 100 ZZ 1 b',
  'HTTL kept NX FIELDS 1 b',
  'HPERSIST kept FIELDS 1 b c',
  'HGETDEL kept FIELDS x b',
  'HGETEX kept EX 100 PERSIST FIELDS 1 b',
  'HGETEX kept KEEPTTL FIELDS 1 b',
  'HSETEX kept FNX FXX FIELDS 1 b 1',
  'HSETEX kept FIELDS 2 b 1 c',
  'HSETEX kept EX FIELDS 1 b 1',
];

interface Step {
  readonly client: number;
  readonly words: Words;
  readonly script: string | null;
}

interface Case {
  readonly protocol: string;
  readonly hasSubscriber: boolean;
  readonly isFilled: boolean;
  readonly steps: readonly Step[];
}

/** Lua turns these replies into tables without an order, or they hold a time that it would round. */
const UNSTABLE_IN_SCRIPT = /^(HGETALL|XINFO|XREAD|H?P?EXPIRETIME|H?P?TTL)/;

class Client {
  readonly #connection: Connection;
  #queued: Step[] = [];
  /** The step whose reply has not come. */
  blockedOn: Step | null = null;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  send(step: Step): void {
    this.#connection.send(step.script === null ? step.words : ['EVAL', step.script, '0', ...step.words]);
    this.blockedOn = step;
  }

  async receive(): Promise<Tree | null> {
    const step = this.blockedOn;
    const reply = step && (await this.#connection.receive(/^(B[LRZ]|XREAD)/.test(step.words[0]!)));
    if (step === null || reply === null) return null;
    this.blockedOn = null;
    const name = step.script === null ? step.words[0] : 'EVAL';
    if (reply === '+QUEUED') this.#queued.push(step);
    else if (name === 'MULTI' && reply === '+OK') this.#queued = [];
    else if (name === 'EXEC' && Array.isArray(reply)) {
      return reply.map((item, at) => (at === 0 ? item : normalise(this.#queued[at - 1]!.words, item)));
    } else return normalise(step.words, reply);
    return reply;
  }
}

async function offsetOf(connection: Connection): Promise<number> {
  return Number(/master_repl_offset:(\d+)/.exec(String(await ask(connection, ['INFO', 'replication'])))![1]);
}

/** Everything that the clients see, step by step, and how many bytes each step adds to the replication stream. */
async function transcriptOf(
  connect: () => Promise<Connection>,
  { protocol, hasSubscriber, isFilled, steps }: Case,
  dump: readonly Words[],
) {
  const connections = [await connect(), await connect(), await connect(), await connect(), await connect()];
  const [control, subscriber, ...others] = connections as [Connection, Connection, ...Connection[]];
  const transcript: unknown[] = [];
  try {
    await ask(control, ['FLUSHALL']);
    if (isFilled) for (const words of FILL) await ask(control, words);
    if (hasSubscriber) await ask(subscriber, ['PSUBSCRIBE', '__keyevent*']);
    for (const connection of others) await ask(connection, ['HELLO', protocol]);
    await ask(others[2]!, ['AUTH', 'limited', 'secret']);
    const clients = others.map((connection) => new Client(connection));
    let offset = await offsetOf(control);
    for (const step of steps) {
      const sender = clients[step.client]!;
      if (sender.blockedOn !== null) continue;
      sender.send(step);
      const replies = [await sender.receive()];
      for (const client of clients) if (client !== sender) replies.push(await client.receive());
      const [before, events] = [offset, hasSubscriber ? await eventsOf(subscriber) : []];
      offset = await offsetOf(control);
      transcript.push({ ...step, replies, events, replicatedBytes: offset - before });
    }
    for (const words of dump) control.send(words);
    for (const words of dump)
      transcript.push([words.join(' '), normalise(words, (await control.receive())!)]);
    return transcript;
  } finally {
    for (const connection of connections) connection.close();
  }
}

/** The keyspace notifications since the last call. */
async function eventsOf(subscriber: Connection): Promise<string[]> {
  const events: string[] = [];
  for (
    let push = await ask(subscriber, ['PING']);
    push![1] === '$pmessage';
    push = await subscriber.receive()
  ) {
    events.push(`${push![3]} ${push![4]}`);
  }
  return events;
}

function casesOf(family: (typeof FAMILIES)[number]): fc.Arbitrary<Case> {
  const step = fc
    .record({
      // The third client has few rights, and Redis 8 words its refusals differently.
      client: fc.constantFrom(0, 0, 0, 1, 1, family === 'hashFieldExpiry' ? 1 : 2),
      words: commandsAround(family),
      script: fc.oneof({ arbitrary: fc.constant(null), weight: 6 }, fc.constantFrom(...SCRIPTS)),
    })
    .map((each) =>
      each.script?.includes('setresp') && UNSTABLE_IN_SCRIPT.test(each.words[0]!)
        ? { ...each, script: null }
        : each,
    );
  return fc.record({
    protocol: fc.constantFrom('2', '3'),
    hasSubscriber: fc.boolean(),
    isFilled: fc.boolean(),
    steps: fc.array(step, { maxLength: 60, size: 'max' }),
  });
}

test('the generator knows every simulated data command', () => {
  const names = Object.keys(DATA_COMMANDS).flatMap((name) => name.toUpperCase().split('|'));
  // The replies to these two are estimates.
  expect(names.filter((name) => !GENERATED_WORDS.has(name))).toEqual([
    'OBJECT',
    'ENCODING',
    'MEMORY',
    'USAGE',
  ]);
});

function serversOf(program: string, release: string) {
  const traits = { ...DEFAULT_TRAITS, release };
  const lab = group(1, CONFIG, { traits: { r1: traits, r2: traits } });
  const start = lab.world.snapshot();
  let real: RealServer;
  beforeAll(async () => {
    real = await RealServer.start(CONFIG, program);
    lab.world.scriptEngine = await loadScriptEngine();
  });
  afterAll(() => real.stop());

  async function compare(family: (typeof FAMILIES)[number], dump: readonly Words[], runs = RUNS) {
    let commands = 0;
    const property = fc.asyncProperty(casesOf(family), async (example) => {
      lab.world.restore(start);
      const simulated = await transcriptOf(async () => connectSimulated(lab, 'r1'), example, dump);
      const expected = await transcriptOf(() => real.connect(), example, dump);
      // The server must have dropped the clients that are still blocked before the next case begins.
      await ask(real.control, ['CLIENT', 'KILL', 'TYPE', 'normal']);
      for (const [at, step] of expected.entries()) expect(simulated[at]).toEqual(step);
      commands += expected.length - dump.length;
    });
    await fc.assert(property, { numRuns: runs });
    if (process.env.DIFFERENTIAL_RUNS) process.stdout.write(`${family}: ${commands} commands\n`);
  }

  /** What the real server says of these commands, or of all, in the form of the model's table. */
  async function realSpecs(...names: readonly string[]) {
    const commands = ((await ask(real.control, ['COMMAND', 'INFO', ...names])) as Tree[][]).slice(1);
    const texts = (list: Tree | undefined) =>
      (list as string[]).slice(1).map((word) => word.replace(/^\+@?/, ''));
    return [...commands, ...commands.flatMap((command) => command[10]!.slice(1) as Tree[][])].map(
      ([, name, arity, flags, first, last, step, categories]) => ({
        name: name!.slice(1) as string,
        arity: Number(arity!.slice(1)),
        flagWords: texts(flags),
        categories: texts(categories).filter((category) => category !== 'slow'),
        keyPositions: [first, last, step].map((position) => Number(position!.slice(1))),
      }),
    );
  }
  return { lab, start, real: () => real, compare, realSpecs };
}

const LATER_COMMANDS = [...commandSpecs().keys()].filter((name) => predatesCommand(DEFAULT_TRAITS, name));

describe.skipIf(!hasProgram('redis-server', 'v=7.0.15'))('against redis-server 7.0.15', () => {
  const { real, compare, realSpecs } = serversOf('redis-server', '7.0.15');

  test.each(FAMILIES)('%s: replies, notifications, replicated bytes and final data are equal', (family) =>
    compare(family, DUMP),
  );

  test('the command table has the arity, flags, categories and key positions of every command', async () => {
    const expected = await realSpecs();
    expect(commandSpecs().size - LATER_COMMANDS.length).toBe(expected.length);
    for (const spec of expected) expect(commandSpecs().get(spec.name)).toMatchObject(spec);
  });

  test('each command exists from the series that COMMAND DOCS gives', async () => {
    const docs = ((await ask(real().control, ['COMMAND', 'DOCS'])) as Tree[]).slice(1);
    const fieldOf = (doc, name) => (doc.includes(name) ? doc[doc.indexOf(name) + 1] : ['*']);
    const entriesOf = (items) =>
      pairsOf(items).flatMap(([name, doc]) => [
        [name.slice(1), fieldOf(doc, '$since').slice(1, 4)],
        ...entriesOf(fieldOf(doc, '$subcommands').slice(1)),
      ]);
    // HELP, and CLUSTER, which is refused anyway, came subcommand by subcommand.
    const entries = entriesOf(docs).filter(([name]) => !/\|help$|^cluster\|/.test(name));
    expect(entries.length).toBeGreaterThan(300);
    for (const release of ['3.2', '4.0', '5.0', '6.0', '6.2']) {
      const lacking = entries.filter(([name]) => predatesCommand({ ...DEFAULT_TRAITS, release }, name));
      expect(lacking).toEqual(entries.filter(([, since]) => since > release));
    }
  });
});

describe.skipIf(!hasProgram(REDIS_8, 'v=8.8.'))('hash field expiry against redis-server 8.8', () => {
  const { lab, start, real, compare, realSpecs } = serversOf(REDIS_8, '8.8.0');
  const dump = ['h1', 's1', 'l1'].flatMap((key) => [
    // Not HGETALL: Redis orders a small hash by the expiry of its fields.
    ['HMGET', key, 'a', 'b', '1', '20', ''],
    ['HPEXPIRETIME', key, 'FIELDS', '5', 'a', 'b', '1', '20', ''],
  ]);

  test('replies, notifications, replicated bytes and final data are equal', () =>
    compare('hashFieldExpiry', dump, 3 * RUNS));

  test('the command table describes its commands', async () => {
    const expected = await realSpecs(...LATER_COMMANDS);
    expect(expected).toHaveLength(12);
    for (const spec of expected) expect(commandSpecs().get(spec.name)).toMatchObject(spec);
  });

  test('the model has or names every command of this release, so that none is refused as unknown', async () => {
    const names = ((await ask(real().control, ['COMMAND', 'LIST'])) as string[]).slice(1);
    const traits = { ...DEFAULT_TRAITS, release: '8.8.0' };
    const isKnown = (name) =>
      commandSpecs().has(name) || [name, name.split('|')[0]].some((each) => hasNewerCommand(traits, each));
    expect(names.length).toBeGreaterThan(400);
    expect(names.map((name) => name.slice(1).toLowerCase()).filter((name) => !isKnown(name))).toEqual([]);
  });

  /** The replies to some commands, and the notifications, until a hash has expired that nobody looks at. */
  async function expiryOn(connect, wait) {
    const [client, subscriber] = [await connect(), await connect()];
    const replies = [];
    const run = async (...lines) => {
      for (const line of lines) replies.push(await ask(client, line.split(' ')));
    };
    await run('FLUSHALL', 'HSET kept a 1 b 2', 'HSET gone a 1');
    await ask(subscriber, ['PSUBSCRIBE', '__keyevent*']);
    await run(
      'MULTI',
      'HPEXPIRE kept 50 FIELDS 1 a',
      'HPEXPIRE gone 50 FIELDS 1 a',
      'RENAME gone moved',
      'EXEC',
    );
    const events = [];
    while (!['kept', 'moved'].every((key) => events.includes(`$__keyevent@0__:hexpired $${key}`))) {
      await wait();
      events.push(...(await eventsOf(subscriber)));
    }
    await run('HGETALL kept', 'EXISTS moved', 'HTTL kept FIELDS 2 a b', 'OBJECT ENCODING kept');
    for (const line of MALFORMED) replies.push([line, (await ask(client, line.split(' ')))[0]]);
    client.close();
    subscriber.close();
    return { replies, events: events.sort() };
  }

  test('fields expire by themselves, and malformed commands are refused', async () => {
    lab.world.restore(start);
    expect(
      await expiryOn(
        () => connectSimulated(lab, 'r1'),
        () => lab.run(0.2),
      ),
    ).toEqual(
      await expiryOn(
        () => real().connect(),
        () => sleep(20),
      ),
    );
  });
});
