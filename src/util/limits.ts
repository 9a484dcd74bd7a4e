/** The limits on input. docs/reference/limits.md states each of them, and a test keeps the two equal. */

const MIB = 1_048_576;

export const LIMITS = {
  /** A scenario, study, Compose, `.env`, conf or rule file. */
  configFileBytes: 8 * MIB,
  runbookBytes: 4 * MIB,
  /** A run result, a recording or a part of a study. */
  resultFileBytes: 256 * MIB,
  logBytes: 256 * MIB,
  pastedReplies: 2_000,
  /** For `snapshot`: the addresses that it contacts, and all replies of one node. */
  snapshotNodes: 200,
  nodeReplyBytes: 4 * MIB,
  /** For `serve`: one command, the replies that a client has not read yet, and the body of `POST /inject`. */
  servedRequestBytes: 128 * MIB,
  servedUnreadBytes: 256 * MIB,
  injectedEntryBytes: MIB,
  /** Levels of nested lists and mappings in YAML and JSON. */
  nestingDepth: 64,
  /** Values in one YAML file, after its aliases are expanded. */
  yamlValues: 400_000,
  /** Lines of one conf file, without comments and empty lines. */
  confLines: 50_000,
  includeDepth: 32,
  /** Files that one conf file or Compose project includes or extends, counted each time. */
  includedFiles: 200,
  /** Containers of one Compose service. */
  containers: 1_000,
  /** Containers of all services of a Compose project, also those that do not run Redis. */
  projectContainers: 5_000,
  /** Redis servers and Sentinels together. */
  nodes: 2_000,
  sentinels: 200,
  /** Master names that the Sentinels monitor. */
  masters: 500,
  /** Replicas or Sentinels that `--change` or `--vary` can ask for. */
  changedNodes: 20,
  /** The one-way delay between sites. */
  siteLatencyMs: 1000,
  connectionsPerClient: 100,
  /** Connections of all clients of a scenario. */
  connections: 10_000,
  /** Enough for a saved scenario with the largest `data`. */
  datasetKeys: 200_000_000_000,
  /** Bytes of each value of the initial data set, and other counts. */
  datasetCount: 1_000_000_000,
  /** The duration of a run, and separately its settling time. */
  simulatedDays: 31,
  /** The commands wait for a failover, and simulate each retry of the Sentinels until then. */
  downAfterHours: 2,
  /** Each write adds a key, and a Map of JavaScript holds at most 2^24 of them. */
  writesPerMaster: 16_000_000,
  /** Writes and reads of all clients in one run. */
  requests: 200_000_000,
  /** The lab keeps every message of a run in the browser's memory. */
  labEvents: 20_000_000,
  /** Simulated time past which `sleep` does not wait, so that a script always ends. */
  sleepHours: 3,
  /** Steps of one search for a pattern in a script. */
  patternSteps: 5_000_000,
  rehearsalCpuSec: 30,
  runs: 1_000_000,
  faultsPerRun: 50,
  variants: 10_000,
  /** Runs times variants of a study that has no time budget. */
  studyRuns: 100_000_000,
  workers: 256,
  shards: 10_000,
} as const;
