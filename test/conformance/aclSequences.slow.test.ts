/** Sends random sequences of ACL commands, logins and restarts to a real node of Redis 7.0 and to the model. */

import { writeFileSync } from 'node:fs';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, describe, expect, test } from 'vitest';
import { sha256 } from '../../models/acl/sha256.ts';
import type { Reply } from '../../models/commands.ts';
import { LOOPBACK } from '../../models/network/address.ts';
import { parseOutsideRequest } from '../../models/parseRequest.ts';
import { encodeRequest, ReplyReader } from '../../scripts/record/resp.ts';
import { replyJson } from '../../src/domain/runResult/replyJson.ts';
import type { RespJson } from '../../src/domain/runResult/runDocument.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { createCluster } from '../../src/simulation/run/cluster.ts';
import { hasProgram } from '../support/programs.ts';
import { restartNode, startNode, stopAllNodes } from '../support/realNodes.ts';
import { type PeerState, peerBehaviour } from '../support/redisPeer.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

/** For each kind of node. */
const SEQUENCES = Number(process.env.ACL_SEQUENCES ?? 15);
const CLOSED = '<closed>';

const USERS = ['default', 'app', 'other'];
const PASSWORDS = ['one', 'two'];
/** No sequence changes the user `admin`. */
const FIRST_USERS = [
  'user admin on >admin ~* &* +@all',
  'user default on >one ~* &* +@all',
  'user app on >one ~* &* +@all',
];

type Words = readonly string[];
type Connection = (words: Words) => RespJson | Promise<RespJson>;

interface Node {
  connect(): Connection;
  restart(): unknown;
}

interface Kind {
  readonly isSentinel: boolean;
  readonly hasAclFile: boolean;
}

async function realNode({ isSentinel, hasAclFile }: Kind): Promise<Node> {
  const aclFile = join(temporaryFolder(), 'users.acl');
  writeFileSync(aclFile, FIRST_USERS.join('\n'));
  const lines = hasAclFile ? [`aclfile ${aclFile}`] : FIRST_USERS;
  let node = await startNode([...lines, isSentinel ? 'sentinel resolve-hostnames no' : 'save ""'].join('\n'));
  return {
    connect() {
      const [socket, reader] = [createConnection(node.port, LOOPBACK), new ReplyReader()];
      let answer = (_: RespJson) => {};
      socket.on('data', (chunk: Buffer) => reader.read(chunk).map(replyJson).forEach(answer));
      socket.on('close', () => answer(CLOSED)).on('error', () => {});
      return (words) =>
        new Promise((resolve) => {
          answer = resolve;
          if (socket.destroyed) resolve(CLOSED);
          else socket.write(encodeRequest(words));
        });
    },
    async restart() {
      node = await restartNode(node);
    },
  };
}

function simulatedNode({ isSentinel, hasAclFile }: Kind): Node {
  const sentinel = [...FIRST_USERS, 'sentinel resolve-hostnames yes', 'sentinel monitor m server 6379 1'];
  const name = isSentinel ? 'sentinel' : 'server';
  const topology = {
    redis: { server: FIRST_USERS },
    sentinels: { sentinel },
    aclFiles: hasAclFile ? { [name]: 'writable' } : {},
  };
  const scenario = parseScenario(JSON.stringify({ name: 'acl', topology, duration: '1s' }), 'acl.yaml');
  const none = { min: 0, max: 0 };
  const program = {
    name: 'peer',
    machine: Number(isSentinel),
    port: 0,
    behaviour: peerBehaviour,
    spec: null,
  };
  const { world, processByName } = createCluster(scenario, 1, {
    literalTicks: false,
    extraPrograms: () => [{ ...program, bootUs: none, killTeardownUs: none }],
  });
  const [node, peer] = [processByName.get(name)!, processByName.get('peer')!];
  const advance = () => world.runUntil(world.nowUs + 200_000);
  world.start(node);
  world.start(peer);
  advance();
  return {
    connect() {
      const talk = { heard: [] as PeerState['asked'], closedUs: null };
      let connection = 0;
      world.interact<PeerState>(peer, ({ talks }, host) => {
        connection = host.connect(LOOPBACK, world.plan.programs[node]!.port);
        talks.set(connection, talk);
      });
      return (words) => {
        world.interact(peer, (_, host) => host.send(connection, parseOutsideRequest(words)));
        advance();
        const heard = talk.heard.shift();
        return heard === undefined ? CLOSED : replyJson(heard.message as Reply);
      };
    },
    restart() {
      world.kill(node);
      advance();
      world.start(node);
      advance();
    },
  };
}

const oneOf = (...lines: string[]) => fc.constantFrom(...lines.map((line) => line.split(' ')));

