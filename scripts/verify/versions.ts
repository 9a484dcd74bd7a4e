/**
 * Queries real servers for their directives and commands, and lists those that the config parser rejects for
 * that version: `tsx scripts/verify/versions.ts <redis-server or valkey-server>...`. Exits with 1 if there are any;
 * add them to src/domain/deployment/versions/versionSupport.ts.
 */
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { defaultRedisConfig } from '../../models/redis/config/config.ts';
import { parseLines } from '../../src/domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../../src/domain/deployment/config/redisConf.ts';
import type { ServerVersion } from '../../src/domain/deployment/versions/serverVersion.ts';
import { isVersionAtLeast } from '../../src/domain/deployment/versions/versions.ts';
import { hasErrors, type Problems } from '../../src/util/parsing/problems.ts';
import { toServerVersion, versionOf } from '../record/redisBinaries.ts';

/**
 * Builds config lines to test: each directive with its default value, and an ACL user line that denies each
 * command and category.
 */
function buildConfigLines(query: (...args: string[]) => string[], server: ServerVersion): string[] {
  const pairs = query('CONFIG', 'GET', '*');
  const directives = pairs.flatMap((name, index) => {
    const value = pairs[index + 1];
    // Before 7.0 this directive was accepted only by CONFIG SET.
    if (name === 'watchdog-period' && !isVersionAtLeast(server, '7.0')) return [];
    return index % 2 === 0 && value
      ? [`${name} ${name === 'proc-title-template' ? `"${value}"` : value}`]
      : [];
  });
  const commands = isVersionAtLeast(server, '7.0') ? query('COMMAND', 'LIST') : [];
  const denied = [...commands, ...query('ACL', 'CAT').map((category) => `@${category}`)];
  return [...directives, ...denied.map((name) => `user somebody -${name}`)];
}

function isRejected(line: string, server: ServerVersion): boolean {
  const problems: Problems = [];
  applyRedisLines(defaultRedisConfig(), parseLines(line, 'redis.conf', problems), problems, server);
  return hasErrors(problems);
}

async function configLinesFromServer(program: string, server: ServerVersion): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), 'sentinelsim-'));
  const socket = join(folder, 'socket');
  const child = spawn(program, ['--port', '0', '--unixsocket', socket], { cwd: folder, stdio: 'ignore' });
  try {
    while (!existsSync(socket) && child.exitCode === null) await setTimeout(50);
    const query = (...args: string[]) =>
      execFileSync('redis-cli', ['-s', socket, ...args], { encoding: 'utf8' })
        .split('\n')
        .slice(0, -1);
    return buildConfigLines(query, server);
  } finally {
    child.kill('SIGKILL');
    rmSync(folder, { recursive: true });
  }
}

for (const program of process.argv.slice(2)) {
  const name = versionOf(program);
  const server = toServerVersion(name);
  const lines = await configLinesFromServer(program, server);
  const rejected = lines.filter((line) => isRejected(line, server));
  process.stdout.write(`${name}: ${lines.length - rejected.length} of ${lines.length} lines are taken\n`);
  for (const line of rejected) process.stdout.write(`  ${line}\n`);
  if (rejected.length > 0) process.exitCode = 1;
}
