/** Extracts cluster state from a step's output: master addresses, node roles and individual fields. */
import { hasSent } from '../host/commandEffects.ts';
import type { CommandRecord } from '../host/dockerHost.ts';
import type { LineResult } from '../stepRun.ts';

/** A master address returned by `SENTINEL get-master-addr-by-name`. */
export interface PrintedMaster {
  /** The master name that was queried. */
  readonly master: string;
  /** The node at this address. Null if there is none. */
  readonly node: string | null;
  readonly address: string;
  readonly port: string;
  /** The command that returned the address. */
  readonly record: CommandRecord;
}

export type NodeLookup = (host: string, port: number) => string | null;

export function findReportedMasters(
  lineResults: readonly LineResult[],
  nodeAt: NodeLookup,
): readonly PrintedMaster[] {
  return lineResults
    .flatMap(({ records }) => records)
    .flatMap((record) => {
      const { words = [], reply } =
        record.exchanges.findLast((each) =>
          /^get-(?:master|primary)-addr-by-name$/i.test(each.words[1] ?? ''),
        ) ?? {};
      const [address, port] =
        reply?.kind === 'array' ? reply.items.flatMap((item) => ('text' in item ? item.text : [])) : [];
      if (address === undefined || port === undefined) return [];
      const master = words[2] ?? '';
      return [{ master, node: nodeAt(address, Number(port)), address, port, record }];
    });
}

const ROLE = /(?:^|[\s"])role:(master|slave)\b|^(?:1\) )?"?(master|slave)"?$/gm;

export function parseRoles(text: string): ('master' | 'replica')[] {
  return [...text.matchAll(ROLE)].map(([, field, first]) =>
    (field ?? first) === 'master' ? 'master' : 'replica',
  );
}

/**
 * Returns the roles in the printed output, in order. If none is printed, returns the roles in `ROLE` and
 * `INFO` replies that a script captured.
 */
export function findRoles(lineResults: readonly LineResult[]): readonly ('master' | 'replica')[] {
  const printedRoles = lineResults.flatMap(({ stdout }) => parseRoles(stdout));
  if (printedRoles.length > 0) return printedRoles;
  const queries = lineResults
    .flatMap(({ records }) => records)
    .filter((record) => hasSent(record, /^(?:role|info)\b/i));
  return queries.flatMap(({ result }) => parseRoles(result.stdout.replace(/\r/g, '')).slice(0, 1));
}

/**
 * Finds a field's value in the output, as `connected_slaves:2` or as a name line followed by a value line.
 * Undefined if the field is absent.
 */
export function findField(
  name: string,
  lineResults: readonly Pick<LineResult, 'stdout'>[],
): string | undefined {
  const text = lineResults.map(({ stdout }) => stdout).join('\n');
  const escapedName = name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  const match =
    new RegExp(`(?:^|[\\s,"])${escapedName}\\s*[:=]\\s*"?([^\\s,"]+)`, 'm').exec(text) ??
    new RegExp(`^(?:\\s*\\d+\\) )?"?${escapedName}"?\\n(?:\\s*\\d+\\) )?"?([^"\\n]+)"?$`, 'm').exec(text);
  return match?.[1];
}
