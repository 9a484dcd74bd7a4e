/** Sets the facts against the causes of a symptom, and chooses the question that separates those that remain. */
import { renamedCommand } from '../../../domain/causes/accessCauses.ts';
import { KNOWN_CAUSES } from '../../../domain/causes/allCauses.ts';
import type { Cause } from '../../../domain/causes/cause.ts';
import { FACTS, type FactKind } from '../../../domain/causes/facts.ts';
import type { Question } from '../../../domain/causes/questions.ts';
import { SYMPTOMS, type SymptomId, type SymptomType } from '../../../domain/causes/symptoms.ts';
import type { Fact, Facts, RuleFinding, Symptom } from './fact.ts';
import { factsAbout, isAnswered } from './relevance.ts';

export interface CauseEvaluation {
  /** The symptom that was evaluated, or the one from which it results. */
  readonly id: SymptomId;
  /** The causes that fit best, the most likely first. */
  readonly causes: readonly Cause[];
  /** The less likely causes that nothing excludes. */
  readonly others: readonly Cause[];
  /** `open` if `causes` remain only because nothing excludes them, even if there is just one. */
  readonly certainty: 'confirmed' | 'likely' | 'open';
  /** The facts that confirmed a cause, or else those that excluded one. */
  readonly facts: readonly Fact[];
  /** The findings of `check` that name one of `causes`. */
  readonly ruleFindings: readonly RuleFinding[];
  readonly question: Question | null;
}

const excludes = (kind: FactKind, { excludedBy = [] }: Cause) => excludedBy.includes(kind);
const confirms = (kind: FactKind, { confirmedBy = [] }: Cause) => confirmedBy.includes(kind);

export function candidatesOf(id: SymptomId): Cause[] {
  return KNOWN_CAUSES.filter(({ symptoms }) => symptoms?.includes(id)).sort(
    (a, b) => Number(b.isCommon ?? false) - Number(a.isCommon ?? false) || (a.id < b.id ? -1 : 1),
  );
}

const sourcesOf = (id: SymptomId) => (SYMPTOMS[id] as SymptomType).resultsFrom ?? {};

function explains({ symptoms = [], sideEffects = [] }: Cause, id: SymptomId): boolean {
  return symptoms.includes(id) || sideEffects.includes(id);
}

export function evaluate(symptom: Symptom, allFacts: Facts): CauseEvaluation {
  const facts = factsAbout(symptom, allFacts);
  const sources = sourcesOf(symptom.id);
  const link = facts.find(({ kind }) => kind in sources);
  if (link === undefined) return weigh(symptom, facts, allFacts);
  const source = evaluate({ ...symptom, id: sources[link.kind]! }, allFacts);
  return { ...source, facts: [link, ...source.facts] };
}

