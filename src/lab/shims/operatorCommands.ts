/**
 * Shim for the Redis and Sentinel commands that only operators send. Forwards to `typed.js`, which is loaded
 * only if a run uses one. Each export must have the same name as in the module that this shim replaces.
 */
import type * as OperatorCommands from '../operatorCommandsBundle.ts';
import { requireBundle } from './lazyBundle.ts';

type OperatorCommandsBundle = typeof OperatorCommands;

function forward<Name extends keyof OperatorCommandsBundle>(name: Name): OperatorCommandsBundle[Name] {
  const call = (...args: unknown[]) =>
    Reflect.apply(
      requireBundle<OperatorCommandsBundle>('sentinelsimTyped', 'typed.js')[name],
      undefined,
      args,
    );
  return call as OperatorCommandsBundle[Name];
}

export const abortFailover = forward('abortFailover');
export const capacityOf = forward('capacityOf');
export const cliOrderOf = forward('cliOrderOf');
export const clientKill = forward('clientKill');
export const config = forward('config');
export const configGet = forward('configGet');
export const configSet = forward('configSet');
export const debug = forward('debug');
export const dropExpired = forward('dropExpired');
export const executeWords = forward('executeWords');
export const expiryDueUs = forward('expiryDueUs');
export const failoverCommand = forward('failoverCommand');
export const flagsOfWords = forward('flagsOfWords');
export const infoInFull = forward('infoInFull');
export const containerMemory = forward('containerMemory');
export const killIfOverLimit = forward('killIfOverLimit');
export const memoryAccountOf = forward('memoryAccountOf');
export const memoryLimitsOf = forward('memoryLimitsOf');
export const uncheckedSettingsOf = forward('uncheckedSettingsOf');
export const usedMemory = forward('usedMemory');
export const progressFailover = forward('progressFailover');
export const refuseByVersion = forward('refuseByVersion');
export const refuseWords = forward('refuseWords');
export const refuseWordsByLimits = forward('refuseWordsByLimits');
export const replayWrite = forward('replayWrite');
export const retryBlocked = forward('retryBlocked');
export const sentinelInfo = forward('sentinelInfo');
export const set = forward('set');
export const shownCliArgs = forward('shownCliArgs');
export const shownCommand = forward('shownCommand');
export const shownLine = forward('shownLine');
export const shownReply = forward('shownReply');
export const signalFlush = forward('signalFlush');
export const signalRemoval = forward('signalRemoval');
export const tellCopied = forward('tellCopied');
export const wordsReply = forward('wordsReply');
export const whyUncheckedOn = forward('whyUncheckedOn');
