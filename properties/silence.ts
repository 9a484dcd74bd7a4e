/** How soon the silence of an instance is noticed, by one Sentinel and by enough of them (sections 6 and 7). */
import { MASTER, MASTER_REBOOT, O_DOWN, S_DOWN } from '../models/sentinel/flags.ts';
import { pingPeriodMs } from '../models/sentinel/pacing.ts';
import { type Instance, linkOf, masterByName, type SentinelState } from '../models/sentinel/state.ts';
import type { Cluster } from '../src/simulation/run/cluster.ts';
import { moment } from '../src/util/text/numbers.ts';
import { entries, processBehind, sentinels, speakerOf, wallAt } from './look.ts';
import { Findings, type Property } from './property.ts';
import { A_TICK, TICK_US } from './ticks.ts';

export const sdownWithin: Property = {
  name: 'sdown-within',
  statement: 'S_DOWN comes after more than down-after-milliseconds of silence, and soon.',
  arena: 'calm',
  assumptions: ['a master that reports slave, or that reboots, is down by other limits (S-SDOWN-5)'],
  parameters: ['down-after-milliseconds'],
  formula: `down-after-milliseconds < silence ≤ down-after-milliseconds + ${A_TICK}`,
  witness: 'a Sentinel announced +sdown by silence',
  rules: ['S-SDOWN-1', 'S-SDOWN-5', 'S-SDOWN-9', 'S-TIMER-2'],
  holds: true,
  hears: ['+sdown'],
  begin({ cluster }) {
    const findings = new Findings();
    return {
      announced(announcement) {
        const speaker = speakerOf(cluster, announcement);
        if (speaker === null) return;
        const { state, master, wallUs } = speaker;
        const [, name] = announcement.message.split(' ');
        const instance = [master, ...entries(state, [...master.replicaIds, ...master.sentinelIds])].find(
          (each) => each.name === name,
        );
        if (instance === undefined || isDownByRole(instance)) return;
        const { actPingUs, disconnected, lastAvailUs } = linkOf(state, instance);
        const silentUs = wallUs - (actPingUs !== 0 ? actPingUs : disconnected ? lastAvailUs : wallUs);
        const downAfterUs = instance.downAfterMs * 1000;
        const text = `${announcement.node}: ${name} is down`;
        if (silentUs <= downAfterUs) findings.violate(`${text} after ${moment(silentUs / 1000)}`);
        else findings.within(silentUs, downAfterUs + TICK_US, text);
      },
      end: () => findings.verdict(),
    };
  },
};

/** Conditions 2 and 3 of S-SDOWN-5. */
function isDownByRole({ flags, roleReported }: Instance): boolean {
  return (flags & MASTER) !== 0 && (roleReported !== MASTER || (flags & MASTER_REBOOT) !== 0);
}

type Watcher = ReturnType<typeof sentinels>[number];

/** For how long the process of an instance has been dead, and the Sentinel without a sign of life; 0: it lives. */
function deadForUs(cluster: Cluster, { process, state }: Watcher, instance: Instance): number {
  const { processes, nowUs } = cluster.world.state;
  const dead = processes[processBehind(cluster, instance, process.name)];
  if (dead?.status !== 'down') return 0;
  return Math.min(
    nowUs - dead.stoppedAtUs,
    wallAt(cluster, process, nowUs) - linkOf(state, instance).lastAvailUs,
  );
}

const NOTICE_TICKS = 2;

/** How soon a Sentinel holds a dead instance for down. */
function noticeUs(state: SentinelState, instance: Instance): number {
  return 1000 * (instance.downAfterMs + pingPeriodMs(state, instance)) + NOTICE_TICKS * TICK_US;
}

export const deadAreDown: Property = {
  name: 'dead-are-down',
  statement: 'Whoever has been dead for so long is S_DOWN for every Sentinel that knows it.',
  arena: 'calm',
  assumptions: ['looked at once a second'],
  parameters: ['down-after-milliseconds'],
  formula: `down-after-milliseconds + min(down-after-milliseconds, 1 s) + ${NOTICE_TICKS} × ${A_TICK}`,
  witness: 'somebody was dead, and down for a Sentinel',
  rules: ['S-SDOWN-1', 'S-SDOWN-2', 'S-SDOWN-5', 'S-PERIOD-5', 'S-PING-1'],
  holds: true,
  hears: [],
  begin({ cluster }) {
    const findings = new Findings();
    return {
      announced() {},
      probed() {
        for (const watcher of sentinels(cluster)) {
          const { process, state } = watcher;
          for (const instance of state.instances) {
            if (instance === null || deadForUs(cluster, watcher, instance) <= noticeUs(state, instance))
              continue;
            findings.witness();
            if ((instance.flags & S_DOWN) === 0)
              findings.violate(`${instance.name} is not down for ${process.name}`);
          }
        }
      },
      end: () => findings.verdict(),
    };
  },
};

/** Long enough to have asked twice, and to have been answered (S-ASK-4). */
const ASKED_US = 2_000_000;

export const odownWithin: Property = {
  name: 'odown-within',
  statement:
    'A master that has been dead for so long is O_DOWN for every Sentinel that is connected to enough others that have lost it.',
  arena: 'calm',
  assumptions: ['looked at once a second'],
  parameters: ['down-after-milliseconds', 'quorum'],
  formula: 'the limit of dead-are-down + 2 × ask-period (1 s)',
  witness: 'a Sentinel announced +odown, or had to',
  rules: ['S-SDOWN-1', 'S-SDOWN-2', 'S-PERIOD-5', 'S-ASK-4', 'S-ODOWN-1'],
  holds: true,
  hears: ['+odown'],
  begin({ cluster }) {
    const findings = new Findings();
    const hasLost = (watcher: Watcher, master: Instance) =>
      deadForUs(cluster, watcher, master) > noticeUs(watcher.state, master) + ASKED_US;
    const isConnected = ({ process, state }: Watcher, master: Instance, { myId }: SentinelState) =>
      entries(state, master.sentinelIds).some((entry) => {
        const { disconnected, ccConnUs } = linkOf(state, entry);
        const forUs = wallAt(cluster, process, cluster.world.nowUs) - ccConnUs;
        return entry.runId === myId && !disconnected && forUs > ASKED_US;
      });
    const judge = (watcher: Watcher, master: Instance, all: readonly Watcher[]) => {
      const agreeing = all.filter((other) => {
        const record = masterByName(other.state, master.name);
        const isSame = record?.address.ip === master.address.ip;
        return isSame && hasLost(other, record!) && isConnected(watcher, master, other.state);
      });
      if (agreeing.length + 1 < master.quorum) return;
      findings.witness();
      if ((master.flags & O_DOWN) === 0)
        findings.violate(`${master.name} is not down beyond doubt for ${watcher.process.name}`);
    };
    return {
      // Had it not come, there would be no failover, and the next look would tell.
      announced: () => findings.witness(),
      probed() {
        const all = sentinels(cluster);
        for (const watcher of all) {
          for (const master of entries(watcher.state, watcher.state.masterIds)) {
            if (hasLost(watcher, master)) judge(watcher, master, all);
          }
        }
      },
      end: () => findings.verdict(),
    };
  },
};
