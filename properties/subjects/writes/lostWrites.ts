/**
 * Properties of lost writes: whether acknowledged writes are lost, and whether each loss has a known cause
 * (its class, such as `isolated-master`) and falls in the period that this cause can explain.
 */

import { TIMEOUT_LATENESS_US } from '../../../models/client/calibration.ts';
import type { ClientState } from '../../../models/client/state.ts';
import type { EventName } from '../../../models/events.ts';
import { hasKey, type RedisState } from '../../../models/redis/index.ts';
import { findLostWrites, type LostWrite } from '../../../src/domain/runResult/lostWrites.ts';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import type { Scenario } from '../../../src/domain/scenario/scenario.ts';
import { createEndpointResolver } from '../../../src/simulation/run/addressResolution.ts';
import { writeRecordsOf } from '../../../src/simulation/run/clientLostWrites.ts';
import type { Cluster } from '../../../src/simulation/run/cluster.ts';
import { lossContextOf } from '../../../src/simulation/run/lossContext.ts';
import { firstMaster } from '../../../src/simulation/run/masterGroups.ts';
import { processOf, rootsByServer, singleMaster } from '../../../src/simulation/run/nodeRoles.ts';
import { formatTime, pluralize } from '../../../src/util/text/format.ts';
import { toMs } from '../../../src/util/time.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import type { Precondition } from '../../definition/precondition.ts';

const oneFinalMaster: Precondition<[Cluster, master: string | null]> = {
  name: 'one-final-master',
  text: 'The deployment has one group, which ends with one running master that has loaded its data.',
  holds: (cluster, master) =>
    master !== null &&
    new Set(rootsByServer(cluster).values()).size === 1 &&
    (processOf(cluster, master).state as RedisState).load === null,
};

/** The lost writes of one client. `client` holds all its acknowledgements. */
interface ClientLoss {
  readonly client: ClientState;
  readonly lost: readonly LostWrite[];
}

const LOSS_CACHE = new WeakMap<RunDocument, ClientLoss[] | null>();

/** The lost writes of all clients, cached per run. Null if there is no single live master to compare with. */
function lossesOf(scope: PropertyScope, run: RunDocument, isUnbroken: boolean): ClientLoss[] | null {
  const cached = LOSS_CACHE.get(run);
  if (cached !== undefined) return cached;
  const losses = findLosses(scope, run, isUnbroken);
  LOSS_CACHE.set(run, losses);
  return losses;
}

function findLosses(scope: PropertyScope, run: RunDocument, isUnbroken: boolean): ClientLoss[] | null {
  const { cluster, zeroUs } = scope;
  const master = singleMaster(cluster, firstMaster(cluster.scenario.deployment));
  if (!oneFinalMaster.holds(cluster, master)) return null;
  const masterState = processOf(cluster, master!).state as RedisState;
  const clients = cluster.scenario.clients.flatMap(
    (client) => writeRecordsOf(cluster, client) as ClientState[],
  );
  const acknowledged = clients.reduce((sum, { ackedSequences }) => sum + ackedSequences.length, 0);
  // Shortcut: every write has its own key, so if no server restarted, resynced or changed role, a master
  // with at least as many keys as acknowledged writes has lost none.
  if (isUnbroken && masterState.keyspace.map.size >= acknowledged)
    return clients.map((client) => ({ client, lost: [] }));
  const history = lossContextOf(cluster, zeroUs, run, master!);
  return clients.map((client) => ({
    client,
    lost: findLostWrites(client, (key) => hasKey(masterState, key), history),
  }));
}

/**
 * "History breaks": events after which a server's data may have been replaced. A role change also counts as a
 * break.
 */
const HISTORY_BREAKS: readonly EventName[] = ['ready', 'loading', 'full-resync-done', 'partial-resync'];
const HISTORY_BREAK_SET: ReadonlySet<string> = new Set(HISTORY_BREAKS);

/** Events that mark the start and end of loading data. */
const LOAD_EVENTS: ReadonlySet<string> = new Set(['loading', 'loaded']);

/**
 * Times, in ms and ascending, at which a server's replication history was broken or the server was demoted.
 */
function historyBreakTimes(server: string, { events }: RunDocument): number[] {
  return events
    .filter(
      ({ node, event, message }) =>
        node === server &&
        (HISTORY_BREAK_SET.has(event) || (event === 'role-changed' && message !== 'master')),
    )
    .map(({ t }) => t);
}

/** Maximum time that an acknowledgement can be in flight, in ms: until the client times out. */
function maxInFlightMs({ clients }: Scenario): number {
  const timeoutsUs = clients.map(({ timeoutUs }) => timeoutUs ?? Number.POSITIVE_INFINITY);
  return Math.max(0, ...timeoutsUs.map((us) => (us + TIMEOUT_LATENESS_US) / 1000));
}

/**
 * True if the server is down or still loading at the end of the run, so the cause of its lost writes is not
 * known yet.
 */
function isDownOrLoading(server: string, { final, events }: RunDocument): boolean {
  const last = final.find(({ node }) => node === server);
  const lastLoadEvent = events.findLast(({ node, event }) => node === server && LOAD_EVENTS.has(event));
  return (last !== undefined && 'down' in last) || lastLoadEvent?.event === 'loading';
}

/**
 * Checks that a lost write has a known cause, and that the server that acknowledged it was afterwards
 * restarted, resynced or demoted, or is still down or loading.
 */
