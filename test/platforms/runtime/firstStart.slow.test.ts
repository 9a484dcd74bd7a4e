/** The first start, which loading runs, against a start of the same containers in a running simulation. */

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { savedConfig } from '../../../models/sentinel/persistence.ts';
import { createContainers } from '../../../src/addons/runbooks/host/containers/createContainers.ts';
import { serviceArgs } from '../../../src/input/compose/serviceArgs.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { runtimeOf } from '../../../src/platforms/runtime/containerRuntime.ts';
import { processOf } from '../../../src/simulation/run/nodeRoles.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { composeProject } from './clusters.ts';

const SECOND_US = 1_000_000;

const samples = [
  ...readdirSync('test/deployments').flatMap((name) => {
    const { error, folder = '' } = parse(readFileSync(`test/deployments/${name}/expected.yaml`, 'utf8'));
    return error === undefined ? `test/deployments/${name}/${folder}` : [];
  }),
  'examples/kubernetes',
  'examples/redis-ha',
];

/** The settings in force, without what a Sentinel draws, counts or discovers. A host stands for its node. */
function settingsOf({ cluster }, { name, kind }) {
  const { world } = cluster;
  const { state, machine } = processOf(cluster, name);
  const machineAt = ({ host, port }) =>
    world.wayTo(world.lookUp(machine, host).addresses[0] ?? host, port, machine).machine;
  if (state === null) return null;
  if (kind === 'redis')
    return { ...state.config, replicaof: state.config.replicaof && machineAt(state.config.replicaof) };
  const { myId, currentEpoch, masters, ...config } = savedConfig(state);
  const own = masters.map(({ knownReplicas, knownSentinels, configEpoch, leaderEpoch, ...master }) => ({
    ...master,
    host: machineAt(master),
  }));
  return { ...config, masters: own.sort((a, b) => a.name.localeCompare(b.name)) };
}

/** Starts each container again, without its writable layer. Returns the nodes' settings before and after. */
function startAgain(path) {
  const prepared = prepare(path);
  const loaded = prepared.scenario.deployment;
  const { containerSetup: setup = loaded.containerSetup, containers: services } = createContainers(
    prepared,
    new Set(),
  );
  if (setup === undefined) return null;
  // Containers without a script run their commands too.
  const definitions = setup.containers.map(({ startsNodesDirectly, ...each }) => each);
  // The order of this start would give them other addresses.
  const { dynamicAddresses, ...wiring } = loaded.wiring;
  const deployment = { ...loaded, wiring, containerSetup: { ...setup, containers: definitions } };
  const scenario = {
    ...prepared.scenario,
    deployment,
    clients: [],
    timeline: [],
    durationUs: 3600 * SECOND_US,
  };
  const nodes = [...deployment.redis, ...deployment.sentinels];
  const containers = definitions.filter((each) => each.nodes.length > 0);
  const simulation = new Simulation({ ...prepared, isDeployment: false, scenario }, 1);
  const allSettings = () => nodes.map((node) => [node.name, settingsOf(simulation, node)]);
  simulation.runTo(simulation.nowUs + SECOND_US);
  const first = allSettings();
  const runtime = runtimeOf(simulation.cluster.world);
  for (const { name } of containers) runtime.kill(name);
  for (const { name } of containers) runtime.clearLayer(name);
  // The kubelet restarts its containers by itself. Scripts may expect the order of `depends_on`.
  const rankOf = ({ kind, config }) => (kind === 'sentinel' ? 1 : config.replicaof === null ? 0 : 2);
  for (const rank of deployment.kubernetes === undefined ? [0, 1, 2] : []) {
    for (const node of nodes.filter((each) => rankOf(each) === rank))
      runtime.start(containers.find((each) => each.nodes.includes(node.name)).name);
    simulation.runTo(simulation.nowUs + 1.5 * SECOND_US);
  }
  // A set-up job has no machine in a run, so its command runs in another container.
  for (const { nodes: own, service } of services)
    if (own.length === 0 && /redis-cli/.test(serviceArgs(service).join(' ')))
      runtime.exec(containers[0].name, serviceArgs(service), null);
  // In samples of wrong addresses, Sentinel later reassigns the roles, which is no part of a start.
  const untilUs = simulation.nowUs + 60 * SECOND_US;
  const isReassigned = () => simulation.recorder.announcements.at(-1).event === '+convert-to-slave';
  while (simulation.nowUs < untilUs && !isReassigned()) simulation.step();
  return { first, live: allSettings(), assumptions: runtime.assumptions() };
}

test('every sample with containers gets the same configuration from both', () => {
  const results = samples.map((path) => [path, startAgain(path)]).filter(([, result]) => result !== null);
  expect(results.length).toBeGreaterThan(80);
  for (const [path, { first, live, assumptions }] of results) {
    expect.soft(live, path).toEqual(first);
    expect.soft(assumptions, path).toEqual([]);
    expect
      .soft(
        first.filter(([, settings]) => settings === null),
        path,
      )
      .toEqual([]);
  }
});

test('settings that a script sends only at its first start are lost with its file', () => {
  const script = `[ -e /once/seen ] && again=true; touch /once/seen
    printf 'sentinel resolve-hostnames yes\\nsentinel monitor main r1 6379 2\\n' > /tmp/s.conf
    redis-sentinel /tmp/s.conf & sleep 1
    [ -n "$$again" ] || redis-cli -p 26379 sentinel set main down-after-milliseconds 2000; wait`;
  const s3 = { image: 'redis:7.0', command: ['sh', '-c', script], volumes: ['/once'] };
  const { first, live } = startAgain(composeProject({ s3 }));
  expect([first, live].map((all) => all.at(-1)[1].masters[0].downAfterMs)).toEqual([2000, 30_000]);
});
