/**
 * Explains imported logs. They are a partial view: a finding has what they show, what follows from it, and
 * what is unknown. A missing line counts only where a log is known to be whole.
 */

import { parseInstance, parseSwitch } from '../../../../domain/runResult/eventPayloads.ts';
import type { RunEvent, RunFailover } from '../../../../domain/runResult/runDocument.ts';
import { activeStateEvents } from '../../../../domain/runResult/stateSpans.ts';
import type { RunEvidence } from '../../../../explain/evidence.ts';
import { failoverFinding } from '../../../../explain/failoverFinding.ts';
import type { Facts } from '../../../../explain/replies/diagnosis/fact.ts';
import { ask, type DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { formatList, formatMs, formatNumber } from '../../../../util/text/format.ts';
import type { NodeLog } from '../causes/nodeLogs.ts';
import { differentMasterFindings } from '../logs/differentMasters.ts';
import { type LogIncident, logIncidentsOf } from '../logs/episodes.ts';
import { eventStep, eventSteps, hostOf, timesText } from '../logs/eventSteps.ts';
import { pingAdvice } from '../logs/incidentContext.ts';
import { covers, isKnownCoordinated, type LogView } from '../logs/logView.ts';
import { leaderOf, observedFailoverFinding } from '../logs/observedFailover.ts';
import { roleChangeFindings } from '../logs/roleChanges.ts';
import { withReasonForSdown } from '../logs/sdownReason.ts';
import { serverFindings } from '../logs/serverFindings.ts';
import { unresolvedIncidentFindings } from '../logs/unresolvedIncident.ts';
import { OutageAccounts } from './accounts.ts';
import { SLOW_PHASE_MS } from './failoverDelay.ts';

/** If a log has more incidents, the first and the last are explained. */
const MAX_INCIDENTS = 200;
/** The detailed story reads all events for each failover. */
const MAX_DETAILED_FAILOVERS = 30;
const MAX_LISTED_NODES = 4;

/** The leader's record of a failover, if every Sentinel's log covers it from its start to its end. */
function completeFailover(view: LogView, incident: LogIncident): RunFailover | undefined {
  const { run, logs, sentinels } = view;
  if (run.failovers.length > MAX_DETAILED_FAILOVERS) return undefined;
  const leader = leaderOf(incident);
  const isAllThere = logs.nodes.every(
    ({ kind, log, ids }) => kind === 'server' || (log !== null && ids.length > 0),
  );
  if (leader === undefined || !isAllThere || !view.isTimed || incident.to === incident.host) return undefined;
  const switched = new Map(
    incident.episodes.flatMap(({ node, end, endT }) => (end === 'switched' ? [[node, endT]] : [])),
  );
  const isCovered = (node: string) =>
    switched.has(node) && covers(view, node, incident.startT - 1, switched.get(node)!);
  if (!sentinels.every(isCovered)) return undefined;
  const isForced = leader.events.some(({ event }) => event === 'user-failover');
  return run.failovers.find(
    ({ leader: node, master, switchAt, sdownAt }) =>
      node === leader.node &&
      master === incident.master &&
      switchAt === leader.endT &&
      (sdownAt !== null || isForced),
  );
}

function failoverFindingOf(
  view: LogView,
  evidence: RunEvidence,
  incident: LogIncident,
  untilT: number,
): DraftFinding {
  const failover = completeFailover(view, incident);
  if (failover === undefined || (failover.coordinated && !isKnownCoordinated(view, failover)))
    return observedFailoverFinding(view, incident);
  const unknown = [
    `why ${failover.to} was selected. The replica-priority of each replica would narrow it down`,
  ];
  return { ...failoverFinding(evidence, failover, untilT), follows: [], unknown };
}

const isAbout = (type: 'slave' | 'sentinel') => (each: RunEvent) => parseInstance(each.message).type === type;

/** `stillDown` are the `+sdown` events that no `-sdown` follows. */
function memberNotes(events: readonly RunEvent[], stillDown: readonly RunEvent[]) {
  const follows: string[] = [];
  const unknown: string[] = [];
  if (stillDown.some(isAbout('slave')))
    follows.push(
      'only a master gets +odown and a failover. A replica stays at +sdown, and that Sentinel does not promote it meanwhile',
    );
  const restart = events.findLast((each) => each.event === '+reboot' && isAbout('slave')(each));
  if (restart !== undefined) {
    follows.push('+reboot reports that a server has a new run ID. Sentinel itself restarts no server');
    unknown.push(
      `what restarted ${hostOf(restart)}. Its log would settle it: SIGTERM comes from a probe, a service manager or configuration management, and no last line points to a kill`,
    );
  }
  return { follows, unknown };
}

/** What the Sentinels logged apart from incidents. Null if incidents are all there is. */
function otherEventsFinding(view: LogView, hasIncidents: boolean): DraftFinding | null {
  const events = view.run.events.filter(({ node }) => view.sentinels.includes(node));
  // A Sentinel that returns at another address gets a new entry, and no -sdown.
  const moves = events.filter(({ event }) => event === '+sentinel-address-switch');
  const hasMoved = (down: RunEvent) =>
    moves.some(
      ({ t, node, message }) => t > down.t && node === down.node && message.endsWith(` ${hostOf(down)}`),
    );
  const stillDown = activeStateEvents(events).filter(
    (each) => each.event === '+sdown' && parseInstance(each.message).type !== 'master' && !hasMoved(each),
  );
  if (view.sentinels.length === 0 || (hasIncidents && stillDown.length === 0)) return null;
  const hosts = [...new Set(stillDown.map(hostOf))];
  const listed = formatList(
    hosts.length > MAX_LISTED_NODES ? [...hosts.slice(0, MAX_LISTED_NODES), 'others'] : hosts,
  );
  // After an incident, the node that is still down is usually the old master.
  const addressed = hasIncidents
    ? undefined
    : hosts.find((host) =>
        view.logs.nodes.some(({ name, addresses }) => name === host && addresses.length > 0),
      );
  const down = `a Sentinel marked ${listed} as down, and its log shows no recovery`;
  const nothing = 'The Sentinel logs show no failover and no master that was marked as down';
  const notes = hasIncidents ? { follows: [], unknown: [] } : memberNotes(events, stillDown);
  const steps = eventSteps(view, hasIncidents ? stillDown : events);
  return {
    kind: 'observation',
    subject: events.map(({ message }) => parseInstance(message).master).find((master) => master !== '') ?? '',
    title: hasIncidents ? `Also, ${down}` : `${nothing}${hosts.length === 0 ? '' : `; ${down}`}`,
    at: steps[0]?.at ?? 0,
    until: null,
    steps,
    ahead: null,
    toChange: [],
    follows: notes.follows,
    unknown: [
      ...notes.unknown,
      ...(hosts.length === 0
        ? []
        : [
            `whether ${listed} ${hosts.length === 1 ? 'is' : 'are'} down, unreachable or gone. ${addressed === undefined ? 'SENTINEL REPLICAS and SENTINEL SENTINELS show the present state' : pingAdvice(view, addressed)}`,
          ]),
      ...(hasIncidents
        ? []
        : [
            ask(
              'what happened at other times, and what other Sentinels saw',
              'Their logs from before the problem to its end',
              'all Sentinel logs',
            ),
          ]),
    ],
  };
}

const MIN_FAILOVERS = 3;
const MAX_STEPS = 6;

/** Counts in one Sentinel's log, because two logs may show one failover at different times. */
function repeatedFailoverFindings(view: LogView, incidents: readonly LogIncident[]): DraftFinding[] {
  return [...groupBy(incidents, ({ master }) => master)].flatMap(([master, own]) => {
    const switches = own.flatMap(({ episodes }) => {
      const switched = episodes.filter(
        ({ end, node }) => end === 'switched' && !view.extents.get(node)!.isMixed,
      );
      return [...groupBy(switched, ({ node }) => node).values()].map(([episode]) => episode!.events.at(-1)!);
    });
    const [most = []] = [...groupBy(switches, ({ node }) => node).values()].sort(
      (a, b) => b.length - a.length,
    );
    if (most.length < MIN_FAILOVERS) return [];
    most.sort((a, b) => a.t - b.t);
    const [first, last] = [most[0]!, most.at(-1)!];
    const within = view.isTimed ? ` in ${formatMs(last.t - first.t)}` : '';
    return {
      kind: 'repeated-failovers',
      subject: master,
      title: `${first.node} switched the master of ${master} ${timesText(view, first.node, most.length)}${within}, last to ${parseSwitch(last.message).to}`,
      at: first.t,
      until: last.t,
      steps: most.slice(-MAX_STEPS).map((each) => eventStep(view, each)!),
      ahead: null,
      toChange: [],
      follows: [],
      unknown: [
        'whether the failovers have one cause. The logs of the masters, and SLOWLOG GET and LATENCY DOCTOR on them, would show restarts and stalls longer than down-after-milliseconds',
      ],
    } satisfies DraftFinding;
  });
}

/** `known` are the findings of known causes and periods. They come first, unless an account tells them. */
export function logFindings(
  view: LogView,
  logs: readonly NodeLog[],
  evidence: RunEvidence,
  allFacts: Facts,
  known: readonly DraftFinding[],
): DraftFinding[] {
  const all = logIncidentsOf(view);
  const accounts = new OutageAccounts(view, logs, all, known);
  const half = MAX_INCIDENTS / 2;
  const incidents = all.length > MAX_INCIDENTS ? [...all.slice(0, half), ...all.slice(-half)] : all;
  const findings = incidents.flatMap((incident) => {
    const next = all.find(
      ({ master, to, startT }) => master === incident.master && to !== null && startT > incident.startT,
    );
    const [finding, ...causes] =
      incident.to === null
        ? unresolvedIncidentFindings(view, incident, allFacts)
        : [failoverFindingOf(view, evidence, incident, next?.startT ?? view.run.durationMs)];
    if (finding === undefined) return [];
    const account = accounts.accountOf(finding, incident, next?.startT ?? Infinity);
    return [...causes, ...withReasonForSdown(account, view, incident, allFacts)];
  });
  const omitted = `what happened in ${formatNumber(all.length - MAX_INCIDENTS)} incidents in the middle of the logs. --from and --to select them`;
  if (all.length > MAX_INCIDENTS && findings[0] !== undefined)
    findings[0] = { ...findings[0], unknown: [...findings[0].unknown, omitted] };
  const other = otherEventsFinding(view, findings.length > 0);
  const { periods, resyncs } = accounts.rest();
  // A +reboot alone shows no harm, so it follows an outage that does.
  const hasHarm = findings.some(({ harm }) => (harm?.downMs ?? 0) >= SLOW_PHASE_MS);
  const isBareRestart = ({ diagnosis, steps }: DraftFinding) =>
    diagnosis?.symptom === 'master-restarted' &&
    steps.every(({ node }) => view.sentinels.includes(node ?? ''));
  const told: DraftFinding[] = [
    ...periods.map(
      (each): DraftFinding => (hasHarm && isBareRestart(each) ? { ...each, isMinor: true } : each),
    ),
    ...differentMasterFindings(logs),
    ...repeatedFailoverFindings(view, all),
    ...findings,
    ...resyncs,
    ...serverFindings(view, findings),
    ...(other === null || (known.length > 0 && other.steps.length === 0) ? [] : [other]),
  ];
  return [...told, ...roleChangeFindings(view, logs, told)];
}
