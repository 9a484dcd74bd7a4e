/** Runs a program in each way that its versions may read it. */
import { isEqual } from 'es-toolkit';
import { refuse } from './shellErrors.ts';

/** Picks one of the options. Within a run, the same question gets the same answer. */
export type Choose = <Option>(doubt: string, options: readonly Option[]) => Option;

const MAX_READINGS = 32;

/** Refuses only if a doubt changes the result. `run` must have no side effects. */
export function inEveryReading<Result>(run: (choose: Choose) => Result): Result {
  const readings = [{ cause: '', answers: new Map<string, number>() }];
  let first: Result | undefined;
  for (const { cause, answers } of readings) {
    const result = run((doubt, options) => {
      const question = JSON.stringify([doubt, options]);
      if (answers.has(question)) return options[answers.get(question)!]!;
      if (readings.length + options.length - 1 > MAX_READINGS) refuse(doubt);
      for (let index = 1; index < options.length; index++)
        readings.push({ cause: doubt, answers: new Map(answers).set(question, index) });
      answers.set(question, 0);
      return options[0]!;
    });
    first ??= result;
    if (!isEqual(result, first)) refuse(cause);
  }
  return first!;
}
