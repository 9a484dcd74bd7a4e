/** Tests that a run saved by `check --save` reproduces the cost of its finding. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { saveFindingScenarios } from '../../../src/commands/check/saveFindingScenarios.ts';
import { writeDowntimeOf } from '../../../src/domain/metrics/writeOutage.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { checkDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { RULE_TABLE, withChanges } from '../../lint/ruleTable.ts';
import { writeFiles } from '../../support/inputFiles.ts';

/** Rules whose simulation uses a modified version of the deployment in the files. */
const RULES_WITH_MODIFIED_DEPLOYMENT = [
  'bad-directive',
  'tls-one-sided',
  'data-folder-shared',
  'sentinel-config-shared',
  'sentinel-state-lost',
  'address-not-fixed',
  'no-data-volume',
  'client-defaults',
];

test.each(RULES_WITH_MODIFIED_DEPLOYMENT)(
  '%s: the saved scenario reproduces the cost of the finding',
  (id) => {
    const folder = writeFiles(withChanges(RULE_TABLE.rules[id]!.yes));
    const context = loadLintContext(folder, {});
    const { findings } = checkDeployment(context);
    const { played } = findings.find(({ rule }) => rule.id === id)!;
    saveFindingScenarios(findings, context, folder);
    const { document } = simulate(prepare(join(folder, `${id}.yaml`)), played!.seed);
    const [client] = document.clients;
    if (played!.lostWrites !== undefined) expect(client!.lost?.count).toBe(played!.lostWrites);
    else expect(Math.round(writeDowntimeOf({ clients: [client] }).ms)).toBe(played!.withoutWritesMs);
  },
);

test('a run shared by two findings is saved once, without passwords', () => {
  const folder = writeFiles(
    withChanges([
      'compose.yaml: allow: → promise: 5s ¶ allow:',
      's*/sentinel.conf: m 5000 → m 20000',
      's*/sentinel.conf: + sentinel auth-pass m hunter2',
      'r*/redis.conf: + requirepass hunter2',
      'r*/redis.conf: + masterauth hunter2',
    ]),
  );
  const context = loadLintContext(folder, {});
  const { findings } = checkDeployment(context);
  const simulatedIds = findings.filter(({ played }) => played !== undefined).map(({ rule }) => rule.id);
  expect(simulatedIds).toEqual(['slower-than-promised', 'slow-detection']);
  const file = join(folder, 'slower-than-promised.yaml');
  expect(saveFindingScenarios(findings, context, folder)).toEqual([`sentinelsim run ${file} --seed 1`]);
  expect(readFileSync(file, 'utf8')).not.toContain('hunter2');
});
