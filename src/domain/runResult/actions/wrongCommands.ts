/** Tells a command that is wrong in itself from one that a node refuses in its present state. */

import { NOT_SIMULATED_MARKER } from '../../../../models/connection/notSimulated.ts';
import type { Deployment } from '../../deployment/deployment.ts';
import type { TimelineEntry } from '../../scenario/scenario.ts';
import type { RunAction } from '../runDocument.ts';
import { errorCodeOf } from './rejectedCommands.ts';

/** The replies of Redis with the code ERR that depend on the state. Most such refusals have a code of their own. */
const REFUSALS_BY_STATE = [
  /already in progress|Another child process is active|No (failover|shutdown) in progress/,
  /FAILOVER (is not valid|requires connected|target)|not allowed while failing over/,
  /with replica instances|on a stale replica/,
  /Rewriting config file|Failed to save config|running without a config file/,
  /error trying to save|Errors trying to shut down|max number of clients/,
  /Duplicate master name|No such (client|user)|without any password configured/,
  /no such key|requires the key to exist|ERR index out of range|hash value is not|would overflow/,
  /smaller than the target stream/,
];

const UNKNOWN_MASTER = 'ERR No such master';

/** The master names that the deployment monitors, or that a command of the timeline adds. */
function declaredMastersOf({ sentinels }: Deployment, timeline: readonly TimelineEntry[]): string[] {
  const configured = sentinels.flatMap(({ config }) => config.masters.map(({ name }) => name));
  const added = timeline.flatMap(({ verb }) => {
    if (!('words' in verb)) return [];
    const index = verb.words.findIndex((word) => word.toUpperCase() === 'MONITOR');
    return index < 0 ? [] : verb.words.slice(index + 1, index + 2);
  });
  return [...configured, ...added];
}

export function isWrongCommand(
  { args, reply = null }: RunAction,
  declaredMasters: readonly string[],
): boolean {
  if (typeof reply !== 'string' || errorCodeOf(reply) !== 'ERR') return false;
  if (reply.includes(NOT_SIMULATED_MARKER)) return false;
  // The arguments are the node, SENTINEL, its subcommand and the master's name.
  if (reply.startsWith(UNKNOWN_MASTER)) return !declaredMasters.includes(String(args[3]));
  return !REFUSALS_BY_STATE.some((refusal) => refusal.test(reply));
}

export function wrongCommandsOf(
  actions: readonly RunAction[],
  deployment: Deployment,
  timeline: readonly TimelineEntry[],
): RunAction[] {
  const masters = declaredMastersOf(deployment, timeline);
  return actions.filter((action) => isWrongCommand(action, masters));
}
