/** Property: a setting that is changed at run time takes effect at once. */

import { getDirectives } from '../../../models/redis/config/directives.ts';
import { whyWritesRefused } from '../../../models/redis/refuse.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { NUMERIC_OPTIONS } from '../../records/masterRecord.ts';
import { observeSentinels } from '../../records/observeSentinels.ts';
import { sameClock, trackedSentinel } from '../../records/preconditions.ts';
import type { ServerRecord } from '../../records/serverRecord.ts';
import { emittingSentinelFor, instancesOf } from '../../world/clusterQueries.ts';
import { onEachServer } from '../replication/onEachServer.ts';
import { isAccepted, onExchange } from './replies.ts';

/** Settings whose value Redis clamps to a range, so that it may differ from the one that was set. */
const CLAMPED = ['repl-backlog-size', 'hz'];

/**
 * Asserts that CONFIG SET has made the master recount its good replicas (R-MINREP-2). Otherwise the new
 * settings would apply to the last count, which is 0 while the rule is off.
 */
function assertRecounted(scope: PropertyScope, server: ServerRecord, state: RedisState): void {
  const { node, nowMs, required, config } = server;
  const maxLagMs = 1000 * (config.minReplicasMaxLagSec + 1);
  const refusal = whyWritesRefused(state)?.kind;
  if (required === 0 || sameClock.sinceMs(server) > nowMs - maxLagMs) return;
  if (refusal === 'NOREPLICAS')
    scope.assert(
      server.countGood(nowMs) < required,
      `${node} refused writes after CONFIG SET, despite enough good replicas`,
    );
  if (refusal === undefined)
    scope.assert(
      server.lagMs(nowMs) < maxLagMs,
      `${node} accepted writes after CONFIG SET, with too few good replicas`,
    );
}

function checkServer(scope: PropertyScope, server: ServerRecord): void {
  onExchange(scope, server, ['CONFIG SET'], ({ pairs }, state) => {
    const before = state.config;
    return (reply) => {
      if (!isAccepted(reply)) return;
      const { config, persistence } = state;
      // Compare only plain integers and yes/no, since CONFIG GET reformats other values.
      for (const [name, value] of pairs.filter(([, text]) => /^(?:0|[1-9]\d{0,8}|yes|no)$/.test(text)))
        scope.assert(
          CLAMPED.includes(name.toLowerCase()) || getDirectives(config, name)[0]?.[1] === value,
          `${server.node} accepted CONFIG SET ${name}, but has another value`,
        );
      if (config.appendonly !== before.appendonly)
        scope.assert(
          config.appendonly === (persistence.aof !== 'off'),
          `${server.node} did not turn its AOF ${config.appendonly ? 'on' : 'off'}`,
        );
      if (
        config.minReplicasToWrite !== before.minReplicasToWrite ||
        config.minReplicasMaxLagSec !== before.minReplicasMaxLagSec
      )
        assertRecounted(scope, server, state);
    };
  });
}

function checkSentinels(scope: PropertyScope): void {
  const sentinels = observeSentinels(scope);
  // The events other than `+set` check that a new or reset entry inherits the settings.
  scope.on(['+set', '+slave', '+sentinel', '+switch-master'], ({ node, master: name }, raw) =>
    scope.at(scope.nowMs() + 0.001, () => {
      const expected = sentinels.viewsOf(name).find(({ sentinel }) => sentinel.node === node)?.master.config;
      const emitter = emittingSentinelFor(scope.cluster, raw, name);
      if (expected === undefined || emitter === null) return;
      const { state, master } = emitter;
      const others = instancesOf(state, [...master.replicaIds, ...master.sentinelIds]);
      if (raw.event === '+set') scope.markExercised();
      for (const [option, field] of NUMERIC_OPTIONS)
        if (master[field] !== expected[field])
          scope.fail(`${node} has ${option} ${master[field]} instead of ${expected[field]}`);
      const outdated = others.find(({ downAfterMs }) => downAfterMs !== expected.downAfterMs);
      if (outdated)
        scope.fail(
          `${node} watches ${outdated.name} with down-after-milliseconds ${outdated.downAfterMs} instead of ${expected.downAfterMs}`,
        );
    }),
  );
}

export const settingsTakeEffect = defineProperty({
  name: 'settings-take-effect',
  statement:
    'CONFIG SET and SENTINEL SET take effect at once. A master counts its good replicas again, the AOF starts or stops, and a new down-after-milliseconds applies to replicas and peers too.',
  preconditions: [trackedSentinel, sameClock],
  exercisedWhen: 'a node accepted CONFIG SET or SENTINEL SET',
  rules: ['S-CMD-SET-1', 'R-MINREP-2'],
  check(scope) {
    onEachServer(checkServer)(scope);
    checkSentinels(scope);
  },
});
