/** Outages of the initial master and of the Sentinels that monitor it. */

import { promotionsOf } from '../../../domain/metrics/runMetrics.ts';
import * as faults from '../../../simulation/faults/catalogue.ts';
import { formatExactMs, formatList, formatMs } from '../../../util/text/format.ts';
import {
  afterRestartMs,
  beginAtMs,
  crashAndRestart,
  crashesText,
  crashSchedule,
  downtimeCost,
  duringMs,
  endAtMs,
  hostText,
  lostWritesCost,
  masterCrashCost,
  type Outage,
  quickRestart,
  quickRestartText,
  restartsText,
  withoutEarlyStop,
} from './outage.ts';

const FAULT_AT_MS = 10_000;
const LOOKUP_MS = 1000;
/** Time after down-after-milliseconds by which the first failover attempt has ended. */
const ATTEMPT_MS = 5000;
/** Time allowed for the replicas to resync from a restarted master. */
const RESYNC_MS = 10_000;

export const INITIAL_MASTER_OUTAGES = {
  'master-does-not-start': {
    schedule: ({ deployment }) => ({ timeline: [], lastsMs: afterRestartMs(deployment) }),
    cost: (run, { master }) => downtimeCost(run, `${master} does not start`),
  },
  reboot: {
    schedule: (context) => crashSchedule({ ...context, nodes: [...context.servers, ...context.sentinels] }),
    cost: (run, { downMs }) => downtimeCost(run, `all nodes are down for ${formatExactMs(downMs)}`),
  },
  crash: {
    involvesFailover: true,
    schedule: crashSchedule,
    cost: (run, context) =>
      context.nodes.includes(context.master)
        ? masterCrashCost(run, context)
        : downtimeCost(
            run,
            `${crashesText(context.nodes, context.deployment)} and ${restartsText(context.nodes, context.downMs, context.deployment)}`,
          ),
  },
  'no-failover': {
    involvesFailover: true,
    schedule: crashSchedule,
    cost: (run, context) => (promotionsOf(run).length > 0 ? null : masterCrashCost(run, context)),
  },
  'late-replicas': {
    involvesFailover: true,
    schedule({ deployment, master, servers, downAfterMs }) {
      const replicas = servers.filter((server) => server !== master);
      const backMs = downAfterMs + ATTEMPT_MS;
      const timeline = [...beginAtMs(faults.crash([master]), 0), ...crashAndRestart(replicas, 0, backMs)];
      return { timeline, lastsMs: backMs + afterRestartMs(deployment), outageStartMs: 0 };
    },
    cost(run, { master, servers, downAfterMs, deployment }) {
      const replicas = servers.filter((server) => server !== master);
      const backMs = downAfterMs + ATTEMPT_MS;
      const auxiliary = deployment.kubernetes === undefined ? '' : replicas.length === 1 ? 'is ' : 'are ';
      return downtimeCost(
        run,
        `${crashesText(servers, deployment)}, and only ${formatList(replicas)} ${auxiliary}${restartsText(replicas, backMs, deployment)}`,
      );
    },
  },
  'old-master-rejected': {
    schedule: (context) => withoutEarlyStop(crashSchedule(context)),
    cost: (run, { master, servers, nodes, downMs, nextMaster, deployment }) => {
      const [first] = promotionsOf(run);
      if (first === undefined || (nextMaster !== master && first.to !== nextMaster)) return null;
      const unsynced = run.final
        .filter((view) => 'link' in view && view.link !== 'up' && view.node !== first.to)
        .map(({ node }) => node)
        .filter((node) => servers.includes(node));
      if (unsynced.length === 0) return null;
      const description = `${formatList(unsynced)} ${unsynced.length === 1 ? 'has' : 'have'} still not synced`;
      return {
        text: `${crashesText(nodes, deployment)} and ${restartsText(nodes, downMs, deployment)}: ${formatExactMs(afterRestartMs(deployment))} later ${description} with the new master`,
      };
    },
  },
  restart: {
    schedule: ({ master, deployment }) => ({
      timeline: quickRestart([master], FAULT_AT_MS, deployment),
      lastsMs: FAULT_AT_MS + RESYNC_MS,
    }),
    cost: (run, { master, deployment }) => lostWritesCost(run, `${master} ${quickRestartText(deployment)}`),
  },
  'master-partitioned': {
    schedule: ({ master, hostOf, downMs }) => ({
      timeline: duringMs(faults.isolate(hostOf(master)), 0, downMs),
      lastsMs: downMs + 20_000,
      client: { at: master },
    }),
    cost: (run, { master, downMs, deployment }) =>
      lostWritesCost(
        run,
        `${hostText(master, deployment)}, with a client on it, is partitioned for ${formatExactMs(downMs)}`,
      ),
  },
  stall: {
    schedule: ({ master, downAfterMs }) => ({
      timeline: duringMs(faults.pause([master]), 0, downAfterMs + 1000),
      lastsMs: downAfterMs + 15_000,
    }),
    cost: (run, { master, downAfterMs }) => {
      const [first] = promotionsOf(run);
      if (first === undefined) return null;
      return downtimeCost(
        run,
        `${master} pauses for ${formatExactMs(downAfterMs + 1000)} and ${first.to} is promoted`,
      );
    },
  },
  'one-sentinel-partitioned': {
    schedule: ({ master, nodes, downMs }) => ({
      timeline: duringMs(faults.partition([nodes, [master]]), 0, downMs),
      lastsMs: downMs,
    }),
    cost: (run, { master, nodes }) => {
      const [first] = promotionsOf(run);
      if (first === undefined) return null;
      return {
        text: `only ${formatList(nodes)} cannot reach ${master}: false failover to ${first.to} after ${formatMs(first.promotedAt!)}`,
      };
    },
  },
  'slow-dns': {
    involvesFailover: true,
    schedule: (context) => {
      const { timeline, ...others } = crashSchedule(context);
      const dns = faults.dnsFailure([context.master], 1000 * LOOKUP_MS);
      return {
        ...others,
        timeline: [...beginAtMs(dns, 0), ...timeline, ...endAtMs(dns, context.downMs)],
      };
    },
    cost: (run, context) =>
      masterCrashCost(run, context, `with DNS lookups that fail after ${formatExactMs(LOOKUP_MS)}, `),
  },
  emptied: {
    schedule: ({ master }) => ({
      timeline: beginAtMs(faults.flushAll([master]), FAULT_AT_MS),
      lastsMs: FAULT_AT_MS + 1000,
    }),
    cost: (run, { master }) => lostWritesCost(run, `a client sends FLUSHALL to ${master}`),
  },
  'sentinel-remove': {
    involvesFailover: true,
    schedule: (context) => {
      const { timeline, ...others } = crashSchedule({ ...context, nodes: [context.master] });
      const remove = beginAtMs(faults.removeMaster(context.nodes, context.name), 0);
      return { ...others, timeline: [...remove, ...timeline] };
    },
    cost: (run, context) =>
      promotionsOf(run).length > 0
        ? null
        : masterCrashCost(
            run,
            { ...context, nodes: [context.master] },
            `a client sends SENTINEL REMOVE to ${formatList(context.nodes)}, then `,
          ),
  },
} as const satisfies Readonly<Record<string, Outage>>;
