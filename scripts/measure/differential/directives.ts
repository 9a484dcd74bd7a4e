/** Asks a real server and Sentinel for their directives, and proposes values for each. Uses none of our tables. */

import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { memoize } from '../../../src/util/memoize.ts';
import { sendRequest } from '../../record/controlSocket.ts';
import type { RedisBinaries } from '../../record/redisBinaries.ts';

/** For each directive, the lines to choose from. */
export type Choices = readonly (readonly string[])[];

export const MASTER_NAME = 'main';

/** The recorder needs a child process, and its socket. */
const RESERVED = ['daemonize', 'unixsocket'];

/** No path leaves the folder of its node, and the address leads nowhere. */
const TEXTS = ['""', 'word', '"two words"', 'missing/file', '10.77.9.9', '1'];

function valuesLike(current: string): string[] {
  if (/^(?:yes|no)$/.test(current)) return [current === 'yes' ? 'no' : 'yes'];
  const number = /^-?\d+$/.test(current) ? Number(current) : null;
  if (number !== null)
    return [0, 1, 2, -1, Math.ceil(number / 2), number * 2 || 10, number * 10 || 1000].map(String);
  return /\d \d/.test(current) ? ['0', '1', '100'].map((each) => current.replace(/\d+/g, each)) : TEXTS;
}

const linesOf = (name: string, values: readonly string[]): string[] =>
  values.map((value) => `${name} ${value}`);

/** No command lists these. */
const FILE_ONLY: Choices = [
  linesOf(
    'rename-command',
    ['CONFIG', 'INFO', 'SLAVEOF', 'PUBLISH', 'CLIENT', 'KEYS', 'MULTI'].map((name) => `${name} ""`),
  ),
  linesOf('user', [
    'default on nopass ~* &* +@all -@dangerous',
    'default on nopass ~* resetchannels +@all',
    'app on nopass +@read',
  ]),
  linesOf('loadmodule', ['missing.so']),
];
const PER_MASTER: Choices = Object.entries({
  'down-after-milliseconds': valuesLike('500'),
  'failover-timeout': valuesLike('500'),
  'parallel-syncs': valuesLike('1'),
  'master-reboot-down-after-period': valuesLike('0'),
  'config-epoch': valuesLike('0'),
  'leader-epoch': valuesLike('0'),
  'auth-pass': TEXTS,
  'auth-user': TEXTS,
  'notification-script': TEXTS,
  'client-reconfig-script': TEXTS,
  'rename-command': ['CONFIG other', 'SLAVEOF other', 'INFO other'],
  'known-replica': ['10.77.9.9 6379'],
  'known-sentinel': [`10.77.9.9 26379 ${'a'.repeat(40)}`],
}).map(([name, values]) => linesOf(`sentinel ${name} ${MASTER_NAME}`, values));

/** `prefix` precedes both the command and the lines. */
async function askForChoices(program: string, prefix: readonly string[]): Promise<Choices> {
  const folder = mkdtempSync(join(tmpdir(), 'sentinelsim-directives-'));
  const control = { socketPath: join(folder, 's'), password: '' };
  writeFileSync(join(folder, 'conf'), 'port 0\nunixsocket s\n');
  const child = spawn(program, ['./conf'], { cwd: folder, stdio: 'ignore' });
  try {
    while ((await sendRequest(control, ['PING'])) === null && child.exitCode === null) await sleep(50);
    const reply = await sendRequest(control, [...prefix, 'CONFIG', 'GET', '*']);
    if (!Array.isArray(reply)) throw new Error(`${program} does not list its directives`);
    const choices: string[][] = [];
    for (let index = 0; index < reply.length; index += 2) {
      const [name, current] = [String(reply[index]), String(reply[index + 1])];
      if (RESERVED.includes(name)) continue;
      // The refusal of a word lists the accepted ones.
      const refusal = /^[a-z-]+$/.test(current)
        ? await sendRequest(control, [...prefix, 'CONFIG', 'SET', name, '?'])
        : '';
      const words = /one of the following: ([\w, -]+)/.exec(JSON.stringify(refusal))?.[1]?.split(', ');
      choices.push(linesOf([...prefix, name].join(' '), words ? [...words, 'word'] : valuesLike(current)));
    }
    return choices.sort();
  } finally {
    child.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  }
}

export const choicesOf = memoize(async ({ server, sentinel }: RedisBinaries) => ({
  server: [...(await askForChoices(server, [])), ...FILE_ONLY],
  sentinel: [...(await askForChoices(sentinel, ['sentinel'])), ...PER_MASTER],
}));
