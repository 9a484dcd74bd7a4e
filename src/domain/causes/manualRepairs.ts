/** The commands that repair a running cluster. Advice is worded from these rows, and a test plays each of them. */

interface ManualStep {
  /** `the server` is the one that the advice is about. */
  readonly on: 'each Sentinel' | 'one Sentinel' | 'the server' | 'each other server';
  /** The user fills in HOST, PORT, QUORUM, PASSWORD and VALUE, and `withNames` the rest. */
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
const PROMOTE: ManualStep = { on: 'the server', commands: ['REPLICAOF NO ONE'] };

export const STOP_MONITORING: ManualRepair = { steps: [REMOVE] };

/** A Sentinel that still has the old address, with a higher epoch, would pass it to those that are done. */
export const MONITOR_ANEW: ManualRepair = {
  steps: [
    REMOVE,
    {
      on: 'each Sentinel',
      commands: ['SENTINEL MONITOR <name> HOST PORT QUORUM', 'SENTINEL SET <name> auth-pass PASSWORD'],
    },
  ],
  changesRole: true,
  caveat: 'REMOVE also drops auth-user and the timeouts, so set them again',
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
  steps: [{ on: 'one Sentinel', commands: ['SENTINEL FAILOVER <name>'] }],
  changesRole: true,
};

export const SET_DOWN_AFTER: ManualRepair = {
  steps: [{ on: 'each Sentinel', commands: ['SENTINEL SET <name> down-after-milliseconds VALUE'] }],
};

/** The words that follow "run", without a full stop. `server` is how the sentence names `the server`. */
export function stepsText({ steps, caveat }: ManualRepair, server = 'it'): string {
  const texts = steps.map(({ on, commands, pauseSec }) => {
    const text = `${commands.join(' and ')} on ${on === 'the server' ? server : on}`;
    return pauseSec === undefined ? text : `${text}, ${pauseSec} s apart`;
  });
  return texts.join(', then ') + (caveat === undefined ? '' : `. ${caveat}`);
}
