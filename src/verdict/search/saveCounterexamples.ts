/** Saves counterexamples as scenario files, with the commands that replay them. */

import { CHECK_NAMES } from '../../domain/scenario/checkNames.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Scenario, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { loadOptionsToArgs } from '../../domain/scenario/shownOptions.ts';
import { hasDerivedDuration } from '../../domain/scenario/timeSpans.ts';
import { shownEntries } from '../../domain/secrets/shownEntries.ts';
import { counterexampleText, slug } from '../../input/scenarioWriter/counterexampleFile.ts';
import { makeRunFolder } from '../../input/scenarioWriter/runFolder.ts';
import { ownerComment, savedRunPath, writeSavedRun } from '../../input/scenarioWriter/savedRunFiles.ts';
import {
  type CounterexampleOrigin,
  originOfRun,
  savedRunCommand,
  withReplayInput,
} from '../../input/scenarioWriter/savedSource.ts';
import { withActualDuration } from '../../simulation/run/simulate.ts';
import { shellCommand } from '../../util/text/shellCommand.ts';
import { findRelevantCauses } from './counterexampleCauses.ts';
import type { SearchFinding } from './search.ts';
import type { Check, RandomFaultSpace, SearchPlan } from './searchPlan.ts';
import type { Counterexample } from './searchTasks.ts';
import type { SplitVote } from './splitVote.ts';

export interface SavedCounterexample {
  readonly finding: SearchFinding;
  readonly counterexample: Counterexample;
  /** Its timeline, as it may be shown. */
  readonly timeline: readonly TimelineEntry[];
  /** Null if no faults were added: the tested scenario is then the counterexample itself. */
  readonly file: string | null;
  /** The command line that reproduces the violation. */
  readonly replayArgs: readonly string[];
  /** The command line that explains all causes. */
  readonly explainArgs: readonly string[];
}

/** Checks that a scenario's `expect` entry can express, so that `sentinelsim run` evaluates them too. */
const EXPECTATION_BY_CHECK: Readonly<Record<string, string>> = {
  'no-lost-write': '{ lostWrites: { atMost: 0 } }',
  ...Object.fromEntries(CHECK_NAMES.map((name) => [name, `{ check: ${name} }`])),
};

/** The entries of `expect` with which `run` fails wherever the check does. */
export function expectationsOf({ name, requirement }: Check): readonly string[] {
  const yaml = requirement?.yaml ?? EXPECTATION_BY_CHECK[name];
  return yaml === undefined ? [] : [yaml];
}

const hasFailed = ({ verdict }: SearchFinding) => verdict === 'falsified';

function replayArgsOf(file: string, finding: SearchFinding, seed: number): readonly string[] {
  const trailingArgs = ['--seed', String(seed)];
  const { property } = finding.check;
  if (property === null || expectationsOf(finding.check).length > 0)
    return ['sentinelsim', 'run', file, ...trailingArgs];
  return [
    'sentinelsim',
    'test',
    file,
    '--property',
    finding.check.name,
    '--faults',
    'none',
    '--runs',
    '1',
    ...trailingArgs,
  ];
}

/** For `run` and `explain`, which take no percentile. */
const thresholdArgsOf = ({ requirements }: SearchPlan, { expect }: Scenario): string[] =>
  requirements.flatMap(({ text, percentile }) =>
    percentile === null && expect.every((own) => own.text !== text) ? ['--require', text] : [],
  );

/**
 * The replay command for when the user's own scenario is the counterexample. For a property or a percentile
 * it is `sentinelsim test`, because `run` does not take those.
 */
function targetReplayArgsOf(
  { path, scenario, reading = {} }: PreparedRun,
  plan: SearchPlan,
  { check }: SearchFinding,
  seed: number,
): readonly string[] {
  const trailingArgs = [...loadOptionsToArgs(reading), '--seed', String(seed)];
  if (check.property === null && !check.requirement?.percentile)
    return ['sentinelsim', 'run', path, ...thresholdArgsOf(plan, scenario), ...trailingArgs];
  const checkArgs = check.requirement === null ? ['--property', check.name] : ['--require', check.name];
  return ['sentinelsim', 'test', path, ...checkArgs, '--faults', 'none', '--runs', '1', ...trailingArgs];
}

function originOf({ space }: SearchPlan): CounterexampleOrigin {
  if (space.kind === 'clusters') return { kind: 'arbitrary' };
  return originOfRun(space.base);
}

/** True if the user's own file reproduces the finding. It does not expect the built-in checks. */
function isReplayedByTarget(space: RandomFaultSpace, finding: SearchFinding): boolean {
  const isBuiltIn = finding.check.property === null && finding.check.requirement === null;
  return (
    space.kinds.length === 0 &&
    // Shrinking may have left out some of its faults.
    finding.counterexample!.prepared.scenario.timeline.length >= space.base.scenario.timeline.length &&
    !finding.check.requirement?.faults &&
    (space.hasOwnClients || space.base.isDeployment) &&
    !(isBuiltIn && hasFailed(finding))
  );
}

/** A file states its duration, so it needs the one to which an open outage has extended the run. */
function scenarioToSave({ prepared, seed, saved: scenario = prepared.scenario }: Counterexample): Scenario {
  if (!hasDerivedDuration(scenario)) return scenario;
  return { ...scenario, durationUs: withActualDuration({ ...prepared, scenario }, seed).scenario.durationUs };
}

