/** The changes of settings and clients that are worth a replay, given what a run has shown. */

import { majority } from '../../../models/sentinel/quorum.ts';
import { shownClientArgument } from '../../domain/clients/shownClient.ts';
import type { SettingMove } from '../../domain/deployment/changes/tradeOffs.ts';
import { type Deployment, maxMasterSetting } from '../../domain/deployment/deployment.ts';
import { wouldShareAof } from '../../domain/deployment/sharedAof.ts';
import { clientsWithCountedLoss } from '../../domain/metrics/countedLoss.ts';
import { lostLoadOf, resyncLoopOf } from '../../domain/metrics/resyncs.ts';
import { countFalseFailovers, sumByName } from '../../domain/metrics/runMetrics.ts';
import { longestOutageMs } from '../../domain/metrics/writeOutage.ts';
import { isPowerLoss } from '../../domain/scenario/actionTable.ts';
import { clientFixesOf } from '../../domain/scenario/clientFixes.ts';
import { figuresOf, sizeOf } from '../../explain/figures.ts';
import { outputLimitMegabytesOf } from '../../lint/repairs/replicationBuffers.ts';
import { largePartsOf } from '../../simulation/conditions/breakdown.ts';
import { formatExactMs, pluralize } from '../../util/text/format.ts';
import { failoversWhileServing, harmedGroupOf } from '../harms.ts';
import type { ReplayedRun } from '../replay.ts';
import type { Fix } from './fix.ts';

/** A fix that changes settings. The first key of `values` is its group. */
export function setting(text: string, values: Record<string, string | number>, rest: Partial<Fix> = {}): Fix {
  const change = Object.entries(values).map(([name, value]) => ({ name, value: String(value) }));
  return { text, group: change[0]!.name, change, ...rest };
}

const moving =
  (direction: SettingMove['direction']) =>
  (name: SettingMove['setting'], cause?: string): Partial<Fix> => ({
    moves: [{ setting: name, direction }],
    ...(cause && { cause }),
  });
export const raising = moving('raise');
export const lowering = moving('lower');

export const quorumOf = ({ sentinels }: Deployment): number =>
  Math.max(...sentinels.flatMap(({ config }) => config.masters.map((each) => each.quorum)));

export const replicaCountOf = (run: ReplayedRun): number =>
  harmedGroupOf(run).redis.filter(({ config }) => config.replicaof !== null).length;

function* restartFixes({ prepared, document }: ReplayedRun): Generator<Fix> {
  const { deployment } = prepared.scenario;
  const configs = deployment.redis.map(({ config }) => config);
  const hasAof = configs.every(({ appendonly }) => appendonly);
  // The finding of `check` gives the steps.
  if (!hasAof && wouldShareAof(deployment)) return;
  if (!hasAof)
    yield setting(
      'set appendonly yes on every server',
      { appendonly: 'yes' },
      raising('appendonly', 'a server without an AOF restarts without its latest writes'),
    );
  if (
    document.actions.some((action) => isPowerLoss(action.do)) &&
    configs.some(({ appendfsync }) => appendfsync !== 'always')
  )
    yield setting(
      `set ${hasAof ? '' : 'appendonly yes and '}appendfsync always on every server`,
      { ...(!hasAof && { appendonly: 'yes' }), appendfsync: 'always' },
      raising('appendfsync', 'a power loss discards the writes that are not yet synced to disk'),
    );
}

