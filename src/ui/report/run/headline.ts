/**
 * The first paragraphs of a run report: the outcome of each master's crash, for readers who do not know
 * Sentinel.
 */
import { basename } from 'node:path';
import type { NoFailover } from '../../../analysis/explain/explanation.ts';
import type { Deployment, PinnedApplication } from '../../../domain/deployment/deployment.ts';
import type { RunClient, RunDocument } from '../../../domain/runResult/runDocument.ts';
import { pinnedClientName } from '../../../simulation/run/failoverTest.ts';
import { isDownUntilRestart, type MasterVerdict } from '../../../simulation/run/failoverTestVerdicts.ts';
import {
  formatExactMs,
  formatList,
  formatMs,
  formatRoughTime,
  pluralize,
} from '../../../util/text/format.ts';

/** One paragraph per master. Masters without a failover come first. */
export function headlinesOf(
  run: RunDocument,
  tests: readonly MasterVerdict[],
  noFailover: readonly NoFailover[],
): string[] {
  const isReplaced = ({ heir }: MasterVerdict) => Number(heir !== null);
  const ordered = [...tests].sort((a, b) => isReplaced(a) - isReplaced(b));
  return ordered.map((test) =>
    [
      failoverText(test, noFailover),
      ...writesText(run, test),
      ...rejoinText(run, test),
      ...lossText(run, test),
    ].join(' '),
  );
}

function failoverText(test: MasterVerdict, noFailover: readonly NoFailover[]): string {
  const { name, master, heir, tookMs, crashAt, backAt } = test;
  if (heir !== null && tookMs !== null)
    return `When ${master} dies, ${heir} takes over after ${tookMs < 10_000 ? formatRoughTime(tookMs) : formatMs(tookMs)}.`;
  if (!test.isWatched) {
    const manualOption = test.servers.length > 1 ? ', or makes a replica the master by hand' : '';
    return `Nobody takes over when ${master} dies: there is no Sentinel. Nobody can write until somebody starts it again${manualOption}.`;
  }
  const reasons = noFailover.filter((each) => each.master === name);
  const permanentBlocker = reasons.find((each) => each.lasting !== null)?.lasting;
  if (permanentBlocker) {
    const { why, at, mend } = permanentBlocker;
    return `Nobody takes over when ${master} dies: ${why} (${at.file}:${at.line}). ${mend}`;
  }
  const because = reasons.length === 0 ? '' : `: ${reasons.at(-1)!.because}`;
  return `In this run nobody takes over within ${formatExactMs(backAt - crashAt)} when ${master} dies${because}.`;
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

/**
 * A sentence for when writes failed even before the crash, or the new master refuses writes until the old one
 * returns.
 */
function writesText(run: RunDocument, test: MasterVerdict): string[] {
  const isOwnReplica = replicatesFromItself(run, test);
  const selfReplicaText = `the Sentinels take ${test.master} for a replica, too, and have made it follow itself`;
  if (test.heir === null && !test.isWritable && isOwnReplica)
    return [`Nobody can write even before that: ${selfReplicaText}.`];
  if (test.heir !== null && !test.isWritable) {
    const why = isOwnReplica ? `: ${selfReplicaText}` : '';
    const isNeverWritable = run.clients.find(({ name }) => name === test.client)?.acked === 0;
    return [`But nobody can write before ${isNeverWritable ? 'or after ' : ''}that${why}.`];
  }
  const isWaiting = test.heir !== null && isDownUntilRestart(run, test);
  return isWaiting ? [`But nobody can write until ${test.master} is back.`] : [];
}

/**
 * A sentence for when the old master cannot rejoin as a replica because its authentication fails, which needs
 * a manual fix.
 */
function rejoinText(run: RunDocument, { heir, master, backAt, steps }: MasterVerdict): string[] {
  const isRefused = run.events.some(
    ({ t, node, event }) => t >= backAt && node === master && event === 'replica-auth-failed',
  );
  if (heir === null || !isRefused || steps.at(-1)?.verdict !== false) return [];
  return [`But ${master} cannot follow it when it is back: its login is refused (masterauth).`];
}

function lossText(run: RunDocument, { client, missing }: MasterVerdict): string[] {
  const lost = missing + (run.clients.find(({ name }) => name === client)?.lost?.count ?? 0);
  if (lost === 0) return [];
  return [`${pluralize(lost, 'acknowledged write')} ${lost === 1 ? 'is' : 'are'} lost.`];
}

/**
 * Lint rules for problems that the simulation leaves out, assuming the setup works as its owner intended.
 * Their warnings are added to the headline.
 */
const CAVEAT_RULES = [
  'does-not-start',
  'sentinel-config-not-writable',
  'folder-not-writable',
  'script-not-executable',
  'address-not-fixed',
  'roles-outdated',
  'scaled-by-hand',
  'one-machine',
];

/**
 * Returns the warnings about why the real deployment may not behave like the run, such as which address
 * Docker assigns, or who owns the files.
 */
export function caveatsText(deployment: Deployment | undefined, tests: readonly MasterVerdict[]): string[] {
  const isReplaced = tests.some(({ heir }) => heir !== null);
  return (deployment?.notes ?? []).flatMap(({ rule, severity, message, at }) => {
    if (!CAVEAT_RULES.includes(rule ?? '') || severity !== 'warning') return [];
    const text = `${message.replace(/ \([\w-]+\)$/, '')} (${at.file}:${at.line}).`;
    if (isReplaced) return [`But ${text.replace(/^(?:A|All|On) /, (word) => word.toLowerCase())}`];
    // No failover happened even with the intended address and all Sentinels running, so the warnings about
    // those two add nothing.
    return rule === 'address-not-fixed' || rule === 'scaled-by-hand' ? [] : [text];
  });
}

/**
 * Describes the downtime and lost writes, after a failover, of applications that connect to one fixed server.
 */
export function pinnedApplicationsText(
  run: RunDocument,
  tests: readonly MasterVerdict[],
  pinned: readonly PinnedApplication[],
): string[] {
  return tests.flatMap((test) => {
    const { master, heir, crashAt, endAt } = test;
    const affected = pinned.flatMap((each) => {
      const client =
        run.clients.find(({ name }) => name === pinnedClientName(each.service)) ??
        run.clients.find(({ name }) => name === each.service);
      return each.node === master && client !== undefined ? [{ ...each, client }] : [];
    });
    const [first, ...others] = affected;
    if (heir === null || first === undefined) return [];
    const downtimesMs = affected.map(({ client }) => downtimeDuringTestMs(client, test));
    const lost = Math.max(...affected.map(({ client }) => client.lost?.count ?? 0));
    const at = `${basename(first.at.file)}:${first.at.line}`;
    const downtimeText = `${formatMs(Math.max(...downtimesMs))} of the ${formatMs(endAt - crashAt)} after the crash`;
    const writes = pluralize(lost, 'acknowledged write');
    if (others.length === 0) {
      const loses = lost === 0 ? '' : `, and loses ${writes}`;
      return `${first.service} asks no Sentinel and stays with ${master} (${at}): it cannot write for ${downtimeText}${loses}.`;
    }
    const lose = lost === 0 ? '' : `, and lose up to ${writes} each`;
    return `${formatList(affected.map(({ service }) => service))} ask no Sentinel and stay with ${master} (${at}): they cannot write for up to ${downtimeText}${lose}.`;
  });
}

function downtimeDuringTestMs({ gaps }: RunClient, { crashAt, endAt }: MasterVerdict): number {
  return gaps.reduce(
    (sum, [from, to]) => sum + Math.max(0, Math.min(to, endAt) - Math.max(from, crashAt)),
    0,
  );
}