const validRule = oneOf(
  ...[
    'on',
    'on',
    'off',
    'nopass',
    'resetpass',
    'reset',
    'clearselectors',
    'ON',
    '+@all',
    '-@all',
    'allcommands',
  ],
  ...PASSWORDS.flatMap((each) => [
    `>${each}`,
    `>${each}`,
    `<${each}`,
    `#${sha256(each)}`,
    `!${sha256(each)}`,
  ]),
  ...['+ping', '-ping', '-subscribe', '+@pubsub', '-@dangerous', '+acl|whoami', '-acl', '+get', '-@write'],
  ...[
    '~*',
    'resetkeys',
    'resetkeys ~a*',
    'resetkeys %R~a',
    '~b',
    '&*',
    '&b',
    'resetchannels',
    'resetchannels &a',
  ],
  ...['resetchannels &a*', '(+subscribe &a)', '(+set ~b)', '+sentinel|myid', '-sentinel'],
);
const invalidRule = oneOf('one', '+nothing', '-@nothing', '#12', '(+ping', '(nopass)', '+sentinel|nothing');
const user = fc.constantFrom(...USERS);
const password = fc.constantFrom(...PASSWORDS);

function stepsFor({ isSentinel }: Kind) {
  const rules = fc.array(fc.oneof({ arbitrary: validRule, weight: 15 }, invalidRule), { maxLength: 4 });
  const setUser = fc.tuple(user, rules).map(([name, all]) => ['ACL', 'SETUSER', name, ...all.flat()]);
  const ofKind = isSentinel
    ? oneOf('SENTINEL FLUSHCONFIG', 'SENTINEL CONFIG SET sentinel-pass two')
    : oneOf(
        'CONFIG REWRITE',
        'CONFIG REWRITE',
        'CONFIG SET requirepass one',
        'CONFIG SET requirepass two',
        'CONFIG SET requirepass ',
      );
  const change = fc.oneof(
    { arbitrary: setUser, weight: 6 },
    fc.array(user, { minLength: 1, maxLength: 2 }).map((names) => ['ACL', 'DELUSER', ...names]),
    { arbitrary: oneOf('ACL SAVE', 'ACL SAVE', 'ACL LOAD', 'ACL USERS', 'restart'), weight: 2 },
    ofKind,
  );
  const use = fc.oneof(
    { arbitrary: fc.tuple(user, password).map((login) => ['AUTH', ...login]), weight: 2 },
    password.map((each) => ['AUTH', each]),
    {
      arbitrary: oneOf('PING', 'PING', 'ACL WHOAMI', 'SUBSCRIBE a', 'PSUBSCRIBE a*', 'ACL DELUSER app'),
      weight: 3,
    },
    ...(isSentinel ? [] : [oneOf('GET a', 'SET b 1', 'MULTI', 'EXEC')]),
  );
  // Connection 0 is the administrator's.
  const step = fc.oneof(fc.tuple(fc.constant(0), change), fc.tuple(fc.constantFrom(1, 2), use));
  // Inside MULTI, SUBSCRIBE is not simulated, and Redis drops the reply to a client that deletes its own user.
  const suits = step.filter(
    ([index, words]) => index === 0 || !(index === 1 ? /MULTI/ : /SUBSCRIBE|DELUSER/).test(words.join()),
  );
  return fc.array(suits, { minLength: 40, maxLength: 40 });
}

/** The reply to each step, and then to each login. */
async function transcriptOf(node: Node, steps: readonly (readonly [number, Words])[]): Promise<string[]> {
  const connections = new Map<number, Connection>();
  const lines: string[] = [];
  async function send(index: number, words: Words): Promise<void> {
    if (!connections.has(index)) {
      connections.set(index, node.connect());
      await connections.get(index)!(
        index === 0 ? ['AUTH', 'admin', 'admin'] : ['AUTH', USERS[index % 2]!, 'one'],
      );
    }
    const reply = await connections.get(index)!(words);
    lines.push(`${index}: ${words.join(' ')} -> ${JSON.stringify(reply)}`);
    if (reply === CLOSED) connections.delete(index);
  }
  for (const [index, words] of steps) {
    if (words[0] === 'restart') {
      await node.restart();
      connections.clear();
    } else await send(index, words);
  }
  for (const name of USERS)
    for (const each of [...PASSWORDS, 'wrong']) {
      const ask = node.connect();
      lines.push(JSON.stringify([name, each, await ask(['AUTH', name, each]), await ask(['PING'])]));
    }
  return lines;
}

afterEach(stopAllNodes);

describe.runIf(hasProgram('redis-server', 'v=7.0.'))(
  'the replies and logins of Redis 7.0 (R-ACL-1..4)',
  () => {
    test.each([
      { isSentinel: false, hasAclFile: false },
      { isSentinel: false, hasAclFile: true },
      { isSentinel: true, hasAclFile: false },
      { isSentinel: true, hasAclFile: true },
    ])('%j', async (kind) => {
      for (const steps of fc.sample(stepsFor(kind), SEQUENCES)) {
        const real = await transcriptOf(await realNode(kind), steps);
        await stopAllNodes();
        expect(await transcriptOf(simulatedNode(kind), steps)).toEqual(real);
      }
    });
  },
);
