/** What an operator could have done differently: the changes of the timeline that are worth a replay. */

import { type Deployment, maxMasterSetting, nodeIn } from '../../domain/deployment/deployment.ts';
import { promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import { isFault, meaningOf } from '../../domain/runResult/actions/classifyActions.ts';
import type { RunAction, RunDocument } from '../../domain/runResult/runDocument.ts';
import { isEndedByStart, isPowerLoss } from '../../domain/scenario/actionTable.ts';
import { actionDurationUs, type TimelineEntry } from '../../domain/scenario/scenario.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { groupBy } from '../../util/sorted.ts';
import { durationText } from '../../util/text/durations.ts';
import { formatExactMs, formatList } from '../../util/text/format.ts';
import { harmedGroupOf, mainConditionOf } from '../harms.ts';
import type { ReplayedRun } from '../replay.ts';
import type { Fix } from './fix.ts';
import { lowering } from './settingFixes.ts';

/** After down-after-milliseconds, an operator waits this long for Sentinel before acting. */
const REACTION_MS = 10_000;

export const roundUp = (ms: number): number => 5000 * Math.ceil(ms / 5000);
const timeOf = (ms: number): string => durationText(1000 * ms);
const waitMsOf = (deployment: Deployment): number =>
  maxMasterSetting(deployment, 'downAfterMs') + REACTION_MS;

/** An action of an operator, without its time. */
interface OperatorAction {
  readonly text: string;
  readonly faultsAt: (atMs: number) => readonly string[];
}

const onNodes = (
  verb: string,
  nodes: readonly string[],
  text = `${verb} ${formatList(nodes)}`,
): OperatorAction => ({
  text,
  faultsAt: (atMs) => [`${verb} ${nodes.join(',')} at ${timeOf(atMs)}`],
});

export const command = (node: string, words: string): OperatorAction => ({
  text: `run ${words} on ${node}`,
  faultsAt: (atMs) => [`command ${node} ${words} at ${timeOf(atMs)}`],
});

/** The wait between two steps: long enough for the Sentinels to learn of the first from INFO or a hello. */
const NEXT_STEP_MS = 3000;

/** Adds a second step to a fix that begins at `atMs`. */
export function followedBy(fix: Fix, atMs: number, { text, faultsAt }: OperatorAction): Fix {
  return {
    ...fix,
    text: `${fix.text}, and ${formatExactMs(NEXT_STEP_MS)} later ${text}`,
    fault: [...fix.fault!, ...faultsAt(atMs + NEXT_STEP_MS)],
  };
}

const HEAL: OperatorAction = {
  text: 'heal the partition',
  faultsAt: (atMs) => [`heal all at ${timeOf(atMs)}`],
};

function fixOf(group: string, atMs: number, actions: readonly OperatorAction[]): Fix {
  return {
    text: `${formatList(actions.map(({ text }) => text))} at ${formatExactMs(atMs)}`,
    group,
    fault: actions.flatMap(({ faultsAt }) => faultsAt(atMs)),
    actsAfterOnset: true,
    actsAtMs: atMs,
  };
}

/** The nodes that at `atMs` have a fault which the action `repair`, such as `start`, would end. */
function nodesAwaiting(repair: string, actions: readonly RunAction[], atMs: number): string[] {
  const nodes = new Set<string>();
  for (const action of actions.filter(({ t }) => t < atMs)) {
    const names = action.args.flat().map(String);
    if (meaningOf(action)?.endedBy === repair) for (const name of names) nodes.add(name);
    else if (action.do === repair && names.length === 0) nodes.clear();
    else if (action.do === repair) for (const name of names) nodes.delete(name);
  }
  return [...nodes];
}

/** False for a node that the timeline has removed, which has no final view. */
export const isMember = ({ final }: RunDocument, name: string): boolean =>
  final.some(({ node }) => node === name);

/** False while the node's host is down. */
function hasPower({ actions }: RunDocument, name: string, atMs: number): boolean {
  const last = actions.findLast(
    (each) =>
      each.t < atMs && each.args.flat().includes(name) && (isPowerLoss(each.do) || each.do === 'start'),
  );
  return last === undefined || last.do === 'start';
}

export function lastMasterAt(
  document: RunDocument,
  deployment: Deployment,
  atMs: number,
): string | undefined {
  const last = promotionsOf(document).findLast(
    ({ promotedAt, from }) => promotedAt! < atMs && nodeIn(deployment, from),
  );
  return last?.to ?? masterGroupsOf(deployment)[0]?.master;
}

function* repairFixes(document: RunDocument, deployment: Deployment, atMs: number): Generator<Fix> {
  const awaiting = (repair: string) =>
    nodesAwaiting(repair, document.actions, atMs).filter(
      (name) => repair !== 'start' || (isMember(document, name) && hasPower(document, name, atMs)),
    );
  const master = lastMasterAt(document, deployment, atMs);
  const isIn = (nodes: readonly { name: string }[]) => (node: string) =>
    nodes.some(({ name }) => name === node);
  const isolated = awaiting('rejoin');
  const network = [
    ...(isolated.length > 0 ? [onNodes('rejoin', isolated, `reconnect ${formatList(isolated)}`)] : []),
    ...(awaiting('heal').length > 0 ? [HEAL] : []),
  ];
  const all: OperatorAction[] = [];
  let count = network.length;
  for (const verb of ['start', 'resume']) {
    const [servers = [], sentinels = []] = [deployment.redis, deployment.sentinels].map((nodes) =>
      awaiting(verb).filter(isIn(nodes)),
    );
    const others = [...servers.filter((each) => each !== master), ...sentinels];
    if (servers.includes(master!)) {
      const first = onNodes(verb, [master!], `${verb} ${master}, the last master,`);
      yield fixOf('repair', atMs, [first]);
      all.unshift({ ...first, text: `${first.text} first` });
    }
    // If the last master can be brought back, no other server is tried alone, since it may be stale.
    for (const server of servers.includes(master!) ? [] : servers.slice(0, 2))
      yield fixOf('repair', atMs, [onNodes(verb, [server])]);
    if (sentinels.length > 0) yield fixOf('repair', atMs, [onNodes(verb, sentinels)]);
    if (others.length > 0) all.push(onNodes(verb, others));
    count += servers.length + Math.min(1, sentinels.length);
  }
  for (const action of network) yield fixOf('repair', atMs, [action]);
  if (count > 1) yield fixOf('repair', atMs, [...all, ...network]);
}

/** The replicas that have priority 0, by their file or by CONFIG SET. */
function unpromotableOf({ actions }: RunDocument, { redis }: Deployment): string[] {
  return redis.flatMap(({ name, config }) => {
    const set = actions.findLast(
      ({ args }) =>
        args[0] === name && /^config set (replica|slave)-priority /i.test(args.slice(1).join(' ')),
    );
    return Number(set?.args.at(-1) ?? config.replicaPriority) === 0 ? name : [];
  });
}

function* promotionFixes(document: RunDocument, deployment: Deployment, atMs: number): Generator<Fix> {
  const absent = ['start', 'resume'].flatMap((repair) => nodesAwaiting(repair, document.actions, atMs));
  const isolated = nodesAwaiting('rejoin', document.actions, atMs);
  const master = lastMasterAt(document, deployment, atMs);
  const group = masterGroupsOf(deployment).find(({ servers }) => servers.includes(master!));
  const isUsable = (node: string) => !absent.includes(node) && !isolated.includes(node);
  const replicas = group?.servers.filter((node) => node !== master && isUsable(node)) ?? [];
  if (group === undefined || replicas.length === 0) return;
  // Try one Sentinel for each opinion of who the master is, since they give different results.
  const views = document.final.filter((view) => 'configEpoch' in view);
  const sides = groupBy(
    group.sentinels.filter(isUsable),
    (node) => views.find((view) => view.node === node)?.master ?? '',
  );
  const failovers = [...sides.values()].map(([sentinel]) =>
    command(sentinel!, `SENTINEL FAILOVER ${group.name}`),
  );
  // Try again 5 s later: without a quorum, a Sentinel sends INFO every 10 s, but promotes a replica only if
  // its INFO is at most 5 s old.
  for (const tryMs of [atMs, atMs + 5000])
    for (const { text, faultsAt } of failovers)
      yield fixOf('promotion', tryMs, [{ text: `${text} (again, if it answers NOGOODSLAVE)`, faultsAt }]);
  for (const replica of unpromotableOf(document, deployment).filter((node) => replicas.includes(node))) {
    const eligible = fixOf('promotion', atMs, [command(replica, 'CONFIG SET replica-priority 100')]);
    yield eligible;
    // After a failed attempt, the Sentinels would wait for twice failover-timeout.
    for (const failover of failovers) yield followedBy(eligible, atMs, failover);
  }
  const isCycle = !document.final.some((view) => 'role' in view && view.role === 'master');
  if (isCycle || document.failovers.some(({ outcome }) => outcome === 'no-good-replica'))
    for (const replica of replicas.slice(0, 2))
      yield fixOf('promotion', atMs, [command(replica, 'REPLICAOF NO ONE')]);
}

/** Time for a restarted node to be repointed, and to resync. */
const REJOIN_MS = 30_000;

/** Postpones a planned stop that began an outage, until the nodes have recovered from the earlier actions. */
function* laterStopFixes({ document, prepared }: ReplayedRun, fromMs: number): Generator<Fix> {
  const { timeline } = prepared.scenario;
  const index = timeline.findLastIndex(
    ({ atUs, verb }) =>
      ['stop', 'restart', 'recreate'].includes(verb.do) && atUs / 1000 < fromMs + REACTION_MS,
  );
  const entry = timeline[index];
  if (index < 1 || entry === undefined || !('target' in entry.verb) || index < timeline.length - 1) return;
  const endsMs = timeline
    .slice(0, index)
    .map(({ atUs, verb }) => (atUs + (actionDurationUs(verb) ?? 0)) / 1000);
  const laterMs = roundUp(Math.max(...endsMs) + REJOIN_MS);
  if (1000 * laterMs <= entry.atUs || laterMs >= document.durationMs) return;
  yield {
    text: `${entry.verb.do} ${formatList(entry.verb.target)} at ${formatExactMs(laterMs)} instead of ${formatExactMs(entry.atUs / 1000)}, once the other nodes are back and in sync`,
    group: 'delay',
    entry: { index, by: { ...entry, atUs: 1000 * laterMs } },
  };
}

/** Sends REPLICAOF to each server that the Sentinels have not repointed to the master. */
export function* repointFixes({ document, prepared, unsynced }: ReplayedRun): Generator<Fix> {
  const { deployment } = prepared.scenario;
  const commands = unsynced()
    .filter(({ stage }) => stage === 'not-repointed')
    .map(({ name, master }) =>
      command(name, `REPLICAOF ${master} ${nodeIn(deployment, master)!.config.port}`),
    );
  const lastMs = Math.max(document.actions.at(-1)?.t ?? 0, promotionsOf(document).at(-1)?.promotedAt ?? 0);
  if (commands.length > 0) yield fixOf('repoint', roundUp(lastMs + REACTION_MS), commands);
}

function writeWithoutReplicasFix(document: RunDocument, deployment: Deployment, atMs: number): Fix {
  const master = lastMasterAt(document, deployment, atMs)!;
  return {
    ...fixOf('repair', atMs, [command(master, 'CONFIG SET min-replicas-to-write 0')]),
    ...lowering('min-replicas-to-write'),
    tradeOff: `${master} then accepts writes that no replica has, so require one again once it is in sync`,
  };
}

/** Operator actions that may end the longest write outage sooner, taken once Sentinel has had time to act. */
export function* outageFixes(run: ReplayedRun): Generator<Fix> {
  const { document } = run;
  const deployment = harmedGroupOf(run);
  const [from, to] = writeDowntimeOf(document)?.gap ?? [0, 0];
  const onsets = document.actions.filter((action) => isFault(action) && action.t > from).map(({ t }) => t);
  const atMs = [Math.max(0, from), ...onsets]
    .map((t) => roundUp(t + waitMsOf(deployment)))
    .findLast((t) => t < to - (to - from) / 5);
  yield* laterStopFixes(run, from);
  if (atMs === undefined) return;
  for (const fix of repairFixes(document, deployment, atMs)) yield { ...fix, endsFault: true };
  const condition = mainConditionOf(run);
  if (['too-few-replicas', 'resync'].includes(condition))
    yield writeWithoutReplicasFix(document, deployment, atMs);
  // A promotion does not help if replicas are lacking: the new master would have no more of them.
  // It helps a client with a fixed address only if that server happens to be selected.
  if (!['too-few-replicas', 'replica-connecting', 'fixed-address'].includes(condition))
    yield* promotionFixes(document, deployment, atMs);
}

/**
 * Moves the timeline's start of `node` from `atMs` to `toMs`. Undefined if the timeline has none, as when a
 * kubelet restarts the node.
 */
function delayedStart(timeline: readonly TimelineEntry[], node: string, atMs: number, toMs: number) {
  const index = timeline.findIndex(({ atUs, verb }) => {
    const forUs = verb.do === 'start' ? 0 : isEndedByStart(verb.do) ? actionDurationUs(verb) : null;
    return forUs !== null && 'target' in verb && verb.target.includes(node) && atUs + forUs === 1000 * atMs;
  });
  const entry = timeline[index];
  if (entry === undefined || !('target' in entry.verb)) return undefined;
  const { atUs, verb } = entry;
  const by =
    verb.do === 'start'
      ? { atUs: 1000 * toMs, verb }
      : { ...entry, verb: { ...verb, forUs: 1000 * toMs - atUs } };
  return { nodes: verb.target, entry: { index, by } };
}

/** Keeps the server that lacks the writes from becoming the master, by starting it later or a better one earlier. */
export function* startOrderFixes(run: ReplayedRun): Generator<Fix> {
  const { document, prepared } = run;
  const { deployment, timeline } = prepared.scenario;
  const traced = run.lostWrites().filter(({ trace }) => trace?.gap === 'down' || trace?.gap === 'restart');
  const write = traced.at(-1);
  if (write?.trace === undefined) return;
  const { node, copies } = write.trace;
  const start = document.actions.find(
    (action) => action.do === 'start' && action.t >= write.t && action.args.includes(node),
  );
  if (start === undefined) return;
  const down = nodesAwaiting('start', document.actions, start.t);
  const master = lastMasterAt(document, deployment, start.t);
  const earlierMs = 1000 * Math.ceil(start.t / 1000 - 2);
  for (const holder of copies
    .map((copy) => copy.node)
    .filter((each) => each !== node && down.includes(each) && hasPower(document, each, earlierMs))) {
    const which = holder === master ? 'the last master' : 'which has the writes';
    const fix = fixOf('repair', earlierMs, [onNodes('start', [holder], `start ${holder}, ${which},`)]);
    yield { ...fix, text: `${fix.text}, before ${node}` };
  }
  const stop = document.actions.findLast((action) => action.t <= start.t && isFault(action));
  const laterMs = roundUp((stop?.t ?? 0) + waitMsOf(deployment));
  const delayed = laterMs > start.t ? delayedStart(timeline, node, start.t, laterMs) : undefined;
  if (delayed === undefined) return;
  yield {
    text: `start ${formatList(delayed.nodes)} at ${formatExactMs(laterMs)} instead of ${formatExactMs(start.t)}, so that a failover comes first`,
    group: 'delay',
    entry: delayed.entry,
  };
}
