/** Explains why Sentinels did not mark an unavailable master as down. */

import { maxBy } from 'es-toolkit';
import { isFault } from '../domain/runResult/actions/classifyActions.ts';
import { formatExactMs, formatList, formatMs, formatRoughTime } from '../util/text/format.ts';
import { downAfterOf, observationsIn, type RunEvidence } from './evidence.ts';
import { type Step, step, stepForNodes } from './explanation.ts';
import type { Incident } from './incidents.ts';
import { probeIntervalUs } from './observeRun.ts';

/** PING replies arrive about once a second, so a shorter silence is normal. */
export const MAX_NORMAL_SILENCE_MS = 1500;

/** Sentinel notices a recovered node at its next reconnection, up to a second later. */
const RECONNECT_DELAY_MS = 1200;

/** The reason why a Sentinel did not mark the master as down. */
interface UndetectedReason {
  readonly reason: 'off' | 'elsewhere' | 'tilt' | 'silent' | 'alive' | 'unknown';
  readonly at: number;
  /** The step text, worded to follow the name of one Sentinel or several. */
  readonly what: string;
  readonly because: string;
  readonly rule: string | null;
  readonly numbers: Step['numbers'];
}

/** Sentinels that share the same reason. */
export interface UndetectedGroup extends UndetectedReason {
  readonly step: Step;
  /** A short form of the reason, which ends the title of the finding. */
  readonly summary: string;
}

/** Groups the Sentinels that did not mark the master as down by their reason. */
export function undetectedGroups(evidence: RunEvidence, incident: Incident): UndetectedGroup[] {
  if (evidence.run === null) return undetectedInDocument(evidence, incident);
  const groups = new Map<string, { nodes: string[]; longest: UndetectedReason }>();
  for (const node of evidence.context.nodeLabels.sentinels) {
    if (incident.sdowns.some(({ sentinel }) => sentinel === node)) continue;
    const undetected = whyUndetected(evidence, incident, node);
    const key = `${undetected.reason} ${undetected.what}`;
    const group = groups.get(key) ?? { nodes: [], longest: undetected };
    group.nodes.push(node);
    if ((undetected.numbers.silenceMs ?? 0) > (group.longest.numbers.silenceMs ?? 0))
      group.longest = undetected;
    groups.set(key, group);
  }
  return [...groups.values()].map(({ nodes, longest }) => createGroup(nodes, longest));
}

function createGroup(nodes: readonly string[], undetected: UndetectedReason): UndetectedGroup {
  const { at, what, because } = undetected;
  return {
    ...undetected,
    step: stepForNodes(at, nodes, what, undetected),
    summary: because === '' ? `${formatList(nodes)} ${what}` : because,
  };
}

function whyUndetected(evidence: RunEvidence, incident: Incident, node: string): UndetectedReason {
  const { durationMs } = evidence.document;
  const { master, host, from, faultUntil } = incident;
  const end = incident.until ?? durationMs;
  const observations = observationsIn(evidence, master, from, end + RECONNECT_DELAY_MS).filter(
    (observation) => observation.node === node,
  );
  const longest = maxBy(observations, ({ view }) => view.silenceMs);
  const faultEnd = faultUntil ?? end;
  const last = observations.findLast(({ t }) => t < faultEnd)?.t ?? from;
  const defaults = { because: '', rule: null, numbers: {} };
  if (longest === undefined || last < faultEnd - probeIntervalUs(durationMs * 1000) / 500) {
    return { reason: 'off', at: last, what: 'could not detect the outage (not running)', ...defaults };
  }
  const { t, view } = longest;
  if (view.host !== host) {
    const what = `reported ${view.host} as master, so an outage of ${host} triggers no failover`;
    return { reason: 'elsewhere', at: t, what, ...defaults };
  }
  if (view.tilt) {
    return { reason: 'tilt', at: t, what: 'took no action in TILT mode', ...defaults, rule: 'S-TILT-4' };
  }
  const { silenceMs, downAfterMs } = view;
  const hasFault = incident.actions.some((action) => isFault(action) && !action.do.startsWith('cut'));
  const isSilent = hasFault || silenceMs > MAX_NORMAL_SILENCE_MS;
  return {
    reason: isSilent ? 'silent' : 'alive',
    at: t,
    what: `did not mark ${host} as down`,
    because: isSilent
      ? `the longest wait for ${host} was ${formatRoughTime(silenceMs)}, and down-after-milliseconds is ${formatExactMs(downAfterMs)}`
      : `${host} kept sending valid replies to PING`,
    rule: 'S-SDOWN-5',
    numbers: { silenceMs, downAfterMs },
  };
}

/** Without a simulation, the only possible check is to compare the fault's duration with down-after. */
function undetectedInDocument(
  evidence: RunEvidence,
  { master, host, from, until, sdowns }: Incident,
): UndetectedGroup[] {
  if (sdowns.length > 0) return [];
  const downAfter = downAfterOf(evidence, master);
  const end = until ?? evidence.document.durationMs;
  const outageMs = end - from;
  const isShort = downAfter !== null && outageMs <= downAfter;
  const because = isShort
    ? `${host} was unavailable for ${formatMs(outageMs)}${until === null ? ', until the end of the run' : ''}, and down-after-milliseconds is ${formatExactMs(downAfter)}`
    : '';
  const numbers = { downMs: outageMs, ...(downAfter === null ? {} : { downAfterMs: downAfter }) };
  const reason = isShort ? 'silent' : 'unknown';
  const summary = isShort ? because : 'no Sentinel marked the master as down';
  const details = { because, rule: 'S-SDOWN-5', numbers };
  return [
    {
      reason,
      at: end,
      what: '',
      ...details,
      summary,
      step: step(end, null, `no Sentinel marked ${host} as down`, details),
    },
  ];
}
