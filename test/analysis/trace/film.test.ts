import { expect, test } from 'vitest';
import { ExchangeLog } from '../../../src/analysis/trace/exchanges.ts';
import { filmOf } from '../../../src/analysis/trace/film.ts';
import { MESSAGE_KINDS } from '../../../src/analysis/trace/messageKinds.ts';
import { traceLines } from '../../../src/analysis/trace/trace.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';

const prepared = prepare('examples/scenarios/master-kill.yaml');
const film = filmOf(prepared, 1);

test('one master, two replicas: whoever films a run does not change it', () => {
  expect(JSON.stringify(film.document)).toBe(JSON.stringify(simulate(prepared, 1).document));
});

test('S-SDOWN-2 three Sentinels hear nothing of a dead master until they hold it for down', () => {
  for (const opinions of Object.values(film.sentinels)) {
    const { track, silences } = opinions.mymaster!;
    const sdownAt = track.find(({ shot }) => shot?.sdown)!.t;
    const [from, to] = silences[0]!;
    expect(from).toBeGreaterThan(-1000);
    expect(sdownAt - from).toBeGreaterThanOrEqual(5000);
    expect(to).toBeGreaterThanOrEqual(sdownAt);
  }
});

test('a server that is killed is down from that instant, and takes no writes once it is back without replicas', () => {
  const states = film.servers.r1!.map(({ t, shot }) => [t, shot.life, shot.role, shot.refuses]);
  expect(states).toContainEqual([0, 'down', 'replica', null]);
  expect(
    states.some(
      ([t, , role, refuses]) => Number(t) > 30_000 && role === 'master' && refuses === 'NOREPLICAS',
    ),
  ).toBe(true);
});

test('S-VOTE-2 each vote that was given crosses the network and comes back', () => {
  const { kind, notes, sentAt } = film.messages;
  const votes = [...notes].filter(([row]) => MESSAGE_KINDS[kind[row]!] === 'vote' && sentAt[row]! < 6000);
  expect(votes.map(([, { text, answer }]) => [text, answer])).toEqual([
    ['vote for me', 'my vote'],
    ['vote for me', 'my vote'],
  ]);
});

test('messages to a dead server never arrive; every answer comes after its question has arrived', () => {
  const play = new Simulation(prepared, 1);
  const log = new ExchangeLog(0);
  play.cluster.world.traffic = log;
  play.runTo(8_000_000);
  expect(log.exchanges.length).toBeGreaterThan(1000);
  for (const { sentUs, arrivedUs, answeredUs } of log.exchanges) {
    if (arrivedUs >= 0) expect(arrivedUs).toBeGreaterThan(sentUs);
    if (answeredUs >= 0) expect(answeredUs).toBeGreaterThan(arrivedUs);
  }
  expect(log.exchanges.some(({ arrivedUs }) => arrivedUs < 0)).toBe(true);
});

test('--trace messages tells who promotes the replica, and what it answers', () => {
  const line = [...traceLines(prepared, 1)].find((each) => each.includes('SLAVEOF NO ONE'));
  expect(line).toMatch(/^ +5\.\d{3} s {2}s\d → r2 {2}50 µs {2}SLAVEOF NO ONE {2}⇒ QUEUED, after /);
});
