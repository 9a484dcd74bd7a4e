/** The facts in imported logs: the causes that they show, and when each server ran, stopped and started. */

import { leadsBack } from '../../../../../models/network/address.ts';
import { outsideControl, sentinelStateLost } from '../../../../domain/causes/sentinelCauses.ts';
import { parseSwitch } from '../../../../domain/runResult/eventPayloads.ts';
import type { ImportedLine, ImportedLogs } from '../../../../domain/runResult/importedLogs.ts';
import type { MemberEntry, SentinelId } from '../../../../explain/replies/diagnosis/fact.ts';
import { combined, type Fact, type Facts, type Subject } from '../../../../explain/replies/diagnosis/fact.ts';
import { splitAddress } from '../../../../explain/replies/diagnosis/notes.ts';
import { factsIf } from '../../../../explain/replies/diagnosis/sentinelFacts.ts';
import { versionFacts } from '../../../../explain/replies/diagnosis/versions.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { pluralize } from '../../../../util/text/format.ts';
import { shapeOf } from '../../../../util/text/lineShape.ts';
import { isSinceStart, MASTER_NAMED, type SentinelEvent, STARTING, spansOf } from '../history/history.ts';
import { downAfterFacts } from './downAfterFacts.ts';
import type { SignatureMatches } from './matchSignatures.ts';
import {
  addressOf,
  countOf,
  eventsOf,
  hasGap,
  lastEventsOf,
  lastingSdownsOf,
  lastTimeOf,
  linesMatching,
  type NodeLog,
  quorumOf,
  recoveryAfter,
} from './nodeLogs.ts';
import { BY_OTHER_CLIENT, handoversOf } from './operatorSignatures.ts';
import { LOGGED_END, silentRestartsOf } from './processSignatures.ts';
import { quorumLogFacts } from './sentinelIds.ts';

/** How far apart a cause and its symptom may be: Sentinel's default down-after-milliseconds, twice. */
const SAME_INCIDENT_MS = 60_000;
/** Sentinel notices within this time that a server is back. */
const RECONNECT_MS = 2000;
/** Sentinel marks a master that reports as a replica as down after this time and down-after-milliseconds. */
const DEMOTION_DELAY_MS = 20_000;
const SHUTDOWN = /^User requested shutdown/;

const placeOf = ({ t, file, line, isStamped }: ImportedLine) => ({
  t: isStamped ? t : undefined,
  source: { file, line },
});

/** A log without a known address may be that of any node other than the masters that it names. */
function subjectOf(log: NodeLog, { nodes }: ImportedLogs): Subject {
  const { node, isSentinel, lines } = log;
  const address = nodes.find(({ name }) => name === node)?.addresses[0];
  const masters = new Set(lines.flatMap(({ text }) => MASTER_NAMED.exec(text)?.[1] ?? []));
  return { node, isSentinel, address, otherAddresses: [...masters] };
}

function loggedCauses(found: readonly SignatureMatches[], subjects: ReadonlyMap<string, Subject>): Fact[] {
  return found.flatMap(({ signature, matches }) =>
    matches.flatMap(({ lines, address, unknown, isMinor }): Fact[] => {
      if (!('cause' in signature) || unknown !== undefined) return [];
      // Roles are also changed by hand when a cluster is set up, so that line alone explains no symptom.
      if (signature.cause === outsideControl) return [];
      // A Sentinel that has found its group again explains nothing.
      if (signature.cause === sentinelStateLost && isMinor) return [];
      const [first] = lines as [ImportedLine];
      return [
        {
          ...subjects.get(first.node)!,
          ...(address !== undefined && { address }),
          ...placeOf(first),
          kind: 'logged',
          cause: signature.cause,
          text: `shows that ${signature.cause.title}`,
          period: [first.t - SAME_INCIDENT_MS, lastTimeOf(lines) + SAME_INCIDENT_MS],
        },
      ];
    }),
  );
}

