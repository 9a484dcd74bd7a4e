/**
 * Incident drill for `sentinelsim shell --drill`: injects a hidden fault that the user must diagnose and fix.
 */

import { below, bitsOf } from '../../../../models/random.ts';
import { longestOutageMs } from '../../../domain/metrics/writeOutage.ts';
import type { RunClient } from '../../../domain/runResult/runDocument.ts';
import { crash, type Fault, pause, wrongMasterauth } from '../../../simulation/faults/catalogue.ts';
import { isHealthy } from '../../../simulation/run/clusterHealth.ts';
import { firstMaster } from '../../../simulation/run/masterGroups.ts';
import {
  asLowerBound,
  formatList,
  formatMs,
  formatNumber,
  formatRoughTime,
} from '../../../util/text/format.ts';
import { SECOND_US } from '../../../util/time.ts';
import type { DockerHost } from '../host/dockerHost.ts';
import { debriefText } from './report/debriefText.ts';
import type { PromptSession } from './session.ts';

interface DrillCase {
  /** Describes the fault, for the debrief. */
  readonly description: (nodes: DrillNodes) => string;
  /** Describes the fix, for the debrief. */
  readonly fix: (nodes: DrillNodes) => string;
  readonly faults: (nodes: DrillNodes) => readonly Fault[];
  readonly isApplicable?: (nodes: DrillNodes) => boolean;
}

interface DrillNodes {
  readonly master: string;
  readonly replicas: readonly string[];
  readonly sentinels: readonly string[];
}

const sentinelMajority = ({ sentinels }: DrillNodes) =>
  sentinels.slice(0, Math.floor(sentinels.length / 2) + 1);

/** The faults that a drill can inject: typical cases from a troubleshooting guide. */
const DRILL_CASES: readonly DrillCase[] = [
  {
    description: ({ master }) => `The master, ${master}, crashed (SIGKILL).`,
    fix: ({ master, sentinels }) =>
      `Start ${master}.${sentinels.length === 0 ? '' : ' After a failover, it rejoins as a replica.'}`,
    faults: ({ master }) => [crash([master])],
  },
  {
    description: ({ master }) => `The master, ${master}, was paused (SIGSTOP).`,
    fix: ({ master }) => `Restart ${master}.`,
    faults: ({ master }) => [pause([master])],
  },
  {
    description: (nodes) =>
      `${formatList(sentinelMajority(nodes))} crashed, and then the master, ${nodes.master}. Too few Sentinels were left for a failover.`,
    fix: (nodes) =>
      `Start ${nodes.master} first, so that no Sentinel takes its address. Then start ${formatList(sentinelMajority(nodes))} to restore the majority.`,
    faults: (nodes) => [crash(sentinelMajority(nodes)), crash([nodes.master])],
    isApplicable: ({ sentinels }) => sentinels.length > 1,
  },
  {
    description: ({ replicas }) =>
      `${replicas.length === 1 ? 'The only replica' : 'All replicas'} crashed: ${formatList(replicas)}.`,
    fix: ({ replicas }) => `Start ${formatList(replicas)}.`,
    faults: ({ replicas }) => [crash(replicas)],
    isApplicable: ({ replicas }) => replicas.length > 0,
  },
  {
    description: ({ replicas: [replica] }) =>
      `${replica} had a wrong masterauth password and lost its replication link.`,
    fix: ({ replicas: [replica] }) =>
      `Correct the password with CONFIG SET masterauth on ${replica}, or restart it.`,
    faults: ({ replicas: [replica] }) => [wrongMasterauth([replica!])],
    isApplicable: ({ replicas }) => replicas.length > 0,
  },
];

/** Returns the debrief rows for a client: its longest write outage and its lost writes. */
function clientImpactRows({ name, gaps, lost, hasOpenOutage }: RunClient): (readonly [string, string])[] {
  const longest = longestOutageMs.wholeGap(gaps);
  return [
    [
      'Write downtime',
      `${longest === 0 ? 'none' : asLowerBound(formatRoughTime(longest), hasOpenOutage)} (client ${name})`,
    ],
    ['Lost writes', formatNumber(lost?.count ?? 0)],
  ];
}

export class Drill {
  readonly #seed: number;
  #case: DrillCase | null = null;
  #nodes: DrillNodes = { master: '', replicas: [], sentinels: [] };

  constructor(seed: number) {
    this.#seed = seed;
  }

  begin({ runtime }: DockerHost): void {
    const { deployment, simulation } = runtime;
    const master = firstMaster(deployment);
    this.#nodes = {
      master,
      replicas: deployment.redis.filter(({ config }) => config.replicaof !== null).map(({ name }) => name),
      sentinels: deployment.sentinels.map(({ name }) => name),
    };
    const applicable = DRILL_CASES.filter(({ isApplicable }) => isApplicable?.(this.#nodes) ?? true);
    this.#case = applicable[below(bitsOf(this.#seed, 'drill'), applicable.length)]!;
    for (const action of this.#case.faults(this.#nodes).flatMap(({ begin }) => begin)) {
      const container = 'target' in action ? runtime.containerOf(action.target[0]!) : undefined;
      if (action.do === 'pause' && container !== undefined) runtime.pause(container);
      else simulation.do(action);
    }
    // A command takes effect a few milliseconds later. Until then the drill would count as solved.
    const latestUs = simulation.nowUs + SECOND_US;
    while (isHealthy(simulation.cluster) && simulation.nowUs < latestUs && simulation.step());
  }

  isResolved({ host }: PromptSession): boolean {
    return isHealthy(host.runtime.simulation.cluster);
  }

  /** Formats the debrief: the fault, its fix, the time taken and the impact on clients. */
  debrief(session: PromptSession): string {
    const { lines, host, nowUs } = session;
    const isResolved = this.isResolved(session);
    const took = formatMs(nowUs / 1000);
    const rows: readonly (readonly [string, string])[] = [
      ['Fault', this.#case!.description(this.#nodes)],
      ['Fix', this.#case!.fix(this.#nodes)],
      ['Result', `${isResolved ? 'Recovered' : 'Not recovered'} after ${took}`],
      ...host.runtime.simulation.document().clients.flatMap(clientImpactRows),
      ['Commands entered', formatNumber(lines.length)],
    ];
    return debriefText(rows);
  }
}