function* replicationFixes(run: ReplayedRun, mayNeedAll: boolean, mayLag: boolean): Generator<Fix> {
  const { deployment, workload } = run.prepared.scenario;
  const configs = deployment.redis.map(({ config }) => config);
  const replicas = replicaCountOf(run);
  const counts = Array.from(
    { length: mayNeedAll ? replicas : Math.min(1, replicas) },
    (_, index) => index + 1,
  );
  const least = Math.min(...configs.map(({ minReplicasToWrite }) => minReplicasToWrite));
  const lagSec = Math.max(...configs.map(({ minReplicasMaxLagSec }) => minReplicasMaxLagSec));
  // Replicas report once a second, so a lag of one second is normal.
  const lowerSec = Math.max(2, Math.floor(lagSec / 3));
  const fence = raising(
    'min-replicas-to-write',
    `with min-replicas-to-write ${least}, the master accepts writes that its successor does not get`,
  );
  for (const count of counts.filter((each) => each > least)) {
    const [text, values] = [
      `set min-replicas-to-write ${count} on every server`,
      { 'min-replicas-to-write': count },
    ];
    if (replicas === 1)
      yield setting(`add a replica on another host, and ${text}`, { ...values, replicas: 2 }, fence);
    yield setting(text, values, fence);
    if (mayLag && lagSec > 3 && replicas > count)
      yield setting(
        `${text}, with min-replicas-max-lag ${lowerSec}`,
        { ...values, 'min-replicas-max-lag': lowerSec },
        fence,
      );
  }
  if (least > 0 && lagSec === 0)
    yield setting(
      'set min-replicas-max-lag 3',
      { 'min-replicas-max-lag': 3 },
      raising('min-replicas-to-write'),
    );
  if (mayLag && least > 0 && lowerSec < lagSec)
    yield setting(
      `lower min-replicas-max-lag from ${lagSec} to ${lowerSec}`,
      { 'min-replicas-max-lag': lowerSec },
      lowering(
        'min-replicas-max-lag',
        `a master without replicas accepts writes until min-replicas-max-lag (${lagSec} s) has passed`,
      ),
    );
  for (const count of counts.filter((each) => each > (workload?.waitReplicas ?? 0)))
    yield setting(
      `let the client confirm each write with WAIT ${count}`,
      { wait: count },
      {
        cause: 'replication is asynchronous, so the master acknowledges writes that its successor lacks',
        tradeOff: `each write waits for ${pluralize(count, 'replica')}${count < replicas ? ', and is lost if another one is promoted' : ''}`,
      },
    );
}

export function* lossFixes(run: ReplayedRun): Generator<Fix> {
  const { document } = run;
  const reasons = sumByName(clientsWithCountedLoss(document.clients).map(({ lost }) => lost?.reasons ?? {}));
  const has = (...names: string[]) => names.some((name) => reasons.has(name));
  const hasLostLoad = (lostLoadOf(document)?.bytes ?? 0) > 0;
  if (
    has('restarted-with-older-data', 'replica-restarted', 'power-loss') ||
    sizeOf(figuresOf(run).lostKeys) > run.evictedKeys()
  )
    yield* restartFixes(run);
  if (has('evicted') || run.evictedKeys() > 0)
    yield setting(
      'set maxmemory-policy noeviction',
      { 'maxmemory-policy': 'noeviction' },
      lowering('maxmemory-policy', 'the master evicts keys at maxmemory'),
    );
  if (
    !hasLostLoad &&
    run.strandedWrites === 0 &&
    !has('isolated-master', 'old-master-still-writable', 'not-replicated', 'demoted', 'stale-server')
  )
    return;
  yield* replicationFixes(
    run,
    has('stale-server', 'not-replicated', 'isolated-master'),
    !has('stale-server'),
  );
}

/** Fixes for the failover of a master that was only paused, or that still served the application. */
export function* unnecessaryFailoverFixes(run: ReplayedRun): Generator<Fix> {
  const { document } = run;
  const deployment = harmedGroupOf(run);
  if (failoversWhileServing(document).length === 0 && countFalseFailovers(document) === 0) return;
  const [quorum, needed] = [quorumOf(deployment), majority(deployment.sentinels.length)];
  if (quorum < needed)
    yield setting(
      `raise the quorum from ${quorum} to ${needed}`,
      { quorum: needed },
      raising(
        'quorum',
        `with a quorum of ${quorum}, a minority of the Sentinels can fail over a working master`,
      ),
    );
  yield {
    ...higherDownAfter(maxMasterSetting(deployment, 'downAfterMs')),
    cause: 'a brief fault outlasts down-after-milliseconds, so a running master is replaced',
  };
}