function weigh(symptom: Symptom, facts: readonly Fact[], allFacts: Facts): CauseEvaluation {
  const { id, facts: own = [] } = symptom;
  const kinds = [...own, ...facts.map(({ kind }) => kind)];
  const rulesOf = (cause: Cause) => (allFacts.ruleFindings ?? []).filter((each) => each.cause === cause);
  // A denial on one node counts, whatever another node has not denied.
  const isOverruled = (kind: FactKind, cause: Cause) =>
    FACTS[kind].scope === 'node' && facts.some((fact) => fact.denial && confirms(fact.kind, cause));
  const possible = KNOWN_CAUSES.filter(
    (cause) =>
      [id, ...Object.values(sourcesOf(id))].some((each) => explains(cause, each)) &&
      !kinds.some((kind) => excludes(kind, cause) && !FACTS[kind].isPartial && !isOverruled(kind, cause)),
  );
  const result = (
    certainty: CauseEvaluation['certainty'],
    causes: readonly Cause[],
    used: readonly Fact[],
  ) => ({
    id,
    certainty,
    causes,
    others: certainty === 'confirmed' ? [] : possible.filter((cause) => !causes.includes(cause)),
    facts: used,
    ruleFindings: causes.flatMap(rulesOf),
    question: null,
  });

  const proofsOf = (cause: Cause) =>
    facts.filter(
      (fact) => !FACTS[fact.kind].isWeak && (fact.cause ? fact.cause === cause : confirms(fact.kind, cause)),
    );
  const confirmed = possible.filter((cause) => proofsOf(cause).length > 0);
  if (confirmed.length > 0) return result('confirmed', confirmed, confirmed.flatMap(proofsOf));

  const signsOf = ({ confirmedBy = [], likelyIf = [] }: Cause) => [
    ...confirmedBy.filter((kind) => FACTS[kind].isWeak && kinds.includes(kind)),
    ...likelyIf.filter((all) => all.every((kind) => kinds.includes(kind))).flat(),
  ];
  // A defect of the deployment need not be what happened this time.
  const likely = possible.filter(
    (cause) => signsOf(cause).length > 0 || rulesOf(cause).some(({ isError }) => isError),
  );
  if (likely.length > 0)
    return result(
      'likely',
      likely,
      facts.filter(({ kind }) => likely.flatMap(signsOf).includes(kind)),
    );

  const isTypical = (kind: FactKind, { typicalFacts = [] }: Cause) => typicalFacts.includes(kind);
  const supportOf = (cause: Cause) =>
    new Set(kinds.filter((kind) => isTypical(kind, cause))).size + rulesOf(cause).length;
  const usual = candidatesOf(id).filter((cause) => !own.some((kind) => excludes(kind, cause)));
  const causes = usual
    .filter((cause) => !kinds.some((kind) => excludes(kind, cause)))
    .sort((a, b) => supportOf(b) - supportOf(a));
  const used = facts.filter(
    ({ kind }) =>
      usual.some((cause) => excludes(kind, cause)) || causes.some((cause) => isTypical(kind, cause)),
  );
  if (causes.length === 1 && supportOf(causes[0]!) > 0) return result('likely', causes, used);
  // Older versions have neither ACL LOG nor the error statistics that show a renamed command.
  const isAvailable = (question: Question) =>
    !(
      (question.startsWith('ACL') || (question === 'INFO' && possible.includes(renamedCommand))) &&
      kinds.includes('before-redis-6')
    );
  const open = SYMPTOMS[id].questions.filter(
    (question) => isAvailable(question) && !isAnswered(question, symptom, allFacts),
  );
  const linking = (Object.keys(sourcesOf(id)) as FactKind[]).map((kind) => FACTS[kind].answers);
  // Which symptom this one results from decides which causes apply at all.
  const first = open.find(
    (each) => !kinds.includes('quorum-reachable') && linking.some((all) => all.includes(each)),
  );
  const question = first ?? bestQuestion(open, causes, kinds) ?? bestQuestion(open, possible, kinds);
  return { ...result('open', causes, used), question };
}

/** The facts that an answer can show if `cause` is the true one. */
function outcomesOf(question: Question, cause: Cause): FactKind[] {
  return (Object.keys(FACTS) as FactKind[]).filter(
    (kind) => FACTS[kind].answers.includes(question) && !excludes(kind, cause),
  );
}

const suggests = (kind: FactKind, cause: Cause) =>
  confirms(kind, cause) || (cause.likelyIf ?? []).some(([first]) => first === kind);

const ruledOutBy = (kind: FactKind, cause: Cause, causes: readonly Cause[]) =>
  causes.filter((other) => other !== cause && (suggests(kind, cause) || excludes(kind, other)));

/** The question whose answer can rule out the most causes, summed over each cause as the true one. */
function bestQuestion(
  questions: readonly Question[],
  causes: readonly Cause[],
  known: readonly FactKind[],
): Question | null {
  const gainOf = (question: Question, cause: Cause) =>
    new Set(
      outcomesOf(question, cause)
        .filter((kind) => !known.includes(kind))
        .flatMap((kind) => ruledOutBy(kind, cause, causes)),
    ).size;
  // Config files are more work to collect than one reply, and say nothing about the network.
  const scoreOf = (question: Question) =>
    causes.reduce((sum, cause) => sum + gainOf(question, cause), 0) / (question === 'config' ? 2 : 1);
  return questions.filter((each) => scoreOf(each) > 0).sort((a, b) => scoreOf(b) - scoreOf(a))[0] ?? null;
}

/** What the answer usually shows if this is the cause. Null if the table does not say. */
export function typicalAnswer(
  question: Question,
  { confirmedBy = [], typicalFacts = [], likelyIf = [] }: Cause,
): FactKind | null {
  return (
    [...confirmedBy, ...typicalFacts, ...likelyIf.flat()].find(
      (kind) => kind !== 'logged' && !FACTS[kind].isRare && FACTS[kind].answers.includes(question),
    ) ?? null
  );
}
