/**
 * Property: the leader promotes the best replica. Recomputes the selection from the leader's own view
 * (S-SELECT-1..4).
 */
import { O_DOWN, S_DOWN } from '../../../models/sentinel/flags.ts';
import { type Instance, linkOf } from '../../../models/sentinel/state.ts';
import { defineProperty } from '../../definition/defineProperty.ts';
import { type EmittingSentinel, emittingSentinelOf, instancesOf } from '../../world/clusterQueries.ts';

/**
 * The leader's replicas, with their fields recomputed from the last INFO, so that a parsing mistake in the
 * model shows.
 */
function replicasOf({ state, master }: EmittingSentinel): Instance[] {
  return instancesOf(state, master.replicaIds).map((replica) => {
    const reported = replica.info?.replica;
    if (!reported) return replica;
    const masterLinkDownMs = 1000 * (reported.master_link_down_since_seconds ?? 0);
    return {
      ...replica,
      runId: replica.info!.run_id,
      masterLinkDownMs,
      slavePriority: reported.slave_priority,
      slaveReplOffset: reported.slave_repl_offset,
    };
  });
}

/** Lists the reasons why a replica is not eligible for promotion (S-SELECT-2). */
function disqualifications({ state, master, wallUs }: EmittingSentinel, replica: Instance): string[] {
  const { periods } = state;
  const link = linkOf(state, replica);
  const masterDown = (master.flags & S_DOWN) !== 0;
  const infoLimitMs = masterDown ? 5 * periods.pingMs : 3 * periods.infoMs;
  const downForMs = masterDown ? (wallUs - master.sDownSinceUs) / 1000 : 0;
  const reasons: [boolean, string][] = [
    [(replica.flags & (S_DOWN | O_DOWN)) !== 0, 'down'],
    [link.disconnected, 'disconnected'],
    [wallUs - link.lastAvailUs > 5000 * periods.pingMs, 'no recent PING reply'],
    [replica.slavePriority === 0, 'replica-priority 0'],
    [replica.info === null || wallUs - replica.infoRefreshUs > 1000 * infoLimitMs, 'stale INFO'],
    [replica.masterLinkDownMs > downForMs + 10 * master.downAfterMs, 'master link down for too long'],
  ];
  return reasons.filter(([applies]) => applies).map(([, name]) => name);
}

/** True if `a` ranks before `b` (S-SELECT-3). An unknown run id ranks last. */
function ranksBefore(a: Instance, b: Instance): boolean {
  if (a.slavePriority !== b.slavePriority) return a.slavePriority < b.slavePriority;
  if (a.slaveReplOffset !== b.slaveReplOffset) return a.slaveReplOffset > b.slaveReplOffset;
  if (a.runId === '' || b.runId === '') return a.runId !== '' && b.runId === '';
  return a.runId.toLowerCase() < b.runId.toLowerCase();
}

export const bestReplica = defineProperty({
  name: 'best-replica',
  statement: 'The leader selects the highest-ranked replica that is eligible in its own view.',
  parameters: ['replica-priority', 'down-after-milliseconds'],
  formula:
    'eligible: PING answered ≤ 5 s ago, INFO ≤ 5 s ago (30 s while the master is up), link down ≤ 10 × down-after-milliseconds + time in SDOWN; ranking: lowest replica-priority, then highest offset, then lowest run ID',
  exercisedWhen: 'a leader selected a replica',
  rules: ['S-SELECT-1', 'S-SELECT-2', 'S-SELECT-3', 'S-SELECT-4'],
  check(scope) {
    const { cluster } = scope;
    scope.on('-failover-abort-no-good-slave', ({ node }, raw) => {
      const emitter = emittingSentinelOf(cluster, raw);
      const eligible =
        emitter && replicasOf(emitter).find((each) => disqualifications(emitter, each).length === 0);
      if (eligible) scope.fail(`${node} selected no replica, although ${eligible.name} is eligible`);
    });
    scope.on('+selected-slave', (_, raw) => {
      const emitter = emittingSentinelOf(cluster, raw);
      if (emitter === null) return;
      const [, name] = raw.message.split(' ');
      const replicas = replicasOf(emitter);
      const chosen = replicas.find((replica) => replica.name === name);
      if (chosen === undefined) {
        scope.fail(`${raw.node} selected the unknown replica ${name}`);
        return;
      }
      scope.markExercised();
      const reasons = disqualifications(emitter, chosen);
      if (reasons.length > 0)
        scope.fail(`${raw.node} selected the ineligible replica ${name} (${reasons.join(', ')})`);
      const better = replicas.find(
        (replica) => disqualifications(emitter, replica).length === 0 && ranksBefore(replica, chosen),
      );
      if (better !== undefined)
        scope.fail(`${raw.node} selected ${name}, although ${better.name} ranks higher`);
    });
  },
});
