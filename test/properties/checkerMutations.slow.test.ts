/**
 * Shows that every checker can fail: each property must catch a mutation of the event stream or of the
 * model's state.
 */

import { describe, expect, test } from 'vitest';
import { drawUint32 } from '../../models/random.ts';
import type { RedisState } from '../../models/redis/index.ts';
import type { SentinelState } from '../../models/sentinel/index.ts';
import type { CheckContext, CheckerVerdict } from '../../properties/definition/property.ts';
import { catalogue } from '../../properties/subjects/catalogue.ts';
import { readVerdicts } from '../../scripts/mutants/savedVerdicts.ts';
import type { RunDocument } from '../../src/domain/runResult/runDocument.ts';
import type { SimulationEvent } from '../../src/engine/world.ts';
import { CheckerSet } from '../../src/library/properties/checkRun.ts';
import { prepare } from '../../src/load/prepare.ts';
import { processOf } from '../../src/simulation/run/nodeRoles.ts';
import { Simulation } from '../../src/simulation/run/simulation.ts';

type Forward = (simEvent: SimulationEvent) => void;

interface Mutant {
  readonly change: string;
  /** Intercepts each event, and decides what the checker receives. */
  readonly intercept?: (simEvent: SimulationEvent, context: CheckContext, forward: Forward) => void;
  /** Changes the result or the state after the run, before the checker gives its verdict. */
  readonly after?: (run: RunDocument, context: CheckContext) => RunDocument;
  readonly seeds?: number;
  readonly durationMs?: number;
  /** Defaults to `dead-master` for the properties of a crash, otherwise `isolated-master`. */
  readonly scenario?: keyof typeof SCENARIOS;
}

const stateOf = <State>({ cluster }: CheckContext, { process }: SimulationEvent) =>
  cluster.world.state.processes[process]!.state as State;

/** Intercepts one kind of event with `handle`, and forwards all others unchanged. */
function on(
  event: string,
  handle: (simEvent: SimulationEvent, context: CheckContext, forward: Forward) => void,
) {
  return (simEvent: SimulationEvent, context: CheckContext, forward: Forward) => {
    if (simEvent.event === event) handle(simEvent, context, forward);
    else forward(simEvent);
  };
}

const duplicate = (event: string) =>
  on(event, (simEvent, _context, forward) => {
    forward(simEvent);
    forward({ ...simEvent });
  });

const drop =
  (...events: string[]) =>
  (simEvent: SimulationEvent, _context: CheckContext, forward: Forward) => {
    if (!events.includes(simEvent.event)) forward(simEvent);
  };

const DELAY_US = 100_000_000;
const delay = (event: string) =>
  on(event, (simEvent, _context, forward) => forward({ ...simEvent, atUs: simEvent.atUs + DELAY_US }));

/** The state of the Sentinel that emitted the event, and its record of the master. */
function recordOf(context: CheckContext, simEvent: SimulationEvent) {
  const state = stateOf<SentinelState>(context, simEvent);
  return { state, master: state.instances[state.masterIds[0]!]! };
}

/** Overrides fields of all the Sentinel's instance records while the checker handles one event. */
function withInstances(event: string, change: Partial<SentinelState['instances'][number] & object>) {
  return on(event, (simEvent, context, forward) => {
    const state = stateOf<SentinelState>(context, simEvent);
    const instances = state.instances.filter((instance) => instance !== null);
    const before = instances.map((instance) => ({ ...instance }));
    for (const instance of instances) Object.assign(instance, change);
    forward(simEvent);
    instances.forEach((instance, index) => {
      Object.assign(instance, before[index]);
    });
  });
}

/** Changes what each Sentinel has noted about its master, from an event on. */
const changeMaster = (change: object, event = '+monitor') =>
  on(event, (simEvent, context, forward) => {
    Object.assign(recordOf(context, simEvent).master, structuredClone(change));
    forward(simEvent);
  });

/** Shifts the times of the last ACKs on r1, just after it is partitioned. */
const changeAckTimes = (bySec: number) =>
  on('+monitor', (_simEvent, { cluster, zeroUs, lookAt }) =>
    lookAt(zeroUs + 50_000, () => {
      for (const replica of (processOf(cluster, 'r1').state as RedisState).replicas) replica.ackSec += bySec;
    }),
  );

