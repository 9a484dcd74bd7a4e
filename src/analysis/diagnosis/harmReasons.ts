/** What a run itself shows of the reason for each harm. */

import { fullResyncReasonOf, mainFullResyncOf } from '../../domain/metrics/resyncs.ts';
import type { LossReason } from '../../domain/runResult/outcomeTexts.ts';
import { largePartsOf, mainPartOf, partCauseText } from '../../simulation/conditions/breakdown.ts';
import { conditionNamed } from '../../simulation/conditions/writeConditions.ts';
import { masterGroupOf } from '../../simulation/run/masterGroups.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList, pluralize } from '../../util/text/format.ts';
import { type FigureName, LOSS_FIGURES } from '../explain/figures.ts';
import { lossParagraphs } from '../explain/lostWritesFinding.ts';
import { quorumOf } from './fixes/settingFixes.ts';
import { falseFailoverOf, harmedGroupOf, minorityFailoverOf } from './harms.ts';
import type { Replay } from './replay.ts';

function lossReason(run: Replay): string | undefined {
  const [largest] = lossParagraphs(run.lostWrites());
  if (largest !== undefined) return largest.text.split(/\.(?: |$)/)[0];
  if (run.strandedWrites === 0) return undefined;
  return `the old master has ${pluralize(run.strandedWrites, 'acknowledged write')} that the new one lacks, and discards them when it rejoins`;
}

function downtimeReason(run: Replay): string | undefined {
  const breakdown = run.breakdown();
  return breakdown === null ? undefined : partCauseText(mainPartOf(breakdown));
}

export function minorityFailoverReason(run: Replay): string | undefined {
  const failover = minorityFailoverOf(run);
  if (failover === undefined) return undefined;
  const missing = formatList(Object.keys(failover.lastOkAt ?? {}));
  return `${failover.from} was serving writes and only ${missing} had marked it as down, but that meets quorum ${quorumOf(harmedGroupOf(run))}`;
}

function falseFailoverReason(run: Replay): string | undefined {
  const {
    document: { actions, events },
    prepared,
  } = run;
  const failover = falseFailoverOf(run);
  if (failover === undefined) return minorityFailoverReason(run);
  const { from } = failover;
  const last = actions.findLast(({ t, args }) => t <= failover.sdownAt! && args.flat().includes(from));
  // After SENTINEL SET, the configured value may no longer apply.
  const value = events.some(({ event }) => event === '+set')
    ? ''
    : ` ${masterGroupOf(prepared.scenario.deployment, failover.master)?.downAfterMs}`;
  const problem = last?.do === 'pause' ? 'was only paused, but' : 'was running, but its replies were missing';
  return `${from} ${problem} for longer than down-after-milliseconds${value}, so the Sentinels replaced it`;
}

function fullResyncReason({ document, prepared }: Replay): string | undefined {
  const resync = mainFullResyncOf(document.fullResyncs);
  return (
    resync &&
    `${resync.replica} needed a full resync, because ${fullResyncReasonOf(resync, document, prepared.scenario.deployment)}`
  );
}

/** Undefined if the run does not show one. */
export function harmReasonOf(figure: FigureName, run: Replay): string | undefined {
  if (LOSS_FIGURES.includes(figure)) return lossReason(run);
  if (figure === 'downtimeMs') return downtimeReason(run);
  if (figure === 'unsyncedReplicas') return run.unsynced()[0]?.reason;
  if (figure === 'falseFailovers') return falseFailoverReason(run);
  if (figure === 'fullResyncs') return fullResyncReason(run);
  return undefined;
}

const LOSS_REMEDIES: Readonly<Partial<Record<LossReason, string>>> = {
  'stale-server':
    'start the last master before a server that was down, and keep the config files that Redis and Sentinel rewrite on writable volumes',
  'old-master-still-writable':
    'let clients follow +switch-master, and pause writes with CLIENT PAUSE before a planned failover',
  'not-replicated': 'confirm important writes with WAIT, and alert on replication lag',
};

/** General advice, as an instruction in lower case. */
export function harmRemedyOf(figure: FigureName, run: Replay): string | undefined {
  if (figure === 'downtimeMs')
    return conditionNamed(largePartsOf(run.breakdown())[0]?.condition ?? '').remedy;
  if (!LOSS_FIGURES.includes(figure)) return undefined;
  const [largest] = [...groupBy(run.lostWrites(), ({ reason }) => reason)].sort(
    (a, b) => b[1].length - a[1].length,
  );
  return largest && LOSS_REMEDIES[largest[0]];
}
