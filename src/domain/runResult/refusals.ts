/**
 * Normalizes the refused writes in run results, because the simulator and the scripts that record real Redis
 * name them differently.
 */

import * as z from 'zod';
import { lookUp } from '../../../models/lookUp.ts';

/** A start and an end time, in ms. */
export const spanSchema = z.tuple([z.number(), z.number()]);

const counts = z.record(z.string(), z.number());
const spans = z.record(z.string(), spanSchema);

/**
 * The refusal fields of a client. Recordings of real Redis that also count socket errors use `errors` and
 * `errorSpanMs` instead of `refused` and `refusedAt`.
 */
export const refusalFields = {
  refused: counts.optional(),
  refusedAt: spans.optional(),
  errors: counts.optional(),
  errorSpanMs: spans.optional(),
};

type RefusalFields = z.infer<z.ZodObject<typeof refusalFields>>;

/**
 * The refusals of one kind. `at` holds the times of the first and the last, or null if they were not
 * recorded.
 */
export interface RefusalsOfKind {
  readonly count: number;
  readonly at: readonly [number, number] | null;
}

/** Returns a client's refusals by kind, under the names that simulated runs use (`NOREPLICAS`, `TIMEOUT`). */
export function refusalsByKind(client: RefusalFields): Map<string, RefusalsOfKind> {
  const at = client.refusedAt ?? client.errorSpanMs ?? {};
  const refusals = new Map<string, RefusalsOfKind>();
  for (const [text, count] of Object.entries(client.refused ?? client.errors ?? {})) {
    const kind = refusalKind(text);
    const known = refusals.get(kind);
    refusals.set(kind, {
      count: count + (known?.count ?? 0),
      at: joinSpans(lookUp(at, text) ?? null, known?.at ?? null),
    });
  }
  return refusals;
}

type RefusalPeriod = readonly [number, number];

function joinSpans(a: RefusalPeriod | null, b: RefusalPeriod | null): RefusalPeriod | null {
  if (a === null || b === null) return a ?? b;
  return [Math.min(a[0], b[0]), Math.max(a[1], b[1])];
}

const SOCKET_ERRORS: readonly (readonly [RegExp, string])[] = [
  [/ETIMEDOUT/, 'TIMEOUT'],
  [/ECONNRESET|EPIPE|^closed/, 'CLOSED'],
  [/ECONNREFUSED/, 'REFUSED'],
  [/EHOSTUNREACH|ENETUNREACH|ENOTFOUND|EAI_AGAIN/, 'UNREACHABLE'],
];

/**
 * Maps an error text to its kind: `NOREPLICAS_Not` and `NOREPLICAS Not enough …` become `NOREPLICAS`, and
 * socket errors become `TIMEOUT`, `CLOSED` and so on.
 */
function refusalKind(text: string): string {
  const socket = SOCKET_ERRORS.find(([pattern]) => pattern.test(text));
  return socket === undefined ? text.split(/[_ ]/)[0]! : socket[1];
}
