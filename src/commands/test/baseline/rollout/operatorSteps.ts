/** The commands with which an operator makes a rollout safe, as steps of a run. */

import type { MonitoredMaster } from '../../../../../models/sentinel/config.ts';
import { servicePortOf } from '../../../../../models/tls.ts';
import { type Deployment, nodeIn } from '../../../../domain/deployment/deployment.ts';
import type { OperatorStep } from '../../../../experiment/runner/operationOutcome.ts';
import type { Experiment } from '../../../../simulation/faults/experiment.ts';
import { addressFor } from '../../../../simulation/run/addressResolution.ts';
import type { Cluster } from '../../../../simulation/run/cluster.ts';
import { firstMaster, masterGroupsOf } from '../../../../simulation/run/masterGroups.ts';
import { isPresent, singleMaster } from '../../../../simulation/run/nodeRoles.ts';
import { SECOND_US } from '../../../../util/time.ts';

type CommandWords = readonly (string | number)[];

/** For the first rewrite of the AOF. */
const AOF_REWRITE_US = 10 * SECOND_US;
/** The manual of Sentinel asks for this pause between two resets. */
export const RESET_PAUSE_SEC = 30;
const COMMAND_PAUSE_US = 200_000;

function send(
  { simulation }: Experiment,
  node: string,
  commands: readonly CommandWords[],
  pauseUs = 0,
): void {
  if (!isPresent(simulation.cluster, node)) return;
  simulation.endAt(simulation.nowUs + (commands.length + 1) * COMMAND_PAUSE_US + pauseUs);
  for (const command of commands) {
    simulation.add({
      atUs: simulation.nowUs + 1,
      verb: { do: 'command', target: [node], words: command.map(String) },
    });
    simulation.runTo(simulation.nowUs + COMMAND_PAUSE_US);
  }
  simulation.runTo(simulation.nowUs + pauseUs);
}

/** The address and port of the master of `server`, as `from` reaches it. Null if there is no single master. */
function masterEndpointOf(cluster: Cluster, server: string, from: string): CommandWords | null {
  const master = singleMaster(cluster, server);
  return master === null
    ? null
    : [addressFor(from, master, cluster), servicePortOf(nodeIn(cluster.scenario.deployment, master)!.config)];
}

export const turnOnAof =
  (servers: readonly string[]): OperatorStep =>
  (experiment) => {
    for (const name of servers)
      send(experiment, name, [['CONFIG', 'SET', 'appendonly', 'yes']], AOF_REWRITE_US);
  };

export const setQuorum =
  ({ sentinels }: Deployment): OperatorStep =>
  (experiment) => {
    for (const { name, config } of sentinels)
      send(
        experiment,
        name,
        config.masters.map((each) => ['SENTINEL', 'SET', each.name, 'quorum', each.quorum]),
      );
  };

export const resetSentinels =
  ({ sentinels }: Deployment): OperatorStep =>
  (experiment) => {
    for (const { name } of sentinels)
      send(experiment, name, [['SENTINEL', 'RESET', '*']], RESET_PAUSE_SEC * SECOND_US);
  };

export const followMaster =
  (servers: readonly { readonly name: string }[]): OperatorStep =>
  (experiment) => {
    const { cluster } = experiment.simulation;
    for (const { name } of servers) {
      const endpoint = masterEndpointOf(cluster, name, name);
      if (endpoint !== null && singleMaster(cluster, name) !== name)
        send(experiment, name, [
          ['REPLICAOF', ...endpoint],
          ['CONFIG', 'REWRITE'],
        ]);
    }
  };

const settingsOf = ({
  downAfterMs,
  failoverTimeoutMs,
  authUser,
  authPass,
}: MonitoredMaster): CommandWords => [
  ...['down-after-milliseconds', downAfterMs, 'failover-timeout', failoverTimeoutMs],
  ...(authUser === '' ? [] : ['auth-user', authUser]),
  ...(authPass === '' ? [] : ['auth-pass', authPass]),
];

export const monitorAgain =
  (old: Deployment, next: Deployment): OperatorStep =>
  (experiment) => {
    const names = new Set([old, next].flatMap(masterGroupsOf).map(({ name }) => name));
    for (const { name } of next.sentinels)
      send(
        experiment,
        name,
        [...names].map((each) => ['SENTINEL', 'REMOVE', each]),
      );
    for (const { name, config } of next.sentinels)
      for (const master of config.masters) {
        const endpoint = masterEndpointOf(
          experiment.simulation.cluster,
          firstMaster(next, master.name),
          name,
        );
        if (endpoint === null) continue;
        send(experiment, name, [
          ['SENTINEL', 'MONITOR', master.name, ...endpoint, master.quorum],
          ['SENTINEL', 'SET', master.name, ...settingsOf(master)],
        ]);
      }
  };

export const setPassword =
  ({ redis, sentinels }: Deployment): OperatorStep =>
  (experiment) => {
    const { simulation } = experiment;
    for (const { name, config } of redis) {
      const { port, masterauth, requirepass } = config;
      send(experiment, name, [
        ['CONFIG', 'SET', 'masterauth', masterauth],
        ['CONFIG', 'SET', 'requirepass', requirepass],
      ]);
      const words = ['-p', String(port), '-a', requirepass, 'CONFIG', 'REWRITE'];
      simulation.do({ do: 'redis-cli', target: [name], words, input: '', patienceUs: SECOND_US });
    }
    for (const { name, config } of sentinels)
      send(
        experiment,
        name,
        config.masters.map((each) => ['SENTINEL', 'SET', each.name, 'auth-pass', each.authPass]),
      );
  };
