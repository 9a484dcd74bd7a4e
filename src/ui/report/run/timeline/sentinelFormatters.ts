/**
 * Maps each Sentinel event to its timeline formatter, which gives a short cell, a description and a rule id.
 */
import type { EventName } from '../../../../../models/events.ts';
import { isRepeatedTilt } from '../../../../domain/runResult/stateSpans.ts';
import {
  formatFailoverDelay,
  formatOdown,
  formatOdownEnd,
  formatSdown,
  formatSdownEnd,
} from './downStateFormatters.ts';
import {
  abortFormatter,
  formatElected,
  formatPromotedReplica,
  formatSelectedReplica,
  formatTryFailover,
  formatVote,
} from './electionFormatters.ts';
import type { EventFormatter } from './eventFormatter.ts';
import { fixedText, textWithMessage } from './fixedTextFormatters.ts';
import {
  discoveryFormatter,
  formatConvertToReplica,
  formatFixReplicaConfig,
  formatPeerReplaced,
  formatReboot,
  formatSwitchMaster,
} from './topologyFormatters.ts';

const formatTilt = fixedText(
  'TILT',
  'warn',
  'its clock jumped, or it stood still: it only watches for 30 s',
  'S-TILT-1',
  300,
);

export const SENTINEL_FORMATTERS: Partial<Record<EventName, EventFormatter>> = {
  '+sdown': formatSdown,
  '-sdown': formatSdownEnd,
  '+odown': formatOdown,
  '-odown': formatOdownEnd,
  'next-failover-delay': formatFailoverDelay,
  '+try-failover': formatTryFailover,
  '+vote-for-leader': formatVote,
  '+elected-leader': formatElected,
  '+selected-slave': formatSelectedReplica,
  '+promoted-slave': formatPromotedReplica,
  '+switch-master': formatSwitchMaster,
  '+convert-to-slave': formatConvertToReplica,
  '+fix-slave-config': formatFixReplicaConfig,
  '+reboot': formatReboot,
  '+slave': discoveryFormatter('learns', 'replicas, from INFO', 'S-INFO-4'),
  '+sentinel': discoveryFormatter('meets', 'peers, from hellos', 'S-HELLO-7'),
  '-failover-abort-not-elected': abortFormatter('ABORT', 'too few votes in time', 'S-FSM-3'),
  '-failover-abort-no-good-slave': abortFormatter('ABORT', 'no replica is fit', 'S-FSM-4'),
  '-failover-abort-slave-timeout': abortFormatter('ABORT', 'promotion not seen in time', 'S-FSM-6'),
  '-slave-reconf-sent-timeout': fixedText('gave up', 'warn', 'a replica did not obey in time', 'S-RECONF-3'),
  '+failover-end-for-timeout': fixedText(
    'TIMEOUT',
    'warn',
    'ends the failover with replicas left over',
    'S-RECONF-6',
  ),
  '+tilt': (context, event) =>
    isRepeatedTilt(context.document.events, event) ? null : formatTilt(context, event),
  '-tilt': fixedText('-TILT', 'good', 'acts again', '', 300),
  '+monitor': fixedText('watches', 'plain', 'watches the master'),
  '-monitor': fixedText('removed', 'warn', 'no longer watches the master'),
  '+reset-master': fixedText('RESET', 'warn', 'forgets the replicas and peers it knew', 'S-SWITCH-6'),
  '+set': textWithMessage('set', 'warn', 'a setting was changed', 0),
  '+sentinel-address-switch': textWithMessage('address', 'warn', 'a Sentinel has moved', 1500),
  '+sentinel-invalid-addr': formatPeerReplaced,
  'simulated-crash': fixedText('crashes', 'bad', 'ends itself, as SIMULATE-FAILURE asked', '', 0, 'ends'),
  'config-not-saved': textWithMessage('no save', 'warn', 'cannot write its own file', 600_000),
  'resolve-failed': textWithMessage('no name', 'warn', 'cannot resolve a host name', 600_000),
  'scripts-unmodelled': textWithMessage('script', 'warn', 'a script would run now', 600_000),
};
