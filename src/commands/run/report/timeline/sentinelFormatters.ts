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
  'takes no action for 30 s after a clock jump or a pause',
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
  '+slave': discoveryFormatter('finds', 'discovers replicas from INFO', 'S-INFO-4'),
  '+sentinel': discoveryFormatter('+peer', 'discovers Sentinels from hello messages', 'S-HELLO-7'),
  '-failover-abort-not-elected': abortFormatter('ABORT', 'not elected in time', 'S-FSM-3'),
  '-failover-abort-no-good-slave': abortFormatter('ABORT', 'no eligible replica', 'S-FSM-4'),
  '-failover-abort-slave-timeout': abortFormatter('ABORT', 'promotion not confirmed in time', 'S-FSM-6'),
  '-failover-abort-master-timeout': abortFormatter('ABORT', 'FAILOVER not sent in time', 'S-COORD-5'),
  '-slave-reconf-sent-timeout': fixedText(
    'timeout',
    'warn',
    'a replica was not reconfigured in time',
    'S-RECONF-3',
  ),
  '+failover-end-for-timeout': fixedText(
    'TIMEOUT',
    'warn',
    'ends the failover before all replicas are reconfigured',
    'S-RECONF-6',
  ),
  '+tilt': (context, event) =>
    isRepeatedTilt(context.document.events, event) ? null : formatTilt(context, event),
  '-tilt': fixedText('-TILT', 'good', 'leaves TILT mode', '', 300),
  '+monitor': fixedText('monitor', 'plain', 'monitors the master'),
  '-monitor': fixedText('removed', 'warn', 'stops monitoring the master'),
  '+reset-master': fixedText('RESET', 'warn', 'forgets all known replicas and Sentinels', 'S-SWITCH-6'),
  '+set': textWithMessage('set', 'warn', 'a setting was changed', 0),
  '+sentinel-address-switch': textWithMessage('address', 'warn', 'a Sentinel changed its address', 1500),
  '+sentinel-invalid-addr': formatPeerReplaced,
  'simulated-crash': fixedText('crashes', 'bad', 'exits as requested by SIMULATE-FAILURE', '', 0, 'ends'),
  'config-not-saved': textWithMessage('no save', 'warn', 'cannot save its configuration', 600_000),
  'resolve-failed': textWithMessage('no DNS', 'warn', 'hostname does not resolve', 600_000),
  'scripts-unmodelled': textWithMessage('script', 'warn', 'a script would run now', 600_000),
};
