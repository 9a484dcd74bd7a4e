import { expect, test } from 'vitest';
import { parseRequest } from '../../../../models/parseRequest.ts';
import { ExternalSimulation } from '../../../../src/addons/applications/external/externalSimulation.ts';
import { readInjectedEntry } from '../../../../src/domain/scenario/injectedEntry.ts';
import { prepare } from '../../../../src/load/prepare.ts';

const SECOND_US = 1_000_000;
const prepared = prepare('examples/scenarios/master-kill.yaml');

/** A connection from its own machine to the master, and what it hears, with the time in whole seconds. */
function connectToMaster() {
  const scenario = { ...prepared.scenario, timeline: [], clients: [] };
  const external = new ExternalSimulation({ ...prepared, scenario }, 1, { hosts: [], spareHosts: 1 });
  const { simulation } = external;
  const heard = [];
  const hear = (what) => heard.push([Math.floor(simulation.nowUs / SECOND_US), what]);
  const host = external.host('web');
  const connection = host.connect(host.resolve('r1').address, 6379, {
    connected: () => {},
    failed: hear,
    closed: hear,
    received: (reply) => hear(reply.text),
  });
  simulation.runTo(1000);
  const inject = (entry) =>
    simulation.do(
      readInjectedEntry(entry, { deployment: scenario.deployment, clients: external.clientNames }, 'test')
        .verb,
    );
  return { simulation, connection, heard, inject };
}

test('after a half-close, a paused server answers and closes only when it resumes', () => {
  const { simulation, connection, heard, inject } = connectToMaster();
  inject({ pause: 'r1', for: '3s' });
  connection.send([parseRequest(['PING'])]);
  connection.end();
  simulation.runTo(10 * SECOND_US);
  expect(heard).toEqual([
    [3, 'PONG'],
    [3, 'closed'],
  ]);
});

test('a connection that is half-closed and then closed leaves nothing behind', () => {
  const { simulation, connection, heard, inject } = connectToMaster();
  const { state } = simulation.cluster.world;
  const { id } = state.connections.findLast(Boolean);
  inject({ pause: 'r1', for: '3s' });
  connection.end();
  simulation.runTo(SECOND_US);
  connection.close();
  simulation.runTo(10 * SECOND_US);
  expect(heard).toEqual([]);
  expect(state.connections[id]).toBeNull();
});

test.each([
  ['is never set', [], []],
  ['is set after connecting', [5], [[15, 'timed-out']]],
  ['is changed', [5, 20], [[30, 'timed-out']]],
  ['is turned off again', [5, null], []],
])('a partitioned idle connection whose keep-alive %s', (_, idleSeconds, expected) => {
  const { simulation, connection, heard, inject } = connectToMaster();
  for (const idle of idleSeconds)
    connection.setKeepAlive(idle && { idleUs: idle * SECOND_US, intervalUs: SECOND_US, probes: 10 });
  inject({ cut: ['web', 'r1'] });
  simulation.runTo(60 * SECOND_US);
  expect(heard).toEqual(expected);
});
