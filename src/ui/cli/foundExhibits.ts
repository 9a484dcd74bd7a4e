/** The runs that a command has told of, in the lab: what is broken first, each at the moment that it is about. */

import type { Answer } from '../../analysis/study/answer.ts';
import { causesOf } from '../../analysis/test/causes.ts';
import type { SavedCounterexample } from '../../analysis/test/counterexamples.ts';
import { drawn } from '../../analysis/test/draw.ts';
import type { SearchPlan } from '../../analysis/test/plan.ts';
import type { Finding } from '../../analysis/test/search.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { prepare } from '../../input/load/prepare.ts';
import type { LabInput } from '../lab/exhibit.ts';
import { ownExhibit } from '../lab/ownExhibit.ts';
import { namedRuns } from '../report/test/testReport.ts';
import type { Output } from './printing.ts';
import { serveLab } from './serveLab.ts';

/** So much before it, so that it is seen to happen. */
const BEFORE_MS = 500;

function savedExhibit({ finding, found, file }: SavedCounterexample): LabInput {
  const [cause] = causesOf(finding.law, found);
  const { name, statement, requirement } = finding.law;
  const promise = requirement === null ? statement.replace(/\.$/, '') : name;
  const kind = finding.verdict === 'falsified' ? 'not so' : 'the worst run';
  const own = ownExhibit(file === null ? found.prepared : prepare(file), found.seed);
  const exhibit = { ...own, title: `${promise}: ${kind}` };
  return cause === undefined ? exhibit : { ...exhibit, at: cause.at - BEFORE_MS };
}

const isHeld = ({ finding }: SavedCounterexample) => finding.verdict !== 'falsified';

/** Runs that the table names by their seeds alone. */
function seedExhibits(findings: readonly Finding[], plan: SearchPlan): LabInput[] {
  // A table of answers names files.
  if (plan.questions.length > 0) return [];
  const lawOf = new Map(findings.flatMap((finding) => namedRuns(finding).map((run) => [run, finding.law])));
  return [...lawOf].map(([run, law]) => {
    const { prepared, seed } = drawn(plan, run);
    return { ...ownExhibit(prepared, seed), title: `${law.name}, seed ${plan.seed + run}` };
  });
}

/** What `test` has found. */
export async function showFound(
  saved: readonly SavedCounterexample[],
  findings: readonly Finding[],
  plan: SearchPlan,
  pages: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<void> {
  const isFirst = ({ file }: SavedCounterexample, place: number) =>
    file === null || saved.findIndex((each) => each.file === file) === place;
  const runs = saved.filter(isFirst).sort((a, b) => Number(isHeld(a)) - Number(isHeld(b)));
  const exhibits = [...runs.map(savedExhibit), ...seedExhibits(findings, plan)];
  if (exhibits.length > 0) await serveLab(exhibits, 0, pages, output, interrupted);
}

/** What `run` has told of: each seed with what was said about it. */
export async function showSeeds(
  prepared: PreparedRun,
  named: ReadonlyMap<number, string>,
  pages: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<void> {
  const exhibits = [...named].map(([seed, what]): LabInput => {
    const exhibit = ownExhibit(prepared, seed);
    return what === '' ? exhibit : { ...exhibit, title: `Seed ${seed}: ${what}` };
  });
  if (exhibits.length > 0) await serveLab(exhibits, 0, pages, output, interrupted);
}

/** The worst run of each variant that `explore` has compared, by its file. */
export function worstExhibits({ variants }: Answer): Map<string, LabInput> {
  const exhibits = new Map<string, LabInput>();
  for (const { name, worst } of variants)
    if (worst !== null && worst.file !== null)
      exhibits.set(worst.file, {
        ...ownExhibit(prepare(worst.file), worst.seed),
        title: `${name}: ${worst.happened}`,
      });
  return exhibits;
}

export async function showWorst(
  answer: Answer,
  pages: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<void> {
  const exhibits = [...worstExhibits(answer).values()];
  if (exhibits.length > 0) await serveLab(exhibits, 0, pages, output, interrupted);
}
