/** The signatures of processes that stop, do not start or cannot use their disk. */

import { httpRequest, intrusion, maxClients } from '../../../../domain/causes/accessCauses.ts';
import {
  cannotListen,
  crash,
  dataFileDamaged,
  diskFull,
  fatalConfig,
  folderNotWritable,
  forkFailed,
  hostnameAtStart,
  outOfMemory,
  sentinelConfigNotWritable,
  serverConfigNotWritable,
  slowDisk,
  terminated,
} from '../../../../domain/causes/processCauses.ts';
import { rdbVersion } from '../../../../domain/causes/replicationCauses.ts';
import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import { STARTING } from '../history/history.ts';
import { FATAL_CONFIG, fatalErrorsOf } from './fatalConfigErrors.ts';
import { countOf, hasGap, linesMatching, masterBefore, type NodeLog, showsFailover } from './nodeLogs.ts';
import { anyLine, type Signature, type SignatureMatch } from './signature.ts';

const CRASHED =
  /crashed by signal|^=== ASSERTION FAILED|^Guru Meditation|^Sentinel CRASH because|^==> \S+ '.*' is not true/;
const BUG_REPORT = /^=== \w+ BUG REPORT START/;
const NO_MEMORY = /^Out Of Memory allocating|aborting for OUT OF MEMORY/;

/** Redis also writes a bug report when it aborts for lack of memory or because of a damaged file. */
function findCrash(log: NodeLog): SignatureMatch[] {
  if (
    log.lines.some(({ text }) => NO_MEMORY.test(text)) &&
    !log.lines.some(({ text }) => /by signal: 11/.test(text))
  )
    return [];
  const reasons = linesMatching(log, CRASHED);
  const lines = reasons.length > 0 || log.node === '' ? reasons : linesMatching(log, BUG_REPORT);
  return lines.length === 0 ? [] : [{ lines }];
}

const UNRESOLVED = /^Can't resolve (?:master )?instance hostname/;
const NO_STATE_FILE =
  /^Sentinel (?:config (?:file|dir) .* (?:is not writable|cannot be synced)|needs config file on disk|started without a config file)/;
const NOT_WRITABLE = /(?:Permission denied|Read-only file system)/;
const NO_FOLDER = new RegExp(
  `^(?:Failed opening .*(?:RDB|rdb)|Can't open (?:the append-only|or create append-only|the log file)|Opening the temp file|Can't chdir|Fatal error: can't open the|Error moving temp).*${NOT_WRITABLE.source}|^Failed opening .* for saving: (?:No such file|Not a directory|Is a directory)`,
);

const hasOwnCause = ({ lines }: SignatureMatch) =>
  [UNRESOLVED, NO_STATE_FILE, NO_FOLDER].some((pattern) => pattern.test(lines.at(-1)!.text));

const ATTACKED =
  /^Failed opening .*(?:in server root dir (?:\/var\/spool\/cron|\/etc\/cron|\S*\/\.ssh)|file (?:crontab|authorized_keys) )|^Module \S*(?:exp|exp_lin|red2)\.so failed to load/;

const SIGTERM = /Received SIGTERM/;
export const LOGGED_END = new RegExp(
  [
    SIGTERM,
    CRASHED,
    BUG_REPORT,
    NO_MEMORY,
    FATAL_CONFIG,
    /bye bye|requested shutdown|SIGINT|[Ee]xiting|[Aa]borting|^Bad file format/,
  ]
    .map(({ source }) => source)
    .join('|'),
);
const RUNNING = /[Rr]eady to accept connections|^Sentinel ID is |^[+-][a-z]|sync|saving/;

/** The start lines that follow a running process with no word about its end. */
export function silentRestartsOf(log: NodeLog): ImportedLine[] {
  // Folded lines have lost their order.
  if (log.lines.some(({ text, count }) => count > 1 && LOGGED_END.test(text))) return [];
  const restarts: ImportedLine[] = [];
  let running: ImportedLine | null = null;
  let hasEnded = false;
  for (const line of log.lines) {
    if (STARTING.test(line.text)) {
      if (running?.file === line.file && !hasEnded && !hasGap(log, running.t, line.t)) restarts.push(line);
      running = null;
      hasEnded = false;
    } else if (LOGGED_END.test(line.text)) hasEnded = true;
    else if (line.isStamped && RUNNING.test(line.text)) running = line;
  }
  return restarts;
}

/** One stop that a failover made up for is routine. */
function unlessRoutine(lines: readonly ImportedLine[], all: readonly NodeLog[]): SignatureMatch[] {
  return lines.length === 0 || (countOf(lines) === 1 && showsFailover(all)) ? [] : [{ lines }];
}

const MIN_SLOW_FSYNCS = 3;
/** Somebody chose each line of an excerpt this short. */
const MAX_EXCERPT_LINES = 30;