function lifecycleFacts(log: NodeLog, all: readonly NodeLog[], subject: Subject): Fact[] {
  const { lines } = log;
  const starts = lines.filter(({ text }) => STARTING.test(text));
  const shutdowns = lines.flatMap((line, index): Fact[] => {
    if (!SHUTDOWN.test(line.text) || !line.isStamped) return [];
    const isSignal = lines
      .slice(Math.max(0, index - 3), index)
      .some(({ text }) => /SIG(?:TERM|INT)/.test(text));
    const backT = starts.find(({ t }) => t > line.t)?.t ?? Number.POSITIVE_INFINITY;
    const period = [line.t, Math.min(backT + RECONNECT_MS, line.t + 3 * SAME_INCIDENT_MS)] as const;
    const text = `begins to shut down${isSignal ? ' on a signal' : ''}`;
    return [{ ...subject, ...placeOf(line), kind: 'shut-down', text, period }];
  });
  const restarts = silentRestartsOf(log).map((line): Fact => {
    const period = [lines.findLast(({ t }) => t < line.t)?.t ?? line.t, line.t + RECONNECT_MS] as const;
    const text = 'starts again, and has logged no shutdown and no crash';
    return { ...subject, ...placeOf(line), kind: 'restarted-silently', text, period };
  });
  const runs = spansOf(log.history, 'process', 'running').map(({ line, toT }): Fact => {
    const text = 'goes on logging without a restart';
    const period = [line.t + RECONNECT_MS, toT] as const;
    return { ...subject, source: placeOf(line).source, kind: 'kept-running', text, period };
  });
  const requests = linesMatching(log, BY_OTHER_CLIENT).filter(({ text }) => MASTER_NAMED.test(text));
  const handovers = handoversOf(log, all);
  const demotions = spansOf(log.history, 'role', 'replica').flatMap((role) => {
    const { line, toT, endedBy } = role;
    const period = [line.t + DEMOTION_DELAY_MS, endedBy ? toT : toT + SAME_INCIDENT_MS] as const;
    const isRequested = requests.some(({ t }) => Math.abs(t - line.t) < RECONNECT_MS);
    const isHandedOver = handovers.some(({ t }) => Math.abs(t - line.t) < RECONNECT_MS);
    const isStart = subject.address !== undefined && isSinceStart(log.history, role);
    return [
      ...factsIf({ ...subject, ...placeOf(line), period }, [
        [isRequested, 'demoted', 'gets REPLICAOF from a client that is no Sentinel'],
        [isHandedOver, 'demoted', 'becomes a replica, because a client sent it the FAILOVER command'],
      ]),
      ...factsIf({ ...subject, source: placeOf(line).source, period: [period[0], toT] }, [
        [isStart, 'started-as-replica', 'has started as a replica'],
      ]),
    ];
  });
  const last = lines.at(-1)!;
  const isOpenEnded =
    last.role === 'M' && !lines.some(({ t, text }) => t >= (starts.at(-1)?.t ?? t) && LOGGED_END.test(text));
  const end = factsIf(
    { ...subject, source: placeOf(last).source, period: [last.lastT, Number.POSITIVE_INFINITY] },
    [[isOpenEnded, 'log-ends', 'has a log that ends before that, without a shutdown or a crash']],
  );
  return [...shutdowns, ...restarts, ...runs, ...demotions, ...end];
}

/** A process that hangs still accepts connections, so a refusal tells the two apart. */
function closedPortFacts({ node, history }: NodeLog): Fact[] {
  return spansOf(history, 'refused-by').map(({ value: address, line, toT, endedBy }) => {
    const text = `gets "Connection refused" from ${address}`;
    const period = [line.t, toT + (endedBy ? 0 : RECONNECT_MS)] as const;
    return { node, address, isSecondHand: true, ...placeOf(line), kind: 'port-closed', text, period };
  });
}

const NO_CONNECTION = /for SYNC: (Connection refused|No route to host|\w+ is unreachable|\w+ timed out)/;

/** A replica that fails to connect until its log ends shows that no login and no TLS handshake was tried. */
function failedConnectionFacts(log: NodeLog): Fact[] {
  const master = spansOf(log.history, 'master').at(-1);
  if (log.isSentinel || master === undefined || master.endedBy) return [];
  const connected = log.lines.findLastIndex(({ text }) => /^Non blocking connect|replied to PING/.test(text));
  const failures = log.lines
    .slice(connected + 1)
    .filter(({ t, text }) => t >= master.line.t && NO_CONNECTION.test(text));
  const address = master.value;
  if (countOf(failures) < 2 || leadsBack(splitAddress(address).host) || recoveryAfter(log, failures))
    return [];
  const first = failures[0]!;
  const text = `cannot connect to ${address}: "${NO_CONNECTION.exec(first.text)![1]}"`;
  const period = [first.t - RECONNECT_MS, lastTimeOf(failures) + RECONNECT_MS] as const;
  const fact = { node: log.node, address, isSecondHand: true, ...placeOf(first), text, period } as const;
  return [
    { ...fact, kind: 'no-connection' },
    { ...fact, kind: 'no-handshake' },
  ];
}

