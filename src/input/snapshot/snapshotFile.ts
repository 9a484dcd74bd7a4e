/** `snapshot.json`, which makes a folder of config files a snapshot. */

import { join } from 'node:path';
import * as z from 'zod';
import type { LiveSnapshot } from '../../domain/liveState/snapshot.ts';
import { LIMITS } from '../../util/limits.ts';
import { parseJsonOrNull } from '../../util/parsing/jsonOrNull.ts';
import { addError, fileStart, type Problems, toInputError } from '../../util/parsing/problems.ts';
import { pathKind, readText } from '../../util/parsing/readFiles.ts';

export const SNAPSHOT_FILE = 'snapshot.json';
const SCHEMA = 'sentinelsim/snapshot/1';

function snapshotSchema() {
  const fields = z.record(z.string(), z.string());
  const entries = z.array(fields).max(LIMITS.nodes).nullable();
  const master = z.object({
    name: z.string(),
    master: fields.nullable(),
    replicas: entries,
    sentinels: entries,
    quorumCheck: z.string().nullable(),
    isCutOff: z.boolean(),
  });
  const node = z.object({
    name: z.string(),
    kind: z.enum(['sentinel', 'server', 'unknown']),
    addresses: z.array(z.string()),
    info: fields,
    config: fields.nullable(),
    masters: z.array(master).max(LIMITS.masters),
    errors: z.array(z.object({ command: z.string(), text: z.string() })),
    failure: z.string().optional(),
    slowlog: z.array(z.object({ atSec: z.number(), durationUs: z.number(), command: z.string() })).optional(),
    aclLog: z
      .array(
        z.object({
          reason: z.string(),
          object: z.string(),
          username: z.string(),
          count: z.number(),
          clientName: z.string(),
        }),
      )
      .optional(),
    lag: z.object({ bytes: z.number(), afterMs: z.number() }).optional(),
  });
  const size = (min: number) => z.int().min(min).exactOptional();
  const file = z.object({
    name: z.string().regex(/^[\w-]+$/),
    node: z.string(),
    host: z.string(),
    server: z.string().nullable(),
    isAssumed: z.boolean(),
  });
  return z.object({
    schema: z.literal(SCHEMA),
    takenAt: z.string(),
    assumptions: z.array(z.string()),
    workload: z
      .object({ dataBytes: size(0), valueBytes: size(1), loadBytesPerSecond: size(0) })
      .exactOptional(),
    files: z.array(file),
    nodes: z.array(node).max(LIMITS.nodes),
  });
}

export function snapshotJson({ takenAt, assumptions, workload, files, nodes }: LiveSnapshot): string {
  return `${JSON.stringify({ schema: SCHEMA, takenAt, assumptions, workload, files, nodes }, null, 2)}\n`;
}

/**
 * Null if the folder is no snapshot. Another program's `snapshot.json` does not make it one.
 * @throws InputError if the file is damaged.
 */
export function readSnapshot(folder: string): LiveSnapshot | null {
  const file = join(folder, SNAPSHOT_FILE);
  const opened = pathKind(file) === 'file' ? readText(file, LIMITS.resultFileBytes) : null;
  if (opened === null || 'error' in opened || !/"schema"\s*:\s*"sentinelsim\/snapshot\//.test(opened.text))
    return null;
  const json = parseJsonOrNull(opened.text);
  const parsed = snapshotSchema().safeParse(json);
  if (parsed.success) return parsed.data;
  const problems: Problems = [];
  const reason =
    json === null ? 'it is not valid JSON' : `${parsed.error.issues[0]!.path.join('.')} is invalid`;
  addError(problems, fileStart(file), `cannot read the snapshot: ${reason}`, {
    hint: 'take it again with sentinelsim snapshot URL',
  });
  throw toInputError(problems);
}
