/** The words for the next crash: in the row `After`, and in the warning about a spoilt failover. */

import {
  capitalize,
  formatDowntime,
  formatExactMs,
  formatList,
  formatNumber,
  joinSentences,
  pluralize,
} from '../../util/text/format.ts';
import type { CrashedClient, CrashTrial, NextCrash, NoTrialReason } from './nextCrash.ts';
import { hasResumed, longestDowntimeMsOf, missingKeysOf } from './nextCrash.ts';
import { MINOR_LOSS_WRITES } from './runDocument.ts';
import { mostHarmedClientOf } from './trialHarm.ts';

const NO_TRIAL_TEXTS: Readonly<Record<NoTrialReason, string>> = {
  'unfinished-timeline': 'the run ends before its timeline is over',
  'no-single-master': 'there is no single master',
  'writes-stopped': 'writes have not resumed',
  'breaks-later': 'writes would fail even without it',
  limit: 'it would exceed a limit of the simulator',
};

const namesOf = (clients: readonly CrashedClient[]): string => formatList(clients.map(({ name }) => name));

/** It follows a clause about writes that do not resume. */
export const obstacleText = ({ obstacle }: CrashTrial): string => (obstacle ? `, because ${obstacle}` : '');

/** Such as ", and lose 349". Where the loss spoils the crash, that of the reference follows. */
function lossText({ trial, harm, reference }: NextCrash): string {
  const lostWrites = trial!.lostWrites ?? 0;
  if (harm === 'lost-keys')
    return `, and lose ${pluralize(missingKeysOf(trial!), 'key')} instead of ${formatNumber(missingKeysOf(reference!))}`;
  if (harm === 'lost-writes')
    return `, and lose ${formatNumber(lostWrites)} instead of ${formatNumber(reference!.lostWrites!)}`;
  return lostWrites > MINOR_LOSS_WRITES ? `, and lose ${formatNumber(lostWrites)}` : '';
}

function trialText(next: NextCrash): string {
  const trial = next.trial!;
  const { master, clients, waitedMs, promoted } = trial;
  const stopped = clients.filter((each) => !hasResumed(each));
  if (stopped.length === clients.length) {
    const what =
      promoted === null
        ? 'no replica would take over'
        : `${promoted} would take over, but writes would not resume`;
    return `if ${master} crashed, ${what} within ${formatExactMs(waitedMs)}${obstacleText(trial)}`;
  }
  const isGeneric = stopped.length > 0 && clients.filter(hasResumed).every(({ isStandIn }) => isStandIn);
  const whose = isGeneric ? 'the writes of a client that asks the Sentinels' : 'writes';
  const vote = trial.splitVotes > 0 ? ' (with a split vote)' : '';
  const rest =
    stopped.length === 0 ? '' : `; those of ${namesOf(stopped)} would not resume${obstacleText(trial)}`;
  return `another crash would stop ${whose} for ${formatDowntime(longestDowntimeMsOf(trial))}${vote}${lossText(next)}${rest}`;
}

/** A clause. */
export function crashResultText(next: NextCrash): string {
  if (next.trial === null) return `no further crash was tried, because ${NO_TRIAL_TEXTS[next.noTrial!]}`;
  return trialText(next);
}

/** A noun phrase, for what a threshold has observed. */
export function crashFigureText({ trial, noTrial, downtimeMs, other }: NextCrash): string {
  if (other !== undefined) return crashFigureText(other);
  if (trial === null) return `no trial, because ${NO_TRIAL_TEXTS[noTrial!]}`;
  if (downtimeMs !== null) return `${formatDowntime(downtimeMs)} of write downtime`;
  const stopped = trial.clients.filter((each) => !hasResumed(each));
  const whose = stopped.length < trial.clients.length ? ` of ${namesOf(stopped)}` : '';
  return `no ${trial.promoted === null ? 'failover' : `write${whose}`} after a further crash of ${trial.master}`;
}

function rolesText({ masters, replicasInSync }: NextCrash): string {
  if (masters.length === 0) return 'no master runs';
  if (masters.length > 1)
    return `${formatList(masters)} are ${masters.length === 2 ? 'both' : 'all'} masters`;
  const replicas = replicasInSync.length === 0 ? 'no replica' : pluralize(replicasInSync.length, 'replica');
  return `${masters[0]} is the master, with ${replicas} in sync`;
}

/** The roles and, with `hasResult`, what the crash would cost. `hasOtherMasters` if they must say which master they are about. */
export function crashSentencesOf(next: NextCrash, hasOtherMasters: boolean, hasResult: boolean): string[] {
  const { masterName, down, noTrial, other } = next;
  // The headline and the Cause tell of these two.
  const isTold = noTrial === 'no-single-master' || noTrial === 'writes-stopped';
  const state = [rolesText(next)];
  if (down.length > 0 && !next.survives && !isTold)
    state.push(`${formatList(down)} ${down.length === 1 ? 'is' : 'are'} down`);
  if (next.hasPartition) state.push('a partition is still open');
  const roles = `${hasOtherMasters ? `For ${masterName}, ` : ''}${state.join('; ')}`;
  // The name of a node keeps its case.
  const sentences = [next.masters.length === 0 ? capitalize(roles) : roles];
  if (!isTold && hasResult) sentences.push(crashResultText(next));
  return [`${joinSentences(sentences)}.`, ...(other ? crashSentencesOf(other, true, true) : [])];
}

/** A clause for a headline. */
export function spoiltText(next: NextCrash): string {
  const trial = next.trial!;
  if (trial.promoted === null)
    return `the cluster can no longer fail over${trial.isUndetected ? ' in time' : ''}`;
  if (next.harm === 'lost-keys') return 'the next crash would lose keys';
  if (next.harm === 'lost-writes') return 'the next crash would lose more writes';
  const client = mostHarmedClientOf(trial, next.reference)!;
  if (hasResumed(client)) return 'the next failover would take much longer';
  const whose = trial.clients.some(hasResumed) ? `the writes of ${client.name}` : 'writes';
  return `${whose} would not resume after the next crash`;
}
