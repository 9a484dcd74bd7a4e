/**
 * The messages of Redis, Sentinel and the programs around them, one on each line. `messageFields.ts` defines the
 * fields in braces, and the words that stand for each other, such as master and primary. A message that quotes
 * another one, or a text of the user, ends before the quote. What follows the quote has its own line.
 */

const SENTINEL_EVENTS = `
{event}
{event} master {word} {word} {port} quorum {n}
{event} master {word} {word} {port} #quorum {n}/{n}
{event} master {word} {word} {port} ip {word} port {port} for {word}
{event} master {word} {word} {port} #duplicate of {address} or {id}
{event} master {word} {word} {port} {setting}
{event} {member} {word} {word} {port} @ {word} {word} {port} {n} additional matching instances
{event} {member} {word} {word} {port} @ {word} {word} {port} #duplicate of {address} or {id}
new reported role is master
new reported role is replica
+switch-master {word} {word} {port} {word} {port}
+new-epoch {n}
+vote-for-leader {word} {n}
+tilt #tilt mode entered
-tilt #tilt mode exited
-script-error {word} {n} {n}
-script-timeout {word} {n}`;

const SENTINEL = `
{voter} voted for {word} {n}
Next failover delay: I will not start a failover before {date}
Executing user requested FAILOVER of '{name}'
WARNING: Sentinel was not able to save the new configuration on disk!!!
Sentinel was not able to save the new configuration on disk!!!
Failed to resolve hostname '{name}'
Sentinel CRASH because of SENTINEL simulate-failure
Sentinel ID is {id}
Sentinel runid is {id}
Sentinel new configuration saved on disk
Sentinel configuration saved on disk
Sentinel is now ready to exit, bye bye...
Sentinel config file {file}
Sentinel config dir {file}
is not writable
cannot be synced
Sentinel needs config file on disk to save state. Exiting...
Sentinel started without a config file. Exiting...`;

const PROCESS = `
oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo
Redis version={version}, bits={n}, commit={hex}, modified={n}, pid={n}, just started
Server started, Redis version {version}
Server initialized
Configuration loaded
Warning: no config file specified, using the default config.
Running mode={mode}, port={n}.
monotonic clock: POSIX clock_gettime
Ready to accept connections {transport}
The server is now ready to accept connections on port {n}
The server is now ready to accept connections at {file}
WARNING Memory overcommit must be enabled!
WARNING overcommit_memory is set to 0!
WARNING you have Transparent Huge Pages (THP) support enabled in your kernel.
WARNING: The TCP backlog setting of {n} cannot be enforced
WARNING: Redis does not require authentication.
Increased maximum number of open files to {n} (it was originally set to {n}).
You requested maxclients of {n} requiring at least {n} max file descriptors.
Server can't set maximum open files to {n} because of OS error
Current maximum open files is {n}. maxclients has been reduced to {n} to compensate for low ulimit.
Supervised by systemd.
Received SIGTERM scheduling shutdown...
Received SIGINT scheduling shutdown...
Received SIGTERM
SIGTERM
SIGINT
Received shutdown signal during loading, exiting now.
Received shutdown signal during loading, scheduling shutdown.
User requested shutdown...
Waiting for replicas before shutting down.
replicas are in sync when shutting down.
Lagging replica {address} reported offset {n} behind master, lag={n}
Removing the pid file.
Redis is now ready to exit, bye bye...
Error trying to save the DB, can't exit.
Writing initial AOF, can't exit.
Errors trying to shut down the server. Check the logs for more information.
can't exit.
Exiting.
exiting
Aborting
aborting
Redis {version} crashed by signal: {n}, si_code: {n}
crashed by signal: {n}
=== Redis BUG REPORT START: Cut & paste starting from here ===
=== Redis BUG REPORT END. Make sure to include from START to END. ===
=== ASSERTION FAILED ===
==> {source} '
is not true
Killed by PID: {n}, UID: {n}
!!! Software Failure. Press left mouse button to continue
Guru Meditation
Redis aborting for OUT OF MEMORY. Allocating {n} bytes!
Out Of Memory allocating {n} bytes!
Could not create server TCP listening socket {address}: bind
Warning: Could not create server TCP listening socket {address}: bind
Creating Server TCP listening socket {address}: bind
unable to bind socket
Failed listening on port {n} ({transport}), aborting.
Failed opening Unix socket
Configured to not listen anywhere, exiting.
Failed to configure TLS. Check logs for more info.
Failed to load certificate: {file}
Failed to load private key: {file}
Failed to configure CA certificate(s) file/directory
Error accepting a client connection
Accepting client connection: accept
(addr={address} laddr={address})
Module {file} failed to load
Can't load module from {file}: server aborting
cannot open shared object file
Possible SECURITY ATTACK detected. It looks like somebody is sending POST or Host: commands to Redis.
Slow script detected: still in execution after {n} milliseconds. You can try killing the script using the SCRIPT KILL command.
Lua slow script detected: still in execution after {n} milliseconds. You can try killing the script using the SCRIPT KILL command.
id={n} addr={address} laddr={address} fd={n} name={name} age={n} idle={n} flags={flags}
id={n} addr={address} fd={n} name={name} age={n} idle={n} flags={flags}
Client id={n} addr={address} laddr={address} fd={n} name={name} age={n} idle={n} flags={flags}
Client id={n} addr={address} fd={n} name={name} age={n} idle={n} flags={flags}
Client addr={address} fd={n} name={name} age={n} idle={n} flags={flags}
flags={flags} db=
cmd={command}
scheduled to be closed ASAP for overcoming of output buffer limits.
closed for overcoming of output buffer limits.
for overcoming of output buffer limits.`;

