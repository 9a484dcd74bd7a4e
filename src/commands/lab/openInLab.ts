/** Implements `--lab` for `run`, `test` and `explore`: opens the reported runs in the lab. */

import { findRelevantCauses } from '../../analysis/search/counterexampleCauses.ts';
import { generateRun } from '../../analysis/search/generateRuns.ts';
import type { SavedCounterexample } from '../../analysis/search/saveCounterexamples.ts';
import type { SearchFinding } from '../../analysis/search/search.ts';
import type { SearchPlan } from '../../analysis/search/searchPlan.ts';
import type { Output } from '../../cli/printing.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { prepare } from '../../input/load/prepare.ts';
import type { Answer } from '../explore/studyResult.ts';
import { reportedRunIndexes } from '../test/report/testReport.ts';
import { createLabInput } from './createLabInput.ts';
import type { LabInput } from './labInput.ts';
import { serveLab } from './serveLab.ts';

/** Playback starts this long before the cause of a failure, so that the user sees it happen. */
const LEAD_IN_MS = 500;

function counterexampleInput({ finding, counterexample, file }: SavedCounterexample): LabInput {
  const [cause] = findRelevantCauses(finding.check, counterexample);
  const { name, statement, requirement } = finding.check;
  const subject = requirement === null ? statement.replace(/\.$/, '') : name;
  const kind = finding.verdict === 'falsified' ? 'failing run' : 'worst run';
  const base = createLabInput(file === null ? counterexample.prepared : prepare(file), counterexample.seed);
  const input = { ...base, title: `${subject}: ${kind}` };
  return cause === undefined ? input : { ...input, at: cause.at - LEAD_IN_MS };
}

const hasPassed = ({ finding }: SavedCounterexample) => finding.verdict !== 'falsified';

/** Returns lab inputs for the runs that the report identifies only by seed. */
function seedInputs(findings: readonly SearchFinding[], plan: SearchPlan): LabInput[] {
  // The report on a deployment's built-in checks names saved scenario files, not seeds.
  if (plan.questions.length > 0) return [];
  const propertyByRun = new Map(
    findings.flatMap((finding) => reportedRunIndexes(finding).map((run) => [run, finding.check])),
  );
  return [...propertyByRun].map(([run, property]) => {
    const { prepared, seed } = generateRun(plan, run);
    return { ...createLabInput(prepared, seed), title: `${property.name}, seed ${plan.seed + run}` };
  });
}

/** Opens the runs that `test` found, counterexamples first. */
export async function openFindingsInLab(
  saved: readonly SavedCounterexample[],
  findings: readonly SearchFinding[],
  plan: SearchPlan,
  labFolder: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<void> {
  const isFirst = ({ file }: SavedCounterexample, index: number) =>
    file === null || saved.findIndex((each) => each.file === file) === index;
  const runs = saved.filter(isFirst).sort((a, b) => Number(hasPassed(a)) - Number(hasPassed(b)));
  const inputs = [...runs.map(counterexampleInput), ...seedInputs(findings, plan)];
  if (inputs.length > 0) await serveLab(inputs, 0, labFolder, output, interrupted);
}

/** Opens the seeds that `run` reported. `descriptions` maps each seed to the text for its title. */
export async function openSeedsInLab(
  prepared: PreparedRun,
  descriptions: ReadonlyMap<number, string>,
  labFolder: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<void> {
  const inputs = [...descriptions].map(([seed, description]): LabInput => {
    const input = createLabInput(prepared, seed);
    return description === '' ? input : { ...input, title: `Seed ${seed}: ${description}` };
  });
  if (inputs.length > 0) await serveLab(inputs, 0, labFolder, output, interrupted);
}

/** Returns the worst run of each variant of a study, keyed by its scenario file. */
export function worstRunInputs({ variants }: Answer): Map<string, LabInput> {
  const inputs = new Map<string, LabInput>();
  for (const { name, worst } of variants)
    if (worst !== null && worst.file !== null)
      inputs.set(worst.file, {
        ...createLabInput(prepare(worst.file), worst.seed),
        title: `${name}: ${worst.happened}`,
      });
  return inputs;
}

export async function openWorstRunsInLab(
  answer: Answer,
  labFolder: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<void> {
  const inputs = [...worstRunInputs(answer).values()];
  if (inputs.length > 0) await serveLab(inputs, 0, labFolder, output, interrupted);
}
