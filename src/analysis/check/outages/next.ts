/** Outages once another server is the master: what only the first one has is missed then. */

import type { Deployment, RedisNode } from '../../../domain/deployment/deployment.ts';
import type { RunDocument } from '../../../domain/document/runDocument.ts';
import { promotionsOf } from '../../../domain/metrics/figures.ts';
import type { TimelineEntry } from '../../../domain/scenario/scenario.ts';
import * as faults from '../../../experiment/faults/catalogue.ts';
import { list, setting } from '../../../util/text/numbers.ts';
import {
  AFTERMATH_MS,
  beginAtMs,
  die,
  duringMs,
  endAtMs,
  type FaultContext,
  gapIn,
  losses,
  type Outage,
  pause,
  RESTART_MS,
  restart,
} from './outage.ts';

/** By then the next master is in its place. */
const SWITCH_MS = 20_000;
/** Any restart takes less. */
const NOTICED_MS = 2000;
const LATER_MS = 10_000;

/** A replica takes over, if somebody is to. */
const handOver = ({ name, master, heir, sentinels }: FaultContext): TimelineEntry[] =>
  heir === master ? [] : beginAtMs(faults.plannedFailover(sentinels.slice(0, 1), name), 0);

/** Whether the one took over that was to. */
const isHeirMaster = (run: RunDocument, { master, heir }: FaultContext) =>
  heir === master || promotionsOf(run)[0]?.to === heir;

const takesOver = ({ master, heir }: FaultContext) => (heir === master ? '' : `${heir} takes over; `);

const withServers = (
  deployment: Deployment,
  names: readonly string[],
  config: Partial<RedisNode['config']>,
): Deployment => ({
  ...deployment,
  redis: deployment.redis.map((node) =>
    names.includes(node.name) ? { ...node, config: { ...node.config, ...config } } : node,
  ),
});

export const NEXT = {
  'new-master-restarts': {
    isOfFailovers: true,
    course: ({ sentinels, name }) => ({
      timeline: [
        ...beginAtMs(faults.plannedFailover(sentinels.slice(0, 1), name), 0),
        ...restart(['@master'], SWITCH_MS, RESTART_MS),
      ],
      lastsMs: SWITCH_MS + 2 * AFTERMATH_MS,
      pauseAtMs: SWITCH_MS,
    }),
    cost: (run) => {
      const to = promotionsOf(run)[0]?.to ?? '';
      // Of several masters the role means the first.
      if (!run.actions.some(({ do: verb, args }) => verb === 'kill' && args.flat().includes(to))) return null;
      const cost = pause(run, `${to} takes over, and restarts ${setting(SWITCH_MS)} later`, {
        fromMs: SWITCH_MS,
      });
      return cost.withoutWritesMs! < NOTICED_MS ? null : cost;
    },
  },
  'new-master-forgets': {
    isOfFailovers: true,
    course: (scene) => ({
      timeline: [...handOver(scene), ...restart([scene.heir], SWITCH_MS, RESTART_MS)],
      lastsMs: SWITCH_MS + LATER_MS,
    }),
    cost: (run, scene) =>
      isHeirMaster(run, scene)
        ? losses(run, `${scene.heir} takes over, dies and is back after ${setting(RESTART_MS)}`)
        : null,
  },
  'new-master-cut-off': {
    isOfFailovers: true,
    course: (scene) => ({
      timeline: [...handOver(scene), ...duringMs(faults.isolate([scene.heir]), SWITCH_MS, scene.awayMs)],
      lastsMs: SWITCH_MS + scene.awayMs + 20_000,
      client: { at: scene.heir, discover: null, connect: scene.heir, fromUs: 1000 * (SWITCH_MS - 2000) },
    }),
    cost: (run, scene) =>
      isHeirMaster(run, scene)
        ? losses(
            run,
            `${scene.heir} takes over and is cut off for ${setting(scene.awayMs)}, with an application beside it`,
          )
        : null,
  },
  'new-master-dies': {
    isOfFailovers: true,
    course: ({ master, heir, awayMs }) => ({
      timeline: [
        ...beginAtMs(faults.crash([master]), 0),
        ...beginAtMs(faults.crash([heir]), awayMs),
        ...endAtMs(faults.crash([master]), awayMs + LATER_MS),
      ],
      lastsMs: awayMs + LATER_MS + 2 * AFTERMATH_MS,
    }),
    cost(run, scene) {
      const { master, heir, awayMs } = scene;
      if (!isHeirMaster(run, scene)) return null;
      const what = `${master} dies, ${heir} takes over and dies ${setting(awayMs)} later; ${master} is back after ${setting(awayMs + LATER_MS)}`;
      return losses(run, what) ?? pause(run, what);
    },
  },
  'shared-folder': {
    // What the other one saved last is all that is there: as if the master had saved at that instant, and never again.
    changed: (deployment, { heir }) => withServers(deployment, [heir], { appendonly: false, save: [] }),
    course: (scene) => ({
      timeline: [
        ...handOver(scene),
        { atUs: 1000 * SWITCH_MS, verb: { do: 'command', target: [scene.heir], words: ['SAVE'] } },
        ...beginAtMs(faults.crash(scene.nodes), SWITCH_MS),
        ...restart([scene.heir], SWITCH_MS + LATER_MS, RESTART_MS),
      ],
      lastsMs: SWITCH_MS + 2 * LATER_MS,
    }),
    cost: (run, scene) =>
      isHeirMaster(run, scene)
        ? losses(
            run,
            `${takesOver(scene)}${die(scene.nodes)}, and ${setting(LATER_MS)} later ${scene.heir} restarts`,
          )
        : null,
  },
  'made-anew': {
    changed: (deployment, { nodes }) => withServers(deployment, nodes, { appendonly: false, save: [] }),
    course: (scene) => ({
      timeline: [
        ...handOver(scene),
        ...restart([...scene.servers, ...scene.sentinels], SWITCH_MS, RESTART_MS),
      ],
      lastsMs: SWITCH_MS + AFTERMATH_MS,
    }),
    cost: (run, scene) =>
      isHeirMaster(run, scene) ? losses(run, `${takesOver(scene)}all containers are made anew`) : null,
  },
  moved: {
    changed(deployment, { nodes }) {
      const addresses = new Map([...deployment.addresses].filter(([name]) => !nodes.includes(name)));
      return { ...deployment, addresses };
    },
    course: () => ({ timeline: [], lastsMs: AFTERMATH_MS }),
    cost: (run, { nodes }) => {
      const cost = pause(run, `${list(nodes)} has another address after a restart`);
      return cost.withoutWritesMs! < NOTICED_MS ? null : cost;
    },
  },
  'sentinels-restart': {
    isOfFailovers: true,
    course: (scene) => ({
      timeline: [...handOver(scene), ...restart(scene.nodes, SWITCH_MS, RESTART_MS)],
      lastsMs: SWITCH_MS + RESTART_MS + AFTERMATH_MS,
      pauseAtMs: SWITCH_MS,
      client: { fromUs: 1000 * (SWITCH_MS + RESTART_MS) },
    }),
    cost: (run, { nodes }) => {
      const [first] = promotionsOf(run);
      const { ms, text } = gapIn(run);
      if (first === undefined || ms < NOTICED_MS) return null;
      const then = `who connects then cannot write for ${text}`;
      return {
        text: `${first.to} takes over, and ${list(nodes)} ${nodes.length === 1 ? 'restarts' : 'restart'}: ${then}`,
        withoutWritesMs: ms,
      };
    },
  },
} as const satisfies Readonly<Record<string, Outage>>;