const CONFIGURATION = `
*** FATAL CONFIG FILE ERROR (Redis {version}) ***
*** FATAL CONFIG FILE ERROR (Version {version}) ***
*** FATAL CONFIG FILE ERROR ***
Reading the configuration file, at line {n}
Bad directive or wrong number of arguments
wrong number of arguments
Unbalanced quotes in configuration line
Unrecognized sentinel configuration statement.
sentinel directive while not in sentinel mode
No such master with specified name.
Duplicate master name.
Duplicate hostname and port for replica.
Duplicate runid for sentinel.
Wrong hostname or port for {member}.
Can't resolve instance hostname.
Can't resolve master instance hostname.
Invalid port number
Invalid master port
Quorum must be 1 or greater.
negative or zero time parameter.
Malformed Sentinel id in myid option.
script seems non existing or non executable.
argument must be 'yes' or 'no'
argument must be a memory value
argument must be between {n} and {n} inclusive
argument couldn't be parsed into an integer
argument(s) must be one of the following
Invalid save parameters
No such command in rename-command
Target command name already exists
directive not allowed in cluster mode
Fatal error, can't open config file '{file}'
Can't chdir to '{file}'
Can't open the log file
Aborting Redis startup because of ACL errors
Critical error while loading ACLs. Exiting.
Configuring Redis with users defined in redis.conf and at the same setting an ACL file path is invalid.
Error loading ACLs, opening file '{file}'
Error in user declaration '{rule}'
Error in applying operation '{rule}'
Error in ACL SETUSER modifier '{rule}'
Unknown command or category name in ACL
should start with user keyword followed by the username.
Syntax error
CONFIG REWRITE executed with success.
CONFIG REWRITE failed
Could not create tmp config file
Could not rename tmp config file`;

const PERSISTENCE = `
DB loaded from disk: {n} seconds
DB loaded from append only file: {n} seconds
DB loaded from base file {file}: {n} seconds
DB loaded from incr file {file}: {n} seconds
DB saved on disk
Loading RDB produced by version {version}
Loading RDB produced by Valkey version {version}
Done loading RDB, keys loaded: {n}, keys expired: {n}.
{n} changes in {n} seconds. Saving...
Saving the final RDB snapshot before exiting.
Calling fsync() on the AOF file.
Background saving started by pid {n}
Background saving terminated with success
Background saving terminated by signal {n}
Background saving error
Background RDB transfer started by pid {n}
Background RDB transfer terminated with success
Background RDB transfer terminated by signal {n}
Background transfer terminated by signal {n}
Background transfer error
Background append only file rewriting started by pid {n}
Background AOF rewrite finished successfully
Background AOF rewrite terminated with success
Background AOF rewrite terminated with error
Background AOF rewrite terminated by signal {n}
Starting automatic rewriting of AOF on {n}% growth
Killing running RDB child: {n}
There is a child saving an .rdb. Killing it!
Asynchronous AOF fsync is taking too long (disk is busy?). Writing the AOF buffer without waiting for fsync to complete, this may slow down Redis.
Can't save in background: fork
Can't rewrite append only file in background: fork
Can't handle RDB format version {n}
Failed opening the RDB file {file}
Failed opening the temp RDB file {file}
Failed opening .rdb for saving
(in server root dir {file})
for saving
Can't open the append-only file {file}
Can't open the append-only dir {file}
Can't open or create append-only dir {file}
Opening the temp file needed for MASTER <-> REPLICA synchronization
Opening the temp file for AOF rewrite in rewriteAppendOnlyFile()
Fatal error: can't open the append log file {file}
Fatal error: can't open the RDB file {file}
for reading
Error moving temp DB file {file} on the final destination {file}
Error moving temp append only file on the final destination
Error writing to the AOF file
Write error saving DB on disk
Write error while saving DB to the disk
Write error or short write writing to the DB dump file needed for MASTER <-> REPLICA synchronization
Replica was unable to write command to disk.
Bad file format reading the append only file {file}
Unexpected end of file reading the append only file {file}
!!! Warning: short read while loading the AOF file
Wrong RDB checksum
Wrong signature trying to load DB from file
Internal error in RDB reading offset {n}, function at {source} -> Unexpected EOF reading RDB file
Internal error in RDB reading function at {source}
from socket
connection lost
Short read or OOM loading DB. Unrecoverable error, aborting now.
Fatal error loading the DB, check server logs. Exiting.
Fatal error loading the DB`;

