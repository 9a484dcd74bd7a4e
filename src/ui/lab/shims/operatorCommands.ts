/**
 * Shim for the Redis and Sentinel commands that only operators send. Forwards to `typed.js`, which is loaded
 * only if a run uses one. Each export must have the same name as in the module that this shim replaces.
 */
import type * as OperatorCommands from '../operatorCommandsBundle.ts';
import { lazyTable, requireBundle } from './lazyBundle.ts';

const bundle = () => requireBundle<typeof OperatorCommands>('sentinelsimTyped', 'typed.js');

export const DATA_COMMANDS = lazyTable(() => bundle().DATA_COMMANDS);
export const SERVER_COMMANDS = lazyTable(() => bundle().SERVER_COMMANDS);
export const applyWords: typeof OperatorCommands.applyWords = (...args) => bundle().applyWords(...args);
export const clientKill: typeof OperatorCommands.clientKill = (...args) => bundle().clientKill(...args);
export const configGet: typeof OperatorCommands.configGet = (...args) => bundle().configGet(...args);
export const configSet: typeof OperatorCommands.configSet = (...args) => bundle().configSet(...args);
export const config: typeof OperatorCommands.config = (...args) => bundle().config(...args);
export const debug: typeof OperatorCommands.debug = (...args) => bundle().debug(...args);
export const infoInFull: typeof OperatorCommands.infoInFull = (...args) => bundle().infoInFull(...args);
export const machineMemory: typeof OperatorCommands.machineMemory = (...args) =>
  bundle().machineMemory(...args);
export const cliOrderOf: typeof OperatorCommands.cliOrderOf = (...args) => bundle().cliOrderOf(...args);
export const sentinelInfo: typeof OperatorCommands.sentinelInfo = (...args) => bundle().sentinelInfo(...args);
export const set: typeof OperatorCommands.set = (...args) => bundle().set(...args);
export const tellCopied: typeof OperatorCommands.tellCopied = (...args) => bundle().tellCopied(...args);
export const wordsReply: typeof OperatorCommands.wordsReply = (...args) => bundle().wordsReply(...args);
