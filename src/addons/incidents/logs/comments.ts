/** Tells comments from pasted log lines, which begin with `#` too if only their level is left of the stamp. */

interface NumberedText {
  readonly line: number;
  readonly text: string;
}

const CODE_FILE = /\.(?:conf|cfg|ini|env|toml|ya?ml|j2|sh|py|rb)$/;
/** A directive, a command, a key, an assignment, an item or a section. A sentence ends with a mark. */
const CODE =
  /^(?:[a-z_][\w.-]*[ :=(]|\w+ ?=|(?:SENTINEL|RUN|FROM|COPY|CMD|ENV|ENTRYPOINT) |- \S|\[\w+\]$)(?!.* [a-z]+[.?!:]$)/;
/** A comment may be set off by an empty line. */
const MAX_DISTANCE_LINES = 2;

/** The numbers of the lines that begin with `#`, and stand in a file of code, in a script, or next to code. */
export function commentLinesOf(path: string, lines: Iterable<NumberedText>): Set<number> {
  const comments = new Set<number>();
  let isInCode = CODE_FILE.test(path);
  let previous: NumberedText | undefined;
  let undecided: number[] = [];
  for (const each of lines) {
    const { line, text } = each;
    if (text === '') continue;
    if (text.startsWith('#')) {
      isInCode ||= text.startsWith('#!/');
      const followsCode = previous?.line === line - 1 && (comments.has(line - 1) || CODE.test(previous.text));
      if (isInCode || followsCode) comments.add(line);
      else undecided.push(line);
    } else if (undecided.length > 0) {
      if (line - undecided.at(-1)! <= MAX_DISTANCE_LINES && CODE.test(text))
        for (const number of undecided) comments.add(number);
      undecided = [];
    }
    previous = each;
  }
  return comments;
}
