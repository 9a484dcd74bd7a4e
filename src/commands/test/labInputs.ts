/** The runs that `test --lab` opens. */

import { createLabInput } from '../../lab/createLabInput.ts';
import type { LabInput } from '../../lab/labInput.ts';
import { prepareSavedRun } from '../../load/loadScenario.ts';
import { withoutFullStop } from '../../util/text/format.ts';
import { findRelevantCauses } from '../../verdict/search/counterexampleCauses.ts';
import { generateRun } from '../../verdict/search/generateRuns.ts';
import type { SavedCounterexample } from '../../verdict/search/saveCounterexamples.ts';
import type { SearchFinding } from '../../verdict/search/search.ts';
import type { SearchPlan } from '../../verdict/search/searchPlan.ts';
import { reportedRunIndexes } from './report/testReport.ts';

/** Playback starts this long before the cause of a failure, so that the user sees it happen. */
const LEAD_IN_MS = 500;

function counterexampleInput({ finding, counterexample, file }: SavedCounterexample): LabInput {
  const [cause] = findRelevantCauses(finding.check, counterexample);
  const { name, statement, requirement } = finding.check;
  const subject = requirement === null ? withoutFullStop(statement) : name;
  const kind = finding.verdict === 'falsified' ? 'failing run' : 'worst run';
  const { prepared, seed } = counterexample;
  const given = prepared.scenario.deployment.source?.reading;
  const base = createLabInput(file === null ? prepared : prepareSavedRun(file, given), seed);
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

/** Counterexamples come first. */
export function findingInputs(
  saved: readonly SavedCounterexample[],
  findings: readonly SearchFinding[],
  plan: SearchPlan,
): LabInput[] {
  const isFirst = ({ file }: SavedCounterexample, index: number) =>
    file === null || saved.findIndex((each) => each.file === file) === index;
  const runs = saved.filter(isFirst).sort((a, b) => Number(hasPassed(a)) - Number(hasPassed(b)));
  return [...runs.map(counterexampleInput), ...seedInputs(findings, plan)];
}
