/** Derives the reason for each kind of harm from the state of a run. */

import { sourcedSettingText } from '../domain/deployment/config/settingOrigin.ts';
import { fullResyncReasonOf, mainFullResyncOf } from '../domain/metrics/resyncs.ts';
import { promotionsOf } from '../domain/metrics/runMetrics.ts';
import { totalsOf } from '../domain/metrics/runTotals.ts';
import type { RunFailover } from '../domain/runResult/runDocument.ts';
import { type FigureName, figuresOf, LOSS_FIGURES, NEXT_CRASH_FIGURES, sizeOf } from '../explain/figures.ts';
import { type DowntimePart, mainPartOf } from '../simulation/conditions/breakdown.ts';
import { sentinelSettingOf } from '../simulation/conditions/governingSetting.ts';
import { obstacleOfNextCrash } from '../simulation/conditions/trialObstacle.ts';
import { conditionNamed } from '../simulation/conditions/writeConditions.ts';
import { copyOfRun } from '../simulation/run/referenceRun.ts';
import { Simulation, simulatorFor } from '../simulation/run/simulation.ts';
import { memoize } from '../util/memoize.ts';
import { formatList, formatRoughTime, joinSentences, pluralize } from '../util/text/format.ts';
import { separateFailoverPartOf } from './failoverPart.ts';
import { falseFailoverOf, minorityFailoverOf } from './harms.ts';
import { chargedLossPartsOf } from './lossSettings.ts';
import type { ReplayedRun } from './replay.ts';

export interface Reason {
  /** The reason as text, without a final full stop. */
  readonly text: string;
  /** Set if the text only repeats the trigger. */
  readonly isSelfEvident?: true | undefined;
  /** The name of the setting that the text cites. */
  readonly setting?: string | undefined;
  /** The setting that governs the reason, even if the text does not cite it. */
  readonly subject?: string | undefined;
  /** The times of the events that the text names. */
  readonly eventsAtMs: readonly number[];
  /** The time of the master's fault, if the text begins with that fault. */
  readonly masterFaultAtMs?: number | undefined;
}

function evictionReason({ document, finalSetting }: ReplayedRun): Reason {
  const [master] = totalsOf(document).finalMasters;
  const setting = finalSetting(master!, 'maxmemory-policy');
  const text = `with ${sourcedSettingText(setting)}, the master evicted earlier keys at maxmemory that it keeps in a run without actions`;
  return { text, setting: setting.name, eventsAtMs: [] };
}

function lossReason(figure: FigureName, run: ReplayedRun): Reason | undefined {
  if (figure === 'lostKeys' && 2 * run.evictedKeys() > sizeOf(figuresOf(run).lostKeys))
    return evictionReason(run);
  const [part] = chargedLossPartsOf(run);
  if (part === undefined) return undefined;
  const stranded =
    figure === 'strandedWrites'
      ? `the old master has ${pluralize(run.strandedWrites, 'acknowledged write')} that the new one lacks, and discards them when it rejoins`
      : undefined;
  const { reason, setting, isSelfEvident } = part;
  if (stranded === undefined) return { text: reason, setting: setting?.name, isSelfEvident, eventsAtMs: [] };
  return { text: joinSentences([reason, stranded]), setting: setting?.name, eventsAtMs: [] };
}

function reasonOfPart({
  condition,
  reason,
  setting,
  eventsAtMs = [],
  masterFaultAtMs,
}: DowntimePart): Reason {
  const subject = setting?.name ?? conditionNamed(condition).settings?.[0];
  return { text: reason, setting: setting?.name, subject, eventsAtMs, masterFaultAtMs };
}

function downtimeReason(run: ReplayedRun): Reason | undefined {
  const breakdown = run.breakdown();
  return breakdown === null ? undefined : reasonOfPart(mainPartOf(breakdown));
}

/** The setting as the leader had it when it began the failover. */
function leaderSettingText(
  { prepared, document }: ReplayedRun,
  { leader, master, tryAt }: RunFailover,
  name: string,
): string {
  const { cluster, zeroUs } = new Simulation(prepared, document.seed);
  cluster.world.runUntil(Math.max(cluster.world.nowUs, zeroUs + Math.round(1000 * tryAt)));
  return sourcedSettingText(sentinelSettingOf(cluster, leader, master, name));
}

function minorityFailoverReason(run: ReplayedRun): Reason | undefined {
  const failover = minorityFailoverOf(run);
  if (failover === undefined) return undefined;
  const missing = formatList(Object.keys(failover.lastOkAt ?? {}));
  const text = `${failover.from} was serving writes and only ${missing} had marked it as down, but that meets ${leaderSettingText(run, failover, 'quorum')}`;
  return { text, setting: 'quorum', eventsAtMs: [] };
}

