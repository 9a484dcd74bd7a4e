import { expect, test } from 'vitest';
import { recordTrace } from '../../src/explain/trace/recordTrace.ts';
import { compareOutcomes } from '../../src/lab/outcomeSummary.ts';
import { analysisWithoutNarration } from '../../src/lab/runView.ts';
import { prepare } from '../../src/load/prepare.ts';
import { writeFiles } from '../support/inputFiles.ts';

test('a comparison marks an outage that has not ended', () => {
  const [ended, open] = ['20s', '3s'].map((duration) => {
    const scenario = {
      deployment: 'example:basic',
      clients: [{ name: 'app', write: '100ms' }],
      timeline: [{ at: '0s', kill: '@master' }],
      duration,
    };
    const trace = recordTrace(prepare(`${writeFiles({ 's.yaml': JSON.stringify(scenario) })}/s.yaml`), 1);
    return { trace, ...analysisWithoutNarration(trace.document) };
  });
  expect(compareOutcomes(ended, open).now).toMatch(/^Write downtime over 3/);
  expect(compareOutcomes(open, ended).before).toMatch(/^over 3/);
});
