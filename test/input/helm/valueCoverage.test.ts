import { expect, test } from 'vitest';
import { identifyChart } from '../../../src/input/helm/chartDetection.ts';
import { defaultsOf, REDIS_CHART, TOP_LEVEL_KEYS, VALKEY_CHART } from '../../../src/input/helm/helmChart.ts';
import { merge, toNode } from '../../../src/input/helm/helmYaml.ts';
import { reportUnsimulatedValues, VALUE_COVERAGE } from '../../../src/input/helm/valueCoverage.ts';
import { fileStart } from '../../../src/util/parsing/problems.ts';

function notCheckedIn(values) {
  const [at, problems] = [fileStart('values.yaml'), []];
  const root = merge(toNode({ sentinel: { enabled: true } }, at), toNode(values, at));
  reportUnsimulatedValues(identifyChart(root, at.file, []), problems);
  return problems.map(({ notChecked }) => notChecked);
}

test('every entry is a value of the chart, has a reason, and is reported if it is not checked', () => {
  for (const [path, coverage] of VALUE_COVERAGE) {
    const keys = path.split('.');
    expect(TOP_LEVEL_KEYS).toContain(keys[0]);
    expect(coverage.reason).toMatch(/\w+ \w+/);
    if (coverage.class === 'not-checked')
      expect(notCheckedIn(keys.reduceRight((inner, key) => ({ [key]: inner }), '0'))).toEqual([path]);
  }
});

test.each([
  [defaultsOf(REDIS_CHART), []],
  [defaultsOf(VALKEY_CHART), []],
  [{ metrics: { enabled: true }, replica: { sidecars: [], persistence: { size: '1Gi' } } }, []],
  [{ extraDeploy: [{ kind: 'ServiceMonitor' }] }, []],
  [{ extraDeploy: [{ kind: 'NetworkPolicy' }] }, ['extraDeploy']],
  [{ replica: { novelty: 1 } }, ['replica.novelty']],
  [{ auth: { enabled: 'false' } }, ['auth.enabled']],
])('only what differs from the default and may matter is reported: %#', (values, items) => {
  expect(notCheckedIn(values)).toEqual(items);
});