/**
 * Writes one scenario file per counterexample into `folder`. Writes none if the tested scenario is the
 * counterexample itself.
 */
export function saveCounterexamples(
  findings: readonly SearchFinding[],
  plan: SearchPlan,
  folder: string,
): SavedCounterexample[] {
  const { space } = plan;
  const names = new Set<string>();
  const savedFindings = new Map<SearchFinding, SavedCounterexample>();
  const failedFirst = findings.toSorted((a, b) => Number(hasFailed(b)) - Number(hasFailed(a)));
  return failedFirst.flatMap((finding): SavedCounterexample[] => {
    const counterexample = finding.counterexample;
    if (counterexample === null) return [];
    const timeline = shownEntries(counterexample.saved ?? counterexample.prepared.scenario);
    // A single fault that fails several checks is written once. A property has a replay command of its own.
    const sharing =
      space.kind === 'single' && finding.check.property === null
        ? failedFirst.filter(
            (each) => each.check.property === null && each.counterexample?.index === counterexample.index,
          )
        : [finding];
    const existing = savedFindings.get(sharing[0]!);
    if (existing !== undefined) return [{ ...existing, finding, counterexample, timeline }];
    const explainArgsOf = (file: string) => [
      'sentinelsim',
      'explain',
      file,
      '--seed',
      String(counterexample.seed),
    ];
    if (space.kind === 'around' && isReplayedByTarget(space, finding)) {
      return [
        {
          finding,
          counterexample,
          timeline,
          file: null,
          replayArgs: targetReplayArgsOf(space.base, plan, finding, counterexample.seed),
          explainArgs: [
            ...explainArgsOf(space.base.path),
            ...loadOptionsToArgs(space.base.reading ?? {}),
            ...thresholdArgsOf(plan, space.base.scenario),
          ],
        },
      ];
    }
    const name = uniqueFileName(finding, names);
    const owner = space.kind === 'clusters' ? null : space.base.path;
    const file = savedRunPath(folder, name, owner);
    const complete = (args: readonly string[]) =>
      withReplayInput(args, counterexample.prepared.scenario, originOf(plan));
    const replayArgs = complete(replayArgsOf(file, finding, counterexample.seed));
    const text = counterexampleText(scenarioToSave(counterexample), originOf(plan), folder, {
      name,
      about:
        counterexample.violation === null
          ? `the worst run for "${finding.check.statement}"`
          : `fails ${finding.check.name}: ${counterexample.violation}`,
      seed: counterexample.seed,
      ...(hasFailed(finding) && {
        property: finding.check.name,
        violatedAtMs: counterexample.violatedAtMs ?? findRelevantCauses(finding.check, counterexample)[0]?.at,
      }),
      expect: sharing.filter(hasFailed).flatMap(({ check }) => expectationsOf(check)),
      head: [shellCommand(replayArgs), ...(owner === null ? [] : [ownerComment(folder, owner)])],
    });
    makeRunFolder(folder);
    writeSavedRun(file, text);
    const saved: SavedCounterexample = {
      timeline,
      finding,
      counterexample,
      file,
      replayArgs,
      explainArgs: complete(explainArgsOf(file)),
    };
    savedFindings.set(finding, saved);
    return [saved];
  });
}

export interface SavedSplitVote extends SplitVote {
  /** Null if there is no run. */
  readonly replay: string | null;
}

/** Saves a run that belongs to no check, and returns the command that replays it. */
export function saveRun(
  { prepared, seed }: Pick<Counterexample, 'prepared' | 'seed'>,
  origin: CounterexampleOrigin,
  folder: string,
  texts: { readonly name: string; readonly about: string; readonly expect: readonly string[] },
): string {
  const file = savedRunPath(folder, texts.name, prepared.path);
  const replay = savedRunCommand(file, seed, prepared.scenario, origin);
  const head = [replay, ownerComment(folder, prepared.path)];
  const text = counterexampleText(prepared.scenario, origin, folder, { ...texts, seed, head });
  makeRunFolder(folder);
  writeSavedRun(file, text);
  return replay;
}

export function saveSplitVote(splitVote: SplitVote, plan: SearchPlan, folder: string | null): SavedSplitVote {
  if (splitVote.run === null || folder === null) return { ...splitVote, replay: null };
  const replay = saveRun(splitVote.run, originOf(plan), folder, {
    name: 'split-vote',
    about:
      'the links between the Sentinels are slow as the master fails, so the first election has no winner',
    expect: plan.requirements.flatMap(({ text, yaml }) => (splitVote.breaks.includes(text) ? yaml : [])),
  });
  return { ...splitVote, replay };
}

/**
 * A file name that is unique within this search. Two requirements can have the same slug if they differ only
 * in punctuation.
 */
function uniqueFileName({ check, verdict }: SearchFinding, taken: Set<string>): string {
  const baseName = `${verdict === 'falsified' ? 'counterexample' : 'worst'}-${slug(check.name)}`;
  let name = baseName;
  for (let number = 2; taken.has(name); number++) name = `${baseName}-${number}`;
  taken.add(name);
  return name;
}
