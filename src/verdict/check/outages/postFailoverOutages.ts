/** Outages after a failover. They expose settings and state that only the initial master has. */

import type { Deployment, RedisNode } from '../../../domain/deployment/deployment.ts';
import { EARLY_WRITES_FROM_US, hasLostEarlierWrites } from '../../../domain/metrics/earlierWrites.ts';
import { promotionsOf } from '../../../domain/metrics/runMetrics.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import { ALL_NODES, type OperationName, platformOf } from '../../../domain/scenario/operations.ts';
import { bareScenarioOf } from '../../../domain/scenario/runConditions.ts';
import type { TimelineEntry } from '../../../domain/scenario/scenario.ts';
import { platformWorkMs } from '../../../domain/scenario/timeSpans.ts';
import * as faults from '../../../simulation/faults/catalogue.ts';
import { formatExactMs, formatList } from '../../../util/text/format.ts';
import {
  afterRestartMs,
  beginAtMs,
  crashesText,
  downtimeCost,
  duringMs,
  endAtMs,
  type FaultContext,
  type FaultSchedule,
  longestWriteOutage,
  lostWritesCost,
  type Outage,
  quickRestart,
  quickRestartText,
} from './outage.ts';

/** Time by which a planned failover has completed. */
const FAILOVER_DONE_MS = 20_000;
/** Minimum downtime worth reporting; an ordinary restart causes less. */
const MIN_DOWNTIME_MS = 2000;
const LATER_MS = 10_000;
/** By then the old master has become a replica. */
const settledMs = ({ master, nextMaster }: FaultContext) => (nextMaster === master ? 0 : FAILOVER_DONE_MS);

/**
 * Returns a planned failover (`SENTINEL FAILOVER`) at time zero, or nothing if `nextMaster` is the initial
 * master.
 */
const failoverIfNeeded = ({ name, master, nextMaster, sentinels }: FaultContext): TimelineEntry[] =>
  nextMaster === master ? [] : beginAtMs(faults.plannedFailover(sentinels.slice(0, 1), name), 0);

/** Whether the intended server became the master. */
const isIntendedMaster = (run: RunDocument, { master, nextMaster }: FaultContext) =>
  nextMaster === master || promotionsOf(run)[0]?.to === nextMaster;

const promotionText = ({ master, nextMaster }: FaultContext) =>
  nextMaster === master ? '' : `${nextMaster} is promoted, then `;

function operationSchedule(name: OperationName, atMs: number, context: FaultContext): FaultSchedule {
  const entry = { atUs: 1000 * atMs, verb: { do: name, target: [ALL_NODES] } };
  return {
    timeline: [...failoverIfNeeded(context), entry],
    lastsMs: atMs + platformWorkMs(entry, bareScenarioOf(context.deployment)) + context.downAfterMs,
  };
}

const withServerConfig = (
  deployment: Deployment,
  names: readonly string[],
  config: Partial<RedisNode['config']>,
): Deployment => ({
  ...deployment,
  redis: deployment.redis.map((node) =>
    names.includes(node.name) ? { ...node, config: { ...node.config, ...config } } : node,
  ),
});

