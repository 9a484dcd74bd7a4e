/** Decides from a line's first word whether the line is a shell command or a Redis command. */
import { parseRequest } from '../../../../models/parseRequest.ts';

/** Known programs, shell built-ins and shell keywords. */
const SHELL_COMMANDS = new Set(
  `docker docker-compose podman podman-compose kubectl helm redis-cli valkey-cli redis-server redis-sentinel valkey-server systemctl service
  sudo alias shopt cd cp mv rm mkdir touch ln ls cat echo printf sed awk grep egrep head tail cut tr sort uniq wc tee xargs find chmod chown tar gzip gunzip
  sleep watch while until for if case export set source . test [ [[ time timeout ping nc telnet curl wget ssh scp rsync diff date exit true false
  kill pkill killall ps top df du free env nohup seq read function journalctl iptables tc ip ss netstat lsof git make npm npx pip python python3
  node bash sh zsh apt apt-get yum dnf brew apk jq openssl vi vim nano less more bc column nslookup dig getent host hostname id whoami uname winpty redis-benchmark mvn go java yarn cargo dotnet gradle`
    .split(/\s+/)
    .filter((word) => word !== ''),
);

/** The shell's `wait`, unlike that of Redis, and a group of commands, unlike a remark in brackets. */
const JOB_SYNTAX =
  /^wait\s*(?:$|[;&#"$%])|^[({](?:(?=.*[;&|]).*\b|\s*)(?:docker(?:-compose)?|kubectl|\w+-cli) /;

export function firstWord(line: string): string {
  const bare = line.trim().replace(/^(?:[A-Za-z_]\w*=(?:"[^"]*"|'[^']*'|\$\([^)]*\)|\S*)\s+)+(?=\S)/, '');
  return /^[^\s;|&()]+/.exec(bare)?.[0] ?? '';
}

/** Whether the line looks like a shell command, a variable assignment or a function definition. */
export function isShellCommand(line: string): boolean {
  const word = firstWord(line);
  if (JOB_SYNTAX.test(line.trim())) return true;
  if (SHELL_COMMANDS.has(word) || /^[\w/.-]+\.sh$/.test(word) || /^(?:\.{0,2}\/|~\/)[\w./-]+$/.test(word))
    return true;
  return /^[A-Za-z_]\w*=/.test(line.trim()) || /^[A-Za-z_][\w-]*\s*\(\)/.test(line.trim());
}

/** Whether the line is a shell command and no Redis command, so that it ends an open redis-cli session. */
export function isShellOnlyCommand(line: string): boolean {
  return isShellCommand(line) && !isRedisCommand(line);
}

const EXTRA_REDIS_COMMANDS =
  /^(?:SENTINEL|CLUSTER|MODULE|LATENCY|MEMORY|OBJECT|XADD|XRANGE|ZADD|ZRANGE|HSET|HGETALL|SADD|SMEMBERS|MGET|MSET|TTL|EXPIRE|INCR|SCAN|SELECT|HELLO|FLUSHDB|FLUSHALL|KEYS|DBSIZE)$/;

/** Whether the line is a Redis command as typed into redis-cli, such as `SET a b`. */
export function isRedisCommand(line: string): boolean {
  const words = line.trim().split(/\s+/);
  const name = words[0] ?? '';
  if (!/^[A-Za-z]+$/.test(name) || (SHELL_COMMANDS.has(name) && name !== 'exit')) return false;
  if (EXTRA_REDIS_COMMANDS.test(name.toUpperCase())) return true;
  const { kind } = parseRequest(words);
  return kind !== 'UNKNOWN';
}
