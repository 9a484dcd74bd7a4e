/** Why a failover that succeeded lost writes. */
import type { Cause } from './cause.ts';

export const staleServerPromoted: Cause = {
  id: 'stale-server-promoted',
  title: 'Sentinel promoted a server that was not in sync',
  meaning: 'Sentinel chooses among the servers that answer, even if they lack writes.',
  fix: 'Copy the old master’s data files before it resyncs. Set min-replicas-to-write 1, so that a master without a replica refuses writes. After an outage, start the last master first.',
};

export const oldMasterKeptRunning: Cause = {
  id: 'old-master-kept-running',
  title: 'the old master kept running after it was replaced',
  meaning:
    'Clients that still reached the old master could write to it until it was demoted, unless it stalled.',
  fix: 'Set min-replicas-to-write 1 and a low min-replicas-max-lag on every server, so that a master without a replica refuses writes.',
};

export const forcedFailoverLoss: Cause = {
  id: 'forced-failover-loss',
  title: 'the old master accepted writes during SENTINEL FAILOVER',
  meaning: 'SENTINEL FAILOVER does not stop writes to the old master, which is demoted last.',
  fix: 'Stop writes before a planned failover, for example with CLIENT PAUSE and its WRITE option on the master.',
};
