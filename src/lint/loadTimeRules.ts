/**
 * The lint rules whose findings matter for a simulation. They run whenever a deployment is loaded, not only
 * in `check`.
 */

import { describeTradeOff } from '../domain/deployment/changes/tradeOffs.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import { addError, addWarning } from '../util/parsing/problems.ts';
import { withoutFullStop } from '../util/text/format.ts';
import { type ComposeContext, createLintContext } from './lintContext.ts';
import type { LintRule } from './rule.ts';
import { commandRenamed } from './rules/commandRenamed.ts';
import { folderNotWritable } from './rules/folderNotWritable.ts';
import { masterWithoutMasterauth } from './rules/masterWithoutMasterauth.ts';
import { minReplicasMasterOnly } from './rules/minReplicasMasterOnly.ts';
import { missingAuthPass } from './rules/missingAuthPass.ts';
import { networkPolicyBlocks } from './rules/networkPolicyBlocks.ts';
import { oneMachine } from './rules/oneMachine.ts';
import { passwordsDiffer } from './rules/passwordsDiffer.ts';
import { quorumUnreachable } from './rules/quorumUnreachable.ts';
import { rdbFormatTooNew } from './rules/rdbFormatTooNew.ts';
import { replicaUnusable } from './rules/replicaUnusable.ts';
import { rolesNotKept } from './rules/rolesNotKept.ts';
import { scaledByHand } from './rules/scaledByHand.ts';
import { scriptNotExecutable } from './rules/scriptNotExecutable.ts';
import { sentinelConfigNotWritable } from './rules/sentinelConfigNotWritable.ts';
import { sentinelConfigShared } from './rules/sentinelConfigShared.ts';
import { sentinelStateLost } from './rules/sentinelStateLost.ts';
import { sentinelsClosed } from './rules/sentinelsClosed.ts';
import { tlsOneSided } from './rules/tlsOneSided.ts';
import { runRules } from './runRules.ts';

const LOAD_TIME_RULES: readonly LintRule[] = [
  sentinelConfigNotWritable,
  folderNotWritable,
  scriptNotExecutable,
  quorumUnreachable,
  scaledByHand,
  sentinelsClosed,
  missingAuthPass,
  commandRenamed,
  tlsOneSided,
  networkPolicyBlocks,
  rdbFormatTooNew,
  passwordsDiffer,
  replicaUnusable,
  sentinelConfigShared,
  masterWithoutMasterauth,
  rolesNotKept,
  sentinelStateLost,
  minReplicasMasterOnly,
  oneMachine,
];

/**
 * Adds the findings to the draft's problems. Only findings that prevent a simulation are errors; the rest are
 * warnings. Returns the nodes that the findings keep from starting.
 */
export function reportLoadTimeFindings(
  draft: DeploymentDraft,
  boxes: Deployment['boxes'],
  compose: ComposeContext | null,
): string[] {
  const { findings } = runRules(
    createLintContext({ ...draft, problems: [] }, boxes, compose),
    LOAD_TIME_RULES,
  );
  for (const finding of findings) {
    const { rule, severity, at, message, fix, advice } = finding;
    if (severity === 'note') continue;
    const hint = [fix, ...advice.slice(0, 1).map(describeTradeOff)].join(' ');
    const add = finding.preventsSimulation ? addError : addWarning;
    add(draft.problems, at, withoutFullStop(message), {
      hint,
      rule: rule.id,
      code: finding.stoppedNodes ? 'never-starts' : 'lint-finding',
    });
  }
  return findings.flatMap(({ stoppedNodes = [] }) => stoppedNodes);
}