export const POST_FAILOVER_OUTAGES = {
  'new-master-restarts': {
    involvesFailover: true,
    schedule: ({ sentinels, name, deployment }) => ({
      timeline: [
        ...beginAtMs(faults.plannedFailover(sentinels.slice(0, 1), name), 0),
        ...quickRestart(['@master'], FAILOVER_DONE_MS, deployment),
      ],
      lastsMs: FAILOVER_DONE_MS + 2 * afterRestartMs(deployment),
      outageStartMs: FAILOVER_DONE_MS,
    }),
    cost: (run) => {
      const to = promotionsOf(run)[0]?.to ?? '';
      // With several masters, `@master` refers to the first one, so the restart may have hit another server.
      if (
        !run.actions.some(
          ({ do: action, args }) =>
            (action === 'kill' || action === 'crash-container') && args.flat().includes(to),
        )
      )
        return null;
      const cost = downtimeCost(
        run,
        `${to} is promoted and restarts ${formatExactMs(FAILOVER_DONE_MS)} later`,
        {
          fromMs: FAILOVER_DONE_MS,
        },
      );
      return cost.withoutWritesMs! < MIN_DOWNTIME_MS ? null : cost;
    },
  },
  'new-master-forgets': {
    involvesFailover: true,
    schedule: (context) => ({
      timeline: [
        ...failoverIfNeeded(context),
        ...quickRestart([context.nextMaster], FAILOVER_DONE_MS, context.deployment),
      ],
      lastsMs: FAILOVER_DONE_MS + LATER_MS,
      // For pods this run is a proof, so the writes that the planned failover loses must not count.
      ...(platformOf(context.deployment) === 'pods' && {
        client: { fromUs: 1000 * FAILOVER_DONE_MS + EARLY_WRITES_FROM_US },
        // The restart can cause another failover, and losses are counted only once a single master is left.
        lastsMs: FAILOVER_DONE_MS + afterRestartMs(context.deployment),
      }),
    }),
    cost: (run, context) =>
      isIntendedMaster(run, context) &&
      (platformOf(context.deployment) !== 'pods' || hasLostEarlierWrites(run.clients, FAILOVER_DONE_MS))
        ? lostWritesCost(run, `${context.nextMaster} is promoted, ${quickRestartText(context.deployment)}`)
        : null,
  },
  'new-master-partitioned': {
    involvesFailover: true,
    schedule: (context) => ({
      timeline: [
        ...failoverIfNeeded(context),
        ...duringMs(faults.isolate(context.hostOf(context.nextMaster)), FAILOVER_DONE_MS, context.downMs),
      ],
      lastsMs: FAILOVER_DONE_MS + context.downMs + 20_000,
      client: {
        at: context.nextMaster,
        fromUs: 1000 * (FAILOVER_DONE_MS - 2000),
      },
    }),
    cost: (run, context) =>
      isIntendedMaster(run, context)
        ? lostWritesCost(
            run,
            `${context.nextMaster} is promoted, then its ${platformOf(context.deployment) !== 'pods' ? 'host' : 'node'}, with a client on it, is partitioned for ${formatExactMs(context.downMs)}`,
          )
        : null,
  },
  'new-master-crashes': {
    involvesFailover: true,
    schedule: ({ deployment, master, nextMaster, downMs }) => ({
      timeline: [
        ...beginAtMs(faults.crash([master]), 0),
        ...beginAtMs(faults.crash([nextMaster]), downMs),
        ...endAtMs(faults.crash([master]), downMs + LATER_MS),
      ],
      lastsMs: downMs + LATER_MS + 2 * afterRestartMs(deployment),
    }),
    cost(run, context) {
      const { master, nextMaster, downMs } = context;
      if (!isIntendedMaster(run, context)) return null;
      const cause = `${master} is down for ${formatExactMs(downMs + LATER_MS)}, and the promoted ${crashesText([nextMaster], context.deployment)} ${formatExactMs(downMs)} into that time`;
      return lostWritesCost(run, cause) ?? downtimeCost(run, cause);
    },
  },
  'shared-folder': {
    // Two servers share a data folder and overwrite each other's RDB file. The other server saves last, as it
    // goes down, and the master later loads that file. This is modelled as the master saving once at that
    // instant and never again.
    modifyDeployment: (deployment, { nextMaster }) =>
      withServerConfig(deployment, [nextMaster], { appendonly: false, save: [] }),
    schedule: (context) => ({
      timeline: [
        ...failoverIfNeeded(context),
        {
          atUs: 1000 * FAILOVER_DONE_MS,
          verb: { do: 'command', target: [context.nextMaster], words: ['SAVE'] },
        },
        ...beginAtMs(faults.crash(context.nodes), FAILOVER_DONE_MS),
        ...quickRestart([context.nextMaster], FAILOVER_DONE_MS + LATER_MS, context.deployment),
      ],
      lastsMs: FAILOVER_DONE_MS + 2 * LATER_MS,
    }),
    cost: (run, context) =>
      isIntendedMaster(run, context)
        ? lostWritesCost(
            run,
            `${promotionText(context)}${crashesText(context.nodes, context.deployment)}, and ${formatExactMs(LATER_MS)} later ${context.nextMaster} restarts`,
          )
        : null,
  },
  'container-recreated': {
    endsWhenHealthy: true,
    schedule: (context) => operationSchedule('recreate', FAILOVER_DONE_MS, context),
    cost: (run, context) =>
      isIntendedMaster(run, context)
        ? lostWritesCost(
            run,
            `${promotionText(context)}all ${platformOf(context.deployment) !== 'pods' ? 'containers' : 'pods'} are recreated`,
          )
        : null,
  },
  moved: {
    modifyDeployment(deployment, { nodes }) {
      const addresses = new Map([...deployment.addresses].filter(([name]) => !nodes.includes(name)));
      return { ...deployment, addresses };
    },
    schedule: ({ deployment }) => ({ timeline: [], lastsMs: afterRestartMs(deployment) }),
    cost: (run, { nodes }) => {
      const cost = downtimeCost(run, `${formatList(nodes)} restarts with another IP`);
      return cost.withoutWritesMs! < MIN_DOWNTIME_MS ? null : cost;
    },
  },
  'project-restart': {
    startsContainers: true,
    endsWhenHealthy: true,
    seeds: 6,
    schedule: (context) => operationSchedule('restart', settledMs(context), context),
    cost(run, context) {
      const cause = `${promotionText(context)}all containers restart in another order`;
      const cost = downtimeCost(run, cause, { fromMs: settledMs(context) });
      const masters = run.final.filter(
        (view) => 'role' in view && view.role === 'master' && context.servers.includes(view.node),
      );
      if (masters.length > 1) return { ...cost, text: `${cost.text}, and ${masters.length} masters remain` };
      return longestWriteOutage(run).isOpen ? cost : null;
    },
  },
  'restart-after-rewrite': {
    startsContainers: true,
    schedule: (context) => ({
      timeline: [
        ...failoverIfNeeded(context),
        ...quickRestart(context.nodes, FAILOVER_DONE_MS, context.deployment),
      ],
      lastsMs: FAILOVER_DONE_MS + afterRestartMs(context.deployment),
    }),
    cost: (run, context) =>
      run.events.some(({ event, node }) => event === 'fatal-config' && context.nodes.includes(node))
        ? downtimeCost(run, `${promotionText(context)}the servers restart`)
        : null,
  },
  'sentinels-restart': {
    involvesFailover: true,
    schedule: (context) => ({
      timeline: [
        ...failoverIfNeeded(context),
        ...quickRestart(context.nodes, FAILOVER_DONE_MS, context.deployment),
      ],
      lastsMs: FAILOVER_DONE_MS + faults.RESTART_MS + afterRestartMs(context.deployment),
      outageStartMs: FAILOVER_DONE_MS,
      client: { fromUs: 1000 * (FAILOVER_DONE_MS + faults.RESTART_MS) },
    }),
    cost: (run, { nodes }) => {
      const [first] = promotionsOf(run);
      const { ms, text } = longestWriteOutage(run);
      if (first === undefined || ms < MIN_DOWNTIME_MS) return null;
      const effect = `${text} of write downtime for a new client`;
      return {
        text: `${first.to} is promoted, then ${formatList(nodes)} ${nodes.length === 1 ? 'restarts' : 'restart'}: ${effect}`,
        withoutWritesMs: ms,
      };
    },
  },
} as const satisfies Readonly<Record<string, Outage>>;
