/** Known causes that stop a process, or keep it from starting or from using its disk. */
import type { Cause } from './cause.ts';

export const crash: Cause = {
  id: 'crash',
  title: 'a process crashed',
  meaning: 'It does nothing more until it is started again. If it led a failover, it does not finish it.',
  fix: 'Start it again. Look for the stack trace in the bug tracker of Redis or Valkey, and upgrade to the latest patch release.',
  symptoms: ['master-down'],
  sideEffects: ['master-flaps'],
  confirmedBy: ['logged'],
  excludedBy: ['kept-running', 'restarted-silently'],
};

export const killed: Cause = {
  id: 'killed',
  title: 'a process was killed, or its host went down',
  meaning: 'SIGKILL and a power loss leave no line in the log.',
  fix: 'Look for the sender in the events of the orchestrator, such as a failed liveness probe, and for a reboot.',
  symptoms: ['master-down', 'ended-silently'],
  sideEffects: ['master-flaps'],
  typicalFacts: ['no-oom-kill', 'log-ends'],
  excludedBy: ['kept-running'],
  likelyIf: [['port-closed', 'log-ends', 'no-oom-kill']],
};

export const terminated: Cause = {
  id: 'terminated',
  title: 'another program stopped a process with SIGTERM or SHUTDOWN',
  meaning: 'This is not a crash. The sender is usually Kubernetes, Docker, systemd or an operator.',
  fix: 'If nobody meant to stop it, look for a failed probe, an eviction or a start timeout: kubectl describe pod, docker events or journalctl.',
  symptoms: ['master-down'],
  confirmedBy: ['logged', 'shut-down'],
  excludedBy: ['kept-running', 'restarted-silently'],
};

const REJECTED = 'sentinelsim rejects such a configuration too';
const NO_MEMORY_LIMIT = 'the memory of a host is not limited';

export const outOfMemory: Cause = {
  id: 'out-of-memory',
  title: 'a process ran out of memory',
  meaning: 'An allocation failed, or the kernel killed the process.',
  fix: 'Set maxmemory well below the memory limit, so that snapshots and replication buffers fit.',
  symptoms: ['master-down', 'ended-silently'],
  sideEffects: ['master-flaps'],
  confirmedBy: ['logged', 'oom-kill'],
  excludedBy: ['kept-running', 'no-oom-kill'],
  notSimulated: NO_MEMORY_LIMIT,
  typicalFacts: ['undated-oom-kill', 'log-ends'],
  likelyIf: [
    ['undated-oom-kill', 'restarted-silently'],
    ['undated-oom-kill', 'port-closed', 'log-ends'],
  ],
};

export const forkFailed: Cause = {
  id: 'fork-failed',
  title: 'a server cannot fork',
  meaning:
    'It can neither save nor serve a full resync. After a failed save it refuses writes and PING with MISCONF.',
  fix: 'Set vm.overcommit_memory=1 on the host, and check its free memory and process limit.',
  symptoms: ['save-failed'],
  sideEffects: ['resync-loop', 'master-down'],
  confirmedBy: ['logged'],
  notSimulated: NO_MEMORY_LIMIT,
};

export const diskFull: Cause = {
  id: 'disk-full',
  title: 'a disk is full',
  meaning:
    'A master that cannot save refuses writes and PING with MISCONF, so Sentinel marks it as down. A replica cannot store a full resync.',
  fix: 'Free space on the volume, or enlarge it. A snapshot needs room for a second copy of the data.',
  symptoms: ['save-failed'],
  sideEffects: ['resync-loop', 'master-down', 'master-flaps', 'master-silent'],
  confirmedBy: ['logged'],
  isCommon: true,
};

export const slowDisk: Cause = {
  id: 'slow-disk',
  title: 'a slow disk delays the AOF',
  meaning: 'The server can block while it writes, and then answers nobody.',
  fix: 'Use a faster disk, or set no-appendfsync-on-rewrite yes, which risks more writes in a power loss.',
  notSimulated: 'a disk has a constant speed. The test uses the message from the source of Redis',
};

