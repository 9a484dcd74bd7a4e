/** The first lines of an account: what the crash of each master comes to, for a reader who has never heard of Sentinel. */
import { basename } from 'node:path';
import type { NoFailover } from '../../../analysis/explain/explanation.ts';
import type { Deployment, PinnedApplication } from '../../../domain/deployment/deployment.ts';
import type { RunClient, RunDocument } from '../../../domain/document/runDocument.ts';
import { pinnedName } from '../../../simulation/run/failoverTest.ts';
import { isWaitingForReturn, type MasterVerdict } from '../../../simulation/run/steps.ts';
import { count, list, roughly, setting, span } from '../../../util/text/numbers.ts';

/** A paragraph for each master; those that nobody replaces come first. */
export function answersOf(
  run: RunDocument,
  tests: readonly MasterVerdict[],
  noFailover: readonly NoFailover[],
): string[] {
  const isReplaced = ({ heir }: MasterVerdict) => Number(heir !== null);
  const ordered = [...tests].sort((a, b) => isReplaced(a) - isReplaced(b));
  return ordered.map((test) =>
    [
      takeoverText(test, noFailover),
      ...writesText(run, test),
      ...returnText(run, test),
      ...lossText(run, test),
    ].join(' '),
  );
}

function takeoverText(test: MasterVerdict, noFailover: readonly NoFailover[]): string {
  const { name, master, heir, tookMs, crashAt, backAt } = test;
  if (heir !== null && tookMs !== null)
    return `When ${master} dies, ${heir} takes over after ${tookMs < 10_000 ? roughly(tookMs) : span(tookMs)}.`;
  if (!test.isWatched) {
    const byHand = test.servers.length > 1 ? ', or makes a replica the master by hand' : '';
    return `Nobody takes over when ${master} dies: there is no Sentinel. Nobody can write until somebody starts it again${byHand}.`;
  }
  const own = noFailover.filter((each) => each.master === name);
  const lasting = own.find((each) => each.lasting !== null)?.lasting;
  if (lasting) {
    const { why, at, mend } = lasting;
    return `Nobody takes over when ${master} dies: ${why} (${at.file}:${at.line}). ${mend}`;
  }
  const because = own.length === 0 ? '' : `: ${own.at(-1)!.because}`;
  return `In this run nobody takes over within ${setting(backAt - crashAt)} when ${master} dies${because}.`;
}

/** Sentinels that know a master by another address as a replica, too, let it follow itself. */
function followsItself({ startUp, events }: RunDocument, { master, crashAt }: MasterVerdict): boolean {
  return [...startUp, ...events].some(
    ({ t, node, event, message }) =>
      t < crashAt && node === master && event === 'role-changed' && message === `replica ${master}`,
  );
}

/** Where nobody could write even before the crash, or the new master takes no writes before the old one is back. */
function writesText(run: RunDocument, test: MasterVerdict): string[] {
  const isOwnReplica = followsItself(run, test);
  const mistaken = `the Sentinels take ${test.master} for a replica, too, and have made it follow itself`;
  if (test.heir === null && !test.isWritable && isOwnReplica)
    return [`Nobody can write even before that: ${mistaken}.`];
  if (test.heir !== null && !test.isWritable) {
    const why = isOwnReplica ? `: ${mistaken}` : '';
    const isNeverWritable = run.clients.find(({ name }) => name === test.client)?.acked === 0;
    return [`But nobody can write before ${isNeverWritable ? 'or after ' : ''}that${why}.`];
  }
  const isWaiting = test.heir !== null && isWaitingForReturn(run, test);
  return isWaiting ? [`But nobody can write until ${test.master} is back.`] : [];
}

/** Where the cluster has one server less from then on, until somebody mends it. */
function returnText(run: RunDocument, { heir, master, backAt, steps }: MasterVerdict): string[] {
  const isRefused = run.events.some(
    ({ t, node, event }) => t >= backAt && node === master && event === 'replica-auth-failed',
  );
  if (heir === null || !isRefused || steps.at(-1)?.verdict !== false) return [];
  return [`But ${master} cannot follow it when it is back: its login is refused (masterauth).`];
}

function lossText(run: RunDocument, { client, missing }: MasterVerdict): string[] {
  const lost = missing + (run.clients.find(({ name }) => name === client)?.lost?.count ?? 0);
  if (lost === 0) return [];
  return [`${count(lost, 'acknowledged write')} ${lost === 1 ? 'is' : 'are'} lost.`];
}

/** Rules that tell on what an answer hangs: the run takes it as the owner means it. */
const CONDITIONS = [
  'does-not-start',
  'sentinel-config-not-writable',
  'folder-not-writable',
  'script-not-executable',
  'address-not-fixed',
  'roles-outdated',
  'scaled-by-hand',
  'one-machine',
];

/** What has to be so that it goes as in the run: an address that Docker picks, or files that belong to nobody in particular. */
export function conditionsText(
  deployment: Deployment | undefined,
  tests: readonly MasterVerdict[],
): string[] {
  const isReplaced = tests.some(({ heir }) => heir !== null);
  return (deployment?.notes ?? []).flatMap(({ rule, severity, message, at }) => {
    if (!CONDITIONS.includes(rule ?? '') || severity !== 'warning') return [];
    const text = `${message.replace(/ \([\w-]+\)$/, '')} (${at.file}:${at.line}).`;
    if (isReplaced) return [`But ${text.replace(/^(?:A|All|On) /, (word) => word.toLowerCase())}`];
    // Nobody takes over at the right address either, nor with all Sentinels.
    return rule === 'address-not-fixed' || rule === 'scaled-by-hand' ? [] : [text];
  });
}

/** For the applications that know one server only: what the takeover of another is worth to them. */
export function pinnedText(
  run: RunDocument,
  tests: readonly MasterVerdict[],
  pinned: readonly PinnedApplication[],
): string[] {
  return tests.flatMap((test) => {
    const { master, heir, crashAt, endAt } = test;
    const found = pinned.flatMap((each) => {
      const client =
        run.clients.find(({ name }) => name === pinnedName(each.service)) ??
        run.clients.find(({ name }) => name === each.service);
      return each.node === master && client !== undefined ? [{ ...each, client }] : [];
    });
    const [first, ...others] = found;
    if (heir === null || first === undefined) return [];
    const waited = found.map(({ client }) => waitedBy(client, test));
    const lost = Math.max(...found.map(({ client }) => client.lost?.count ?? 0));
    const at = `${basename(first.at.file)}:${first.at.line}`;
    const waitedFor = `${span(Math.max(...waited))} of the ${span(endAt - crashAt)} after the crash`;
    const writes = count(lost, 'acknowledged write');
    if (others.length === 0) {
      const loses = lost === 0 ? '' : `, and loses ${writes}`;
      return `${first.service} asks no Sentinel and stays with ${master} (${at}): it cannot write for ${waitedFor}${loses}.`;
    }
    const lose = lost === 0 ? '' : `, and lose up to ${writes} each`;
    return `${list(found.map(({ service }) => service))} ask no Sentinel and stay with ${master} (${at}): they cannot write for up to ${waitedFor}${lose}.`;
  });
}

function waitedBy({ gaps }: RunClient, { crashAt, endAt }: MasterVerdict): number {
  return gaps.reduce(
    (sum, [from, to]) => sum + Math.max(0, Math.min(to, endAt) - Math.max(from, crashAt)),
    0,
  );
}
