/** Lint rule: says what the built-in failover test showed, where no other rule knows why it fails. */

import { explainRun, whyNoFailover } from '../../explain/explain.ts';
import { directivePosition, nameOf } from '../../lint/lintContext.ts';
import type { StaticRule } from '../../lint/rule.ts';
import { deploymentScenarioOf } from '../../simulation/run/failoverTest.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { problemWithoutFaults } from './problemWithoutFaults.ts';

export const failoverTestFails: StaticRule = {
  id: 'failover-test-fails',
  severity: 'error',
  when: 'The built-in failover test fails before any fault or gets no failover, and no other error says why.',
  costs: 'The cluster does not recover from a crash of the master.',
  fix: 'No rule knows the cause. sentinelsim explain shows each step of this run.',
  source: 'A simulation',
  notSimulated: 'needs-manual-recovery',
  find: ({ prepareTarget, groups, draft }) => {
    const target = prepareTarget?.();
    if (!target) return [];
    const scenario = target.isDeployment ? target.scenario : deploymentScenarioOf(target.scenario.deployment);
    const prepared = { ...target, scenario, isDeployment: true };
    const { tests } = simulate(prepared, 1);
    const failed =
      tests.find(({ heir }) => heir === null) ??
      tests.find(({ steps }) => steps.some(({ verdict }) => verdict === false));
    if (failed === undefined) return [];
    const { master, heir, crashAt, backAt } = failed;
    const group = groups.find((each) => nameOf(each.master) === master);
    const at = group?.monitors[0]?.at ?? directivePosition(draft.redis[0]!, 'port');
    const problem = problemWithoutFaults(scenario);
    if (problem !== null) return [{ at, message: `In a run without any fault, ${problem}.` }];
    if (heir !== null) return [];
    const [reason] = whyNoFailover(explainRun(prepared, 1));
    const observed = `In a run, no replica replaces ${master} within ${formatExactMs(backAt - crashAt)} of its crash`;
    return [{ at, message: reason?.because ? `${observed}: ${reason.because}.` : `${observed}.` }];
  },
};
