/** What only people ask of a server or a Sentinel, for the runs in which somebody does. */
import type * as Typed from '../typed.ts';
import { wanted, wantedTable } from './wanted.ts';

const there = () => wanted<typeof Typed>('sentinelsimTyped', 'typed.js');

export const DATA_COMMANDS = wantedTable(() => there().DATA_COMMANDS);
export const SERVER_COMMANDS = wantedTable(() => there().SERVER_COMMANDS);
export const applyWords: typeof Typed.applyWords = (...given) => there().applyWords(...given);
export const clientKill: typeof Typed.clientKill = (...given) => there().clientKill(...given);
export const configGet: typeof Typed.configGet = (...given) => there().configGet(...given);
export const configSet: typeof Typed.configSet = (...given) => there().configSet(...given);
export const config: typeof Typed.config = (...given) => there().config(...given);
export const debug: typeof Typed.debug = (...given) => there().debug(...given);
export const infoInFull: typeof Typed.infoInFull = (...given) => there().infoInFull(...given);
export const machineMemory: typeof Typed.machineMemory = (...given) => there().machineMemory(...given);
export const orderOf: typeof Typed.orderOf = (...given) => there().orderOf(...given);
export const sentinelInfo: typeof Typed.sentinelInfo = (...given) => there().sentinelInfo(...given);
export const set: typeof Typed.set = (...given) => there().set(...given);
export const tellCopied: typeof Typed.tellCopied = (...given) => there().tellCopied(...given);
export const wordsReply: typeof Typed.wordsReply = (...given) => there().wordsReply(...given);
