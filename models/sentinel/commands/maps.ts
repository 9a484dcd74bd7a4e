/** Instances as maps (S-CMD-3). Durations are milliseconds before now. */
import type { Reply } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { array } from '../../replies.ts';
import { announced } from '../address.ts';
import { wallNow, wholeMs } from '../clock.ts';
import {
  FAILOVER_IN_PROGRESS,
  FAILOVER_STATE_TEXT,
  MASTER,
  O_DOWN,
  S_DOWN,
  SENTINEL,
  SLAVE,
} from '../flags.ts';
import { type Instance, linkOf, type SentinelState } from '../state.ts';
import { flagWords } from '../views.ts';

/** Alternating names and values. Built for each reply, because the durations keep changing. */
type FlatFields = (string | number)[];

function addDown(fields: FlatFields, instance: Instance, nowUs: number): void {
  if ((instance.flags & S_DOWN) !== 0) fields.push('s-down-time', wholeMs(nowUs - instance.sDownSinceUs));
  if ((instance.flags & O_DOWN) !== 0) fields.push('o-down-time', wholeMs(nowUs - instance.oDownSinceUs));
}

function commonFields(state: SentinelState, instance: Instance, nowUs: number): FlatFields {
  const link = linkOf(state, instance);
  const { name, address, runId } = instance;
  const fields: FlatFields = ['name', name, 'ip', announced(state, address), 'port', address.port];
  fields.push('runid', runId);
  fields.push('flags', flagWords(state, instance).join(','));
  fields.push('link-pending-commands', link.pendingCommands, 'link-refcount', link.refcount);
  if ((instance.flags & FAILOVER_IN_PROGRESS) !== 0) {
    fields.push('failover-state', FAILOVER_STATE_TEXT[instance.failoverState]!);
  }
  fields.push('last-ping-sent', link.actPingUs === 0 ? 0 : wholeMs(nowUs - link.actPingUs));
  fields.push('last-ok-ping-reply', wholeMs(nowUs - link.lastAvailUs));
  fields.push('last-ping-reply', wholeMs(nowUs - link.lastPongUs));
  addDown(fields, instance, nowUs);
  fields.push('down-after-milliseconds', instance.downAfterMs);
  return fields;
}

function addInfo(fields: FlatFields, instance: Instance, nowUs: number): void {
  fields.push('info-refresh', instance.infoRefreshUs === 0 ? 0 : wholeMs(nowUs - instance.infoRefreshUs));
  fields.push('role-reported', instance.roleReported === MASTER ? 'master' : 'slave');
  fields.push('role-reported-time', wholeMs(nowUs - instance.roleReportedUs));
}

function addMaster(fields: FlatFields, master: Instance): void {
  const { notificationScript, clientReconfigScript } = master;
  fields.push('config-epoch', master.configEpoch, 'num-slaves', master.replicaIds.length);
  fields.push('num-other-sentinels', master.sentinelIds.length, 'quorum', master.quorum);
  fields.push('failover-timeout', master.failoverTimeoutMs, 'parallel-syncs', master.parallelSyncs);
  if (notificationScript !== '') fields.push('notification-script', notificationScript);
  if (clientReconfigScript !== '') fields.push('client-reconfig-script', clientReconfigScript);
}

function addReplica(fields: FlatFields, replica: Instance): void {
  fields.push('master-link-down-time', replica.masterLinkDownMs);
  fields.push('master-link-status', replica.slaveMasterLinkUp ? 'ok' : 'err');
  fields.push('master-host', replica.slaveMasterHost === '' ? '?' : replica.slaveMasterHost);
  fields.push('master-port', replica.slaveMasterPort, 'slave-priority', replica.slavePriority);
  fields.push('slave-repl-offset', replica.slaveReplOffset);
  fields.push('replica-announced', replica.replicaAnnounced ? 1 : 0);
}

function addSentinel(fields: FlatFields, entry: Instance, nowUs: number): void {
  fields.push('last-hello-message', wholeMs(nowUs - entry.lastHelloUs));
  fields.push('voted-leader', entry.leader === '' ? '?' : entry.leader);
  fields.push('voted-leader-epoch', entry.leaderEpoch);
}

export function instanceMap(state: SentinelState, host: Host, instance: Instance): Reply {
  const nowUs = wallNow(host);
  const fields = commonFields(state, instance, nowUs);
  if ((instance.flags & (MASTER | SLAVE)) !== 0) addInfo(fields, instance, nowUs);
  if ((instance.flags & MASTER) !== 0) addMaster(fields, instance);
  if ((instance.flags & SLAVE) !== 0) addReplica(fields, instance);
  if ((instance.flags & SENTINEL) !== 0) addSentinel(fields, instance, nowUs);
  return { kind: 'map', fields };
}

/** Maps of a table; replicas with `replica_announced` 0 are left out. */
export function tableMaps(state: SentinelState, host: Host, ids: readonly number[]): Reply {
  const listed = ids
    .map((id) => state.instances[id]!)
    .filter(({ flags, replicaAnnounced }) => (flags & SLAVE) === 0 || replicaAnnounced);
  return array(listed.map((instance) => instanceMap(state, host, instance)));
}
