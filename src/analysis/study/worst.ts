/** The run that cost a variant most, as a scenario file with the command that plays it. */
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

interface Found {
  readonly trial: Trial;
  readonly run: number;
  readonly outcome: Outcome;
}

/** Of the faults that a choice can help. */
function worstOf(standings: Standings, { samples }: Runner): Found | null {
  let worst: (Found & { readonly price: number }) | null = null;
  for (const [place, trial] of standings.trials.entries()) {
    const own = samples[place]?.worst ?? null;
    if (own !== null && standings.isCompared(trial) && own.price > (worst?.price ?? 0))
      worst = { trial, ...own };
  }
  return worst;
}

function costText(
  { withoutWrites, withoutReplicas, lost, twoMasters, isEmptied }: Outcome,
  isRead: boolean,
): string {
  return list([
    ...(isEmptied ? ['all data gone'] : []),
    ...(withoutWrites > 0 ? [`no writes for ${yearlySpan(withoutWrites)}`] : []),
    ...(isRead && withoutReplicas > 0 ? [`no replica to read for ${yearlySpan(withoutReplicas)}`] : []),
    ...(lost > 0 ? [`${count(Math.round(lost), 'acknowledged write')} lost`] : []),
    ...(twoMasters > 0 ? [`two masters for ${yearlySpan(twoMasters)}`] : []),
  ]);
}

/** Writes one file into `folder`; null: only tells of the run. */
export function worstRun(standings: Standings, runner: Runner, folder: string | null): WorstRun | null {
  const worst = worstOf(standings, runner);
  if (worst === null) return null;
  const { variant } = runner;
  const { trial, run, outcome } = worst;
  const one = drawn(variant.scenario, trial, standings.study.seed, run);
  const { withoutWrites, needless, lost, twoMasters, withoutReplicas } = outcome;
  const told = {
    seed: one.seed,
    fault: trial.name,
    happened: happenedText(trial, one.victim, one.forMs),
    cost: costText(outcome, standings.study.isRead),
    figures: { withoutWrites, needless, lost, twoMasters, withoutReplicas },
  };
  if (folder === null) return { file: null, command: null, ...told };
  const name = `worst-${slug(variant.name)}`;
  const file = join(folder, `${name}.yaml`);
  const command = ['sentinelsim', 'run', file, '--seed', String(one.seed)].map(quoted).join(' ');
  const scenario = { ...variant.scenario, ...timelineOf(variant.scenario, one.blows, one.seed) };
  const text = counterexampleText(
    scenario,
    { kind: 'deployment', path: variant.path, reading: variant.reading },
    folder,
    { name, about: `the worst run of ${variant.name}: ${told.happened}`, expect: [], head: [command] },
  );
  // Not recursive: that never ends in /proc.
  if (!existsSync(folder)) mkdirSync(folder);
  writeFileSync(file, text);
  return { file, command, ...told };
}
