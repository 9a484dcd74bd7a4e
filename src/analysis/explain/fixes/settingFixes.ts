/** The changes of settings and clients that are worth a replay, given what a run has shown. */

import { majority } from '../../../../models/sentinel/quorum.ts';
import { libraryLabel } from '../../../domain/clients/libraryChoice.ts';
import type { SettingMove } from '../../../domain/deployment/changes/tradeOffs.ts';
import { type Deployment, maxMasterSetting } from '../../../domain/deployment/deployment.ts';
import { placementOf } from '../../../domain/deployment/placement.ts';
import { lostLoadOf, resyncLoopOf } from '../../../domain/metrics/resyncs.ts';
import { countFalseFailovers, promotionsOf, sumByName } from '../../../domain/metrics/runMetrics.ts';
import { longestOutageMs, writeDowntimeOf } from '../../../domain/metrics/writeOutage.ts';
import { isFault } from '../../../domain/runResult/actions/classifyActions.ts';
import { isPowerLoss } from '../../../domain/scenario/actionTable.ts';
import { clientFixesOf } from '../../../domain/scenario/clientFixes.ts';
import { outputLimitMegabytesOf } from '../../../input/lint/repairs/replicationBuffers.ts';
import { downtimeCauseOf } from '../../../simulation/run/downtimeCause.ts';
import { formatExactMs, pluralize, spellCount } from '../../../util/text/format.ts';
import { figuresOf, sizeOf } from './figures.ts';
import type { Fix } from './fix.ts';
import type { Replay } from './replay.ts';

/** `values` has the setting that names the group first. */
function setting(text: string, values: Record<string, string | number>, rest: Partial<Fix> = {}): Fix {
  const change = Object.entries(values).map(([name, value]) => ({ name, value: String(value) }));
  return { text, group: change[0]!.name, change, ...rest };
}

const moving =
  (direction: SettingMove['direction']) =>
  (name: SettingMove['setting'], cause?: string): Partial<Fix> => ({
    move: { setting: name, direction },
    ...(cause && { cause }),
  });
const [raising, lowering] = [moving('raise'), moving('lower')];

const quorumOf = ({ sentinels }: Deployment): number =>
  Math.max(...sentinels.flatMap(({ config }) => config.masters.map((each) => each.quorum)));

const replicaCountOf = ({ prepared }: Replay): number =>
  prepared.scenario.deployment.redis.filter(({ config }) => config.replicaof !== null).length;

function* restartFixes({ prepared, document }: Replay): Generator<Fix> {
  const { deployment } = prepared.scenario;
  const configs = deployment.redis.map(({ config }) => config);
  const hasAof = configs.every(({ appendonly }) => appendonly);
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

function* replicationFixes(run: Replay, mayNeedAll: boolean, mayLag: boolean): Generator<Fix> {
  const { deployment, workload } = run.prepared.scenario;
  const configs = deployment.redis.map(({ config }) => config);
  const replicas = replicaCountOf(run);
  const counts = [...new Set([1, ...(mayNeedAll ? [replicas] : [])])].filter((n) => n > 0 && n <= replicas);
  const least = Math.min(...configs.map(({ minReplicasToWrite }) => minReplicasToWrite));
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
  }
  const lagSec = Math.max(...configs.map(({ minReplicasMaxLagSec }) => minReplicasMaxLagSec));
  // Replicas report once a second, so a lag of one second is normal.
  const lowerSec = Math.max(2, Math.floor(lagSec / 3));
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
        tradeOff: `each write waits for ${pluralize(count, 'replica')}`,
      },
    );
}

