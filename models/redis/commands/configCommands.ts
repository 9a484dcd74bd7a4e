/** CONFIG GET and SET. */
import { withDefaultPassword } from '../../acl/userLine.ts';
import { errorReply, OK, type Reply } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { textMap } from '../../replies.ts';
import { beginInitialRewrite } from '../child.ts';
import { changeHz } from '../clock.ts';
import { cloneRedisConfig, type RedisConfig } from '../config/config.ts';
import {
  BAD_DIRECTIVE,
  changeRefusal,
  getDirectives,
  lacksDirective,
  setDirective,
} from '../config/directives.ts';
import { setRewriteMark, stopAof, syncAof } from '../persistence/aof.ts';
import { LOADING } from '../refuse.ts';
import { refreshGoodReplicas } from '../replication/replicas.ts';
import type { RedisState } from '../state.ts';

export function configGet(state: RedisState, patterns: readonly string[]): Reply {
  const fields: string[] = [];
  const seen = new Set<string>();
  for (const pattern of patterns) {
    for (const [name, value] of getDirectives(state.config, pattern)) {
      if (seen.has(name) || lacksDirective(state.traits, name)) continue;
      seen.add(name);
      fields.push(name, value);
    }
  }
  return { ...textMap(fields), addressesIn: 'fields' };
}

/** The smallest backlog that CONFIG SET allows. A file may ask for less (R-BKLG-6). */
const LEAST_BACKLOG_BYTES = 16_384;

/** The directives that cannot be set while the server loads (DENY_LOADING_CONFIG). */
const NOT_WHILE_LOADING: ReadonlySet<string> = new Set(['appendonly', 'repl-diskless-load', 'dir']);

function refuseSet(name: string, problem: string): Reply {
  return errorReply(
    problem === BAD_DIRECTIVE
      ? `ERR Unknown option or number of arguments for CONFIG SET - '${name}'`
      : `ERR CONFIG SET failed (possibly related to argument '${name}') - ${problem}`,
  );
}

/** CONFIG SET applies all pairs or none. It checks all names first, then the values. */
export function configSet(
  state: RedisState,
  host: Host,
  pairs: readonly (readonly [string, string])[],
): Reply {
  if (state.load !== null && pairs.some(([name]) => NOT_WHILE_LOADING.has(name.toLowerCase())))
    return LOADING;
  const changed = cloneRedisConfig(state.config);
  const seen = new Set<string>();
  for (const [name] of pairs) {
    const word = name.toLowerCase();
    if (lacksDirective(state.traits, word)) return refuseSet(name, BAD_DIRECTIVE);
    const refusal = changeRefusal(changed, word) ?? (seen.has(word) ? 'duplicate parameter' : null);
    if (refusal !== null) return refuseSet(name, refusal);
    seen.add(word);
  }
  for (const [name, value] of pairs) {
    const problem = setDirective(changed, name, [value]);
    if (problem !== null) return refuseSet(name, problem);
  }
  const before = state.config;
  state.config = changed;
  applyChanges(state, host, before);
  return OK;
}

/** Applies the side effects of changed settings, such as starting the AOF. */
function applyChanges(state: RedisState, host: Host, before: RedisConfig): void {
  const now = state.config;
  state.roomBytes = -1;
  if (now.hz !== before.hz) changeHz(state, host, before.hz);
  if (now.appendonly && !before.appendonly) beginInitialRewrite(state, host);
  if (!now.appendonly && before.appendonly) stopAof(state, host);
  // As since Redis 7.0.11. Earlier versions wait for the next write (R-AOF-3).
  if (now.appendfsync === 'always' && before.appendfsync !== 'always') syncAof(state, host);
  if (
    now.minReplicasToWrite !== before.minReplicasToWrite ||
    now.minReplicasMaxLagSec !== before.minReplicasMaxLagSec
  ) {
    refreshGoodReplicas(state, host);
  }
  if (now.replBacklogSizeBytes !== before.replBacklogSizeBytes) {
    now.replBacklogSizeBytes = Math.max(now.replBacklogSizeBytes, LEAST_BACKLOG_BYTES);
  }
  if (now.requirepass !== before.requirepass) {
    now.users = withDefaultPassword(now.users, now.requirepass);
  }
  setRewriteMark(state);
  state.rescheduleNeeded = true;
}
