/** Sentences in parts, so that a report can end after any part and never has to cut a text. */
import { capitalizeWord } from './format.ts';

/** A main clause, and the detail that follows its colon. Neither has a full stop. */
export interface Clauses {
  readonly main: string;
  readonly detail?: string | undefined;
}

/** A string is whole, and has its full stop. */
export type Sentence = string | Clauses;

export const clausesText = ({ main, detail }: Clauses): string => (detail ? `${main}: ${detail}` : main);

export function paragraphOf(sentences: readonly Sentence[]): string {
  const texts = sentences.map((each) => (typeof each === 'string' ? each : `${clausesText(each)}.`));
  return texts.filter((text) => text !== '').join(' ');
}

/** Each way to divide a paragraph after a clause or sentence, from the shortest start to the whole. */
export function divisionsOf(sentences: readonly Sentence[]): [start: string, rest: string][] {
  return sentences.flatMap((sentence, index): [string, string][] => {
    const [before, after] = [sentences.slice(0, index), sentences.slice(index + 1)];
    const whole: [string, string] = [paragraphOf([...before, sentence]), paragraphOf(after)];
    if (typeof sentence === 'string' || !sentence.detail) return [whole];
    const start = paragraphOf([...before, { main: sentence.main }]);
    return [[start, paragraphOf([{ main: capitalizeWord(sentence.detail) }, ...after])], whole];
  });
}