export function higherDownAfter(nowMs: number): Fix {
  return setting(
    `raise down-after-milliseconds from ${formatExactMs(nowMs)} to ${formatExactMs(3 * nowMs)}`,
    { 'down-after-milliseconds': 3 * nowMs },
    raising('down-after-milliseconds'),
  );
}

/**
 * Fixes for full resyncs. Not for a resync loop, whose output buffer limit `outputLimitFix` finds by
 * simulation.
 */
export function* resyncFixes({ prepared: { scenario }, document }: ReplayedRun): Generator<Fix> {
  const { fullResyncs = [], actions, load = [] } = document;
  const configs = scenario.deployment.redis.map(({ config }) => config);
  const outside = fullResyncs.findLast(({ cause }) => cause === 'outside-backlog');
  if (outside !== undefined) {
    const awayBytes = ((load[0]?.bytesPerSecond ?? 0) * (outside.t - (actions[0]?.t ?? 0))) / 1000;
    const bytes = Math.max(
      2 * awayBytes,
      ...configs.map(({ replBacklogSizeBytes }) => 4 * replBacklogSizeBytes),
    );
    const size = `${2 ** Math.max(0, Math.ceil(Math.log2(bytes / 2 ** 20)))}mb`;
    yield setting(
      `raise repl-backlog-size to ${size}`,
      { 'repl-backlog-size': size },
      raising('repl-backlog-size', 'a replica misses more writes than the backlog holds'),
    );
  }
  if (fullResyncs.some(({ cause }) => cause === 'timeout')) {
    const seconds = 5 * Math.max(...configs.map(({ replTimeoutSec }) => replTimeoutSec));
    yield setting(`raise repl-timeout to ${seconds}`, { 'repl-timeout': seconds });
  }
  const isLoop = resyncLoopOf(document, actions.at(-1)?.t ?? 0).length > 0;
  if (!isLoop && fullResyncs.some(({ cause }) => cause.endsWith('-limit'))) {
    const size = `${2 * outputLimitMegabytesOf(scenario)}mb`;
    const limit = `replica ${size} ${size} 60`;
    yield setting(
      `raise client-output-buffer-limit to ${limit}`,
      { 'client-output-buffer-limit': limit },
      raising('client-output-buffer-limit'),
    );
  }
}

/** Client options are tried only for a client whose longest outage exceeds this. */
const MIN_CLIENT_DELAY_MS = 2000;

export function* clientFixes({ prepared: { scenario }, document, breakdown }: ReplayedRun): Generator<Fix> {
  for (const plan of scenario.clients) {
    const client = document.clients.find(({ name }) => name === plan.name);
    if (client === undefined || client.measuresLossOnly) continue;
    const { name, library, timeoutUs } = plan;
    const group = `client ${name}`;
    const gaps = [...client.gaps, ...(client.received?.gaps ?? [])];
    const isSlow = longestOutageMs.wholeGap(gaps) > MIN_CLIENT_DELAY_MS;
    for (const fix of isSlow ? clientFixesOf(plan) : []) {
      const use = fix.client.library
        ? `${shownClientArgument(fix.client.library)} (${fix.evidence})`
        : fix.text;
      yield { text: `let ${name} use ${use}`, group, client: fix.client };
    }
    const hasPart = (condition: string): boolean =>
      isSlow && largePartsOf(breakdown(name)).some((each) => each.condition === condition);
    if (plan.connect !== null && hasPart('fixed-address'))
      yield {
        text: `let ${name} ask the Sentinels for the master (discover: sentinel in a scenario)`,
        group,
        client: { ...plan, connect: null, discover: 'sentinel' },
      };
    if (library !== undefined || plan.discover === null) continue;
    if (isSlow && (timeoutUs ?? 0) > 1000 * MIN_CLIENT_DELAY_MS)
      yield { text: `let ${name} use a 1 s reply timeout`, group, client: { ...plan, timeoutUs: 1_000_000 } };

    const isStale =
      client.lost?.reasons['old-master-still-writable'] !== undefined || hasPart('stale-client');
    if (isStale && !plan.subscribe)
      yield {
        text: `let ${name} subscribe to +switch-master (subscribe: true in a scenario)`,
        group,
        client: { ...plan, subscribe: true },
      };
  }
}
