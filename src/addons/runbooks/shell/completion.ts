/** Tab completion for `sentinelsim shell`: commands, subcommands, events, and container and node names. */
import { eventNames } from '../../../cli/explanation/eventGlossary.ts';
import { BUILTIN_COMMANDS } from './builtinCommands.ts';
import type { PromptSession } from './session.ts';

const COMMANDS = [
  'docker',
  'docker compose',
  'docker exec',
  'docker logs',
  'docker ps',
  'redis-cli',
  'sleep',
];

/** Completions by the pattern of the text before the current word. */
const ARGUMENT_COMPLETIONS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^docker compose $/, ['down', 'exec', 'logs', 'ps', 'restart', 'start', 'stop', 'up -d']],
  [
    /^docker $/,
    ['compose', 'exec', 'inspect', 'kill', 'logs', 'pause', 'ps', 'restart', 'start', 'stop', 'unpause'],
  ],
  [
    /(?:redis|valkey)-cli .*\bsentinel $/i,
    [
      'ckquorum',
      'failover',
      'get-master-addr-by-name',
      'master',
      'masters',
      'replicas',
      'reset',
      'sentinels',
    ],
  ],
  [
    /(?:redis|valkey)-cli .*\binfo $/i,
    ['clients', 'memory', 'persistence', 'replication', 'server', 'stats'],
  ],
];

function candidatesAfter(before: string, { host: { runtime } }: PromptSession): readonly string[] {
  if (before === '') return [...Object.keys(BUILTIN_COMMANDS), ...COMMANDS];
  if (/^when $/.test(before)) return eventNames();
  const next = ARGUMENT_COMPLETIONS.find(([pattern]) => pattern.test(before));
  if (next !== undefined) return next[1];
  const { redis, sentinels } = runtime.deployment;
  const nodes = [...redis, ...sentinels].map(({ name }) => name);
  return [...new Set([...runtime.containers.map(({ name }) => name), ...nodes, 'redis-cli'])];
}

/** Completer for Node's readline: returns the completions of the last word, and that word. */
export function completionsOf(line: string, session: PromptSession): [string[], string] {
  const last = /\S*$/.exec(line)![0];
  const before = line.slice(0, line.length - last.length);
  const matches = candidatesAfter(before, session).filter((word) => word.startsWith(last));
  return [matches.map((word) => `${word} `), last];
}
