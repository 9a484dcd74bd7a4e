/** Outages of the first master, and of those that watch it. */

import { promotionsOf } from '../../../domain/metrics/figures.ts';
import * as faults from '../../../experiment/faults/catalogue.ts';
import { list, setting, span } from '../../../util/text/numbers.ts';
import {
  AFTERMATH_MS,
  areBack,
  beginAtMs,
  death,
  die,
  duringMs,
  endAtMs,
  losses,
  type Outage,
  pause,
  RESTART_MS,
  restart,
  untilReplaced,
  whole,
} from './outage.ts';

const CRASH_MS = 10_000;
const LOOKUP_MS = 1000;
/** The first attempt at a failover is over so long after down-after. */
const ATTEMPT_MS = 5000;
/** For the replicas to copy what a master has that is back. */
const COPY_MS = 10_000;

export const FIRST = {
  'never-there': {
    course: () => ({ timeline: [], lastsMs: AFTERMATH_MS }),
    cost: (run, { master }) => pause(run, `${master} does not start`),
  },
  reboot: {
    course: (scene) => death({ ...scene, nodes: [...scene.servers, ...scene.sentinels] }),
    cost: (run, { awayMs }) => pause(run, `the machine is away for ${setting(awayMs)}`),
  },
  death: {
    isOfFailovers: true,
    course: death,
    cost: (run, scene) =>
      scene.nodes.includes(scene.master)
        ? untilReplaced(run, scene)
        : pause(run, `${die(scene.nodes)} and ${areBack(scene.nodes, scene.awayMs)}`),
  },
  'no-failover': {
    isOfFailovers: true,
    course: death,
    cost: (run, scene) => (promotionsOf(run).length > 0 ? null : untilReplaced(run, scene)),
  },
  'late-replicas': {
    isOfFailovers: true,
    course({ master, servers, downAfterMs }) {
      const replicas = servers.filter((server) => server !== master);
      const backMs = downAfterMs + ATTEMPT_MS;
      const timeline = [...beginAtMs(faults.crash([master]), 0), ...restart(replicas, 0, backMs)];
      return { timeline, lastsMs: backMs + AFTERMATH_MS, pauseAtMs: 0 };
    },
    cost(run, { master, servers, downAfterMs }) {
      const replicas = servers.filter((server) => server !== master);
      const backMs = downAfterMs + ATTEMPT_MS;
      return pause(run, `${die(servers)}, and only ${list(replicas)} ${areBack(replicas, backMs)}`);
    },
  },
  'no-return': {
    course: (scene) => whole(death(scene)),
    cost: (run, { master, servers, nodes, awayMs, heir }) => {
      const [first] = promotionsOf(run);
      if (first === undefined || (heir !== master && first.to !== heir)) return null;
      const apart = run.final
        .filter((view) => 'link' in view && view.link !== 'up' && view.node !== first.to)
        .map(({ node }) => node)
        .filter((node) => servers.includes(node));
      if (apart.length === 0) return null;
      const lack = `${list(apart)} still ${apart.length === 1 ? 'has' : 'have'} no data`;
      return {
        text: `${die(nodes)} and ${areBack(nodes, awayMs)}: ${setting(AFTERMATH_MS)} later ${lack} of the new master`,
      };
    },
  },
  restart: {
    course: ({ master }) => ({
      timeline: restart([master], CRASH_MS, RESTART_MS),
      lastsMs: CRASH_MS + COPY_MS,
    }),
    cost: (run, { master }) => losses(run, `${master} dies and is back after ${setting(RESTART_MS)}`),
  },
  'cut-off': {
    course: ({ master, awayMs }) => ({
      timeline: duringMs(faults.isolate([master]), 0, awayMs),
      lastsMs: awayMs + 20_000,
      client: { at: master, discover: null, connect: master },
    }),
    cost: (run, { master, awayMs }) =>
      losses(run, `${master} is cut off for ${setting(awayMs)}, with an application beside it`),
  },
  stall: {
    course: ({ master, downAfterMs }) => ({
      timeline: duringMs(faults.pause([master]), 0, downAfterMs + 1000),
      lastsMs: downAfterMs + 15_000,
    }),
    cost: (run, { master, downAfterMs }) => {
      const [first] = promotionsOf(run);
      if (first === undefined) return null;
      return pause(run, `${master} hangs for ${setting(downAfterMs + 1000)} and is replaced by ${first.to}`);
    },
  },
  'one-blind': {
    course: ({ master, nodes, awayMs }) => ({
      timeline: duringMs(faults.partition([nodes, [master]]), 0, awayMs),
      lastsMs: awayMs,
    }),
    cost: (run, { master, nodes }) => {
      const [first] = promotionsOf(run);
      if (first === undefined) return null;
      return {
        text: `only ${list(nodes)} cannot reach ${master}: after ${span(first.promotedAt!)} ${first.to} takes the place of a healthy master`,
      };
    },
  },
  'name-gone': {
    isOfFailovers: true,
    course: (scene) => {
      const { timeline, ...others } = death(scene);
      const dns = faults.dnsFailure([scene.master], 1000 * LOOKUP_MS);
      return {
        ...others,
        timeline: [...beginAtMs(dns, 0), ...timeline, ...endAtMs(dns, scene.awayMs)],
      };
    },
    cost: (run, scene) => untilReplaced(run, scene, `where a look-up takes ${setting(LOOKUP_MS)} to fail, `),
  },
  emptied: {
    course: ({ master }) => ({
      timeline: beginAtMs(faults.flushAll([master]), CRASH_MS),
      lastsMs: CRASH_MS + 1000,
    }),
    cost: (run, { master }) => losses(run, `somebody sends FLUSHALL to ${master}`),
  },
  forgotten: {
    isOfFailovers: true,
    course: (scene) => {
      const { timeline, ...others } = death({ ...scene, nodes: [scene.master] });
      const remove = beginAtMs(faults.removeMaster(scene.nodes, scene.name), 0);
      return { ...others, timeline: [...remove, ...timeline] };
    },
    cost: (run, scene) =>
      promotionsOf(run).length > 0
        ? null
        : untilReplaced(
            run,
            { ...scene, nodes: [scene.master] },
            `somebody sends SENTINEL REMOVE to ${list(scene.nodes)}, then `,
          ),
  },
} as const satisfies Readonly<Record<string, Outage>>;
