/**
 * Entry point of `typed.js`: the Redis and Sentinel commands that only operators send, loaded only if a run
 * uses one.
 */

export { executeWords } from '../../models/redis/commands/commandLookup.ts';
export { configGet, configSet } from '../../models/redis/commands/configCommands.ts';
export { infoInFull } from '../../models/redis/commands/infoInFull.ts';
export { tellCopied } from '../../models/redis/copyOnWrite.ts';
export { dropExpired, expiryDueUs } from '../../models/redis/data/activeExpiry.ts';
export { replayWrite, retryBlocked } from '../../models/redis/data/execution.ts';
export { signalFlush, signalRemoval } from '../../models/redis/data/signals.ts';
export {
  containerMemory,
  killIfOverLimit,
  memoryAccountOf,
  usedMemory,
} from '../../models/redis/memory/memoryAccount.ts';
export {
  abortFailover,
  failoverCommand,
  progressFailover,
} from '../../models/redis/replication/failover.ts';
export {
  flagsOfWords,
  refuseByVersion,
  refuseWords,
  refuseWordsByLimits,
} from '../../models/redis/syntax/commandChecks.ts';
export { clientKill } from '../../models/sentinel/commands/clientKill.ts';
export { config } from '../../models/sentinel/commands/config.ts';
export { debug } from '../../models/sentinel/commands/debug.ts';
export { sentinelInfo } from '../../models/sentinel/commands/infoText.ts';
export { set } from '../../models/sentinel/commands/set.ts';
export { wordsReply } from '../../models/sentinel/commands/words.ts';
export { whyUncheckedOn } from '../domain/deployment/config/directiveRisks.ts';
export { cliOrderOf } from '../domain/redis-cli/cliInvocation.ts';
export { shownCliArgs } from '../domain/redis-cli/shownArgs.ts';
export { uncheckedSettingsOf } from '../domain/runResult/actions/uncheckedSettings.ts';
export { capacityOf } from '../domain/scenario/resourceForecast.ts';
export { memoryLimitsOf } from '../domain/scenario/resourceShortages.ts';
export { shownCommand, shownLine } from '../domain/shown/shownCommand.ts';
export { shownReply } from '../domain/shown/shownReply.ts';