const selectOtherReplica = on('+selected-slave', (simEvent, context, forward) => {
  const state = stateOf<SentinelState>(context, simEvent);
  const fields = simEvent.message.split(' ');
  const names = state.instances.flatMap((each) =>
    each !== null && (each.flags & 2) !== 0 ? [each.name] : [],
  );
  const other = names.find((name) => name !== fields[1])!;
  forward({ ...simEvent, message: [fields[0], other, ...fields.slice(2)].join(' ') });
});

/** Changes the keys of a server after the run. */
function changeKeysOf(
  node: string,
  change: (map: Map<string, unknown>) => void,
): NonNullable<Mutant['after']> {
  return (run, { cluster }) => {
    const { keyspace } = processOf(cluster, node).state as RedisState;
    keyspace.map = new Map(keyspace.map);
    change(keyspace.map);
    return run;
  };
}

/** Changes a replica's replication state when its full resync completes. */
function changeAfterResync(
  change: (state: RedisState) => Partial<RedisState>,
): NonNullable<Mutant['intercept']> {
  return on('full-resync-done', (simEvent, context, forward) => {
    const state = stateOf<RedisState>(context, simEvent);
    Object.assign(state, change(state));
    forward(simEvent);
  });
}

/** Changes a server's state right after it starts. */
function changeAfterStart(change: (state: RedisState) => void): NonNullable<Mutant['intercept']> {
  return on('ready', (simEvent, context, forward) => {
    context.lookAt(simEvent.atUs, () => change(stateOf<RedisState>(context, simEvent)));
    forward(simEvent);
  });
}