/** The Sentinels that one has found since it began to monitor a master. */
function peerFacts(log: NodeLog): Fact[] {
  return lastEventsOf(log, '+monitor', 'master').flatMap(({ master, line }) => {
    const since = (event: string) =>
      eventsOf(log, event).filter((each) => each.master === master && each.line.t >= line.t);
    if (since('+reset-master').length > 0) return [];
    const count = new Set(since('+sentinel').map(({ key }) => key)).size;
    const quorum = quorumOf(log, master);
    const text = `has found ${pluralize(count, 'other Sentinel')}, and the quorum is ${quorum}`;
    return factsIf({ node: log.node, name: master, source: placeOf(line).source }, [
      [count > 0 && quorum > 0, 'peers-known', text],
      [count > 1 && count + 1 >= quorum, 'enough-known', text],
    ]);
  });
}

/** A peer that rejects the login is marked as down before a master that answered after that peer was found. */
function reachablePeerFacts(log: NodeLog): Fact[] {
  return lastingSdownsOf(log, 'master').flatMap(({ master, line }) => {
    const found = eventsOf(log, '+sentinel').findLast(
      (each) => each.master === master && each.line.t < line.t,
    );
    const hasStayedUp =
      found !== undefined &&
      !hasGap(log, found.line.t, line.t) &&
      eventsOf(log, '+sdown', 'sentinel').length === 0;
    return factsIf({ node: log.node, name: master, source: placeOf(line).source, period: [line.t, line.t] }, [
      [hasStayedUp, 'peers-stayed-up', 'has found other Sentinels, and has marked none as down'],
    ]);
  });
}

const VERSION =
  /^(?:\w+ version=|Server started, Redis version )([\d.]+)|^Sentinel (?:new configuration saved|runid is)/;

function loggedVersionFacts(log: NodeLog): Fact[] {
  const line = linesMatching(log, VERSION).at(-1);
  if (line === undefined) return [];
  const subject = { node: log.node, source: placeOf(line).source };
  const stated = VERSION.exec(line.text)![1];
  if (stated !== undefined) return versionFacts(subject, stated);
  const [version, range] = line.text.includes('runid') ? ['3.0', 'earlier'] : ['7', 'later'];
  return versionFacts(subject, version).map((fact) => ({ ...fact, text: `${fact.text} or ${range}` }));
}

/** Sentinel sees a restart when the server is back, which ends the SDOWN before it. */
function rebootFacts(log: NodeLog): Fact[] {
  const sdowns = eventsOf(log, '+sdown', 'master');
  return eventsOf(log, '+reboot', 'master').flatMap((reboot): Fact[] => {
    const sdown = sdowns.findLast(({ key, line }) => key === reboot.key && line.t <= reboot.line.t);
    if (sdown === undefined || reboot.line.t - sdown.line.t > SAME_INCIDENT_MS) return [];
    const address = addressOf(reboot);
    const text = `sees that ${address} has restarted`;
    const period = [sdown.line.t, reboot.line.t] as const;
    return [{ node: log.node, address, ...placeOf(reboot.line), kind: 'restarted', text, period }];
  });
}

type MemberMention = Omit<MemberEntry, 'node'> & { readonly line: ImportedLine };

/** An entry lasts to the end of the log, or until Sentinel forgets the members of that master. */
function memberEntriesOf(log: NodeLog): MemberEntry[] {
  const endT = lastTimeOf(log.lines);
  const resets = ['-monitor', '+monitor', '+reset-master'].flatMap((event) => eventsOf(log, event));
  const events = [...log.events.values()]
    .flat()
    .filter(({ master, event }) => master !== '' && event !== '-monitor');
  const all = events.flatMap(({ event, payload, type, master, host, port, line }): MemberMention[] => {
    const { to, toPort } = parseSwitch(payload);
    if (event === '+switch-master')
      return [{ line, name: master, role: 'master', address: `${to}:${toPort}` } as const];
    if (type !== 'master' && type !== 'slave') return [];
    const role = type === 'master' ? 'master' : 'replica';
    const quorum = event === '+monitor' ? quorumOf(log, master) || undefined : undefined;
    const wasConverted = event === '+convert-to-slave' || event === '+fix-slave-config' || undefined;
    return [{ line, name: master, role, address: `${host}:${port}`, quorum, wasConverted } as const];
  });
  const keyOf = (each: MemberMention) => `${each.name} ${each.role} ${each.address} ${each.wasConverted}`;
  return [
    ...groupBy(
      all.sort((a, b) => a.line.t - b.line.t),
      keyOf,
    ).values(),
  ].map((group) => {
    const { line, ...memberEntry } = group[0]!;
    const lastT = group.at(-1)!.line.lastT;
    const forgotten = resets.filter(
      (each) => each.line.t > lastT && (each.master === memberEntry.name || each.event === '+monitor'),
    );
    const untilT = forgotten.reduce((first, each) => Math.min(first, each.line.t), endT);
    // A Sentinel logs nothing while nothing changes.
    return {
      ...memberEntry,
      node: log.node,
      ...placeOf(line),
      period: [line.t, untilT + (forgotten.length === 0 ? SAME_INCIDENT_MS : 0)],
    };
  });
}

