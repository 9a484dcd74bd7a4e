import { expect, test } from 'vitest';
import { recordTrace } from '../../src/explain/trace/recordTrace.ts';
import { columnsOf, dividingSideOf } from '../../src/lab/diagramColumns.ts';
import { domainStateAt, failureDomainsOf } from '../../src/lab/failureDomains.ts';
import { analyzeRun } from '../../src/lab/runView.ts';
import { talliesAt } from '../../src/lab/tallies.ts';
import { prepare } from '../../src/load/prepare.ts';

const base = prepare('examples/scenarios/data-centre-down.yaml');

function runWith(verb) {
  const prepared = {
    ...base,
    scenario: { ...base.scenario, durationUs: 10_000_000, timeline: [{ atUs: 0, verb }] },
  };
  const trace = recordTrace(prepared, 1);
  return { trace, ...analyzeRun(prepared, 1, trace) };
}

test('each site and host covers the columns of its nodes', () => {
  const { columns, spans } = columnsOf(base.scenario);
  expect(spans.map(({ domain, depth }) => `${depth} ${domain.name}`)).toEqual([
    '0 east',
    '0 west',
    '1 host-1',
    '1 host-2',
    '1 host-3',
  ]);
  for (const { domain, from, to } of spans)
    expect(new Set(columns.slice(from, to).flatMap(({ server, sentinel }) => [server, sentinel]))).toEqual(
      new Set(domain.nodes),
    );
});

test.each([
  [1, '1 2 3'],
  [2, '1 3 2'],
  [3, '1 2 3'],
])('with host %d partitioned, the columns are %s', (host, order) => {
  const { scenario } = prepare('example:basic');
  const nodesOn = (each) => [`redis-${each}`, `sentinel-${each}`];
  const sides = [[1, 2, 3].filter((each) => each !== host).flatMap(nodesOn), nodesOn(host)];
  const { columns } = columnsOf(scenario, undefined, true, dividingSideOf(scenario, sides));
  expect(columns.map(({ server }) => server.at(-1)).join(' ')).toBe(order);
});

test('the pods of a server and a Sentinel on one host share a column', () => {
  const { columns, spans } = columnsOf(prepare('examples/kubernetes-incidents/empty-master.yaml').scenario);
  expect(columns).toHaveLength(3);
  expect(spans.filter(({ from }) => from === 0).map(({ domain, row }) => [domain.name, row])).toEqual([
    ['node-a', undefined],
    ['redis-0', 'server'],
    ['sentinel-0', 'sentinel'],
  ]);
});

test.each([
  ['power-off', 'east', 'site east loses power', 'down'],
  ['isolate', 'east', 'site east is partitioned', 'partitioned'],
  ['power-off', 'west', 'site west loses power', 'down'],
  ['kill', 'east', 'every node of site east crashes', 'up'],
])('%s of %s is narrated once', (action, site, text, state) => {
  const { narration, trace } = runWith({ do: action, target: [site], forUs: null });
  expect(narration[0]!.sentences.map((each) => each.text)).toEqual([expect.stringContaining(text)]);
  const domain = failureDomainsOf(base.scenario.deployment).find(({ name }) => name === site)!;
  expect([-100, 100].map((t) => domainStateAt(trace, domain, t))).toEqual(['up', state]);
});

test('the tally shows a missed quorum, and the votes of an elected leader', () => {
  expect(talliesAt(runWith({ do: 'power-off', target: ['east'] }).trace, 9000)).toEqual([
    { label: 'Agree that r1 is down', count: 1, known: 3, thresholds: [{ name: 'quorum', count: 2 }] },
  ]);
  const { trace } = runWith({ do: 'power-off', target: ['r1', 's1'] });
  const { t, node } = trace.document.events.find(({ event }) => event === '+elected-leader')!;
  expect(talliesAt(trace, t)).toMatchObject([{ label: `Votes for ${node} in epoch 1`, count: 2, known: 3 }]);
  expect(talliesAt(trace, -100)).toEqual([]);
});
