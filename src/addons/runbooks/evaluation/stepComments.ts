/** Finds the shell comments of a step, and the statements that each is about. */
import { HEREDOC } from '../parser/blockLines.ts';
import { startsWithExpectation } from '../parser/expectedReply.ts';
import type { CommandLine } from '../parser/runbook.ts';
import type { LineResult, StepRun } from '../stepRun.ts';

export interface StepComment {
  readonly line: number;
  readonly text: string;
  readonly scope: readonly LineResult[];
}

const isComment = (line?: CommandLine): boolean => /^\s*#/.test(line?.text ?? '');
const isCommand = (line?: CommandLine): boolean => /^\s*[^\s#]/.test(line?.text ?? '');

function commentIn({ text }: CommandLine): string | undefined {
  const masked = text.replace(/"[^"]*"|'[^']*'|(?:^|\s)#.*/g, (part) =>
    /^["']/.test(part) ? '_'.repeat(part.length) : part,
  );
  return /(?:^|\s)#(?!!)\s*(.*)$/.exec(masked)?.[1]?.trimEnd();
}

function commentsIn(lines: readonly CommandLine[]) {
  return lines.flatMap((each, index) => {
    const own = commentIn(each);
    if (own === undefined) return [];
    const next = lines[index + 1];
    const isExpectation = isComment(each) && startsWithExpectation(own);
    return {
      line: each.line,
      // The reply may stand on the line below `# Expected:`.
      text: isExpectation && own.endsWith(':') && isComment(next) ? `${own} ${commentIn(next!)}` : own,
      isTrailing: !isComment(each),
      isExpectation,
      followsCommand: isCommand(
        lines
          .slice(0, index)
          .findLast((line) => !isComment(line) || !startsWithExpectation(commentIn(line) ?? '')),
      ),
      precedesCommand: isCommand(lines.slice(index).find((line) => !isComment(line))),
    };
  });
}

/** The executions of the last statement that starts at or above the line. Empty if it did not run. */
function statementsEndingAt(line: number, { step, lineResults }: StepRun): LineResult[] {
  const last = lineResults.findLast((each) => each.line <= line);
  if (last === undefined) return [];
  const span = step.lines.filter((each) => each.line >= last.line && each.line <= line && isCommand(each));
  const isWhole = HEREDOC.test(last.text) || span.length <= last.source.split('\n').length;
  return isWhole ? lineResults.filter((each) => each.line === last.line) : [];
}

/**
 * A trailing comment is about its own statement, and any other about those below it. An expected reply is about
 * the statement above it, unless the step writes them above their commands.
 */
export function commentsOf(run: StepRun): StepComment[] {
  const { step, lineResults } = run;
  const comments = commentsIn(step.lines);
  const areRepliesAbove = comments.some(
    (each) => each.isExpectation && each.precedesCommand && !each.followsCommand,
  );
  return comments.map(({ line, text, isTrailing, isExpectation, precedesCommand }, index) => {
    if (isTrailing || (isExpectation && !(precedesCommand && areRepliesAbove)))
      return { line, text, scope: statementsEndingAt(line, run) };
    const next = comments.slice(index + 1).find((each) => each.line > line + 1)?.line ?? Infinity;
    return { line, text, scope: lineResults.filter((each) => each.line > line && each.line < next) };
  });
}