function idsOf({ node, lines }: NodeLog): SentinelId[] {
  return lines.flatMap((line) => {
    const id = /^Sentinel (?:ID|runid) is ([0-9a-f]{40})/.exec(line.text)?.[1];
    return id === undefined ? [] : [{ node, id, source: placeOf(line).source, isLogged: true }];
  });
}

function failoverFacts(log: NodeLog): Fact[] {
  const at = ({ master, line }: SentinelEvent) => ({
    node: log.node,
    name: master,
    source: placeOf(line).source,
  });
  return [
    ...eventsOf(log, '+switch-master')
      .slice(-1)
      .map((each): Fact => ({ ...at(each), kind: 'failed-over', text: 'logs a failover' })),
    ...lastingSdownsOf(log, 'master').map(
      (each): Fact => ({
        ...at(each),
        kind: 'master-is-down',
        text: 'marks the master as down, and its log shows no recovery',
      }),
    ),
    ...lastingSdownsOf(log, 'slave').map(
      (each): Fact => ({
        ...at(each),
        kind: 'replica-is-down',
        text: `marks the replica ${addressOf(each)} as down, and its log shows no recovery`,
      }),
    ),
  ];
}

/** The warnings and errors that neither the import nor a signature knows, and those of them that end a start. */
export function unknownWarningsOf(logs: readonly NodeLog[], found: readonly SignatureMatches[]) {
  const matched = new Set(
    found.flatMap(({ matches }) =>
      matches.flatMap(({ lines }) => lines.map(({ node, text }) => `${node} ${shapeOf(text)}`)),
    ),
  );
  const isUnknown = ({ node, text, isUnknownWarning }: ImportedLine) =>
    isUnknownWarning === true && !matched.has(`${node} ${shapeOf(text)}`);
  const failedStarts = logs.flatMap(({ lines }) => {
    const start = lines.findLastIndex(({ text }) => STARTING.test(text));
    const since = start < 0 ? [] : lines.slice(start).filter(({ isStamped }) => isStamped);
    const isExplained = since.some(
      ({ node, text }) =>
        /[Rr]eady to accept|^Sentinel ID is|^[+-]/.test(text) || matched.has(`${node} ${shapeOf(text)}`),
    );
    return isExplained || !since.slice(-1).some(isUnknown) ? [] : since.filter(isUnknown).slice(-3);
  });
  return { all: logs.flatMap(({ lines }) => lines.filter(isUnknown)), failedStarts };
}

export function logFacts(
  imported: ImportedLogs,
  logs: readonly NodeLog[],
  found: readonly SignatureMatches[],
): Facts {
  const subjects = new Map(logs.map((log) => [log.node, subjectOf(log, imported)]));
  return combined([
    {
      facts: [
        ...loggedCauses(found, subjects),
        ...quorumLogFacts(logs),
        ...logs.flatMap(closedPortFacts),
        ...logs.flatMap(failedConnectionFacts),
        ...logs.flatMap(loggedVersionFacts),
      ],
      answers: [],
    },
    ...logs.map((log): Facts => {
      const subject = subjects.get(log.node)!;
      if (log.isSentinel)
        return {
          facts: [
            ...rebootFacts(log),
            ...failoverFacts(log),
            ...peerFacts(log),
            ...reachablePeerFacts(log),
            ...downAfterFacts(log, logs),
          ],
          answers: [],
          memberEntries: memberEntriesOf(log),
          ids: idsOf(log),
        };
      const wasReplica = spansOf(log.history, 'role', 'replica').length > 0;
      // Of two servers, one should be a replica.
      const ofReplica =
        logs.filter(({ node, isSentinel }) => node !== '' && !isSentinel).length > 1 || wasReplica
          ? [{ node: log.node, question: 'log of a replica' } as const]
          : [];
      // Symptoms concern masters, and the log of a server that never was one would pass for any.
      if (
        subject.address === undefined &&
        (wasReplica || log.history.length === 0) &&
        spansOf(log.history, 'role', 'master').length === 0
      )
        return { facts: [], answers: ofReplica };
      return {
        facts: lifecycleFacts(log, logs, subject),
        answers: [...ofReplica, { ...subject, question: 'log' }],
      };
    }),
  ]);
}