const REPLICATION = `
Connecting to MASTER {address}
Reconnecting to MASTER {address} after failure
Connecting to MASTER {address} after failure
MASTER MODE enabled (user request from '
MASTER MODE enabled (user request)
MASTER MODE enabled (failover request from '
REPLICAOF {address} enabled (user request from '
SLAVE OF {address} enabled (user request from '
SLAVE OF {address} enabled (user request)
REPLICAOF would result into synchronization with the master we are already connected with. No operation performed.
FAILOVER requested to {address}.
FAILOVER requested to any replica.
FAILOVER to {address} aborted
FAILOVER to any replica aborted
FAILOVER to {address} time out exceeded, failing over.
Failover target {address} is synced, failing over.
Failover target rejected psync request
Failover manually aborted
Failover request received for replid {id}.
Replica never caught up before timeout
Connection with master lost.
Connection with replica {address} lost.
Connection with replica (rdbchannel) {address} lost.
Connection with replica client id #{n} lost.
Caching the disconnected master state.
Discarding previously cached master state.
Before turning into a replica, using my own master parameters to synthesize a cached master
Setting secondary replication ID to {id}, valid up to offset: {n}. New replication ID is {id}
Master replication ID changed to {id}
MASTER timeout: no data nor PING received...
Disconnecting timedout replica: {address}
Disconnecting timedout replica (streaming sync): {address}
Disconnecting timedout replica (full sync): {address}
MASTER <-> REPLICA sync started
MASTER <-> REPLICA sync: Finished with success
MASTER <-> REPLICA sync: Flushing old data
MASTER <-> REPLICA sync: Loading DB in memory
MASTER <-> REPLICA sync: Master accepted a Partial Resynchronization, RDB load in background.
MASTER <-> REPLICA sync: receiving {n} bytes from master
MASTER <-> REPLICA sync: receiving streamed RDB from master
Dual channel replication
Non blocking connect for SYNC fired the event.
Master replied to PING, replication can continue...
Master did not respond to command during SYNC handshake
Master does not support PSYNC or is in error state (reply
Master is currently unable to PSYNC but should be in the future
MASTER aborted replication with an error
(Non critical) Master does not understand REPLCONF listening-port
(Non critical) Master does not understand REPLCONF capa
(Non critical) Master does not understand REPLCONF ip-address
Unable to AUTH to MASTER
Unable to connect to MASTER
Unexpected reply to PSYNC from master
Error reply to PING from master
Reading from master
Error condition on socket for SYNC
Failed to read response from the server
Failed trying to load the MASTER synchronization DB from disk
Failed trying to load the MASTER synchronization DB from socket
Failed trying to rename the temp DB into {file}
I/O error trying to sync with MASTER
I/O error reading bulk count from MASTER
I/O error writing to MASTER
Bad protocol from MASTER, the first byte is not '$'
Timeout connecting to the MASTER...
Timeout receiving bulk data from MASTER... If the problem persists try to set the 'repl-timeout' parameter in redis.conf to a larger value.
Retrying with SYNC...
Trying a partial resynchronization (request {id}:{n}).
Successful partial resynchronization with master.
Partial resynchronization not possible (no cached master)
Partial resynchronization request from {address} accepted. Sending {n} bytes of backlog starting from offset {n}.
Partial resynchronization not accepted: Replication ID mismatch (Replica asked for '{id}', my replication IDs are '{id}' and '{id}')
Partial resynchronization not accepted: Runid mismatch (Client asked for runid '{id}', my runid is '{id}')
Partial resynchronization not accepted: Requested offset for second ID was {n}, but I can reply up to {n}
Unable to partial resync with replica {address} for lack of backlog (Replica request was: {n}).
Unable to partial resync with replica {address} for lack of backlog (Replica request was {id}:{n}, and I can only reply with the range [{n}, {n}]).
Unable to partial resync with the replica for lack of backlog (Replica request was: {n}).
for lack of backlog
Warning: replica {address} tried to PSYNC with an offset that is greater than the master replication offset.
Replica {address} asks for synchronization
Replica asks for synchronization
Replica {address} is capable of rdb channel synchronization
Replica {address} is capable of dual channel synchronization
Full resync requested by replica {address} (rdb-channel)
Full resync from master: {id}:{n}
PSYNC is not possible, initialize RDB channel.
Starting to receive RDB and replication stream in parallel.
Starting to deliver RDB and replication stream to replica: {address}
Starting BGSAVE for SYNC with target: disk
Starting BGSAVE for SYNC with target: replicas sockets
Delay next BGSAVE for diskless SYNC
Waiting for end of BGSAVE for SYNC
Replication backlog created, my new replication IDs are '{id}' and '{id}'
Replication backlog freed after {n} seconds without connected replicas.
Diskless rdb transfer, done reading from pipe, {n} replicas still up.
Diskless rdb transfer, last replica dropped, killing fork child.
Streamed RDB transfer with replica {address} succeeded (socket).
Synchronization with replica {address} succeeded
Synchronization with replica succeeded`;

