/** What has become worse in the targets of a yearly study that are compared with the first. */
import { groupBy } from '../../../util/sorted.ts';
import { titleOf } from '../shared/settingValues.ts';
import { changesText, lossesOf, scopeOf } from './changeTexts.ts';
import type { SampledVariant, StudyStatistics } from './statistics.ts';

/** The best variant of each target after the first. Empty unless targets are compared. */
export function comparedVariantsOf(stats: StudyStatistics): SampledVariant[] {
  if (!stats.study.isComparison || !stats.hasRunAllFaults) return [];
  const ofTargets = stats.candidates.filter(({ variant }) => !variant.isNamed);
  return [...groupBy(ofTargets, ({ variant }) => variant.label).values()]
    .slice(1)
    .map((all) => stats.bestOf(all.filter(({ test }) => !test?.failure)) ?? stats.bestOf(all) ?? all[0]!);
}

/** One sentence for each missed threshold, then for each target with worse yearly figures. */
export function regressionTexts(stats: StudyStatistics): string[] {
  const { study, current } = stats;
  if (current === null) return [];
  const compared = comparedVariantsOf(stats);
  const nameOf = ({ variant }: SampledVariant) => `“${titleOf(variant, study.varied)}”`;
  const lead = (candidate: SampledVariant) => `${nameOf(candidate)} is worse than “${current.variant.name}”`;
  const misses = (candidate: SampledVariant, index: number) =>
    stats.requirementResults(candidate)[index]!.verdict === 'missed';
  const missed = compared.flatMap((candidate) =>
    study.requirements.flatMap((requirement, index) =>
      misses(candidate, index) && !misses(current, index)
        ? `${lead(candidate)}: it misses “${requirement.text}”${candidate.test?.missed ? '' : scopeOf([requirement])}.`
        : [],
    ),
  );
  const failed = compared.flatMap((candidate) =>
    candidate.test?.failure &&
    current.test?.failure === null &&
    !study.requirements.some((_, index) => misses(candidate, index))
      ? `${lead(candidate)}: it fails sentinelsim test.`
      : [],
  );
  const costlier = compared.flatMap((candidate) => {
    const { changes = [] } = stats.comparison(candidate) ?? {};
    if (lossesOf(changes).length === 0) return [];
    const gains = changes.filter(({ verdict }) => verdict === 'better');
    const losses = changesText(changes.filter((change) => !gains.includes(change)));
    return gains.length === 0
      ? `${lead(candidate)}: ${losses}.`
      : [
          `${nameOf(candidate)} is a trade-off against “${current.variant.name}”: ${losses}.`,
          `In return it has ${changesText(gains)}.`,
        ];
  });
  return [...missed, ...failed, ...costlier];
}
