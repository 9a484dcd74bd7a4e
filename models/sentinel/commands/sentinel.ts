/** The SENTINEL command: its subcommands with their arity (S-CMD-2). */

import { errorReply, type Reply } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { array, bulk, wrongArity } from '../../replies.ts';
import type { SentinelState } from '../state.ts';
import { failover, flushAndReply, monitor, remove, reset, simulateFailure } from './actions.ts';
import { config } from './config.ts';
import { debug } from './debug.ts';
import { answerMasterDownWords } from './isMasterDown.ts';
import { oldName } from './primaryNames.ts';
import { ckquorum, getMasterAddrByName, infoCache, master, masters, replicas, sentinels } from './queries.ts';
import { set } from './set.ts';

const ANY = Number.POSITIVE_INFINITY;

interface SentinelSubcommand {
  /** Bounds of the number of words after the subcommand. */
  readonly least: number;
  readonly most: number;
  /** A pure query: it changes nothing. */
  readonly query?: true;
  readonly run: (state: SentinelState, host: Host, words: readonly string[]) => Reply;
}

/** The reply to SENTINEL HELP, abridged (S-CMD-7). */
const HELP = [
  'SENTINEL <subcommand> [<arg> [value] [opt] ...]. Subcommands are:',
  'HELP',
  '    Prints this help.',
];

const SUBCOMMANDS: Readonly<Record<string, SentinelSubcommand>> = {
  ckquorum: { query: true, least: 1, most: 1, run: ckquorum },
  config: { least: 1, most: ANY, run: config },
  debug: { least: 0, most: ANY, run: debug },
  failover: { least: 1, most: ANY, run: failover },
  flushconfig: { least: 0, most: 0, run: flushAndReply },
  'get-master-addr-by-name': { query: true, least: 1, most: 1, run: getMasterAddrByName },
  help: { query: true, least: 0, most: 0, run: () => array(HELP.map((text) => ({ kind: 'status', text }))) },
  'info-cache': { query: true, least: 1, most: ANY, run: infoCache },
  'is-master-down-by-addr': { least: 4, most: 4, run: answerMasterDownWords },
  master: { query: true, least: 1, most: 1, run: master },
  masters: { query: true, least: 0, most: 0, run: masters },
  monitor: { least: 4, most: 4, run: monitor },
  myid: { query: true, least: 0, most: 0, run: (state) => bulk(state.myId) },
  // Scripts are not run, so none is ever pending (S-CMD-6).
  'pending-scripts': { query: true, least: 0, most: 0, run: () => array([]) },
  remove: { least: 1, most: 1, run: remove },
  replicas: { query: true, least: 1, most: 1, run: replicas },
  reset: { least: 1, most: 1, run: reset },
  sentinels: { query: true, least: 1, most: 1, run: sentinels },
  set: { least: 3, most: ANY, run: set },
  'simulate-failure': { least: 1, most: ANY, run: simulateFailure },
  slaves: { query: true, least: 1, most: 1, run: replicas },
};

/**
 * The subcommands in lower and upper case, so that the frequent queries of clients need no case conversion.
 */
const BY_NAME: ReadonlyMap<string, SentinelSubcommand> = new Map(
  Object.entries(SUBCOMMANDS).flatMap(([name, subcommand]) => [
    [name, subcommand],
    [name.toUpperCase(), subcommand],
  ]),
);

function arityFits(subcommand: SentinelSubcommand, words: number): boolean {
  return words >= subcommand.least && words <= subcommand.most;
}

/**
 * Runs a subcommand; `words` follow SENTINEL. Any but a query invalidates the due times and the cached config
 * file.
 */
export function sentinelCommand(state: SentinelState, host: Host, words: readonly string[]): Reply {
  const [given, ...rest] = words;
  if (given === undefined) return wrongArity('sentinel');
  const subcommand = BY_NAME.get(given) ?? BY_NAME.get(oldName(state, given));
  if (subcommand === undefined) return errorReply(`ERR unknown subcommand '${given}'. Try SENTINEL HELP.`);
  if (!arityFits(subcommand, rest.length)) return wrongArity(`sentinel|${given.toLowerCase()}`);
  if (subcommand.query === undefined) {
    state.dueStale = true;
    state.lastFlush = null;
  }
  return subcommand.run(state, host, rest);
}
