/**
 * Property: a Sentinel keeps its id, epoch, vote and master address across a restart (S-VOTE-5, S-VOTE-6,
 * S-PERSIST-3..5).
 */
import type { SentinelState } from '../../../models/sentinel/index.ts';
import { masterByName } from '../../../models/sentinel/state.ts';
import type { HostPort } from '../../../src/domain/deployment/addressResolution.ts';
import { parseSwitch, parseVote } from '../../../src/domain/runResult/eventPayloads.ts';
import type { SimulationEvent } from '../../../src/engine/world.ts';
import { nodeAt } from '../../../src/simulation/run/addressResolution.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { incarnationIdOf, instancesOf, sentinelStateOf } from '../../world/clusterQueries.ts';

/** State observed in a Sentinel that must survive its restart. */
interface DurableState {
  readonly myId: string;
  incarnationId: number;
  currentEpoch: number;
  votedEpoch: number;
  /** By master name: the address and configuration epoch of the last switch. */
  readonly switched: Map<string, { readonly to: HostPort; readonly configEpoch: number }>;
}

/** Describes each part of the expected state that the Sentinel has lost. */
function describeLostState(
  { cluster }: PropertyScope,
  node: string,
  durable: DurableState,
  state: SentinelState,
): string[] {
  const votes = instancesOf(state, state.masterIds).map(({ leaderEpoch }) => leaderEpoch);
  const lost: string[] = [];
  if (state.myId !== durable.myId) lost.push('its ID');
  if (state.currentEpoch < durable.currentEpoch) lost.push(`epoch ${durable.currentEpoch}`);
  if (Math.max(...votes) < durable.votedEpoch) lost.push(`its vote in epoch ${durable.votedEpoch}`);
  for (const [name, { to, configEpoch }] of durable.switched) {
    const master = masterByName(state, name);
    if (master === null || master.configEpoch > configEpoch) continue;
    if (master.configEpoch < configEpoch) lost.push(`configuration epoch ${configEpoch} of ${name}`);
    const { hostname: host, port } = master.address;
    const [actual, expected] = [{ host, port }, to].map((address) => nodeAt(cluster, address, node));
    if (actual !== expected) lost.push(`the switch of ${name} to ${to.host}`);
  }
  return lost;
}

function checkPersistence(scope: PropertyScope): void {
  const { cluster } = scope;
  const durableStates = new Map<number, DurableState>();

  function record(raw: SimulationEvent, durable: DurableState, state: SentinelState): void {
    const { event, message } = raw;
    if (event === '+monitor') return;
    durable.currentEpoch = Math.max(durable.currentEpoch, state.currentEpoch);
    if (event === '+vote-for-leader') durable.votedEpoch = parseVote(message).epoch;
    if (event !== '+switch-master') return;
    const { master: name, to: host, toPort } = parseSwitch(message);
    const master = masterByName(state, name);
    if (master !== null)
      durable.switched.set(name, { to: { host, port: Number(toPort) }, configEpoch: master.configEpoch });
  }

  function compare({ node }: SimulationEvent, durable: DurableState, state: SentinelState): void {
    if (durable.votedEpoch > 0 || durable.switched.size > 0) scope.markExercised();
    const lost = describeLostState(scope, node, durable, state);
    if (lost.length > 0) scope.fail(`${node} lost ${lost.join(', ')} in a restart`);
  }

  scope.on(['+monitor', '+new-epoch', '+vote-for-leader', '+switch-master'], (_, raw) => {
    const state = sentinelStateOf(cluster, raw);
    if (state === null) return;
    const incarnationId = incarnationIdOf(cluster, raw);
    const { process } = raw;
    let durable = durableStates.get(process);
    if (durable === undefined) {
      const { myId } = state;
      const zeroEpochs = { currentEpoch: 0, votedEpoch: 0 };
      durable = { myId, incarnationId, ...zeroEpochs, switched: new Map() };
      durableStates.set(process, durable);
    }
    if (durable.incarnationId !== incarnationId) {
      durable.incarnationId = incarnationId;
      compare(raw, durable, state);
    }
    record(raw, durable, state);
  });
}

export const restartRemembers = defineProperty({
  name: 'restart-remembers',
  statement: 'A restarted Sentinel keeps its ID, epoch, last vote and last master switch.',
  precondition: 'unattended',
  assumptions: ['the state is compared at the Sentinel’s first event after the restart'],
  exercisedWhen: 'a Sentinel restarted after a vote or a master switch',
  rules: ['S-VOTE-5', 'S-VOTE-6', 'S-PERSIST-3', 'S-PERSIST-4', 'S-PERSIST-5'],
  check: checkPersistence,
});
