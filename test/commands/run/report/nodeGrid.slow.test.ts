/** The grid of nodes and the steps of `run --verbose`. */
import { expect, test } from 'vitest';
import { gridCellsOf } from '../../../../src/commands/run/report/gridCells.ts';
import { createEventContext } from '../../../../src/explain/eventContext.ts';
import { runCli } from '../../../support/cli.ts';
import { simulateTimeline } from '../../../support/simulateTimeline.ts';

const oneLine = (text) => text.replaceAll(/\s+/g, ' ');

function labelsOf(node, plan) {
  const cells = gridCellsOf(createEventContext(simulateTimeline({ clients: [], ...plan }), undefined));
  return cells.filter((cell) => cell.node === node).map(({ label }) => label);
}

test('each step of run --verbose is a step of explain --verbose', async () => {
  const args = ['example:basic', '--fault', 'crash @master', '--verbose'];
  const [run, explain] = [await runCli(['run', ...args]), await runCli(['explain', ...args])];
  const finding = run.out.split('\n\n').find((paragraph) => paragraph.startsWith('Failover of'));
  const [title, ...steps] = finding.split(/\n(?= +[\d.]+ s {2})/).map(oneLine);
  expect(steps.length).toBeGreaterThan(4);
  for (const text of [title, ...steps]) expect(oneLine(explain.out)).toContain(text);
});

test('the grid shows an action once, also where no finding has it', () => {
  const timeline = [{ at: '0s', kill: 'r3', for: '10s' }];
  expect(labelsOf('r3', { timeline })).toEqual(['crash', 'starts', 'in sync']);
  expect(labelsOf('s1', { timeline })).toEqual(['r3 down', 'r3 new', 'r3 up']);
});

test('a Sentinel that retries a switch at each tick has one cell for each name that fails', () => {
  const labels = labelsOf('s1', {
    r2: ['replica-announce-ip r2'],
    r3: ['replica-announce-ip r3'],
    sentinel: ['sentinel announce-hostnames yes'],
    timeline: [
      { at: '0s', names: { unresolvable: ['r2', 'r3'] } },
      { at: '0s', kill: 'r1' },
    ],
  });
  expect(labels).not.toContain('SWITCH');
  expect(labels.filter((label) => label === 'no DNS')).toHaveLength(2);
});
