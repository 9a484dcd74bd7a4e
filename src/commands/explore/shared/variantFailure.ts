/** A known failure that only some variants have. */
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { paragraphOf } from '../../../util/text/clauses.ts';
import { decapitalizeWord } from '../../../util/text/format.ts';

export function failureWith(names: string, failure: KnownFailure): KnownFailure {
  const [first, ...others] = failure.sentences ?? [failure.text];
  const withNames = (text: string): string => `With ${names}, ${decapitalizeWord(text)}`;
  const lead = typeof first === 'string' ? withNames(first) : { ...first, main: withNames(first!.main) };
  return {
    ...failure,
    text: paragraphOf([lead, ...others]),
    sentences: failure.sentences && [lead, ...others],
  };
}
