/** The commands that repair a running cluster. Advice is worded from these rows, and a test plays each of them. */

interface ManualStep {
  /** `the server` is the one that the advice is about. */
  readonly on: 'each Sentinel' | 'one Sentinel' | 'each server' | 'the server' | 'each other server';
  /** The user fills in HOST, PORT, QUORUM, PASSWORD, SETTING and VALUE, and `withNames` the rest. */
  readonly commands: readonly string[];
  /** The time between one node and the next. */
  readonly pauseSec?: number;
}

export interface ManualRepair {
  /** A step is done on all its nodes before the next one begins. */
  readonly steps: readonly ManualStep[];
  /** Set if it decides which server is the master, and so loses data if the roles were misjudged. */
  readonly changesRole?: true;
  /** A sentence that follows the steps. */
  readonly caveat?: string;
}

const REMOVE: ManualStep = { on: 'each Sentinel', commands: ['SENTINEL REMOVE <name>'] };
const MONITOR: ManualStep = {
  on: 'each Sentinel',
  commands: ['SENTINEL MONITOR <name> HOST PORT QUORUM', 'SENTINEL SET <name> auth-pass PASSWORD'],
};
const FAILOVER: ManualStep = { on: 'one Sentinel', commands: ['SENTINEL FAILOVER <name>'] };
const PROMOTE: ManualStep = { on: 'the server', commands: ['REPLICAOF NO ONE'] };

export const START_MONITORING: ManualRepair = { steps: [MONITOR] };

export const STOP_MONITORING: ManualRepair = { steps: [REMOVE] };

/** A Sentinel that still has the old address, with a higher epoch, would pass it to those that are done. */
export const MONITOR_ANEW: ManualRepair = {
  steps: [REMOVE, MONITOR],
  changesRole: true,
  caveat: 'REMOVE drops all settings of that master, such as auth-user and the timeouts, so set them again',
};

export const PROMOTE_SERVER: ManualRepair = { steps: [PROMOTE], changesRole: true };

export const FOLLOW_MASTER: ManualRepair = {
  steps: [{ on: 'the server', commands: ['REPLICAOF HOST PORT'] }],
  changesRole: true,
};

/** Sentinel finds only the replicas that follow the master that it monitors. */
export const REPLACE_MASTER: ManualRepair = {
  ...MONITOR_ANEW,
  steps: [PROMOTE, { on: 'each other server', commands: ['REPLICAOF HOST PORT'] }, ...MONITOR_ANEW.steps],
};

export const RESET_SENTINELS: ManualRepair = {
  steps: [{ on: 'each Sentinel', commands: ['SENTINEL RESET <name>'], pauseSec: 30 }],
};

/** Without the reset, Sentinel would make the server its own replica again. */
export const END_SELF_REPLICATION: ManualRepair = {
  steps: [{ on: 'each Sentinel', commands: ['SENTINEL RESET <name>'] }, PROMOTE],
  changesRole: true,
};

export const FORCE_FAILOVER: ManualRepair = {
  steps: [FAILOVER],
  changesRole: true,
};

/** Of equal replicas, Sentinel takes the lowest run ID, so failovers alone may never reach this server. */
export const FAIL_OVER_TO_SERVER: ManualRepair = {
  steps: [{ on: 'the server', commands: ['CONFIG SET replica-priority 1'] }, FAILOVER],
  changesRole: true,
};

export const ENABLE_AOF: ManualRepair = {
  steps: [{ on: 'each server', commands: ['CONFIG SET appendonly yes'] }],
};

export const SET_ON_SERVERS: ManualRepair = {
  steps: [{ on: 'each server', commands: ['CONFIG SET SETTING VALUE', 'CONFIG REWRITE'] }],
};

export const SET_ON_SENTINELS: ManualRepair = {
  steps: [{ on: 'each Sentinel', commands: ['SENTINEL SET <name> SETTING VALUE'] }],
};

export const SET_DOWN_AFTER: ManualRepair = {
  steps: [{ on: 'each Sentinel', commands: ['SENTINEL SET <name> down-after-milliseconds VALUE'] }],
};

/** The first two words of each command, for a sentence that says itself where and when to run them. */
export function commandsText({ steps }: ManualRepair): string {
  const commands = steps.flatMap((step) => step.commands);
  return commands.map((command) => command.split(' ', 2).join(' ')).join(' and ');
}

/** The words that follow "run", without a full stop. `server` is how the sentence names `the server`. */
export function stepsText({ steps, caveat }: ManualRepair, server = 'it'): string {
  const texts = steps.map(({ on, commands, pauseSec }) => {
    const text = `${commands.join(' and ')} on ${on === 'the server' ? server : on}`;
    return pauseSec === undefined ? text : `${text}, ${pauseSec} s apart`;
  });
  return texts.join(', then ') + (caveat === undefined ? '' : `. ${caveat}`);
}
