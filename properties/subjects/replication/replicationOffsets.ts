/** Property: the replication id and offset of a connected replica are consistent with its master's. */
import type { End } from '../../../models/network/connection.ts';
import type { RedisState } from '../../../models/redis/index.ts';
import type { Process } from '../../../src/engine/worldState.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { forEachServer } from '../../world/clusterQueries.ts';

/** True if the process has handled all input that has reached it. */
function isIdle({ busyUntilUs, inbox }: Process, nowUs: number): boolean {
  return busyUntilUs <= nowUs && inbox.length === 0;
}

/**
 * True if everything the master sent on this connection has arrived, and the master is not holding data back
 * (R-FULL-9).
 */
function isFullyDelivered({ peer }: End, { replicas }: RedisState, nowUs: number): boolean {
  if (peer.retransmission !== null || peer.lastArrivalUs >= nowUs) return false;
  const entry = replicas.find(({ connection }) => connection === peer.id);
  return entry?.phase === 'online' && !entry.heldUntilAck && entry.bufferBytes === 0;
}

function checkOffset(scope: PropertyScope): void {
  const { cluster } = scope;
  const { processes } = cluster.world.state;
  const checkServer = (process: Process, state: RedisState, nowUs: number) => {
    const backlogEnd =
      state.backlog === null ? state.offset : state.backlog.firstOffset + state.backlog.histlen - 1;
    if (backlogEnd !== state.offset)
      scope.fail(`${process.name} is at offset ${state.offset}, but its backlog ends at ${backlogEnd}`);
    const { phase, connection } = state.link;
    if (phase !== 'connected' || state.load !== null) return;
    const { name } = process;
    const end = connection === null ? null : process.ends[connection];
    if (!end?.open) {
      if (isIdle(process, nowUs)) scope.fail(`${name} reports its master link as up without a connection`);
      return;
    }
    const master = processes[end.peer.process];
    if (!end.peer.open || master === undefined || master.state === null) return;
    const masterState = master.state as RedisState;
    if (state.replId !== masterState.replId)
      scope.fail(`${name} and ${master.name} have different replication IDs`);
    const bytesAhead = state.offset - masterState.offset;
    if (bytesAhead > 0) scope.fail(`${name} is ${bytesAhead} bytes ahead of ${master.name}`);
    if (!isIdle(process, nowUs) || !isFullyDelivered(end, masterState, nowUs)) return;
    scope.markExercised();
    if (bytesAhead < 0) scope.fail(`${name} is missing ${-bytesAhead} bytes that ${master.name} has sent`);
  };
  scope.everySecond(() => {
    const { nowUs } = cluster.world;
    forEachServer(cluster, (state, process) => checkServer(process, state, nowUs));
  });
}

export const inStepWithItsMaster = defineProperty({
  name: 'in-step-with-its-master',
  statement:
    'A connected replica has its master’s replication ID, has applied all it received, and is never ahead. Every backlog ends at its server’s offset.',
  formula:
    'replica offset ≤ master offset, and equal when no data is in flight; offset = first byte of the backlog + its length − 1',
  exercisedWhen: 'a replica was connected with no data in flight',
  rules: ['R-BKLG-1', 'R-OFF-3', 'R-FULL-4', 'R-FULL-8', 'R-FULL-9', 'R-RSM-5', 'R-CHAIN-1', 'R-PROMOTE-1'],
  check: checkOffset,
});
