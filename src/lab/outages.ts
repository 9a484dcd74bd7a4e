/** The write outages of a run, with the parts and words of `run`. */

import type { Gap } from '../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import {
  allBreakdownsOf,
  mainPartsOf,
  partText,
  partTimeText,
  STEP_MS,
} from '../simulation/conditions/breakdown.ts';

interface OutagePart {
  /** Links a span of the timeline to its text. Equal texts share it. Null for a short part. */
  readonly number: number | null;
  readonly text: string;
  readonly time: string;
  readonly spans: readonly Gap[];
}

export interface OutageBreakdown {
  readonly client: string;
  readonly fromMs: number;
  /** The total of the parts without a number. */
  readonly restMs: number;
  /** In the order in which they begin. */
  readonly parts: readonly OutagePart[];
}

export function outagesOf(prepared: PreparedRun, document: RunDocument): OutageBreakdown[] {
  const numbers = new Map<string, number>();
  return allBreakdownsOf(prepared, document).map((breakdown) => {
    const main = mainPartsOf(breakdown);
    const restMs = breakdown.parts.slice(main.length).reduce((sum, { ms }) => sum + ms, 0);
    const parts = breakdown.parts
      .toSorted((a, b) => a.spans[0]![0] - b.spans[0]![0])
      .map((part) => {
        const text = partText(part);
        const isMain = main.includes(part);
        if (isMain && !numbers.has(text)) numbers.set(text, numbers.size + 1);
        return {
          number: isMain ? numbers.get(text)! : null,
          text,
          time: partTimeText(part, breakdown),
          spans: part.spans,
        };
      });
    return { client: breakdown.client, fromMs: breakdown.fromMs, restMs, parts };
  });
}

/** The part of the first sample from `t` on, so that at an event it describes what follows. */
export function partAt({ parts }: OutageBreakdown, t: number): OutagePart | undefined {
  const sampledAt = t + STEP_MS / 2;
  return parts.find(({ spans }) => spans.some(([from, to]) => from <= sampledAt && sampledAt < to));
}
