/** Outages that an application makes longer than Redis does. */

import type { RunDocument } from '../../../domain/document/runDocument.ts';
import { lostWritesOf, promotionsOf } from '../../../domain/metrics/figures.ts';
import { gapsOfAll, totalOutageMs } from '../../../domain/metrics/outage.ts';
import * as faults from '../../../experiment/faults/catalogue.ts';
import type { Cost } from '../../../input/lint/fault.ts';
import { count, list, span } from '../../../util/text/numbers.ts';
import {
  areBack,
  beginAtMs,
  death,
  die,
  duringMs,
  type FaultContext,
  gapIn,
  inSeconds,
  type Outage,
  restart,
  whole,
} from './outage.ts';

/** What a library does by itself is over by then, or takes minutes. */
const PATIENCE_MS = 120_000;
const ASTRAY_MS = 10_000;

/** Another master is there long before the application writes to it. */
function latecomer(run: RunDocument, { application }: FaultContext, what: string): Cost | null {
  const [first] = promotionsOf(run);
  if (first === undefined) return null;
  const { ms, isOpen, text: lasts } = gapIn(run);
  const then = isOpen ? `cannot write for ${lasts}` : `writes again after ${lasts}`;
  const text = `${what}, ${first.to} takes over after ${span(first.promotedAt!)}, and ${application} ${then}`;
  return { text, withoutWritesMs: ms };
}

export const APPLICATIONS = {
  silence: {
    course: ({ master, awayMs, timeoutMs }) => {
      const forMs = Math.max(awayMs, timeoutMs);
      return {
        timeline: duringMs(faults.isolate([master]), 0, forMs),
        lastsMs: forMs + 10_000,
        pauseAtMs: 0,
        client: { timeoutUs: 1000 * timeoutMs },
      };
    },
    cost: (run, scene) => latecomer(run, scene, `${scene.master} is cut off`),
  },
  'as-it-comes': {
    course: ({ master, library }) => ({
      timeline: beginAtMs(faults.powerOff([master]), 0),
      lastsMs: PATIENCE_MS,
      pauseAtMs: 0,
      client: { library: { like: library, options: {} } },
    }),
    cost: (run, scene) => latecomer(run, scene, `the machine of ${scene.master} is gone`),
  },
  'no-answer': {
    course: ({ nodes, master, awayMs }) => ({
      timeline: restart([...nodes, master], 0, awayMs),
      lastsMs: awayMs + 10_000,
      pauseAtMs: 0,
      client: { discover: nodes },
    }),
    cost: (run, scene) => {
      const lost = [...scene.nodes, scene.master];
      return latecomer(run, scene, `${die(lost)} and ${areBack(lost, scene.awayMs)}`);
    },
  },
  pinned: {
    course: (scene) => ({
      ...whole(death({ ...scene, nodes: [scene.master] })),
      client: { discover: null, connect: scene.master },
    }),
    cost: ({ clients, durationMs }, { master, application }) => {
      const withoutWritesMs = Math.round(totalOutageMs.clippedAtZero(gapsOfAll(clients)));
      return {
        text: `${master} dies: of the next ${inSeconds(durationMs)}, ${application} cannot write for ${span(withoutWritesMs)}`,
        withoutWritesMs,
      };
    },
  },
  astray: {
    course: ({ nodes: [replica = ''] }) => ({
      timeline: [],
      lastsMs: ASTRAY_MS,
      client: { discover: null, connect: replica },
    }),
    cost: ({ clients }, { master, nodes }) => {
      const lostWrites = lostWritesOf(clients) ?? 0;
      if (lostWrites === 0) return null;
      const text = `an application writes to ${list(nodes)}: none of ${count(lostWrites, 'acknowledged write')} is on ${master}`;
      return { text, lostWrites };
    },
  },
} as const satisfies Readonly<Record<string, Outage>>;