export function* lossFixes(run: Replay): Generator<Fix> {
  const { document } = run;
  const reasons = sumByName(document.clients.map(({ lost }) => lost?.reasons ?? {}));
  const has = (...names: string[]) => names.some((name) => reasons.has(name));
  const hasLostLoad = (lostLoadOf(document)?.bytes ?? 0) > 0;
  if (
    has('restarted-with-older-data', 'replica-restarted', 'power-loss') ||
    sizeOf(figuresOf(run).lostKeys) > 0
  )
    yield* restartFixes(run);
  if (has('evicted'))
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

/** For the failover of a master that was only paused, or that still served the application. */
export function* unnecessaryFailoverFixes({ document, prepared }: Replay): Generator<Fix> {
  const { deployment } = prepared.scenario;
  const gaps = writeDowntimeOf(document)?.client.gaps ?? [];
  const wasServing = promotionsOf(document).some(
    ({ odownAt }) => odownAt !== null && !gaps.some(([from, to]) => from < odownAt && odownAt < to),
  );
  if (!wasServing && countFalseFailovers(document) === 0) return;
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
  const downAfterMs = maxMasterSetting(deployment, 'downAfterMs');
  yield setting(
    `raise down-after-milliseconds from ${formatExactMs(downAfterMs)} to ${formatExactMs(3 * downAfterMs)}`,
    { 'down-after-milliseconds': 3 * downAfterMs },
    raising(
      'down-after-milliseconds',
      'a brief fault outlasts down-after-milliseconds, so a running master is replaced',
    ),
  );
}

const MIN_DOWN_AFTER_MS = 2000;
const MIN_FAILOVER_TIMEOUT_MS = 10_000;

function* sentinelFixes({ prepared, document }: Replay): Generator<Fix> {
  const { deployment } = prepared.scenario;
  const { sentinels } = deployment;
  const isAffected = document.actions.some(
    (action) => isFault(action) && sentinels.some(({ name }) => action.args.flat().includes(name)),
  );
  const quorum = quorumOf(deployment);
  const needed = majority(sentinels.length);
  if (quorum > needed)
    yield setting(
      `lower the quorum from ${quorum} to ${needed}`,
      { quorum: needed },
      lowering('quorum', `fewer Sentinels than the quorum of ${quorum} can agree that the master is down`),
    );
  if (!isAffected) return;
  if (placementOf(deployment).hosts.length < 3)
    yield setting('spread the nodes over three hosts', { hosts: 3 });
  const count = sentinels.length < 3 ? 3 : sentinels.length + 1 + (sentinels.length % 2);
  if (placementOf(deployment).sites.length === 2) {
    yield setting('spread the nodes over three sites', { sites: 3 });
    if (sentinels.length % 2 === 0)
      yield setting(
        `spread the nodes over three sites, with ${spellCount(count)} Sentinels`,
        { sentinels: count, sites: 3 },
        { group: 'sites' },
      );
  }
  if (count <= 7)
    yield setting(
      `run ${spellCount(count)} Sentinels on separate hosts, with a quorum of ${majority(count)}`,
      {
        sentinels: count,
        quorum: majority(count),
      },
    );
}

export function* downtimeFixes(run: Replay): Generator<Fix> {
  const { document, prepared } = run;
  const { deployment } = prepared.scenario;
  const downtime = writeDowntimeOf(document);
  if (downtime?.gap == null || deployment.sentinels.length === 0) return;
  const { gap, client, ms } = downtime;
  const { code } = downtimeCauseOf(document, client, gap, deployment);
  const attempts = document.failovers.filter(({ tryAt }) => tryAt >= gap[0] && tryAt < gap[1]);
  const downAfterMs = maxMasterSetting(deployment, 'downAfterMs');
  const lowerMs = Math.max(MIN_DOWN_AFTER_MS, Math.min(5000, 1000 * Math.ceil(downAfterMs / 2000)));
  if (downAfterMs - lowerMs >= ms / 5 || (attempts.length === 0 && lowerMs < ms && ms < 2 * downAfterMs))
    yield setting(
      `lower down-after-milliseconds from ${formatExactMs(downAfterMs)} to ${formatExactMs(lowerMs)}`,
      { 'down-after-milliseconds': lowerMs },
      lowering('down-after-milliseconds'),
    );
  const timeoutMs = maxMasterSetting(deployment, 'failoverTimeoutMs');
  const shorterMs = Math.max(MIN_FAILOVER_TIMEOUT_MS, 5000 * Math.floor(timeoutMs / 30_000));
  if (!downtime.isOpen && ms > timeoutMs && shorterMs < timeoutMs && document.failovers.length > 0)
    yield setting(
      `lower failover-timeout from ${formatExactMs(timeoutMs)} to ${formatExactMs(shorterMs)}`,
      { 'failover-timeout': shorterMs },
      { ...lowering('failover-timeout'), actsAfterOnset: true },
    );
  if (code === 'detection') return;
  yield* sentinelFixes(run);
  const lacksReplica = ['min-replicas', 'wait'].includes(code);
  if (lacksReplica || attempts.some(({ outcome }) => outcome === 'no-good-replica'))
    yield setting('add a replica on another host', { replicas: replicaCountOf(run) + 1 });
  const most = Math.max(...deployment.redis.map(({ config }) => config.minReplicasToWrite));
  if (code === 'min-replicas' && most > 0)
    yield setting(
      `lower min-replicas-to-write from ${most} to ${most - 1}`,
      { 'min-replicas-to-write': most - 1 },
      lowering('min-replicas-to-write'),
    );
}

/** The output limit of a resync loop is found by its own simulation, in `outputLimitFix`. */
export function* resyncFixes({ prepared: { scenario }, document }: Replay): Generator<Fix> {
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

/** A client that is down this much longer than the failover took has its own share in the outage. */
const MIN_CLIENT_DELAY_MS = 2000;

export function* clientFixes({ prepared: { scenario }, document }: Replay): Generator<Fix> {
  for (const plan of scenario.clients) {
    const client = document.clients.find(({ name }) => name === plan.name);
    if (client === undefined || client.measuresLossOnly) continue;
    const { name, library, timeoutUs } = plan;
    const group = `client ${name}`;
    const gaps = [...client.gaps, ...(client.received?.gaps ?? [])];
    const isSlow = longestOutageMs.wholeGap(gaps) > MIN_CLIENT_DELAY_MS;
    for (const fix of isSlow ? clientFixesOf(plan) : []) {
      const basis = library === undefined ? '' : ` (${libraryLabel(library)}, ${fix.evidence})`;
      yield { text: `let ${name} use ${fix.text}${basis}`, group, client: fix.client };
    }
    if (library !== undefined || plan.discover === null) continue;
    if (isSlow && (timeoutUs ?? 0) > 1000 * MIN_CLIENT_DELAY_MS)
      yield { text: `let ${name} use a 1 s reply timeout`, group, client: { ...plan, timeoutUs: 1_000_000 } };
    const downtime = writeDowntimeOf(document, name);
    const isStale =
      client.lost?.reasons['old-master-still-writable'] !== undefined ||
      (downtime?.gap &&
        downtimeCauseOf(document, client, downtime.gap, scenario.deployment).code === 'stale-client');
    if (isStale && !plan.subscribe)
      yield {
        text: `let ${name} subscribe to +switch-master (subscribe: true in a scenario)`,
        group,
        client: { ...plan, subscribe: true },
      };
  }
}
