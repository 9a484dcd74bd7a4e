/** Names the trade-off of a finding's fix, and the `explore` command that measures it. */
import { describeTradeOff } from '../../../domain/deployment/changes/tradeOffs.ts';
import type { LintFinding } from '../../../lint/runRules.ts';
import { sentinelsimCommand } from '../../../util/text/shellCommand.ts';

/** The target and load options for a suggested command. Null if other commands cannot load the deployment. */
export type TargetArgs = readonly string[] | null;

/** Compares the values of the main setting that the fix moves. Null if `explore` cannot. */
export function exploreCommand({ advice: [main] }: LintFinding, target: TargetArgs): string | null {
  if (main === undefined || main.vary.length === 0 || target === null) return null;
  return sentinelsimCommand('explore', [...target, ...main.vary.flatMap((values) => ['--vary', values])]);
}

/** The trade-off and the command in one paragraph. Null if the fix is no trade-off. */
export function tradeOffText(finding: LintFinding, target: TargetArgs): string | null {
  if (finding.advice.length === 0) return null;
  const command = exploreCommand(finding, target);
  return [...finding.advice.map(describeTradeOff), ...(command === null ? [] : [`Compare: ${command}`])].join(
    ' ',
  );
}
