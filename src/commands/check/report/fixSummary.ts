/** What `check --fix` says about its repairs, before and after the diff. */

import { LABEL_WIDTH } from '../../../cli/footer.ts';
import { operationAdviceTexts } from '../../../cli/operationText.ts';
import { labelledText } from '../../../cli/screen.ts';
import { alternativesLead, costSentences, failedTitlesOf, worstCostsOf } from '../../../cli/testAdvice.ts';
import type { Revision } from '../../../diagnosis/remedies/revision.ts';
import type { FixOutcome } from '../../../diagnosis/repair/fixDeployment.ts';
import { newFindingsOf, repairCostsOf } from '../../../diagnosis/repair/repairCosts.ts';
import { startErrorsOf } from '../../../diagnosis/repair/startErrors.ts';
import type { Trials } from '../../../diagnosis/repair/trials.ts';
import { briefTradeOff, saferAlternativeTo } from '../../../domain/deployment/changes/tradeOffs.ts';
import type { Repair } from '../../../lint/repairs/repair.ts';
import { formatList, pluralize } from '../../../util/text/format.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../util/text/wrap.ts';

export function startErrorLines(revision: Revision): string[] {
  const errors = startErrorsOf(revision);
  if (errors.length === 0) return [];
  const ids = formatList([...new Set(errors.map(({ rule }) => rule.id))]);
  return wrap(
    `The cluster still cannot start (${ids}): ${errors[0]!.message} Repair that first. Until then, --yes writes only what removes a start error.`,
    PAGE_WIDTH,
  );
}

async function verdictText(revision: Revision, trials: Trials): Promise<string> {
  const first = await trials.test(revision, true);
  // After an outage that does not end, further runs are slow and show nothing worse.
  const isOpen = first?.summary.findings.some(({ worst }) => worst?.isOpen);
  const result = isOpen ? first : await trials.test(revision);
  if (result === null)
    return `not tested, because ${startErrorsOf(revision).length > 0 ? 'the cluster cannot start' : 'the files cannot be simulated'}`;
  const { verdict = 'FAIL', knownFailures = [] } = (await trials.judged(revision)) ?? {};
  const reasons = verdict === 'WARN' ? knownFailures.map(({ code }) => code) : failedTitlesOf(result.summary);
  // The lost writes of a test that has stopped early cannot be compared with those of a whole one.
  const costs = worstCostsOf(result.summary).slice(0, isOpen ? 1 : undefined);
  return `${verdict}${reasons.length === 0 ? '' : ` (${verdict === 'WARN' ? '' : 'not met: '}${[...new Set(reasons)].join(', ')})`}. Worst of ${pluralize(result.summary.runs, 'run')}: ${costs.join(', ')}.`;
}

async function costTexts(base: Revision, revision: Revision, trials: Trials): Promise<string[]> {
  const [before, after] = [await trials.test(base, true), await trials.test(revision, true)];
  // A test that has stopped at an endless outage has not measured the worst runs.
  if (before === null || after === null || before.summary.findings.some(({ worst }) => worst?.isOpen))
    return [];
  return costSentences(repairCostsOf(before.summary, after.summary));
}

function unsurvivedLines(unsurvived: FixOutcome['unsurvived']): string[] {
  if (unsurvived === null) return [];
  const { cause, fix } = operationAdviceTexts(unsurvived);
  return [
    ...labelledText('Remains', unsurvived.text),
    ...labelledText('Cause', cause),
    ...(unsurvived.defects.length === 0 ? [] : labelledText('Fix', `Not written: ${fix}`)),
  ];
}

export async function fixSummaryLines(
  base: Revision,
  { planned, revision, withheld, unsurvived }: FixOutcome,
  trials: Trials,
): Promise<string[]> {
  const mark = revision.prepared() === null ? ' (untested)' : '';
  const list = (label: string, texts: readonly string[]) =>
    withLabelColumn(
      label,
      texts.flatMap((text) => wrap(text, PAGE_WIDTH - LABEL_WIDTH)),
      LABEL_WIDTH,
    );
  const textOf = ({ text, move }: Repair) =>
    `${alternativesLead([saferAlternativeTo(move) ?? []].flat())}${text}${mark}.${move === undefined ? '' : ` ${briefTradeOff(move)}`}`;
  const ofWarnings = revision.repairs.slice(planned.repairs.length).map(textOf);
  return [
    ...list('Fixes', planned.repairs.map(textOf)),
    ...list(
      'Optional',
      ofWarnings.length === 0 ? [] : ['These repair warnings. --errors-only leaves them out.', ...ofWarnings],
    ),
    ...list(
      'Left out',
      withheld.map(({ repair, reason }) => `${repair.text}, because ${reason}.`),
    ),
    ...(revision === base
      ? []
      : [
          ...labelledText('Before', await verdictText(base, trials)),
          ...labelledText('After', await verdictText(revision, trials)),
          ...list('Cost', await costTexts(base, revision, trials)),
          ...list(
            'New',
            newFindingsOf(base, revision).map(
              ({ rule, message }) => `check then also reports ${rule.id}: ${message}`,
            ),
          ),
        ]),
    ...unsurvivedLines(unsurvived),
  ];
}
