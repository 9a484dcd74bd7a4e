/** Chooses the one question of a report. */
import { FACTS, type FactKind } from '../../../../domain/causes/facts.ts';
import type { BareAnswer } from '../../../../domain/liveState/liveState.ts';
import type { Diagnosis, Explanation, Finding } from '../../../../explain/explanation.ts';
import type { Facts } from '../../../../explain/replies/diagnosis/fact.ts';
import type { OpenPoint } from '../../../../explain/replies/diagnosis/requests.ts';

/** `asked` is the diagnosis whose question the report asks, if any. */
export type DiagnosedExplanation = Explanation & { readonly asked: Diagnosis | undefined };

/** What a file adds as the answer to the question of a report. Null if it cannot be that answer. */
export function answerTo(
  { question: note, asked: diagnosis }: DiagnosedExplanation,
  { file, kind }: BareAnswer,
): Facts | null {
  if (!note) return null;
  const question = diagnosis?.questionId;
  // Source code has too many forms to be recognised, unlike the other answers.
  if (kind === 'unread' && question !== 'client settings') return null;
  if (/\.log$/.test(file) && !question?.startsWith('log')) return null;
  if (!question) return { facts: [], answers: [], answeredNotes: [note] };
  const subject = {
    node: file,
    address: diagnosis.about ?? undefined,
    isSentinel: question === 'ACL LOG of a Sentinel',
  };
  const facts = (Object.keys(FACTS) as FactKind[])
    .filter((each) => kind === 'empty' && FACTS[each].isEmptyAnswer && FACTS[each].answers.includes(question))
    .map((each) => ({ ...subject, kind: each, text: `is taken for an empty answer to ${question}` }));
  return { facts, answers: [{ ...subject, question }] };
}

export function assumptionsAbout({ file, kind }: BareAnswer, answer: Facts | null): string[] {
  if (answer === null) return kind === 'empty' ? [`${file} is empty and answers no question`] : [];
  const question = answer.answers[0]?.question ?? 'an earlier question';
  return [`${file} is the ${kind === 'empty' ? 'empty ' : ''}answer to ${question}`];
}

/** The first point that is not answered. A finding that names its cause ends the search. */
export function questionOf(
  ranked: readonly Finding<OpenPoint>[],
  isAnswered: (point: OpenPoint) => boolean,
): OpenPoint | null {
  for (const { causes, unknown, isMinor } of ranked) {
    const note = unknown.find((each) => !isAnswered(each));
    if (note !== undefined) return note;
    if (causes !== undefined && !isMinor) return null;
  }
  return null;
}
