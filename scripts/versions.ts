/**
 * Asks real servers for their directives and commands, and names those that a configuration for that version may not have here: `tsx
 * scripts/versions.ts <redis-server or valkey-server>...`. What it names belongs into src/domain/deployment/versionWords.ts; then it exits 1.
 */
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { defaultRedisConfig } from '../models/redis/config.ts';
import { parseLines } from '../src/domain/deployment/confFile.ts';
import { applyRedisLines } from '../src/domain/deployment/redisConf.ts';
import type { ServerVersion } from '../src/domain/deployment/serverVersion.ts';
import { isFrom } from '../src/domain/deployment/versions.ts';
import { hasErrors, type Problems } from '../src/util/parsing/problems.ts';
import { serverOf, versionOf } from './record/programs.ts';

/** A line for each directive with its default, and one for a user who is denied each command. */
function linesOf(ask: (...words: string[]) => string[], server: ServerVersion): string[] {
  const pairs = ask('CONFIG', 'GET', '*');
  const directives = pairs.flatMap((name, place) => {
    const value = pairs[place + 1];
    // Before 7.0 only CONFIG SET knew it.
    if (name === 'watchdog-period' && !isFrom(server, '7.0')) return [];
    return place % 2 === 0 && value
      ? [`${name} ${name === 'proc-title-template' ? `"${value}"` : value}`]
      : [];
  });
  const commands = isFrom(server, '7.0') ? ask('COMMAND', 'LIST') : [];
  const denied = [...commands, ...ask('ACL', 'CAT').map((category) => `@${category}`)];
  return [...directives, ...denied.map((word) => `user somebody -${word}`)];
}

function isRefused(line: string, server: ServerVersion): boolean {
  const problems: Problems = [];
  applyRedisLines(defaultRedisConfig(), parseLines(line, 'redis.conf', problems), problems, server);
  return hasErrors(problems);
}

async function linesOfReal(program: string, server: ServerVersion): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), 'sentinelsim-'));
  const socket = join(folder, 'socket');
  const child = spawn(program, ['--port', '0', '--unixsocket', socket], { cwd: folder, stdio: 'ignore' });
  try {
    while (!existsSync(socket) && child.exitCode === null) await setTimeout(50);
    const ask = (...words: string[]) =>
      execFileSync('redis-cli', ['-s', socket, ...words], { encoding: 'utf8' })
        .split('\n')
        .slice(0, -1);
    return linesOf(ask, server);
  } finally {
    child.kill('SIGKILL');
    rmSync(folder, { recursive: true });
  }
}

for (const program of process.argv.slice(2)) {
  const name = versionOf(program);
  const server = serverOf(name);
  const lines = await linesOfReal(program, server);
  const refused = lines.filter((line) => isRefused(line, server));
  process.stdout.write(`${name}: ${lines.length - refused.length} of ${lines.length} lines are taken\n`);
  for (const line of refused) process.stdout.write(`  ${line}\n`);
  if (refused.length > 0) process.exitCode = 1;
}
