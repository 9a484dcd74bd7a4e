/** Finds the most costly run of a variant, and saves it as a scenario file with a replay command. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { happenedText } from '../../experiment/faults/injections.ts';
import { timelineOf } from '../../experiment/runner/measureFault.ts';
import type { Outcome } from '../../experiment/runner/outcome.ts';
import { counterexampleText, slug } from '../../input/load/counterexampleFile.ts';
import { count, list } from '../../util/text/numbers.ts';
import { quoted } from '../../util/text/shellCommand.ts';
import { yearlySpan } from '../../util/text/yearlyNumbers.ts';
import type { WorstRun } from './answer.ts';
import type { Runner, Standings } from './standings.ts';
import type { Trial } from './work.ts';
import { drawn } from './work.ts';

interface WorstCase {
  readonly faultCase: Trial;
  readonly run: number;
  readonly outcome: Outcome;
}

/** Considers only the faults that count in the comparison. Null if no run had a cost. */
function findWorstCase(stats: Standings, { samples }: Runner): WorstCase | null {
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
  return list([
    ...(isEmptied ? ['all data gone'] : []),
    ...(withoutWrites > 0 ? [`no writes for ${yearlySpan(withoutWrites)}`] : []),
    ...(readsFromReplicas && withoutReplicas > 0
      ? [`no replica to read for ${yearlySpan(withoutReplicas)}`]
      : []),
    ...(lost > 0 ? [`${count(Math.round(lost), 'acknowledged write')} lost`] : []),
    ...(twoMasters > 0 ? [`two masters for ${yearlySpan(twoMasters)}`] : []),
  ]);
}

/** Describes the worst run, and writes its scenario file into `folder` unless that is null. */
export function worstRun(stats: Standings, candidate: Runner, folder: string | null): WorstRun | null {
  const worst = findWorstCase(stats, candidate);
  if (worst === null) return null;
  const { variant } = candidate;
  const { faultCase, run, outcome } = worst;
  const sampled = drawn(variant.scenario, faultCase, stats.study.seed, run);
  const { withoutWrites, needless, lost, twoMasters, withoutReplicas } = outcome;
  const description = {
    seed: sampled.seed,
    fault: faultCase.name,
    happened: happenedText(faultCase, sampled.target, sampled.forMs),
    cost: costText(outcome, stats.study.isRead),
    figures: { withoutWrites, needless, lost, twoMasters, withoutReplicas },
  };
  if (folder === null) return { file: null, command: null, ...description };
  const name = `worst-${slug(variant.name)}`;
  const file = join(folder, `${name}.yaml`);
  const command = ['sentinelsim', 'run', file, '--seed', String(sampled.seed)].map(quoted).join(' ');
  const scenario = { ...variant.scenario, ...timelineOf(variant.scenario, sampled.injections, sampled.seed) };
  const text = counterexampleText(
    scenario,
    { kind: 'deployment', path: variant.path, reading: variant.reading },
    folder,
    { name, about: `the worst run of ${variant.name}: ${description.happened}`, expect: [], head: [command] },
  );
  // No `recursive` option: a recursive mkdir never returns under /proc.
  if (!existsSync(folder)) mkdirSync(folder);
  writeFileSync(file, text);
  return { file, command, ...description };
}
