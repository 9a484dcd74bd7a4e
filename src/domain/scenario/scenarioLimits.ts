/** The limits on one run: its duration, its clients, and the product of the two. */
import { sum } from 'es-toolkit';
import { LIMITS } from '../../util/limits.ts';
import { InputError } from '../../util/parsing/diagnostic.ts';
import { formatNumber } from '../../util/text/format.ts';
import { SECOND_US } from '../../util/time.ts';
import { lineOf } from '../deployment/config/settingOrigin.ts';
import { isTopology } from '../deployment/deployment.ts';
import type { PreparedRun } from './preparedRun.ts';
import type { Scenario } from './scenario.ts';
import { settlingUsOf } from './timeSpans.ts';
import { requestCountOf, workloadOf } from './workload.ts';

const HOUR_MS = 3_600_000;
const DAY_US = 86_400 * SECOND_US;

export interface ExceededLimit {
  /** The key of the scenario file to change, or of its client with the index `client`. */
  readonly key: string;
  readonly client?: number;
  readonly message: string;
  readonly expected: string;
  readonly hint: string;
}

const atMost = (limit: number, things: string) =>
  `at most ${formatNumber(limit)} ${things} (the limit of sentinelsim)`;

function exceededTime(key: string, subject: string, us: number, hint: string): ExceededLimit | null {
  if (us <= LIMITS.simulatedDays * DAY_US) return null;
  const days = formatNumber(Math.ceil((10 * us) / DAY_US) / 10);
  const expected = atMost(LIMITS.simulatedDays, `days, which is ${24 * LIMITS.simulatedDays}h`);
  return { key, message: `${subject} would last ${days} simulated days`, expected, hint };
}

function exceededConnections({ clients }: Scenario): ExceededLimit | null {
  const count = sum(clients.map(({ connections = 1 }) => connections));
  if (count <= LIMITS.connections) return null;
  return {
    key: 'clients',
    message: `the clients have ${formatNumber(count)} connections in all`,
    expected: atMost(LIMITS.connections, 'connections'),
    hint: 'use fewer connections with a shorter write interval',
  };
}

function exceededRequests(scenario: Scenario): ExceededLimit | null {
  const { clients, deployment } = scenario;
  const hint = 'use a longer interval, fewer connections or a shorter duration';
  const firstMaster = deployment.sentinels[0]?.config.masters[0]?.name;
  const writes = clients.map((client) => requestCountOf(client, client.writeUs, scenario));
  const writesByMaster = new Map<string | undefined, number>();
  for (const [index, { connect, master = firstMaster }] of clients.entries()) {
    const count = (writesByMaster.get(connect ?? master) ?? 0) + writes[index]!;
    writesByMaster.set(connect ?? master, count);
    if (count <= LIMITS.writesPerMaster) continue;
    const message = `the run would send about ${formatNumber(count)} writes to one master`;
    return { key: 'write', client: index, message, expected: atMost(LIMITS.writesPerMaster, 'writes'), hint };
  }
  const count = sum(writes) + sum(clients.map((client) => requestCountOf(client, client.readsUs, scenario)));
  if (count <= LIMITS.requests) return null;
  const message = `the run would send about ${formatNumber(count)} writes and reads`;
  return { key: 'clients', message, expected: atMost(LIMITS.requests, 'writes and reads'), hint };
}

/** The first limit that the scenario exceeds. Null if there is none. */
export function exceededLimitOf(scenario: Scenario): ExceededLimit | null {
  const { durationUs, settleUs } = scenario;
  return (
    exceededTime(
      'duration',
      'the run',
      durationUs,
      'set a shorter duration; sentinelsim explore estimates a whole year',
    ) ??
    exceededTime('settle', 'settling', settleUs.max, 'remove settle, or shorten it') ??
    exceededTime(
      'timeline',
      'settling',
      settlingUsOf(scenario, settleUs.max),
      'move the first action closer to time zero',
    ) ??
    exceededConnections(scenario) ??
    exceededRequests(scenario)
  );
}

function refuse({ path }: PreparedRun, { message, expected, hint }: Omit<ExceededLimit, 'key'>): never {
  const at = { file: path, line: 1, column: 1 };
  throw new InputError([{ severity: 'error', at, message, found: '', expected, hint }]);
}

/**
 * For a scenario that was built or changed after loading. A file is refused earlier, at the line to change.
 * @throws InputError if the scenario exceeds a limit.
 */
export function assertWithinLimits(prepared: PreparedRun): void {
  const exceeded = exceededLimitOf(prepared.scenario);
  if (exceeded === null) return;
  const hint = 'write a scenario that crashes only one of the masters';
  refuse(prepared, prepared.isDeployment && exceeded.key === 'clients' ? { ...exceeded, hint } : exceeded);
}

/**
 * @throws InputError at the line of a timer that is too long to wait for, if the run or the quorum waits for it.
 * A topology's own timeline may end before it.
 */
export function assertTimersFit({ deployment, durationUs }: Scenario): void {
  const name = 'down-after-milliseconds';
  const waitUs = isTopology(deployment) ? durationUs : Number.POSITIVE_INFINITY;
  const limitMs = LIMITS.downAfterHours * HOUR_MS;
  const prompt = deployment.sentinels
    .flatMap(({ config }) => config.masters)
    .filter((each) => each.downAfterMs <= limitMs);
  for (const node of deployment.sentinels) {
    const master = node.config.masters.find(({ name, quorum, downAfterMs }) => {
      if (downAfterMs <= limitMs || 1000 * downAfterMs > waitUs) return false;
      if (Number.isFinite(durationUs) && 1000 * downAfterMs <= durationUs) return true;
      return prompt.filter((each) => each.name === name).length < quorum;
    });
    if (master === undefined) continue;
    const at = lineOf(node, name, master.name) ?? node.at;
    const message = `${name} ${master.downAfterMs} of ${node.name} is too long to simulate`;
    const expected = atMost(LIMITS.downAfterHours, 'hours');
    const hint = `add --change ${name}=30s, or use sentinelsim check, which takes any value`;
    throw new InputError([{ severity: 'error', at, message, found: '', expected, hint }]);
  }
}

/** @throws InputError if the scenario exceeds a limit, or if the lab could not hold all its messages. */
export function assertFitsInLab(prepared: PreparedRun): void {
  assertWithinLimits(prepared);
  const { events } = workloadOf(prepared.scenario);
  if (events <= LIMITS.labEvents) return;
  refuse(prepared, {
    message: `the run is too large for the lab: about ${formatNumber(Math.round(events))} messages and timer events`,
    expected: atMost(LIMITS.labEvents, 'events'),
    hint: 'use a shorter duration or a longer write interval, or use sentinelsim run',
  });
}