export const folderNotWritable: Cause = {
  id: 'folder-not-writable',
  title: 'a process may not write to its data or log folder',
  meaning: 'It does not start, or cannot save or store a full resync.',
  fix: 'Point dir and logfile at a writable volume that belongs to the user of the process.',
  symptoms: ['save-failed'],
  sideEffects: ['resync-loop', 'master-down'],
  confirmedBy: ['logged'],
  notSimulated: 'file permissions are not simulated',
};

export const dataFileDamaged: Cause = {
  id: 'data-file-damaged',
  title: 'an RDB or AOF file is damaged',
  meaning: 'The server cannot load it.',
  fix: 'Copy the file, then repair it with redis-check-aof --fix or restore a backup. A replica can resync without it.',
  notSimulated: 'file formats are not simulated',
};

export const fatalConfig: Cause = {
  id: 'fatal-config',
  title: 'a process rejects its configuration and exits',
  meaning: 'It fails at every start until the configuration changes.',
  fix: 'Correct the line or file that the message names. sentinelsim check FILE finds invalid lines.',
  prevention: 'Correct or remove the line.',
  notSimulated: REJECTED,
};

export const hostnameAtStart: Cause = {
  id: 'hostname-at-start',
  title: 'Sentinel exits at its start, because it cannot resolve a hostname',
  meaning:
    'The name must resolve at that moment. Since Redis 6.2, Sentinel also accepts hostnames only with resolve-hostnames.',
  fix: 'Start Sentinel once the name resolves, or use a fixed IP. Since Redis 6.2, add sentinel resolve-hostnames yes.',
  prevention: 'Add sentinel resolve-hostnames yes, or use a fixed IP.',
  notSimulated: REJECTED,
};

export const sentinelConfigNotWritable: Cause = {
  id: 'sentinel-config-not-writable',
  title: 'Sentinel cannot write its configuration file',
  meaning:
    'It exits if the file is read-only at its start, or from Valkey 9.2 on its folder. Otherwise it still fails over, but forgets its state at a restart.',
  fix: 'Give Sentinel a copy of the file in a folder that its user owns (chown). Mount the folder, not the file.',
};

export const cannotListen: Cause = {
  id: 'cannot-listen',
  title: 'a process cannot listen on its address and exits',
  meaning: 'Another process has the port, or bind names an address that the host does not have.',
  fix: 'Stop the other process (ss -ltnp shows it), or correct port and bind.',
  notSimulated: REJECTED,
};

export const serverConfigNotWritable: Cause = {
  id: 'server-config-not-writable',
  title: 'a server cannot rewrite its configuration file',
  meaning: 'A failover still works, but the server returns to its old role at its next start.',
  fix: 'Put redis.conf in a folder that the server may write. Mount the folder, not the file.',
  notSimulated: 'file permissions are not simulated',
};

export const busyScript: Cause = {
  id: 'busy-script',
  title: 'a Lua script blocks a server',
  meaning:
    'Until it ends, the server gives PING no valid reply. Sentinel marks it as down if that lasts for down-after-milliseconds.',
  fix: 'Find the script with SLOWLOG GET, and split its work into short calls.',
  sideEffects: ['master-down', 'master-flaps', 'master-silent'],
  confirmedBy: ['logged', 'busy'],
  notSimulated: 'scripts take no time in a simulation',
};

export const scriptFailed: Cause = {
  id: 'script-failed',
  title: 'a notification or reconfiguration script of Sentinel fails',
  meaning: 'The failover does not depend on it, but clients that rely on the script are not redirected.',
  fix: 'Run the script as the user of Sentinel. It must be executable, and exit with 0 within 60 s.',
  notSimulated: 'Sentinel’s scripts are not run',
};

export const maxmemoryReached: Cause = {
  id: 'maxmemory-reached',
  title: 'a master is at maxmemory and refuses writes',
  meaning:
    'Its maxmemory-policy lets it evict nothing. It still answers PING, so Sentinel starts no failover.',
  fix: 'Raise maxmemory on every server, delete keys, or choose a maxmemory-policy that evicts, which loses data.',
  notSimulated: 'the test uses the replies of a server',
};
