/** Finds out whether a failed check depends on unknown directives, by simulating other values of them. */

import { cartesianProduct } from 'es-toolkit';
import { isSettingOfNode } from '../domain/deployment/changes/changes.ts';
import { lineOf } from '../domain/deployment/config/settingOrigin.ts';
import type { Deployment, RedisNode, SentinelNode } from '../domain/deployment/deployment.ts';
import type { Change } from '../domain/deployment/loadOptions.ts';
import { applyChanges } from '../domain/scenario/applyChanges.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { unknownDirectivesOf } from '../domain/verdict/notChecked.ts';
import { OTHER_VALUES } from '../domain/verdict/otherValues.ts';
import type { CheckStatus } from '../domain/verdict/verdict.ts';
import type { RunWithThresholds } from '../experiment/requirements/runThresholds.ts';
import { type RunCheck, runChecksOf } from '../simulation/run/runChecks.ts';
import { simulate } from '../simulation/run/simulate.ts';
import { unlessInputError } from '../util/parsing/diagnostic.ts';

const MAX_COMBINATIONS = 100;

function lacksLine(node: RedisNode | SentinelNode, name: string): boolean {
  const masters = node.kind === 'redis' ? [''] : node.config.masters.map((each) => each.name);
  return masters.some((master) => lineOf(node, name, master) === undefined);
}

/** For each other value, the changes that give it to the nodes whose own value is not known. */
function changesOf(name: string, deployment: Deployment): Change[][] {
  const nodes = [...deployment.redis, ...deployment.sentinels].filter(
    (node) => isSettingOfNode(deployment, node.name, name) && lacksLine(node, name),
  );
  return OTHER_VALUES.get(name)!.map((value) =>
    nodes.map((node) => ({ name: `${node.name}.${name}`, value })),
  );
}

/** Empty if no such directive is unknown. Null if the combinations cannot all be tried. */
export function withOtherValues(prepared: PreparedRun): PreparedRun[] | null {
  const { deployment } = prepared.scenario;
  const names = unknownDirectivesOf(deployment);
  if (names.length === 0) return [];
  const changes = cartesianProduct(...names.map((name) => changesOf(name, deployment))).map((each) =>
    each.flat(),
  );
  if (changes.length === 0 || changes.length > MAX_COMBINATIONS) return null;
  return unlessInputError(() =>
    changes.map((change) => ({
      ...prepared,
      scenario: { ...prepared.scenario, deployment: applyChanges(deployment, { change }) },
    })),
  );
}

const textsOf = (checks: readonly RunCheck[], status: CheckStatus): string[] =>
  checks.filter((each) => each.status === status).map(({ text }) => text);

/** The failed `checks` of the runs with this seed that pass with no other value. Undefined if none was tried. */
export function independentFailuresOfRun(
  { prepared, namedRuns }: RunWithThresholds,
  seed: number,
  checks: readonly RunCheck[],
): string[] | undefined {
  let failed = textsOf(checks, 'failed');
  if (failed.length === 0) return undefined;
  const others = [prepared, ...namedRuns].flatMap((each) => withOtherValues(each) ?? []);
  if (others.length === 0) return undefined;
  for (const other of others) {
    const { document, tests } = simulate(other, seed);
    const passed = textsOf(runChecksOf(document, tests), 'passed');
    failed = failed.filter((text) => !passed.includes(text));
    if (failed.length === 0) break;
  }
  return failed;
}
