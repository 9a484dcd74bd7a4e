import { expect, test } from 'vitest';
import { ExchangeLog } from '../../../src/explain/trace/exchangeLog.ts';
import { MESSAGE_KINDS } from '../../../src/explain/trace/messageKinds.ts';
import { recordTrace } from '../../../src/explain/trace/recordTrace.ts';
import { traceLines } from '../../../src/explain/trace/traceLines.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';

const prepared = prepare('examples/scenarios/master-kill.yaml');
const trace = recordTrace(prepared, 1);

test('one master, two replicas: recording a trace does not change the run', () => {
  expect(JSON.stringify(trace.document)).toBe(JSON.stringify(simulate(prepared, 1).document));
});

test('S-SDOWN-2 each of three Sentinels records a silence from the crash of the master until after SDOWN', () => {
  for (const histories of Object.values(trace.sentinels)) {
    const { track, silences } = histories.mymaster!;
    const sdownAt = track.find(({ snapshot }) => snapshot?.sdown)!.t;
    const [from, to] = silences[0]!;
    expect(from).toBeGreaterThan(-1000);
    expect(sdownAt - from).toBeGreaterThanOrEqual(5000);
    expect(to).toBeGreaterThanOrEqual(sdownAt);
  }
});

test('a killed server is down from that instant, and refuses writes after it restarts without replicas', () => {
  const states = trace.servers.r1!.map(({ t, snapshot }) => [
    t,
    snapshot.status,
    snapshot.role,
    snapshot.refuses,
  ]);
  expect(states).toContainEqual([0, 'down', 'replica', null]);
  expect(
    states.some(
      ([t, , role, refuses]) => Number(t) > 30_000 && role === 'master' && refuses === 'NOREPLICAS',
    ),
  ).toBe(true);
});

test('S-VOTE-2 each granted vote appears as a request with its reply', () => {
  const { kind, labels, sentAt } = trace.messages;
  const votes = [...labels.entries()].filter(
    ([row]) => MESSAGE_KINDS[kind[row]!] === 'vote' && sentAt[row]! < 6000,
  );
  expect(votes.map(([, { text, answer }]) => [text, answer])).toEqual([
    ['vote for me, epoch 1', 'my vote'],
    ['vote for me, epoch 1', 'my vote'],
  ]);
});

test('messages to a dead server never arrive, and every reply arrives after its request', () => {
  const simulation = new Simulation(prepared, 1);
  const log = new ExchangeLog(0);
  simulation.cluster.world.traffic = log;
  simulation.runTo(8_000_000);
  expect(log.exchanges.length).toBeGreaterThan(1000);
  for (const { sentUs, arrivedUs, answeredUs } of log.exchanges) {
    if (arrivedUs >= 0) expect(arrivedUs).toBeGreaterThan(sentUs);
    if (answeredUs >= 0) expect(answeredUs).toBeGreaterThan(arrivedUs);
  }
  expect(log.exchanges.some(({ arrivedUs }) => arrivedUs < 0)).toBe(true);
});

test('--trace messages shows which Sentinel promotes the replica, and the reply', () => {
  const line = [...traceLines(prepared, 1)].find((each) => each.includes('SLAVEOF NO ONE'));
  expect(line).toMatch(/^ +5\.\d{3} s {2}s\d → r2 {2}50 µs {2}SLAVEOF NO ONE {2}⇒ QUEUED, after /);
});