const MUTANTS: Readonly<Record<string, readonly Mutant[]>> = {
  'sdown-within': [
    { change: 'SDOWN before down-after', intercept: changeMaster({ downAfterMs: 500 }) },
    {
      change: 'SDOWN before down-after, with a reboot period but no reboot',
      scenario: 'reboot-period',
      // Ends before the old master is listed as a replica, whose early SDOWN would be caught too.
      durationMs: 1500,
      intercept: changeMaster({ downAfterMs: 500 }),
    },
    { change: 'SDOWN seconds late', intercept: changeMaster({ downAfterMs: 3000 }) },
  ],
  'dead-are-down': [
    {
      change: 'a dead replica whose silence is not measured',
      intercept: on('+odown', (simEvent, context, forward) => {
        const { cluster } = context;
        cluster.world.kill(cluster.processByName.get('r2')!);
        for (const link of stateOf<SentinelState>(context, simEvent).links) {
          if (link !== null) link.actPingUs = Number.MAX_SAFE_INTEGER;
        }
        forward(simEvent);
      }),
    },
  ],
  'odown-needs-quorum': [
    { change: 'one report too few', intercept: changeMaster({ quorum: 1 }) },
    { change: 'ODOWN without its own SDOWN', intercept: drop('+sdown') },
  ],
  'odown-within': [
    { change: 'no ODOWN although a quorum has lost the master', intercept: changeMaster({ quorum: 9 }) },
  ],
  'odown-follows-reports': [
    { change: 'no ODOWN despite the reports', intercept: changeMaster({ quorum: 9 }) },
  ],
  'pings-in-time': [{ change: 'SDOWN that never ends', intercept: drop('-sdown') }],
  'asks-while-down': [{ change: 'a question without SDOWN', intercept: drop('+sdown') }],
  'truthful-replies': [
    { change: 'a report without SDOWN', intercept: drop('+sdown') },
    { change: 'a refused vote', intercept: changeMaster({ leaderEpoch: 99 }) },
  ],
  'failover-starts': [
    { change: 'no attempt', intercept: changeMaster({ failoverStartUs: Number.MAX_SAFE_INTEGER }) },
  ],
  'majority-elects': [
    {
      change: 'more votes required than configured',
      intercept: changeMaster({ quorum: 9 }, '+try-failover'),
    },
  ],
  'no-early-timeout': [
    {
      change: 'an election given up at once',
      intercept: changeMaster({ quorum: 9, failoverTimeoutMs: 1 }, '+try-failover'),
    },
  ],
  'no-action-in-tilt': [
    {
      change: 'TILT ignored',
      intercept: on('+sdown', (simEvent, _context, forward) => {
        forward({ ...simEvent, event: '+tilt', message: '#tilt mode entered' });
        forward(simEvent);
      }),
    },
  ],
  'tilt-for-a-reason': [
    {
      change: 'TILT without a cause',
      intercept: on('+sdown', (simEvent, _context, forward) => {
        forward({ ...simEvent, event: '+tilt', message: '#tilt mode entered' });
      }),
    },
    {
      change: 'a clock set back unnoticed',
      intercept: on('+sdown', ({ process }, { cluster }, forward) => {
        cluster.world.state.machines[cluster.world.state.processes[process]!.machine]!.clockOffsetUs -= 5e6;
        forward({ process, event: '+sdown', atUs: 0, node: '', message: '' });
      }),
    },
  ],
  'tilt-lasts': [
    {
      change: 'TILT ends early',
      intercept: on('+odown', (simEvent, _context, forward) => {
        forward({ ...simEvent, event: '+tilt', message: '#tilt mode entered' });
        forward({ ...simEvent, event: '-tilt', message: '#tilt mode exited' });
      }),
    },
    {
      change: 'TILT never ends',
      intercept: on('+sdown', (simEvent, _context, forward) => {
        forward({ ...simEvent, event: '+tilt', message: '#tilt mode entered' });
      }),
    },
  ],
  'no-failover-without-odown': [{ change: 'a failover without O_DOWN', intercept: drop('+odown') }],
  'retry-delay': [
    { change: 'a second attempt at once', intercept: duplicate('+try-failover') },
    {
      change: 'an attempt after a vote for another',
      intercept: on('+vote-for-leader', (simEvent, context, forward) => {
        forward(simEvent);
        const { state, master } = recordOf(context, simEvent);
        if (master.leader === state.myId) return;
        const { hostname, port } = master.address;
        const message = `master ${master.name} ${hostname} ${port}`;
        forward({ ...simEvent, event: '+try-failover', message });
      }),
    },
  ],
  'one-vote-an-epoch': [{ change: 'two votes in one epoch', intercept: duplicate('+vote-for-leader') }],
  'one-leader-an-epoch': [{ change: 'two leaders in one epoch', intercept: duplicate('+elected-leader') }],
  'election-needs-majority': [
    { change: 'a leader without votes', intercept: drop('+vote-for-leader') },
    { change: 'forgotten peers', intercept: changeMaster({ quorum: 1, sentinelIds: [] }, '+try-failover') },
  ],
  'epochs-grow': [
    { change: 'the same new epoch twice', intercept: duplicate('+new-epoch') },
    {
      change: 'the configuration epoch forgotten',
      intercept: on('+slave-reconf-done', (simEvent, context) => {
        const state = stateOf<SentinelState>(context, simEvent);
        forgetConfigEpochs(state);
      }),
    },
  ],
  'restart-remembers': [
    {
      change: 'the last vote forgotten',
      durationMs: 40_000,
      intercept: on('+vote-for-leader', (simEvent, { cluster }, forward) => {
        const { disk } = processOf(cluster, simEvent.node);
        disk.saved = {
          ...disk.saved,
          masters: disk.saved.masters.map((master) => ({ ...master, leaderEpoch: 0 })),
        };
        forward(simEvent);
      }),
    },
  ],
  'election-within': [
    {
      change: 'an election that never ends',
      intercept: changeMaster({ quorum: 9, failoverTimeoutMs: 60_000 }, '+try-failover'),
    },
  ],
  'lone-candidate-elected': [
    { change: 'not elected', intercept: drop('+elected-leader') },
    { change: 'elected late', intercept: delay('+elected-leader') },
  ],
  'one-step-a-tick': [
    {
      change: 'a replica selected in the same tick as the election',
      intercept: on('+elected-leader', (simEvent, _context, forward) => {
        forward(simEvent);
        forward({ ...simEvent, event: '+selected-slave', atUs: simEvent.atUs + 20_000 });
      }),
    },
  ],
  'best-replica': [
    { change: 'a worse replica selected', intercept: selectOtherReplica },
    {
      change: 'a replica with priority 0 selected',
      intercept: withInstances('+selected-slave', { info: { run_id: '', replica: { slave_priority: 0 } } }),
    },
    {
      change: 'a replica with stale INFO selected',
      intercept: withInstances('+selected-slave', { infoRefreshUs: 1 }),
    },
  ],
  'promotion-within': [
    {
      change: 'neither promoted nor aborted',
      intercept: drop('+promoted-slave', '+failover-end', '+switch-master'),
    },
  ],
  'promoted-soon': [
    {
      change: 'never seen as a master',
      intercept: drop('+promoted-slave', '+switch-master'),
    },
  ],
  'one-promotion-a-config-epoch': [
    {
      change: 'two replicas promoted in one epoch',
      intercept: on('+promoted-slave', (simEvent, _context, forward) => {
        forward(simEvent);
        forward({
          ...simEvent,
          message: simEvent.message.replace(/^slave \S+ \S+/, 'slave x 10.9.9.9'),
        });
      }),
    },
  ],
  'parallel-syncs': [
    {
      change: 'one reconfiguration too many',
      intercept: withInstances('+slave-reconf-sent', { parallelSyncs: 0 }),
    },
  ],
  'switch-within': [{ change: 'no switch', intercept: drop('+switch-master') }],
  'switch-followed': [{ change: 'peers that keep the old master', intercept: drop('+switch-master') }],
  'role-change-has-cause': [
    {
      change: 'a repair without a recent INFO, after a clock jump',
      scenario: 'clock-jump',
      intercept: changeMaster({ infoRefreshUs: Number.MAX_SAFE_INTEGER }, '+switch-master'),
    },
    {
      change: 'a stuck handover repaired without a recent INFO',
      scenario: 'stuck-handover',
      intercept: on('+switch-master', (simEvent, context, forward) => {
        const { master } = recordOf(context, simEvent);
        context.lookAt(simEvent.atUs + 30_000_000, () => {
          master.infoRefreshUs = Number.MAX_SAFE_INTEGER;
        });
        forward(simEvent);
      }),
    },
    {
      change: 'a stuck handover repaired before failover-timeout',
      scenario: 'stuck-handover',
      intercept: changeMaster({ failoverTimeoutMs: 1000 }, '+switch-master'),
    },
  ],
  'sentinel-keeps-periods': [
    {
      change: 'no hellos to peers, after a clock jump',
      scenario: 'clock-jump',
      intercept: on('+switch-master', (simEvent, context, forward) => {
        const { state, master } = recordOf(context, simEvent);
        if (simEvent.node === 's2')
          context.lookAt(simEvent.atUs + 5_000_000, () => {
            for (const id of master.sentinelIds) state.instances[id]!.lastPubUs = Number.MAX_SAFE_INTEGER;
          });
        forward(simEvent);
      }),
    },
  ],
  'acknowledged-with-good-replicas': [
    {
      change: 'a write accepted while writes are refused',
      intercept: on('writes-refused', (simEvent, context, forward) => {
        stateOf<RedisState>(context, simEvent).goodReplicas = 1;
        forward(simEvent);
      }),
    },
  ],
  'fenced-in-time': [{ change: 'ACKs noted too late', intercept: changeAckTimes(5) }],
  'refused-for-a-reason': [{ change: 'ACKs noted too early', intercept: changeAckTimes(-5) }],
  'same-data-at-the-same-offset': [
    {
      change: 'a replica that lacks a key',
      after: changeKeysOf('r3', (map) => map.delete(map.keys().next().value!)),
    },
    {
      change: 'a replica with another value',
      after: changeKeysOf('r3', (map) => map.set(map.keys().next().value!, 'forged')),
    },
  ],
  'in-step-with-its-master': [
    {
      change: 'a replica that lacks a byte',
      intercept: changeAfterResync(({ offset }) => ({ offset: offset - 1 })),
    },
    {
      change: 'a replica ahead of its master',
      intercept: changeAfterResync(({ offset }) => ({ offset: offset + 1_000_000 })),
    },
    { change: 'a different replication id', intercept: changeAfterResync(() => ({ replId: 'another' })) },
  ],
  'partial-resync-if-covered': [
    {
      change: 'a full resync although the backlog covers the gap',
      scenario: 'paused-replica',
      intercept: on('full-resync-needed', (simEvent, context, forward) => {
        const { backlog } = stateOf(context, simEvent);
        backlog.histlen += 1e9;
        forward(simEvent);
        backlog.histlen -= 1e9;
      }),
    },
  ],
  'output-buffer-within-limit': [
    {
      change: 'the master counts too little of the buffer',
      scenario: 'paused-replica',
      intercept: on('+sdown', (_, { cluster }) => {
        for (const replica of processOf(cluster, 'redis-1').state.replicas)
          replica.bufferBytes = Math.min(replica.bufferBytes, 1);
      }),
    },
  ],
  'only-delivered-data': [
    {
      change: 'a replica is ahead of what it has received',
      intercept: on('partial-resync', (simEvent, context) => {
        stateOf(context, simEvent).offset += 10;
      }),
    },
  ],
  'full-sync-for-a-reason': [
    {
      change: 'a full resync of an up-to-date replica',
      intercept: on('full-resync-started', (simEvent, context, forward) => {
        const replica = stateOf<RedisState>(context, simEvent);
        const { replId, offset } = processOf(context.cluster, 'r2').state as RedisState;
        const before = { replId: replica.replId, offset: replica.offset };
        Object.assign(replica, { replId, offset });
        forward(simEvent);
        Object.assign(replica, before);
      }),
    },
  ],
  'restart-keeps-the-role': [
    {
      change: 'a restart as the replica of another master',
      intercept: changeAfterStart(({ config }) => {
        config.replicaof = { host: 'elsewhere', port: 6379 };
      }),
    },
  ],
  'restart-keeps-the-data': [
    {
      change: 'a key is gone',
      intercept: changeAfterStart(({ keyspace }) => {
        keyspace.map = new Map([...keyspace.map].slice(1));
      }),
    },
  ],
  'full-disk-takes-no-writes': [
    {
      change: 'a write while the disk is full',
      scenario: 'full-disk',
      intercept: on('disk-error', (simEvent, context, forward) => {
        const { keyspace } = stateOf<RedisState>(context, simEvent);
        context.lookAt(simEvent.atUs + 2_500_000, () => {
          keyspace.map = new Map([...keyspace.map, ['forged', '']]);
        });
        forward(simEvent);
      }),
    },
  ],
  'shutdown-waits': [
    {
      change: 'a replica that has not acknowledged everything',
      scenario: 'full-disk',
      intercept: on('exited', (simEvent, context, forward) => {
        stateOf<RedisState>(context, simEvent).offset++;
        forward(simEvent);
      }),
    },
    {
      change: 'a write while the shutdown waits for replicas',
      scenario: 'full-disk',
      intercept: on('exited', (simEvent, context, forward) => {
        const { keyspace } = stateOf<RedisState>(context, simEvent);
        forward({ ...simEvent, event: 'shutdown-waits' });
        keyspace.map = new Map([...keyspace.map, ['forged', '']]);
        forward(simEvent);
      }),
    },
  ],
  'losses-are-classified': [
    {
      change: 'lost writes without a cause',
      after: (run) => ({ ...run, events: [], actions: [], final: [] }),
    },
  ],
  convergence: [
    {
      change: 'a second master',
      after: (run, { cluster }) => {
        (processOf(cluster, 'r3').state as RedisState).config.replicaof = null;
        return run;
      },
    },
    {
      change: 'a Sentinel that reports the wrong master',
      after: (run, { cluster }) => {
        const state = processOf(cluster, 's1').state as SentinelState;
        const master = state.instances[state.masterIds[0]!]!;
        master.address = { ...master.address, hostname: 'r1', ip: cluster.world.state.machines[0]!.address };
        return run;
      },
    },
  ],
  'same-seed-same-run': [
    {
      change: 'a checker that kills a process',
      seeds: 300,
      durationMs: 12_000,
      intercept: on('+sdown', (_simEvent, { cluster }) => {
        cluster.world.kill(cluster.processByName.get('s3')!);
      }),
    },
    {
      change: 'a checker that consumes a random number',
      seeds: 300,
      durationMs: 12_000,
      intercept: on('+sdown', (_simEvent, { cluster }) => {
        const { state } = cluster.world.state.processes[0]!;
        if (state !== null) drawUint32((state as RedisState).idRandom);
      }),
    },
  ],
  'nothing-before-its-cause': [
    {
      change: 'a checker that kills a process',
      seeds: 1600,
      durationMs: 12_000,
      intercept: on('+sdown', (_simEvent, { cluster }) => {
        cluster.world.kill(cluster.processByName.get('s3')!);
      }),
    },
  ],
  'forks-start-the-same': [
    {
      change: 'a run that diverges from its fork',
      seeds: 1600,
      durationMs: 12_000,
      intercept: on('+sdown', (_simEvent, { cluster }) => {
        for (const name of ['s1', 's2', 's3']) cluster.world.kill(cluster.processByName.get(name)!);
      }),
    },
  ],
};

