/** The signatures of TILT mode and of failing DNS lookups in a Sentinel's log. */

import { isNumeric } from '../../../../../models/network/address.ts';
import { nameNotResolved, slowDns } from '../../../../domain/causes/sentinelCauses.ts';
import { parseSwitch } from '../../../../domain/runResult/eventPayloads.ts';
import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { eventsOf, linesMatching, type NodeLog } from './nodeLogs.ts';
import type { Signature, SignatureMatch } from './signature.ts';

const LOOKUP_FAILED = /^Failed to resolve hostname '(.*)'/;
const hostOf = ({ text }: ImportedLine) => LOOKUP_FAILED.exec(text)![1]!;

/** Sentinel notices a delay at its next tick. After a pause, `+tilt` comes before the next lookup instead. */
const NEXT_TICK_MS = 300;

/** The failed lookups that `+tilt` follows at once, and those `+tilt` lines. */
function blockingLookupsOf({ lines }: NodeLog): ImportedLine[] {
  const found: ImportedLine[] = [];
  let lookup: ImportedLine | null = null;
  for (const line of lines) {
    if (LOOKUP_FAILED.test(line.text)) lookup = line;
    else if (lookup !== null && line.text.startsWith('+tilt')) {
      const delaysMs = [line.t - lookup.t, line.lastT - lookup.lastT];
      // Lines without timestamps all have the same time.
      const minMs = line.isStamped ? 0 : 1;
      if (delaysMs.some((ms) => ms >= minMs && ms < NEXT_TICK_MS)) found.push(lookup, line);
      lookup = null;
    }
  }
  return found;
}

/** The name of a master that a failover replaced is expected to vanish with its container. */
function findFailedLookups(log: NodeLog, all: readonly NodeLog[]): SignatureMatch[] {
  if (
    blockingLookupsOf(log).length > 0 ||
    all.some(({ lines }) => lines.some(({ text }) => /^Can't resolve /.test(text)))
  )
    return [];
  const switches = all.flatMap((each) =>
    eventsOf(each, '+switch-master').map(({ payload }) => parseSwitch(payload)),
  );
  const replaced = new Set(switches.map(({ from }) => from));
  // Without announce-hostnames, the events give only the address of the replaced master.
  if ([...replaced].some(isNumeric)) return [];
  return [...groupBy(linesMatching(log, LOOKUP_FAILED), hostOf)]
    .filter(([host]) => !replaced.has(host))
    .map(([, lines]) => ({ lines }));
}

function hostnameIn(log: NodeLog): string | undefined {
  const [lookup] = linesMatching(log, LOOKUP_FAILED);
  if (lookup !== undefined) return hostOf(lookup);
  return [...log.events.values()].flat().find(({ host }) => host !== '' && !isNumeric(host))?.host;
}

function findTilt(log: NodeLog): SignatureMatch[] {
  const lines = linesMatching(log, /^[+-]tilt/);
  return lines.length === 0 || blockingLookupsOf(log).length > 0 ? [] : [{ lines, address: hostnameIn(log) }];
}

export const TILT_SIGNATURES: readonly Signature[] = [
  {
    cause: slowDns,
    shows: '`Failed to resolve hostname` directly before `+tilt`',
    find: (log) => {
      const lines = blockingLookupsOf(log);
      return lines.length === 0 ? [] : [{ lines }];
    },
  },
  {
    cause: nameNotResolved,
    shows: '`Failed to resolve hostname`, unless a failover replaced that node',
    find: findFailedLookups,
  },
  {
    title: 'Sentinel entered TILT mode, which suspends failovers for 30 s',
    symptom: 'tilt',
    shows: '`+tilt`',
    find: findTilt,
  },
];
