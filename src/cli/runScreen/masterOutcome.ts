/** Describes the result of the built-in failover test for one master. */

import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { NoFailover, PermanentProblem } from '../../explain/explanation.ts';
import { isDownUntilRestart, type MasterVerdict } from '../../simulation/run/failoverTestVerdicts.ts';
import { fixPlaceLead, lineText } from '../../util/parsing/diagnostic.ts';
import { formatDowntime, formatExactMs, pluralize } from '../../util/text/format.ts';

export interface MasterOutcome {
  readonly text: string;
  /** Paragraphs that follow the text, such as a fix. */
  readonly details: readonly string[];
}

export function hasFailed({ steps }: MasterVerdict): boolean {
  return steps.some(({ verdict }) => verdict === false);
}

function crashedText({ master, isPod }: MasterVerdict): string {
  return isPod ? `pod ${master} was killed` : `${master} crashed`;
}

export function fixText({ at, fix }: PermanentProblem): string {
  return `Fix (${fixPlaceLead(at)}${lineText(at)}): ${fix}`;
}

/** With `hasCause`, it leaves the reason for a missing failover and its fix to those rows. */
export function testOutcomeOf(
  run: RunDocument,
  test: MasterVerdict,
  noFailover: readonly NoFailover[],
  hasCause = false,
): MasterOutcome {
  const { master, heir, tookMs, steps } = test;
  if (heir === null || tookMs === null) {
    const { text, details } = noFailoverOutcome(test, noFailover, hasCause);
    const isOwnReplica = !test.isWritable && replicatesFromItself(run, test);
    const writes = isOwnReplica ? [`Writes fail even before the crash: ${selfReplicaText(test)}.`] : [];
    return { text, details: [...details, ...writes] };
  }
  const failed = steps.filter(({ verdict }) => verdict === false).length;
  const failover = `Failover in ${formatDowntime(tookMs)}`;
  const summary =
    failed === 0
      ? `${failover}: ${crashedText(test)} and ${heir} was promoted.`
      : `${failover} from ${master} to ${heir}, but ${failed} of ${steps.length} test steps failed.`;
  const problems = [...writesText(run, test), ...rejoinText(run, test), ...lossText(test)];
  return { text: [summary, ...problems].join(' '), details: [] };
}

function noFailoverOutcome(
  test: MasterVerdict,
  noFailover: readonly NoFailover[],
  hasCause: boolean,
): MasterOutcome {
  const { name, master, crashAt, backAt } = test;
  const impossible = `No failover is possible when ${test.isPod ? `pod ${master} is killed` : `${master} crashes`}`;
  if (!test.isWatched) {
    const hasReplica = test.servers.length > 1;
    return {
      text: `${impossible}: there is no Sentinel.`,
      details: [
        `Writes fail until it is restarted${hasReplica ? ' or a replica is promoted manually' : ''}.`,
        `Fix: Add ${hasReplica ? '' : 'a replica and '}three Sentinels, on separate hosts.`,
      ],
    };
  }
  const reasons = noFailover.filter((each) => each.master === name);
  const blocker = reasons.find((each) => each.lasting !== null)?.lasting;
  if (blocker && hasCause) return { text: `${impossible}.`, details: [] };
  if (blocker) return { text: `${impossible}: ${blocker.why}.`, details: [fixText(blocker)] };
  const because = reasons.length === 0 || hasCause ? '' : `: ${reasons.at(-1)!.because}`;
  return {
    text: `No failover within ${formatExactMs(backAt - crashAt)} after ${crashedText(test)}${because}.`,
    details: [],
  };
}

/**
 * True if the master was made a replica of itself before the crash. Sentinels do this when they also know it
 * as a replica under another address.
 */
function replicatesFromItself({ startUp, events }: RunDocument, { master, crashAt }: MasterVerdict): boolean {
  return [...startUp, ...events].some(
    ({ t, node, event, message }) =>
      t < crashAt && node === master && event === 'role-changed' && message === `replica ${master}`,
  );
}

function selfReplicaText({ master }: MasterVerdict): string {
  return `the Sentinels also list ${master} as a replica and have made it replicate from itself`;
}

/**
 * A sentence for when writes failed even before the crash, or the new master refuses writes until the old one
 * returns.
 */
function writesText(run: RunDocument, test: MasterVerdict): string[] {
  if (test.isWritable)
    return isDownUntilRestart(run, test) ? [`Writes still fail until ${test.master} is back.`] : [];
  const why = replicatesFromItself(run, test) ? `: ${selfReplicaText(test)}` : '';
  const isNeverWritable = run.clients.find(({ name }) => name === test.client)?.acked === 0;
  return [`Writes fail ${isNeverWritable ? 'both before and after' : 'even before'} the crash${why}.`];
}

/** A sentence for when the old master cannot rejoin because its authentication fails. */
function rejoinText(run: RunDocument, test: MasterVerdict): string[] {
  const { master, heir, backAt } = test;
  const isRefused = run.events.some(
    ({ t, node, event }) => t >= backAt && node === master && event === 'replica-auth-failed',
  );
  const isInSync = run.final.some((view) => view.node === master && 'link' in view && view.link === 'up');
  if (!isRefused || isInSync || !hasFailed(test)) return [];
  return [`After its restart, ${master} cannot replicate from ${heir}: authentication fails (masterauth).`];
}

function lossText({ missing }: MasterVerdict): string[] {
  return missing === 0 ? [] : [`The new master lacks ${pluralize(missing, 'key')} of the test data.`];
}