function checkLossClass(
  { by, t, reason }: LostWrite,
  run: RunDocument,
  graceMs: number,
  scope: PropertyScope,
): void {
  scope.markExercised();
  const isUnavailable = isDownOrLoading(by, run);
  const breaks = historyBreakTimes(by, run);
  if (!isUnavailable && !breaks.some((at) => at >= t - graceMs)) {
    scope.fail(
      `the write that ${by} acknowledged at ${formatTime(t)} is reported as lost (${reason}), but ${by} never discarded its data`,
    );
  }
  if (reason !== 'unexplained' || isUnavailable) return;
  // Tolerate an unexplained loss if its acknowledgement may have been in flight during a break: the cause is
  // derived from the server's role when the acknowledgement arrives, which may have changed by then.
  const wasInFlightAtBreak = breaks.some((at) => at >= t - graceMs && at <= t);
  if (!wasInFlightAtBreak)
    scope.fail(`the write that ${by} acknowledged at ${t} ms was lost without a known cause`);
}

/** Tracks the writes that a server acknowledges between two history breaks. */
interface HistorySegment {
  readonly breaks: readonly number[];
  /** Number of breaks already passed. */
  passedBreaks: number;
  /** Time of the first lost write since the last break, in ms. Null if there is none. */
  firstLostMs: number | null;
}

/**
 * Checks that lost writes form a suffix (R-ACKW-2): among the writes that a server acknowledged to a client
 * between two history breaks, none after a lost write survives. Acknowledgements that may have been in flight
 * during a break are skipped.
 */
function checkLossWindow({ client, lost }: ClientLoss, scope: PropertyScope, run: RunDocument): void {
  const graceMs = maxInFlightMs(scope.prepared.scenario);
  const resolveNode = createEndpointResolver(scope.cluster);
  const lostKeys = new Set(lost.map(({ t, by }) => `${t} ${by}`));
  const segments = new Map<string, HistorySegment>();
  client.ackedAtUs.forEach((ackedUs, index) => {
    const t = toMs(ackedUs - scope.zeroUs);
    const by = resolveNode(client.ackedBy[index]!, client.name, ackedUs) ?? '';
    let segment = segments.get(by);
    if (segment === undefined) {
      segment = { breaks: historyBreakTimes(by, run), passedBreaks: 0, firstLostMs: null };
      segments.set(by, segment);
    }
    while (segment.passedBreaks < segment.breaks.length && segment.breaks[segment.passedBreaks]! <= t) {
      segment.passedBreaks++;
      segment.firstLostMs = null;
    }
    if (segment.passedBreaks > 0 && segment.breaks[segment.passedBreaks - 1]! >= t - graceMs) return;
    if (lostKeys.has(`${t} ${by}`)) segment.firstLostMs ??= t;
    else if (segment.firstLostMs !== null) {
      scope.fail(
        `the write that ${by} acknowledged at ${formatTime(t)} survived, but its earlier write at ${formatTime(segment.firstLostMs)} was lost`,
      );
    }
  });
}

function checkLoss(
  scope: PropertyScope,
  evaluate: (losses: ClientLoss[] | null, run: RunDocument) => void,
): void {
  let isUnbroken = true;
  scope.on([...HISTORY_BREAKS, 'role-changed'], () => {
    isUnbroken = false;
  });
  scope.atEnd(({ result }) => {
    evaluate(lossesOf(scope, result, isUnbroken), result);
  });
}

export const lossesAreClassified = defineProperty({
  name: 'losses-are-classified',
  statement:
    'Every lost write has a known cause. After its first lost write, a server loses all writes until it is demoted, restarted, resynchronised or stopped.',
  preconditions: [oneFinalMaster],
  formula:
    'isolated-master: from the partition, for at most min-replicas-max-lag + 2.2 s if min-replicas-to-write is set (see fenced-in-time); old-master-still-writable: from another server’s promotion until this one is demoted or stops; not-replicated: writes not yet sent to a replica when the master stopped; restarted-with-older-data, replica-restarted and power-loss: writes since the last state on disk; demoted: until the demotion, while there is a second master, such as after an aborted promotion',
  exercisedWhen: 'an acknowledged write was lost',
  rules: [
    'R-LOSS-1',
    'R-LOSS-2',
    'R-LOSS-3',
    'R-LOSS-5',
    'R-LOSS-6',
    'R-LOSS-7',
    'R-LOSS-21',
    'R-ACKW-2',
    'S-FSM-9',
  ],
  check: (scope) =>
    checkLoss(scope, (losses, run) => {
      const graceMs = maxInFlightMs(scope.prepared.scenario);
      for (const loss of losses ?? []) {
        for (const write of loss.lost) checkLossClass(write, run, graceMs, scope);
        if (loss.lost.length > 0) checkLossWindow(loss, scope, run);
      }
    }),
});

export const noLostWrite = defineProperty({
  name: 'no-lost-write',
  statement: 'Every acknowledged write is on the final master.',
  preconditions: [oneFinalMaster],
  parameters: ['min-replicas-to-write', 'min-replicas-max-lag', 'appendonly', 'save'],
  exercisedWhen: 'a write was acknowledged, and the run ended with one master',
  rules: ['R-ACKW-1', 'R-LOSS-1', 'R-LOSS-3'],
  holds: false,
  counterexample: 'no-lost-write',
  check: (scope) =>
    checkLoss(scope, (losses) => {
      const lost = (losses ?? []).flatMap((loss) => loss.lost);
      const [first] = lost;
      if (losses?.some(({ client }) => client.ackedSequences.length > 0)) scope.markExercised();
      if (first !== undefined)
        scope.fail(
          `${pluralize(lost.length, 'lost write')}, starting at ${formatTime(first.t)} on ${first.by}`,
        );
    }),
});
