/** The fastest and the slowest cluster in the verdicts of `run`, `check` and `test`. */

import { expect, test } from 'vitest';
import { footerLines } from '../../../src/cli/footer.ts';
import { cornerChangesOf, cornersOf } from '../../../src/domain/deployment/changes/timingCorners.ts';
import { assumptionsOf } from '../../../src/experiment/assumptions.ts';
import { withTestClients } from '../../../src/experiment/faults/testClients.ts';
import { singleFaultCases } from '../../../src/experiment/runner/singleFaults.ts';
import { counterexampleText } from '../../../src/input/scenarioWriter/counterexampleFile.ts';
import { originOfRun } from '../../../src/input/scenarioWriter/savedSource.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { checkDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { timingDependenceOfFindings } from '../../../src/verdict/check/simulateCost.ts';
import { CornerTally } from '../../../src/verdict/search/cornerTally.ts';
import { generateRun } from '../../../src/verdict/search/generateRuns.ts';
import { judgeSingleFault } from '../../../src/verdict/search/judgeRun.ts';
import { edited, manifestFile } from '../../input/kubernetes/manifests.ts';
import { WAITS_BETWEEN_PODS } from '../../lint/podRuleTable.ts';
import { runCli } from '../../support/cli.ts';

/** A new pod 0 that starts before the failover is an empty master. A crashed container keeps its data. */
const RACY = manifestFile(
  edited({
    ...WAITS_BETWEEN_PODS,
    '  volumeClaimTemplates: [{ metadata: { name: data } }]': '        - { name: data, emptyDir: {} }',
    '[ "$master" != "$me" ] || exit 1': ':',
    'stop.sh] }': 'init.sh] }',
    'shop 5000': 'shop 20000',
  }),
);
const FASTEST = ['pod-start=700ms', 'dns-cache=0s', 'old-address=unreachable'];
const base = withTestClients(prepare(RACY));

test('a corner keeps the values that the user has set', () => {
  const deploymentWith = (...names: string[]) =>
    prepare(RACY, { change: names.map((name) => ({ name, value: '2s..4s' })) }).scenario.deployment;
  const deployment = deploymentWith('pod-start');
  expect(cornersOf(deployment).map((corner) => cornerChangesOf(deployment, corner).join(' '))).toEqual([
    'dns-cache=0s old-address=silent',
    'dns-cache=0s old-address=unreachable',
    'dns-cache=30s old-address=silent',
  ]);
  expect(cornersOf(deploymentWith('pod-start', 'dns-cache'))).toEqual([]);
});

test('`run --json` is one document with the corners, and with what depends on them', async () => {
  const { status, out } = await runCli(['run', RACY, '--json']);
  const { corners, timingDependence } = JSON.parse(out);
  expect(status).toBe(1);
  expect(corners.map(({ runs }) => runs.filter(({ passed }) => !passed).map(({ fault }) => fault))).toEqual([
    [],
    ['delete-pod'],
    [],
  ]);
  expect(timingDependence.failures).toEqual([
    { corner: 'fastest', changes: FASTEST, subjects: ['deleting pod store-0'] },
  ]);
});

test('`check` says which finding depends on the cluster, and how to measure it', () => {
  const context = loadLintContext(RACY, {});
  const dependence = timingDependenceOfFindings(context, checkDeployment(context, () => false).findings);
  const footer = footerLines({ assumptions: assumptionsOf(base.scenario), dependence, next: [] }).join(' ');
  expect(footer).toMatch(/^Depends +The problem with data-loss-on-restart occurs in the fastest cluster/);
  expect(footer).toContain('pod-start  kubectl get pod store-0');
});

test('`test` fails in the fastest cluster only, and saves its times', () => {
  const space = { kind: 'single', base, ...singleFaultCases(base, 1) };
  const tally = new CornerTally({
    space,
    seed: 1,
    questions: ['keeps-data'],
    properties: [],
    requirements: [],
  });
  const results = space.cases.flatMap((each, index) => {
    if (each.corner === null || each.kind !== 'delete-pod') return [];
    const result = judgeSingleFault(base, each, index);
    tally.add({ index, verdicts: [result] });
    return result;
  });
  expect(tally.dependence(space.cases.length).failures).toMatchObject([{ corner: 'fastest' }]);
  expect(tally.dependence(1)).toBeNull();

  const { scenario } = results.find(({ violation }) => violation !== null).run.prepared;
  const text = counterexampleText(scenario, originOfRun(base), '.', {
    name: 'a',
    about: '',
    expect: [],
    head: [],
  });
  expect(parseScenario(text, 'a.yaml').deployment.kubernetes.timing).toEqual(
    scenario.deployment.kubernetes.timing,
  );
});

test.each([
  ['a deployment', base, [700, 700, 700, 20_000]],
  ['no scenario with a timeline', { ...base, isDeployment: false }, [700, 700, 700, 700]],
])('random faults try the corners of %s', (_, target, minimaMs) => {
  const plan = {
    space: { kind: 'around', base: target, kinds: ['kill'], maxFaults: 1 },
    seed: 1,
    questions: [],
  };
  const timingOf = (index: number) => generateRun(plan, index).prepared.scenario.deployment.kubernetes.timing;
  expect([0, 1, 2, 3].map((index) => timingOf(index).podStartMs.min)).toEqual(minimaMs);
});