const REPLIES = `
{code}
NOAUTH Authentication required.
NOAUTH HELLO must be called with the client already authenticated
WRONGPASS invalid username-password pair or user is disabled.
ERR invalid password
ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?
ERR Client sent AUTH, but no password is set
without any password configured
NOPERM this user has no permissions to run the '{command}' command or its subcommand
NOPERM User {name} has no permissions to run the '{command}' command
NOPERM this user has no permissions to access one of the channels used as arguments
NOPERM this user has no permissions to access one of the keys used as arguments
NOPERM No permissions to access a channel
NOPERM No permissions to access a key
DENIED Redis is running in protected mode
ERR unknown command '{command}', with args beginning with:
ERR unknown command {command}
ERR unknown subcommand '{command}'
ERR Unknown sentinel subcommand '{command}'
ERR wrong number of arguments for '{command}' command
ERR syntax error
ERR Protocol error
ERR No such master with that name
ERR max number of clients reached
ERR Can't SYNC while not connected with my master
NOMASTERLINK Can't SYNC while not connected with my master
LOADING Redis is loading the dataset in memory
MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.
READONLY You can't write against a read only replica.
NOREPLICAS Not enough good replicas to write.
MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk.
MISCONF Redis is configured to save RDB snapshots, but it is currently not able to persist on disk.
MISCONF Errors writing to the AOF file
OOM command not allowed when used memory > 'maxmemory'.
BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.
INPROG Failover already in progress
NOGOODSLAVE No suitable replica to promote
NOGOODREPLICA No suitable replica to promote
OK {n} usable Sentinels. Quorum and failover authorization can be reached
NOQUORUM {n} usable Sentinels.
Not enough available Sentinels to reach the specified quorum for this master
Not enough available Sentinels to reach the majority and authorize a failover
Could not connect to Redis at {address}
Could not negotiate a TLS connection
Error: Connection reset by peer
Error: Server closed the connection
Error: Protocol error
Error: Broken pipe
Error: Connection timed out
Error: Resource temporarily unavailable
I/O error`;

const SYSTEM = `
Address already in use
Address in use
Address not available
Address family not supported by protocol
Bad file descriptor
Broken pipe
Cannot allocate memory
Cannot assign requested address
Connection refused
Connection reset by peer
Connection reset
Connection timed out
Device or resource busy
Disk quota exceeded
File too large
Host is unreachable
Input/output error
Invalid argument
Is a directory
Name does not resolve
Name or service not known
Network is unreachable
No address associated with hostname
No error information
No error
No route to host
No space left on device
No such file or directory
nodename nor servname provided, or not known
Not a directory
Operation not permitted
Operation now in progress
Operation timed out
Out of memory
Permission denied
Read-only file system
Resource busy
Resource temporarily unavailable
Success
Temporary failure in name resolution
Too many open files
Try again
(null)
SSL_connect failed
error:{hex}:SSL routines
SSL routines
wrong version number
unknown protocol
packet length too long
unexpected eof while reading
peer did not return a certificate
certificate verify failed
alert bad certificate
alert certificate {certificateFault}
alert unsupported certificate
alert unknown ca
unknown ca
certificate`;

const OTHER_PROGRAMS = `
Container {name} failed liveness probe
Container {name} failed startup probe
CrashLoopBackOff
no master pod found
no master pods found
no real master pod found
no real master pods found
number of redis nodes known as master is different
More than one master, fix manually
more than one master, fix manually
backend {name} has no server available
backend '{name}' has no server available`;

export const KNOWN_MESSAGES: readonly string[] = [
  SENTINEL_EVENTS,
  SENTINEL,
  PROCESS,
  CONFIGURATION,
  PERSISTENCE,
  REPLICATION,
  REPLIES,
  SYSTEM,
  OTHER_PROGRAMS,
].flatMap((group) => group.trim().split('\n'));