function forgetConfigEpochs(state: SentinelState): void {
  for (const id of state.masterIds) state.instances[id]!.configEpoch = -1;
}

const SCENARIOS = {
  'dead-master': prepare('test/properties/mutationScenarios/dead-master.yaml'),
  'reboot-period': prepare('test/properties/mutationScenarios/dead-master.yaml', {
    change: [{ name: 'master-reboot-down-after-period', value: '60s' }],
  }),
  'isolated-master': prepare('test/properties/mutationScenarios/isolated-master.yaml'),
  'paused-replica': prepare('test/properties/mutationScenarios/paused-replica.yaml'),
  'full-disk': prepare('test/properties/mutationScenarios/full-disk.yaml'),
  'clock-jump': prepare('test/properties/mutationScenarios/clock-jump.yaml'),
  'stuck-handover': prepare('test/properties/mutationScenarios/stuck-handover.yaml'),
};

const NEED_A_CRASH = [
  'dead-are-down',
  'odown-within',
  'lone-candidate-elected',
  'promoted-soon',
  'switch-followed',
];

function evaluateMutant(
  name: string,
  { intercept, after = (run) => run, durationMs, scenario }: Mutant,
  seed: number,
): CheckerVerdict {
  const property = catalogue.find((each) => each.name === name)!;
  const base = SCENARIOS[scenario ?? (NEED_A_CRASH.includes(name) ? 'dead-master' : 'isolated-master')];
  const durationUs = durationMs === undefined ? base.scenario.durationUs : durationMs * 1000;
  const prepared = { ...base, scenario: { ...base.scenario, durationUs } };
  const simulation = new Simulation(prepared, seed);
  const checkerSet = new CheckerSet(simulation, [property], intercept);
  simulation.runTo();
  return checkerSet.evaluate(after(simulation.document(), checkerSet.context))[0]!.verdict;
}

const holdingNames = catalogue.filter(({ holds }) => holds).map(({ name }) => name);

test('every property that holds has a mutant here, or one in the models that it alone catches', () => {
  const caughtAlone = [...readVerdicts().values()];
  expect(holdingNames.filter((name) => !(name in MUTANTS) && !caughtAlone.includes(name))).toEqual([]);
});

describe.each(Object.keys(MUTANTS))('1 master, 2 replicas, 3 sentinels: %s', (name) => {
  test('holds in the unmodified run', () => {
    for (const { scenario } of MUTANTS[name]!) {
      const unchanged = scenario === undefined ? { change: 'none' } : { change: 'none', scenario };
      expect(evaluateMutant(name, unchanged, 1).violation).toBeNull();
    }
  });

  test.each(MUTANTS[name]!)('catches: $change', (mutant) => {
    const seeds = Array.from({ length: mutant.seeds ?? 1 }, (_, index) => index + 1);
    expect(seeds.some((seed) => evaluateMutant(name, mutant, seed).violation !== null)).toBe(true);
  });
});