/** The time of the pause for which the master was marked as down. */
function pauseAtMsOf({ from, sdownAt }: RunFailover, { document }: ReplayedRun): number | undefined {
  if (sdownAt === null) return undefined;
  const last = document.actions.findLast(({ t, args }) => t <= sdownAt && args.flat().includes(from));
  return last?.do === 'pause' ? last.t : undefined;
}

const followsPause = (failover: RunFailover, run: ReplayedRun): boolean =>
  pauseAtMsOf(failover, run) !== undefined;

function falseFailoverReason(run: ReplayedRun): Reason | undefined {
  // A threshold can also forbid the failover after a long pause.
  const failover = falseFailoverOf(run) ?? promotionsOf(run.document).find((each) => followsPause(each, run));
  if (failover === undefined) return undefined;
  const { from } = failover;
  const pauseAtMs = pauseAtMsOf(failover, run);
  const problem =
    pauseAtMs === undefined
      ? 'was running, but its replies were missing'
      : `was only paused (at ${formatRoughTime(pauseAtMs)}), but`;
  const setting = 'down-after-milliseconds';
  const text = `${from} ${problem} for longer than ${leaderSettingText(run, failover, setting)}, so the Sentinels replaced it`;
  return {
    text,
    setting,
    eventsAtMs: pauseAtMs === undefined ? [] : [pauseAtMs],
    masterFaultAtMs: pauseAtMs,
  };
}

/** True if the outage is mainly what has followed a failover, and not the failover itself. */
function isOutageAfterFailover(run: ReplayedRun): boolean {
  const breakdown = run.breakdown();
  return breakdown !== null && !conditionNamed(mainPartOf(breakdown).condition).isRoutine;
}

/**
 * The reason for an unnecessary failover: no action had touched the master, only a minority of the Sentinels
 * had marked it as down, or it was briefly paused and the outage mainly followed the failover.
 */
export function unnecessaryFailoverReason(run: ReplayedRun): Reason | undefined {
  const minority = minorityFailoverReason(run);
  const failover = falseFailoverOf(run);
  if (minority !== undefined || failover === undefined) return minority;
  const isTouched = run.document.actions.some(
    ({ t, args }) => t <= failover.tryAt && args.flat().includes(failover.from),
  );
  return !isTouched || (followsPause(failover, run) && isOutageAfterFailover(run))
    ? falseFailoverReason(run)
    : undefined;
}

function unsyncedReason(run: ReplayedRun): Reason | undefined {
  const [server] = run.unsynced();
  return server && { text: server.reason, setting: server.setting, eventsAtMs: server.eventsAtMs };
}

function fullResyncReason({ document, prepared }: ReplayedRun): Reason | undefined {
  const resync = mainFullResyncOf(document.fullResyncs);
  if (resync === undefined) return undefined;
  const why = fullResyncReasonOf(resync, document, prepared.scenario.deployment);
  return { text: `${resync.replica} needed a full resync, because ${why}`, eventsAtMs: [] };
}

export const nextCrashPartOf = memoize(
  ({ prepared, document, nextCrash }: ReplayedRun): DowntimePart | undefined =>
    obstacleOfNextCrash(copyOfRun(prepared, simulatorFor(document.seed)), nextCrash()!),
);

function nextCrashReason(run: ReplayedRun): Reason | undefined {
  const part = nextCrashPartOf(run);
  if (part === undefined) return undefined;
  const { eventsAtMs, masterFaultAtMs: _, ...reason } = reasonOfPart(part);
  return { ...reason, eventsAtMs: eventsAtMs.filter((atMs) => atMs <= run.document.durationMs) };
}

/** The reason for the harm `figure`. Undefined if the run does not show one. */
export function harmReasonOf(figure: FigureName, run: ReplayedRun): Reason | undefined {
  if (LOSS_FIGURES.includes(figure)) return lossReason(figure, run);
  if (figure === 'downtimeMs') return downtimeReason(run);
  if (NEXT_CRASH_FIGURES.includes(figure)) return nextCrashReason(run);
  if (figure === 'failoverMs') return reasonOfPart(separateFailoverPartOf(run)!);
  if (figure === 'unsyncedReplicas') return unsyncedReason(run);
  if (figure === 'falseFailovers') return minorityFailoverReason(run) ?? falseFailoverReason(run);
  if (figure === 'fullResyncs') return fullResyncReason(run);
  return undefined;
}
