import { expect, test } from 'vitest';
import { FAULT_BY_WORD } from '../../src/domain/scenario/faultTable.ts';
import { prepareScenario } from '../../src/domain/scenario/preparedRun.ts';
import { defineCluster, prepare, Simulation } from '../../src/index.ts';
import { withFaults } from '../../src/load/faultOptions.ts';
import { exampleArgumentOf, FAULT_KINDS } from '../../src/load/faultText/actionForms.ts';
import { isInputError, readOrError } from '../../src/util/parsing/diagnostic.ts';

const idleOf = (target) => ({ ...prepare(target).scenario, timeline: [], failoverTest: undefined });
const SCENARIOS = [idleOf('example:basic'), idleOf('example:kubernetes')];

function eventsOf(scenario, fault) {
  const simulation = new Simulation(prepareScenario({ ...scenario, durationUs: 12_000_000 }), 1);
  if (fault !== undefined) simulation.inject(fault);
  simulation.runTo();
  const { events, actions } = simulation.document();
  expect(actions.length).toBeGreaterThan(0);
  return events;
}

const textsOf = (kind) =>
  ['at 1s', 'at 1s for 7s'].map((times) => `${kind} @master ${exampleArgumentOf(kind)} ${times}`);

test.each(FAULT_KINDS.filter((kind) => kind !== 'add-node'))('inject reads %s as --fault does', (kind) => {
  for (const text of textsOf(kind)) {
    const base = SCENARIOS.find((each) => !isInputError(readOrError(() => withFaults(each, [text]))));
    if (base === undefined) expect(() => eventsOf(SCENARIOS[0], text)).toThrow(/simulation\.inject/);
    else expect(eventsOf(base, text), text).toEqual(eventsOf(withFaults(base, [text])));
  }
});

test.each(['link-down', 'packet-loss', 'disk-full', 'hang', 'host-down'])('%s is also a key', (kind) => {
  expect(FAULT_BY_WORD.has(kind)).toBe(true);
  expect(eventsOf(SCENARIOS[0], { [kind]: '@master', at: 1000, for: 7000 })).toEqual(
    eventsOf(SCENARIOS[0], `${kind} @master at 1s for 7s`),
  );
});

test.each(['crash @master for 5s', 'host-down @master', 'link-down @master'])(
  'after a failover, %s hits the new master',
  (text) => {
    const run = defineCluster({ downAfter: '1s' }).start();
    run.inject('pause @master for 5s');
    run.advance('1m');
    const master = run.currentMaster();
    run.inject(text);
    expect(master).not.toBe('redis-1');
    expect(run.waitFor('+switch-master').from).toBe(master);
  },
);

test.each(['link-down', 'packet-loss', 'unreachable'])('%s from an empty list hits nothing', (kind) => {
  const run = defineCluster().start();
  run.inject({ [kind]: '@master', from: [] });
  run.advance('1s');
  expect(run.toScenario()).toContain('timeline: []');
});

test('a wrong text gets its nearest form, and shows no password', () => {
  const run = defineCluster().start();
  expect(() => run.inject('crahs @master')).toThrow("write 'crash @master'");
  expect(() => run.inject('comand redis-1 AUTH hunter2')).toThrow(
    expect.toSatisfy(({ message }) => message.includes('unknown fault') && !message.includes('hunter2')),
  );
});