export const PROCESS_SIGNATURES: readonly Signature[] = [
  {
    cause: intrusion,
    shows: 'a save into a cron or SSH folder, or a known attack module',
    find: anyLine(ATTACKED),
  },
  { cause: crash, shows: '`crashed by signal`, `ASSERTION FAILED` or a bug report', find: findCrash },
  { cause: outOfMemory, shows: '`Out Of Memory allocating`', find: anyLine(NO_MEMORY) },
  { cause: hostnameAtStart, shows: "`Can't resolve instance hostname`", find: anyLine(UNRESOLVED) },
  {
    cause: sentinelConfigNotWritable,
    shows: '`config file … is not writable`, or `config dir`',
    find: anyLine(NO_STATE_FILE),
  },
  {
    cause: fatalConfig,
    shows: '`FATAL CONFIG FILE ERROR`',
    find: (log) => fatalErrorsOf(log).filter((match) => !hasOwnCause(match)),
  },
  {
    cause: fatalConfig,
    shows: 'a config, ACL or certificate file that does not load',
    find: anyLine(
      /^Fatal error, can't open config file|^Aborting \w+ startup because of ACL errors|^Critical error while loading ACLs|^Failed to configure TLS|^Configured to not listen anywhere|^Configuring \w+ with users defined in/,
    ),
  },
  {
    cause: cannotListen,
    shows: '`Address already in use` or `Failed listening on port`',
    find: anyLine(
      /listening socket .*Address (?:already )?in use|^Failed listening on port|^Creating Server TCP listening socket (?!.*(?:::|unable to bind)).*(?:bind: |nor servname|Name or service not known)/,
    ),
  },
  {
    cause: rdbVersion,
    shows: "`Can't handle RDB format version`",
    find: anyLine(/^Can't handle RDB format version/),
  },
  {
    cause: dataFileDamaged,
    shows: '`Bad file format`, `Wrong RDB checksum` or another error while loading',
    find: anyLine(
      /^(?:Bad file format|Unexpected end of file) reading the append only file|^Wrong RDB checksum|^Wrong signature trying to load DB|^Internal error in RDB reading(?!.*(?:socket|connection))/,
    ),
  },
  {
    cause: diskFull,
    shows: '`No space left on device`',
    find: anyLine(/: (?:No space left on device|Disk quota exceeded)/),
  },
  {
    cause: folderNotWritable,
    shows: '`Permission denied` or `Read-only file system` for a data or log file',
    find: (log) => (log.lines.some(({ text }) => ATTACKED.test(text)) ? [] : anyLine(NO_FOLDER)(log, [])),
  },
  {
    cause: forkFailed,
    shows: '`in background: fork:`',
    find: anyLine(/^Can't (?:save|rewrite append only file) in background: fork: /),
  },
  {
    cause: maxClients,
    shows: '`max number of clients reached` or `Too many open files`',
    find: (log) => {
      const lines = linesMatching(
        log,
        /ERR max number of clients reached|^Accepting client connection: .*Too many open files/,
      );
      if (lines.length === 0) return [];
      return [
        { lines, address: /^Error reply/.test(lines[0]!.text) ? masterBefore(log, lines[0]!) : undefined },
      ];
    },
  },
  {
    title: 'a server cannot save its data',
    symptom: 'save-failed',
    shows: '`Background saving error`, or `MISCONF` from the master',
    find: (log) => {
      const lines = linesMatching(log, /^Background saving error|^Error reply to PING from \w+: '-MISCONF/);
      if (lines.length === 0) return [];
      return [
        { lines, address: lines[0]!.text.includes('MISCONF') ? masterBefore(log, lines[0]!) : log.node },
      ];
    },
  },
  {
    title: 'a child process was killed while it saved',
    symptom: 'ended-silently',
    shows: '`terminated by signal 9`',
    find: anyLine(/^Background .* terminated by signal 9$/),
  },
  {
    title: 'a process started again, and the log shows no shutdown before',
    symptom: 'ended-silently',
    facts: ['restarted-silently'],
    isMinor: true,
    shows: 'a start without a shutdown, unless it is the only one and a failover succeeded',
    find: (log, all) => unlessRoutine(silentRestartsOf(log), all),
  },
  {
    cause: terminated,
    isMinor: true,
    shows: '`Received SIGTERM`, unless it is the only one and a failover succeeded',
    find: (log, all) =>
      // The line of the signal handler has no time of day, but the next one has.
      unlessRoutine(linesMatching(log, SIGTERM), all).map(({ lines }) => ({
        lines: [
          ...lines,
          ...linesMatching(log, /^User requested shutdown/)
            .filter(({ t }) => t >= lines[0]!.t)
            .slice(0, 1),
        ],
      })),
  },
  {
    cause: slowDisk,
    isMinor: true,
    shows: '`AOF fsync is taking too long`, repeated or in a short excerpt',
    find: (log) => {
      const lines = linesMatching(log, /^Asynchronous AOF fsync is taking too long/);
      return countOf(lines) < (log.lines.length <= MAX_EXCERPT_LINES ? 1 : MIN_SLOW_FSYNCS)
        ? []
        : [{ lines }];
    },
  },
  {
    cause: sentinelConfigNotWritable,
    isMinor: true,
    shows: '`not able to save the new configuration`',
    find: anyLine(/Sentinel was not able to save the new configuration on disk(?!.*(?:No space|quota))/),
  },
  {
    cause: serverConfigNotWritable,
    isMinor: true,
    shows: '`CONFIG REWRITE failed`',
    find: anyLine(/^CONFIG REWRITE failed: (?!No space|Disk quota)/),
  },
  {
    cause: httpRequest,
    isMinor: true,
    shows: '`Possible SECURITY ATTACK detected`',
    find: anyLine(/^Possible SECURITY ATTACK detected/),
  },
  {
    cause: terminated,
    shows: '`shutdown signal during loading`',
    find: (log, all) =>
      anyLine(/^Received shutdown signal during loading/)(log, all).map((match) => ({
        ...match,
        follows:
          'The server was still loading its data, and answered PING with LOADING. SIGINT gives the same line',
        fix: 'If a liveness probe or a start timeout stopped it, allow more time than the load takes, or accept LOADING',
      })),
  },
];
