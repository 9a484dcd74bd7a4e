/** CONFIG REWRITE, which Sentinels send too. */
import { errorReply, OK, type Reply } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { fsync } from '../clock.ts';
import { log } from '../log.ts';
import type { RedisState } from '../state.ts';
import { cloneRedisConfig } from './config.ts';

/** Saves the configuration, so that the role and the changes of CONFIG SET survive a restart (R-ROLE-6). */
export function configRewrite(state: RedisState, host: Host): Reply {
  if (state.configFile === 'none') return errorReply('ERR The server is running without a config file');
  const problem = rewriteProblem(state, host);
  if (problem !== null) return errorReply(`ERR Rewriting config file: ${problem}`);
  fsync(state, host);
  // With an ACL file, only ACL SAVE saves the users (R-ACL-3).
  state.disk.config = { ...cloneRedisConfig(state.config), users: state.deployedUsers ?? state.config.users };
  log(state, host, '# CONFIG REWRITE executed with success.');
  return OK;
}

function rewriteProblem(state: RedisState, host: Host): string | null {
  if (state.configFile === 'not-replaceable') return 'Device or resource busy';
  if (state.configFile === 'read-only') return 'Read-only file system';
  return host.diskWritable() ? null : 'No space left on device';
}
