/** What a server's own log shows of its role and its replication. */

import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import { type Step, sortSteps, step } from '../../../../explain/explanation.ts';
import { loggedText } from '../../../../explain/replies/diagnosis/quotes.ts';
import { ask, type DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { RETRY_MS } from '../causes/nodeLogs.ts';
import { eventStep, eventSteps, timesText } from './eventSteps.ts';
import type { LogView } from './logView.ts';

const SYNC_ERROR =
  /^(?:Error |I\/O error |Unable to |Timeout |Failed |Unexpected reply|(?:Master|Primary) (?:is currently unable|did not respond))/;
const BY_SENTINEL = /^(?:MASTER|PRIMARY) MODE enabled .* name=sentinel-([0-9a-f]{8})-/;
const CRASH = /crashed by signal|BUG REPORT START|FATAL CONFIG FILE ERROR/;

const isConnecting = ({ event }: RunEvent) =>
  event === 'replica-connecting' || event === 'replica-reconnecting';
const endsConnecting = ({ event }: RunEvent) =>
  /^(?:partial-resync|full-resync-done|role-changed|exited)$/.test(event);

type FindingTexts = Pick<DraftFinding, 'title' | 'until' | 'follows' | 'unknown'> &
  Partial<Pick<DraftFinding, 'kind' | 'steps'>> & {
    /** Earlier events are only background, and would seem to contradict the title. */
    readonly fromT?: number;
  };

function lastErrorSteps(node: string, lines: readonly ImportedLine[], fromT: number): Step[] {
  const error = lines.findLast(({ t, text }) => t >= fromT && SYNC_ERROR.test(text));
  return error === undefined ? [] : [step(error.t, node, loggedText(error), { importance: 'high' })];
}

/** A replica whose log ends with several attempts to reach one master. */
function unsynced(
  view: LogView,
  node: string,
  events: readonly RunEvent[],
  lines: readonly ImportedLine[],
): FindingTexts | null {
  const tries = events.slice(events.findLastIndex(endsConnecting) + 1).filter(isConnecting);
  const master = tries.at(-1)?.message;
  const same = tries.filter(({ message }) => message === master);
  // An empty host is a known cause, and no server to ask about.
  if (same.length < 2 || master!.startsWith(':')) return null;
  const settle = view.extents.has(master!)
    ? `INFO replication on ${master}`
    : `The log of ${master}, or INFO replication on it,`;
  return {
    title: `${node} tried ${timesText(view, node, same.length)} to replicate from ${master}; its log shows no completed sync after that`,
    until: null,
    fromT: same[0]!.t,
    steps: lastErrorSteps(node, lines, same[0]!.t),
    follows: [`${node} was a replica during these attempts, without a link to its master`],
    unknown: [`whether ${master} is up, reachable and a master. ${settle} would settle it`],
  };
}

function promoted(node: string, lines: readonly ImportedLine[]): FindingTexts | null {
  const line = lines.findLast(({ text }) => BY_SENTINEL.test(text));
  if (line === undefined) return null;
  return {
    kind: 'failover',
    title: `A Sentinel promoted ${node} to master`,
    until: line.t,
    follows: [`the Sentinel whose ID begins with ${BY_SENTINEL.exec(line.text)![1]} led a failover`],
    unknown: [ask('why it did, and whether the failover completed', "That Sentinel's log", 'Sentinel log')],
  };
}

/**
 * One finding for each server that has something to tell. If the Sentinels' logs tell of an incident, only
 * servers that add to it get one.
 */
export function serverFindings(view: LogView, sentinelFindings: readonly DraftFinding[]): DraftFinding[] {
  const linesByNode = groupBy(view.logs.lines, ({ node }) => node);
  const hasFailover = sentinelFindings.some(({ kind }) => kind === 'failover');
  return view.logs.nodes.flatMap(({ name, kind, addresses, log }) => {
    const events = (view.eventsByNode.get(name) ?? []).filter((each) => eventStep(view, each) !== null);
    if (kind !== 'server' || log === null || events.length === 0) return [];
    const lines = linesByNode.get(name) ?? [];
    const texts = unsynced(view, name, events, lines) ?? (hasFailover ? null : promoted(name, lines));
    if (texts === null && sentinelFindings.length > 0 && addresses.length > 0) return [];
    const last = events.at(-1)!;
    // That a server once started says nothing about its state during the incident.
    if (texts === null && view.sentinels.length > 0 && events.length === 1 && last.event === 'ready')
      return [];
    // A crash is no event, and has a finding of its own.
    if (texts === null && lines.some(({ t, text }) => t >= last.t && CRASH.test(text))) return [];
    const summary: FindingTexts = {
      title: `In its log, ${name} ${eventStep(view, last)!.what}`,
      until: last.t,
      steps: isConnecting(last) ? lastErrorSteps(name, lines, last.t - RETRY_MS) : [],
      unknown: [
        view.sentinels.length === 0
          ? ask('what the Sentinels saw and did', 'Their logs', 'all Sentinel logs')
          : `the address of ${name}, which no line gives. --name ADDRESS=${name} would settle it`,
      ].filter(() => view.sentinels.length === 0 || addresses.length === 0),
    };
    const { steps = [], fromT = Number.NEGATIVE_INFINITY, ...rest } = texts ?? summary;
    const all = sortSteps([...eventSteps(view, events), ...steps]).map(
      (each): Step => (each.at !== null && each.at < fromT ? { ...each, importance: 'low' } : each),
    );
    return [
      {
        kind: 'replication',
        subject: name,
        at: events[0]!.t,
        steps: all,
        ahead: null,
        toChange: [],
        ...rest,
      },
    ];
  });
}
