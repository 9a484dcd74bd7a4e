/** Counterexamples on disk: scenario files, with the commands that play them again. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readingWords } from '../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { counterexampleText, type Origin, slug } from '../../input/load/counterexampleFile.ts';
import { quoted } from '../../util/text/shellCommand.ts';
import type { SearchPlan } from './plan.ts';
import type { Finding } from './search.ts';
import type { Counterexample } from './work.ts';

export interface SavedCounterexample {
  readonly finding: Finding;
  readonly found: Counterexample;
  /** Null without random faults: the target itself is the counterexample. */
  readonly file: string | null;
  /** The words of the command that shows the violation again. */
  readonly again: readonly string[];
  /** The words of the command that tells every cause. */
  readonly explain: readonly string[];
}

/** Laws that an entry of a scenario's `expect` can state, so that `run` judges them too. */
const AS_EXPECTATION: Readonly<Record<string, string>> = {
  'no-lost-write': '{ lostWrites: { atMost: 0 } }',
  'takes-over': '{ failover: true }',
};

function expectationOf({ law, verdict }: Finding): readonly string[] {
  const yaml = verdict === 'falsified' ? (law.requirement?.yaml ?? AS_EXPECTATION[law.name]) : undefined;
  return yaml === undefined ? [] : [yaml];
}

function againWords(file: string, finding: Finding, seed: number): readonly string[] {
  const last = ['--seed', String(seed)];
  const { property } = finding.law;
  if (property === null || expectationOf(finding).length > 0) return ['sentinelsim', 'run', file, ...last];
  return [
    'sentinelsim',
    'test',
    file,
    '--property',
    finding.law.name,
    '--faults',
    'none',
    '--runs',
    '1',
    ...last,
  ];
}

/** A run of the target itself is judged by `test`: the target need not expect what was required here. */
function targetWords({ path, reading = {} }: PreparedRun, { law }: Finding, seed: number): readonly string[] {
  const last = [...readingWords(reading), '--seed', String(seed)];
  if (law.property === null && law.requirement === null) return ['sentinelsim', 'run', path, ...last];
  const which = law.requirement === null ? ['--property', law.name] : ['--require', law.name];
  return ['sentinelsim', 'test', path, ...which, '--faults', 'none', '--runs', '1', ...last];
}

function originOf({ space }: SearchPlan): Origin {
  if (space.kind === 'clusters') return { kind: 'arbitrary' };
  const { path, reading = {}, isDeployment } = space.base;
  return isDeployment
    ? { kind: 'deployment', path, reading }
    : { kind: 'scenario', path, source: readFileSync(path, 'utf8') };
}

/** Scenario files in `folder`, one for each counterexample; none when the target itself is the counterexample. */
export function saveCounterexamples(
  findings: readonly Finding[],
  plan: SearchPlan,
  folder: string,
): SavedCounterexample[] {
  const { space } = plan;
  const names = new Set<string>();
  /** Seed → a single fault that answers several questions. */
  const known = new Map<number, SavedCounterexample>();
  return findings.flatMap((finding): SavedCounterexample[] => {
    const found = finding.counterexample;
    if (found === null) return [];
    const same = space.kind === 'single' ? known.get(found.seed) : undefined;
    if (same !== undefined) return [{ ...same, finding, found }];
    const explain = (file: string) => ['sentinelsim', 'explain', file, '--seed', String(found.seed)];
    if (space.kind === 'around' && space.kinds.length === 0) {
      return [
        {
          finding,
          found,
          file: null,
          again: targetWords(space.base, finding, found.seed),
          explain: [...explain(space.base.path), ...readingWords(space.base.reading ?? {})],
        },
      ];
    }
    const name = nameOf(finding, names);
    const file = join(folder, `${name}.yaml`);
    const again = againWords(file, finding, found.seed);
    const text = counterexampleText(found.prepared.scenario, originOf(plan), folder, {
      name,
      about:
        found.violation === null
          ? `the worst run for "${finding.law.statement}"`
          : `breaks ${finding.law.name}: ${found.violation}`,
      expect: expectationOf(finding),
      head: [again.map(quoted).join(' ')],
    });
    // Not recursive: that never ends in /proc.
    if (!existsSync(folder)) mkdirSync(folder);
    writeFileSync(file, text);
    const saved = { finding, found, file, again, explain: explain(file) };
    known.set(found.seed, saved);
    return [saved];
  });
}

/** A name that no counterexample of this search has: two requirements may differ in marks alone. */
function nameOf({ law, verdict }: Finding, taken: Set<string>): string {
  const wanted = `${verdict === 'falsified' ? 'counterexample' : 'worst'}-${slug(law.name)}`;
  let name = wanted;
  for (let number = 2; taken.has(name); number++) name = `${wanted}-${number}`;
  taken.add(name);
  return name;
}
