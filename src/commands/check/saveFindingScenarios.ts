/**
 * Implements `check --save`: writes the simulations behind the findings as scenario files for `run`,
 * `explain` and `lab`.
 */

import type { Scenario } from '../../domain/scenario/scenario.ts';
import { scenarioWithValuesToMask } from '../../domain/secrets/ownSecrets.ts';
import { savedRunText } from '../../input/scenarioWriter/checkMasking.ts';
import { savedRunPath, writeSavedRun } from '../../input/scenarioWriter/savedRunFiles.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { makeFolder } from '../../util/files/folders.ts';
import { sentinelsimCommand } from '../../util/text/shellCommand.ts';

/**
 * Writes each scenario once, named after the first rule that uses it. Returns the commands that reproduce the
 * runs.
 */
export function saveFindingScenarios(findings: readonly LintFinding[], folder: string): readonly string[] {
  makeFolder(folder, '--save');
  const seen = new Set<Scenario>();
  const countByRule = new Map<string, number>();
  return findings.flatMap(({ rule, played }) => {
    if (played === undefined || seen.has(played.scenario)) return [];
    seen.add(played.scenario);
    const number = (countByRule.get(rule.id) ?? 0) + 1;
    countByRule.set(rule.id, number);
    const name = number === 1 ? rule.id : `${rule.id}-${number}`;
    const file = savedRunPath(folder, name, null);
    const command = sentinelsimCommand('run', [file, '--seed', String(played.seed)]);
    const texts = { name, about: played.text, expect: [], head: [command], seed: played.seed };
    writeSavedRun(
      file,
      savedRunText(scenarioWithValuesToMask(played.scenario), { kind: 'arbitrary' }, folder, texts),
    );
    return [command];
  });
}
