/**
 * Implements `check --save`: writes the simulations behind the findings as scenario files for `run`,
 * `explain` and `lab`.
 */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { counterexampleText } from '../../input/scenarioWriter/counterexampleFile.ts';
import { savedRunPath, writeSavedRun } from '../../input/scenarioWriter/savedRunFiles.ts';
import { savedRunCommand } from '../../input/scenarioWriter/savedSource.ts';
import type { LintContext } from '../../lint/lintContext.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { makeFolder } from '../../util/files/folders.ts';

/** A scenario with scripts refers to the files, with the priorities by which `check` has chosen the next master. */
function withSource(scenario: Scenario, loaded: Deployment | undefined): Scenario {
  if (loaded?.source === undefined) return scenario;
  const { path, reading } = loaded.source;
  const priorities = scenario.deployment.redis
    .filter(({ name, config }) =>
      loaded.redis.some((own) => own.name === name && own.config.replicaPriority !== config.replicaPriority),
    )
    .map(({ name, config }) => ({ name: `${name}.replica-priority`, value: String(config.replicaPriority) }));
  const source = { path, reading: { ...reading, change: [...(reading.change ?? []), ...priorities] } };
  return { ...scenario, deployment: { ...scenario.deployment, source } };
}

/**
 * Writes each scenario once, named after the first rule that uses it. Returns the commands that reproduce the
 * runs.
 */
export function saveFindingScenarios(
  findings: readonly LintFinding[],
  context: LintContext,
  folder: string,
): readonly string[] {
  makeFolder(folder, '--save');
  const loaded = context.prepareTarget?.()?.scenario.deployment;
  const seen = new Set<Scenario>();
  const countByRule = new Map<string, number>();
  return findings.flatMap(({ rule, played }) => {
    if (played === undefined || seen.has(played.scenario)) return [];
    seen.add(played.scenario);
    const number = (countByRule.get(rule.id) ?? 0) + 1;
    countByRule.set(rule.id, number);
    const name = number === 1 ? rule.id : `${rule.id}-${number}`;
    const file = savedRunPath(folder, name, null);
    const scenario = withSource(played.scenario, loaded);
    const command = savedRunCommand(file, played.seed, scenario, { kind: 'arbitrary' });
    const texts = { name, about: played.text, expect: [], head: [command], seed: played.seed };
    writeSavedRun(file, counterexampleText(scenario, { kind: 'arbitrary' }, folder, texts));
    return [command];
  });
}
