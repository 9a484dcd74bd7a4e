/** Debuggers and notebooks put an arrow and a line number before the code that they show. */
const GUTTER = /^(?:(?:-*>|[❱│]) *)*(?:\d{1,5}[ |│]+)?/;
const STATEMENT =
  /^(?:at |File "|raise |throw |except |rescue |(?:\} ?)?catch ?\(|import |from \S+ import|class \w+[(:]|\/\/)/;
const NEW_ERROR = /\bthrow new \w|\braise [\w.]+\(|\berrors\.New\(|\bfmt\.Errorf\(/;

/** Source code and stack frames mention errors that need not have happened. */
export function isSourceCode(line: string): boolean {
  // A collector may put a whole stack trace on one line.
  return STATEMENT.test(line.replace(GUTTER, '')) || (NEW_ERROR.test(line) && !/\\n|Traceback/.test(line));
}
