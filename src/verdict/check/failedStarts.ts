/** Loads a deployment whose nodes do not all start, as `check` simulates it. */

import { directivePositionsOf } from '../../domain/deployment/deploymentDraft.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { isStartError } from '../../lint/findingOutcome.ts';
import { prepare } from '../../load/prepare.ts';
import { readScenarioSource } from '../../load/scenarioSource.ts';
import { failoverTestScenario } from '../../simulation/run/failoverTest.ts';
import { type Diagnostic, InputError, unlessInputError } from '../../util/parsing/diagnostic.ts';
import { addWarning, type Problems, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { withoutFullStop } from '../../util/text/format.ts';
import { lintDeployment } from './findings.ts';
import { loadLintContext } from './loadLintContext.ts';
import { buildSimulatedDeployment } from './simulatedDeployment.ts';

/** These errors mean bad or missing input, and say nothing about the running deployment. */
const isAboutInput = ({ rule, code }: Diagnostic): boolean =>
  rule === UNSUPPORTED_RULE ||
  rule === 'bad-directive' ||
  code === 'missing-password' ||
  code === 'missing-env-file';

function withoutFailedNodes(path: string, options: LoadOptions): PreparedRun | null {
  if (readScenarioSource(path, options) !== null) return null;
  const context = loadLintContext(path, options);
  const errors = context.problems.filter(({ severity }) => severity === 'error');
  const simulated = errors.some(isAboutInput) ? null : buildSimulatedDeployment(context);
  if (simulated === null) return null;
  const notes: Problems = [];
  for (const finding of lintDeployment(context).findings) {
    const { rule, at, message, fix, causedBy } = finding;
    if (causedBy === undefined && (isStartError(finding) || rule.id === 'no-sentinel'))
      addWarning(notes, at, withoutFullStop(message), { hint: fix, rule: rule.id, code: 'never-starts' });
  }
  if (notes.length === 0) return null;
  const places = new Map(context.draft.redis.map((each) => [each.node.name, each.places]));
  const redis = simulated.redis.map((node) => ({
    ...node,
    lines: directivePositionsOf(places.get(node.name)!),
  }));
  const scenario = failoverTestScenario({ ...simulated, redis, notes });
  return { scenario, isDeployment: true, path, reading: options, omitsFailedNodes: true };
}

/** Like `prepare`, but a node that exits at its start is a failure of the deployment instead of an `InputError`. */
export function prepareDespiteFailedStarts(target: string, options: LoadOptions): PreparedRun {
  try {
    return prepare(target, options);
  } catch (error) {
    const partial =
      error instanceof InputError ? unlessInputError(() => withoutFailedNodes(target, options)) : null;
    if (partial === null) throw error;
    return partial;
  }
}
