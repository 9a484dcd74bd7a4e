/** Finds the most costly run of a variant, and saves it as a scenario file with a replay command. */

import { describeInjection } from '../../../experiment/faults/studyInjections.ts';
import { replayTimelineOf } from '../../../experiment/runner/measureFault.ts';
import type { Outcome } from '../../../experiment/runner/outcome.ts';
import { counterexampleText, slug } from '../../../input/scenarioWriter/counterexampleFile.ts';
import { makeRunFolder } from '../../../input/scenarioWriter/runFolder.ts';
import { ownerComment, savedRunPath, writeSavedRun } from '../../../input/scenarioWriter/savedRunFiles.ts';
import { type CounterexampleOrigin, savedRunCommand } from '../../../input/scenarioWriter/savedSource.ts';
import { formatList, pluralize } from '../../../util/text/format.ts';
import { formatYearlyDuration } from '../../../util/text/formatEstimates.ts';
import type { FaultCase } from '../jobs/runJob.ts';
import { sampleRun } from '../jobs/runJob.ts';
import type { WorstRun } from '../shared/studyResult.ts';
import { downtimeText } from './changeTexts.ts';
import type { SampledVariant, StudyStatistics } from './statistics.ts';

interface WorstCase {
  readonly faultCase: FaultCase;
  readonly run: number;
  readonly outcome: Outcome;
}

/** Considers only the faults that count in the comparison. Null if no run had a cost. */
function findWorstCase(stats: StudyStatistics, { samples }: SampledVariant): WorstCase | null {
  let worst: (WorstCase & { readonly price: number }) | null = null;
  for (const [index, faultCase] of stats.faultCases.entries()) {
    const sampleWorst = samples[index]?.worst ?? null;
    if (sampleWorst !== null && stats.isCompared(faultCase) && sampleWorst.price > (worst?.price ?? 0))
      worst = { faultCase, ...sampleWorst };
  }
  return worst;
}

function costText(
  { withoutWrites, withoutReplicas, lost, twoMasters, isEmptied }: Outcome,
  readsFromReplicas: boolean,
): string {
  return formatList([
    ...(isEmptied ? ['total data loss'] : []),
    ...(withoutWrites > 0 ? [`${downtimeText(withoutWrites)} of write downtime`] : []),
    ...(readsFromReplicas && withoutReplicas > 0
      ? [`${downtimeText(withoutReplicas)} of read downtime`]
      : []),
    ...(lost > 0 ? [pluralize(Math.round(lost), 'lost write')] : []),
    ...(twoMasters > 0 ? [`${formatYearlyDuration(twoMasters)} of split brain`] : []),
  ]);
}

/** Long names that differ only at their ends have the same slug, so later ones get their position appended. */
function fileNameOf({ candidates }: StudyStatistics, candidate: SampledVariant): string {
  const slugs = candidates.map(({ variant }) => slug(variant.name));
  const index = candidates.indexOf(candidate);
  const own = slugs[index]!;
  return slugs.indexOf(own) === index ? `worst-${own}` : `worst-${own}--${index + 1}`;
}

/** Describes the worst run, and writes its scenario file into `folder` unless that is null. */
export function saveWorstRun(
  stats: StudyStatistics,
  candidate: SampledVariant,
  folder: string | null,
): WorstRun | null {
  const worst = findWorstCase(stats, candidate);
  if (worst === null) return null;
  const { variant } = candidate;
  const { faultCase, run, outcome } = worst;
  const sampled = sampleRun(variant.scenario, faultCase, stats.study.seed, run);
  const { withoutWrites, needless, lost, twoMasters, withoutReplicas } = outcome;
  const description = {
    seed: sampled.seed,
    fault: faultCase.name,
    happened: describeInjection(faultCase, sampled.target, sampled.forMs, variant.scenario.deployment),
    cost: costText(outcome, stats.study.isRead),
    figures: { withoutWrites, needless, lost, twoMasters, withoutReplicas },
  };
  if (folder === null) return { file: null, command: null, ...description };
  const name = fileNameOf(stats, candidate);
  const file = savedRunPath(folder, name, variant.path);
  const scenario = {
    ...variant.scenario,
    ...replayTimelineOf(variant.scenario, sampled.injections, sampled.seed),
  };
  const origin: CounterexampleOrigin = variant.isFromScenario
    ? { kind: 'arbitrary' }
    : { kind: 'deployment', path: variant.path, reading: variant.reading };
  const command = savedRunCommand(file, sampled.seed, scenario, origin);
  const text = counterexampleText(scenario, origin, folder, {
    name,
    about: `the worst run of ${variant.name}: ${description.happened}`,
    expect: [],
    seed: sampled.seed,
    head: [command, ownerComment(folder, variant.path)],
  });
  makeRunFolder(folder);
  writeSavedRun(file, text);
  return { file, command, ...description };
}
