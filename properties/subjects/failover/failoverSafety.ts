/** Safety properties of the start of a failover (S-START-1) and of promotion (S-ROLE-4). */

import type { EventName } from '../../../models/events.ts';
import { defineProperty } from '../../definition/defineProperty.ts';
import { observeSentinels, sentinelRecordsOf } from '../../records/observeSentinels.ts';
import { trackedSentinel } from '../../records/preconditions.ts';
import { EXCLUSIVE_ELECTION, onExclusiveElection, ownEpoch } from '../election/voting.ts';

export const noFailoverWithoutOdown = defineProperty({
  name: 'no-failover-without-odown',
  statement:
    'A Sentinel starts a failover only while it marks the master as ODOWN or on request, in a new epoch, and one at a time.',
  preconditions: [trackedSentinel],
  exercisedWhen: 'a failover was started',
  rules: ['S-START-1'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    sentinels.on('+try-failover', ({ node, subject }, { sentinel, master }) => {
      scope.assert(
        master.odown.value || master.request !== null,
        `${node} started a failover of ${subject} without ODOWN`,
      );
      scope.assert(master.step.value === null, `${node} started a failover of ${subject} during another`);
      scope.assert(sentinel.epoch > master.vote.epoch, `${node} started a failover without a new epoch`);
    });
  },
});

export const onePromotionAConfigEpoch = defineProperty({
  name: 'one-promotion-a-config-epoch',
  dependsOnSettings: true,
  statement: 'At most one replica is promoted per master and configuration epoch.',
  preconditions: EXCLUSIVE_ELECTION,
  exercisedWhen: 'a replica was promoted',
  rules: ['S-VOTE-2', 'S-ROLE-4', 'S-ELECT-2', 'S-ELECT-3'],
  check(scope) {
    const { on, assert } = scope;
    const wonInOwnEpoch = new Set<string>();
    const promoted = new Map<string, string>();
    // A Sentinel that has lost its state can use an epoch twice.
    on('+try-failover', ({ node, master, epoch }) => wonInOwnEpoch.delete(`${node} ${master} ${epoch}`));
    onExclusiveElection(scope, (view) => {
      const { attemptEpoch, config } = view.master;
      if (ownEpoch.holds(view, attemptEpoch))
        wonInOwnEpoch.add(`${view.sentinel.node} ${config.name} ${attemptEpoch}`);
    });
    on('+promoted-slave', ({ node, master, epoch, subject }) => {
      const key = `${master} ${epoch}`;
      if (!wonInOwnEpoch.has(`${node} ${key}`)) return;
      assert(
        (promoted.get(key) ?? subject) === subject,
        `both ${promoted.get(key)} and ${subject} were promoted in epoch ${epoch}`,
      );
      promoted.set(key, subject);
    });
  },
});

/**
 * Events that a Sentinel must not emit in TILT, where it keeps monitoring but does not act: down-state
 * changes, failover steps and reactions to roles reported in INFO (S-TILT-4, S-ROLE-2).
 */
const SUPPRESSED_IN_TILT: readonly EventName[] = [
  '+sdown',
  '-sdown',
  '+odown',
  '-odown',
  '+elected-leader',
  '-failover-abort-not-elected',
  '+failover-state-select-slave',
  '-failover-abort-no-good-slave',
  '+selected-slave',
  '+failover-state-send-slaveof-noone',
  '-failover-abort-slave-timeout',
  '-failover-abort-master-timeout',
  '+failover-state-wait-promotion',
  '+promoted-slave',
  '+slave-reconf-sent',
  '-slave-reconf-sent-timeout',
  '+slave-reconf-sent-be',
  '+failover-end-for-timeout',
  '+failover-end',
  '+convert-to-slave',
  '+fix-slave-config',
];

export const noActionInTilt = defineProperty({
  name: 'no-action-in-tilt',
  statement:
    'In TILT mode a Sentinel changes no SDOWN or ODOWN state, advances no failover and reconfigures no server.',
  preconditions: [trackedSentinel],
  exercisedWhen: 'a Sentinel was in TILT mode',
  rules: ['S-TILT-3', 'S-TILT-4', 'S-TILT-5', 'S-ROLE-2'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    scope.on('+tilt', ({ node }) => {
      if (sentinelRecordsOf(scope).some((each) => each.node === node && trackedSentinel.holds(each)))
        scope.markExercised();
    });
    sentinels.on(
      ['+try-failover', ...SUPPRESSED_IN_TILT],
      ({ node, event, message }, { sentinel, master }) => {
        const isRequested = event === '+try-failover' && master.request !== null;
        if (sentinel.isInTilt && !isRequested) scope.fail(`${node} logged ${event} ${message} in TILT mode`);
      },
    );
  },
});
