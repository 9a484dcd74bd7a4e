/** Compares the replies of a step with those that its comments, sentences and sample output expect. */

import type { CommandRecord } from '../host/dockerHost.ts';
import { expectedRepliesIn, isPrintedReply, replyValueOf } from '../parser/expectedReply.ts';
import { mismatchText } from '../shown/shownOutput.ts';
import type { LineResult, StepRun } from '../stepRun.ts';
import type { StepFinding } from './errorFindings.ts';
import { commentsOf, type StepComment } from './stepComments.ts';

/** Commands whose reply depends on the time, or on the data and clients of the real cluster. */
const VARYING_COMMAND = /^(?:p?ttl|time|lastsave|client|memory|randomkey|publish|xadd|myid|slowlog)$/i;
/** A sample of their replies is only an illustration. */
const COUNTING_COMMAND = /^(?:dbsize|h?(?:in|de)cr(?:by)?|[lr]push|[lhx]len|[sz]card)$/i;
/** Such as a timestamp or an id. */
const VARYING_VALUE = /\d{4}|\d:\d\d|<.+>|\.\.\./;

const cliCallsOf = ({ records }: LineResult): CommandRecord[] =>
  records.filter(({ command }) => command.endsWith('-cli'));

const wordsOf = (results: readonly LineResult[]): string[] =>
  results.flatMap(cliCallsOf).flatMap(({ exchanges }) => exchanges.flatMap(({ words }) => words));

/** The lines that the statements with redis-cli printed. A reply that went into a variable counts as printed. */
function repliesOf(results: readonly LineResult[]): string[] {
  return results.flatMap((each) => {
    const last = cliCallsOf(each).at(-1);
    if (last === undefined || (each.stdout === '' && each.source.includes('|'))) return [];
    return (each.stdout || last.result.stdout).replace(/\n$/, '').split('\n');
  });
}

/** A line that is more than a reply, such as `connected_slaves:2`, only has to contain the value. */
function matches(expected: string, line: string): boolean {
  const value = replyValueOf(expected);
  if (replyValueOf(line) === value) return true;
  const words = (text: string) => ` ${text.split(/[\s:=,."]+/).join(' ')} `;
  return value !== '' && !isPrintedReply(line) && words(line).includes(words(value));
}

function mismatch(line: number, actual: string, expected: readonly string[]): StepFinding {
  return { kind: 'promise', line, basis: 'output', what: mismatchText(actual, expected) };
}

/** The sample's replies must occur in order. It may leave some out. */
function compareSample({ step, lineResults }: StepRun): StepFinding[] {
  const replies = repliesOf(lineResults);
  const hasVaryingNumbers = wordsOf(lineResults).some(
    (word) => VARYING_COMMAND.test(word) || COUNTING_COMMAND.test(word),
  );
  const sample = step.sampleOutput.map((text) => text.trim()).filter((text) => text !== '');
  if (replies.length === 0 || sample.length > replies.length) return [];
  let next = 0;
  for (const [index, expected] of sample.entries()) {
    const isNumber = /^-?\d+$/.test(replyValueOf(expected));
    const isReply = isPrintedReply(expected) || (/^\d+$/.test(expected) && sample.length === 1);
    if (!isReply || VARYING_VALUE.test(expected) || (isNumber && hasVaryingNumbers)) continue;
    const last = replies.length - sample.length + index;
    next =
      replies.findIndex(
        (reply, at) => at >= Math.max(next, index) && at <= last && matches(expected, reply),
      ) + 1;
    if (next === 0) return [mismatch(step.line, replies[last]!, [expected])];
  }
  return [];
}

export class ExpectedReplies {
  /** The arguments that the runbook has sent so far, any of which it may expect to read back. */
  readonly #sentWords = new Set<string>();

  findMismatches(run: StepRun): StepFinding[] {
    const { step, lineResults } = run;
    for (const word of wordsOf(lineResults)) if (word !== '') this.#sentWords.add(word);
    // Of the sentences between two steps, only the first is certain to be about the earlier one.
    const sentences = step.after.filter(({ isShared }, index) => !isShared || index === 0);
    const statements = [...commentsOf(run), ...sentences.map((each) => ({ ...each, scope: lineResults }))];
    return [...statements.flatMap((each) => this.#compare(each)), ...compareSample(run)];
  }

  #compare({ line, text, scope }: StepComment): StepFinding[] {
    const words = wordsOf(scope);
    const readsValue = words.some((word) => /^[hm]?get$/i.test(word));
    const isValue = (word: string) =>
      readsValue &&
      (this.#sentWords.has(word) || /^[a-z]+[\d_-][\w-]*$/i.test(word) || text.includes(`\`${word}\``));
    const expected = expectedRepliesIn(text, isValue);
    const replies = repliesOf(scope);
    if (expected.length === 0 || replies.length === 0 || words.some((word) => VARYING_COMMAND.test(word)))
      return [];
    if (
      expected.some(
        (each) => /<.+>|\.\.\./.test(replyValueOf(each)) || replies.some((reply) => matches(each, reply)),
      )
    )
      return [];
    const shown = repliesOf(scope.filter((each) => repliesOf([each]).length > 0).slice(-1));
    return [mismatch(line, shown.join(' '), expected)];
  }
}
