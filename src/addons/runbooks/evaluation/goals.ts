/** Checks that a manual failover reaches its goal: another master, or the one that the text asks for. */
import { addRightsText } from '../../../lint/failoverRights.ts';
import type { RunbookStep } from '../parser/runbook.ts';
import type { StepRun } from '../stepRun.ts';
import { MASTER_WORD } from './claimPatterns.ts';
import type { ClusterContext } from './clusterContext.ts';
import type { StepFinding } from './errorFindings.ts';

const FAILBACK = new RegExp(
  `\\bfail(?:ing)?[ -]?back\\b|\\b(?:back to|return to|restore|restoring|reinstate|zurück zum)\\s+(?:the\\s+)?(?:usual|original|old|initial|former|previous|preferred|first|alten|ursprünglichen)\\s+(?:${MASTER_WORD}|roles|topology)\\b`,
  'i',
);

const textsOf = ({ title, before, after, lines }: RunbookStep): string[] => [
  title,
  ...[...before, ...after].filter(({ isShared }) => isShared !== true).map(({ text }) => text),
  ...lines.flatMap(({ text }) => /(?:^|\s)#\s(.*)/.exec(text)?.[1] ?? []),
];

/** Whether the text says to repeat the step until it has the wanted result. */
export const isRepeated = (step: RunbookStep): boolean =>
  textsOf(step).some((text) => /\b(?:repeat|again|retry)\b.*\buntil\b/i.test(text));

/** Returns the node that the text wants as master. Undefined if it names none. */
function wantedMasterOf(
  step: RunbookStep,
  name: string,
  { nodesByName, initialMasters }: ClusterContext,
): string | undefined {
  const texts = textsOf(step).map((text) => text.replaceAll('`', ''));
  const patterns = [
    /\buntil\b.*?\b(?:choose|pick|elect|promote|name|report)s?\s+([\w.-]*\w)/i,
    new RegExp(
      `\\b(?:until|make|makes)\\s+([\\w.-]+)\\s+(?:is |becomes )?(?:the )?(?:new )?${MASTER_WORD}\\b`,
      'i',
    ),
    /\b(?:switch|fail(?:s|ing)? ?(?:over|back)|back) to\s+([\w.-]*\w)/i,
  ];
  const named = texts.flatMap((text) => patterns.map((pattern) => pattern.exec(text)?.[1] ?? ''));
  // A service called `master` or `replica` cannot be told from the role.
  const nodes = named.filter((each) => /[\d_-]/.test(each)).map((each) => nodesByName.get(each));
  return (
    nodes.find((each) => each?.length === 1)?.[0] ??
    (texts.some((text) => FAILBACK.test(text)) ? initialMasters.get(name) : undefined)
  );
}

export function findMissedGoals(run: StepRun, context: ClusterContext): StepFinding[] {
  const failovers = run.lineResults.flatMap(({ line, records }) =>
    records.flatMap(({ exchanges, masters }) =>
      exchanges.flatMap(({ words, reply }) => {
        const [, name, option] = /^sentinel failover (\S+)( coordinated)?$/i.exec(words.join(' ')) ?? [];
        return name === undefined || reply === null || reply.kind === 'error'
          ? []
          : [{ line, name, option, former: masters.get(name) }];
      }),
    ),
  );
  const last = failovers.at(-1);
  const master = run.eventual.masters.get(last?.name ?? '');
  if (last === undefined || master === undefined) return [];
  const { line, name, option, former } = last;
  const missing = context.missingRights(name, option !== undefined);
  const hasSwitched = run.switchedMs !== null || run.afterPause.masters.get(name) !== former;
  if (master === former && !hasSwitched && !run.isRestarted) {
    const cause = missing === null ? '' : `: ${addRightsText(missing)}`;
    return [{ kind: 'error', line, what: `Sentinel replies OK, but no failover happens${cause}` }];
  }
  const wanted = wantedMasterOf(run.step, name, context);
  if (wanted === undefined || wanted === master) return [];
  const what = `${master} becomes master, not ${wanted}. Fix: give ${wanted} the lowest replica-priority above 0 before the failover`;
  return [{ kind: 'promise', line, what, isMissedGoal: true }];
}
