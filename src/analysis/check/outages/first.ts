/** Outages of the initial master and of the Sentinels that monitor it. */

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

const FAULT_AT_MS = 10_000;
const LOOKUP_MS = 1000;
/** Time after down-after-milliseconds by which the first failover attempt has ended. */
const ATTEMPT_MS = 5000;
/** Time allowed for the replicas to resync from a restarted master. */
const RESYNC_MS = 10_000;

export const FIRST = {
  'never-there': {
    schedule: () => ({ timeline: [], lastsMs: AFTERMATH_MS }),
    cost: (run, { master }) => pause(run, `${master} does not start`),
  },
  reboot: {
    schedule: (context) => death({ ...context, nodes: [...context.servers, ...context.sentinels] }),
    cost: (run, { awayMs }) => pause(run, `the machine is away for ${setting(awayMs)}`),
  },
  death: {
    involvesFailover: true,
    schedule: death,
    cost: (run, context) =>
      context.nodes.includes(context.master)
        ? untilReplaced(run, context)
        : pause(run, `${die(context.nodes)} and ${areBack(context.nodes, context.awayMs)}`),
  },
  'no-failover': {
    involvesFailover: true,
    schedule: death,
    cost: (run, context) => (promotionsOf(run).length > 0 ? null : untilReplaced(run, context)),
  },
  'late-replicas': {
    involvesFailover: true,
    schedule({ master, servers, downAfterMs }) {
      const replicas = servers.filter((server) => server !== master);
      const backMs = downAfterMs + ATTEMPT_MS;
      const timeline = [...beginAtMs(faults.crash([master]), 0), ...restart(replicas, 0, backMs)];
      return { timeline, lastsMs: backMs + AFTERMATH_MS, outageStartMs: 0 };
    },
    cost(run, { master, servers, downAfterMs }) {
      const replicas = servers.filter((server) => server !== master);
      const backMs = downAfterMs + ATTEMPT_MS;
      return pause(run, `${die(servers)}, and only ${list(replicas)} ${areBack(replicas, backMs)}`);
    },
  },
  'no-return': {
    schedule: (context) => whole(death(context)),
    cost: (run, { master, servers, nodes, awayMs, nextMaster }) => {
      const [first] = promotionsOf(run);
      if (first === undefined || (nextMaster !== master && first.to !== nextMaster)) return null;
      const unsynced = run.final
        .filter((view) => 'link' in view && view.link !== 'up' && view.node !== first.to)
        .map(({ node }) => node)
        .filter((node) => servers.includes(node));
      if (unsynced.length === 0) return null;
      const description = `${list(unsynced)} still ${unsynced.length === 1 ? 'has' : 'have'} no data`;
      return {
        text: `${die(nodes)} and ${areBack(nodes, awayMs)}: ${setting(AFTERMATH_MS)} later ${description} of the new master`,
      };
    },
  },
  restart: {
    schedule: ({ master }) => ({
      timeline: restart([master], FAULT_AT_MS, RESTART_MS),
      lastsMs: FAULT_AT_MS + RESYNC_MS,
    }),
    cost: (run, { master }) => losses(run, `${master} dies and is back after ${setting(RESTART_MS)}`),
  },
  'cut-off': {
    schedule: ({ master, awayMs }) => ({
      timeline: duringMs(faults.isolate([master]), 0, awayMs),
      lastsMs: awayMs + 20_000,
      client: { at: master, discover: null, connect: master },
    }),
    cost: (run, { master, awayMs }) =>
      losses(run, `${master} is cut off for ${setting(awayMs)}, with an application beside it`),
  },
  stall: {
    schedule: ({ master, downAfterMs }) => ({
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
    schedule: ({ master, nodes, awayMs }) => ({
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
    involvesFailover: true,
    schedule: (context) => {
      const { timeline, ...others } = death(context);
      const dns = faults.dnsFailure([context.master], 1000 * LOOKUP_MS);
      return {
        ...others,
        timeline: [...beginAtMs(dns, 0), ...timeline, ...endAtMs(dns, context.awayMs)],
      };
    },
    cost: (run, context) =>
      untilReplaced(run, context, `where a look-up takes ${setting(LOOKUP_MS)} to fail, `),
  },
  emptied: {
    schedule: ({ master }) => ({
      timeline: beginAtMs(faults.flushAll([master]), FAULT_AT_MS),
      lastsMs: FAULT_AT_MS + 1000,
    }),
    cost: (run, { master }) => losses(run, `somebody sends FLUSHALL to ${master}`),
  },
  forgotten: {
    involvesFailover: true,
    schedule: (context) => {
      const { timeline, ...others } = death({ ...context, nodes: [context.master] });
      const remove = beginAtMs(faults.removeMaster(context.nodes, context.name), 0);
      return { ...others, timeline: [...remove, ...timeline] };
    },
    cost: (run, context) =>
      promotionsOf(run).length > 0
        ? null
        : untilReplaced(
            run,
            { ...context, nodes: [context.master] },
            `somebody sends SENTINEL REMOVE to ${list(context.nodes)}, then `,
          ),
  },
} as const satisfies Readonly<Record<string, Outage>>;
