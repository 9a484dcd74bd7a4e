/**
 * Injects each cause of examples/causes into a simulated cluster, hands over a random part of the evidence, and
 * answers the questions from the simulation. DIAGNOSIS_RUNS=50 searches longer, and prints how often that ends at the cause.
 */
import { readdirSync } from 'node:fs';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { KNOWN_CAUSES } from '../../../../../src/domain/causes/allCauses.ts';
import type { Explanation, Finding } from '../../../../../src/explain/explanation.ts';
import { explainPastes } from './explainPastes.ts';
import { type Files, simulatedIncident } from './simulatedIncident.ts';

const RUNS = Number(process.env.DIAGNOSIS_RUNS ?? 3);
const MAX_QUESTIONS = 4;
const causes = readdirSync('examples/causes').map(
  (file) => KNOWN_CAUSES.find(({ id }) => `${id}.yaml` === file)!,
);

const tally = { samples: 0, withSymptom: 0, atOnce: 0, afterTwo: 0, amongCandidates: 0, furtherCause: 0 };

const keyOf = ({ diagnosis, kind, steps }: Finding) =>
  `${kind} ${diagnosis!.symptom} ${diagnosis!.about} ${steps[0]?.node} ${steps[0]?.what}`;
const diagnosed = ({ findings }: Explanation) => findings.filter(({ diagnosis }) => diagnosis !== undefined);

const notExcluded = ({ diagnosis }: Finding) => [...diagnosis!.candidates, ...diagnosis!.otherCandidates];
/** The causes that a finding states, as certain or as likely. */
const verdictOf = ({ title, causes = [], diagnosis, unknown }: Finding) =>
  /^(?:Likely c|C)ause:/.test(title) || (diagnosis === undefined && unknown.length === 0)
    ? causes
    : diagnosis?.isConfirmed
      ? diagnosis.candidates
      : [];

function expectNotWider(before: Explanation, after: Explanation): void {
  for (const earlier of diagnosed(before))
    for (const later of diagnosed(after).filter((each) => keyOf(each) === keyOf(earlier)))
      expect(notExcluded(earlier), keyOf(earlier)).toEqual(expect.arrayContaining(notExcluded(later)));
}

test.each(causes)('$id', { timeout: 20_000 * RUNS }, ({ id, symptoms = [], sideEffects = [] }) => {
  const { pieces, answer, furtherCauses } = simulatedIncident(`examples/causes/${id}.yaml`, 1);
  const explain = (files: Files) => {
    const explanation = explainPastes(files);
    for (const finding of explanation.findings) {
      const { diagnosis, title } = finding;
      const label = `${title} from ${Object.keys(files)}: ${JSON.stringify(diagnosis)}`;
      expect([id, ...furtherCauses(diagnosis?.about)], label).toEqual(
        expect.arrayContaining([...verdictOf(finding)]),
      );
      if ([...symptoms, ...sideEffects].some((each) => each === diagnosis?.symptom))
        expect(notExcluded(finding), label).toContain(id);
    }
    return explanation;
  };
  const parts = fc.shuffledSubarray(pieces, { minLength: 1, maxLength: Math.min(3, pieces.length) });
  fc.assert(
    fc.property(parts, fc.constantFrom(...pieces), (given, extra) => {
      let files: Files = Object.assign({}, ...given);
      const rounds = [explain(files)];
      expectNotWider(rounds[0]!, explain({ ...files, ...extra }));
      const asked: string[] = [];
      while (asked.length < MAX_QUESTIONS) {
        const { question: note, findings } = rounds.at(-1)!;
        const question = findings
          .map(({ diagnosis }) => diagnosis?.question)
          .find((each) => each && note?.includes(each));
        if (!question) break;
        expect(asked).not.toContain(question);
        asked.push(question);
        const reply = answer(question);
        if (reply === null) break;
        files = { ...files, ...reply };
        rounds.push(explain(files));
        expectNotWider(rounds.at(-2)!, rounds.at(-1)!);
      }
      const [first, last] = [rounds[0]!, rounds.slice(0, 3).at(-1)!].map(({ findings }) => findings[0]);
      tally.samples++;
      if ((first?.causes ?? first?.diagnosis?.candidates ?? []).length === 0) return;
      tally.withSymptom++;
      if (verdictOf(first!).includes(id)) tally.atOnce++;
      if (verdictOf(last!).includes(id)) tally.afterTwo++;
      else if (verdictOf(last!).length > 0) tally.furtherCause++;
      else if (last!.causes?.includes(id)) tally.amongCandidates++;
    }),
    { numRuns: RUNS, endOnFailure: true },
  );
});

afterAll(() => {
  if (process.env.DIAGNOSIS_RUNS) process.stdout.write(`${JSON.stringify(tally)}\n`);
});
