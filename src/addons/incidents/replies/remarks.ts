/** Finds the errors of programs around Redis. */

import type { Remark } from '../../../domain/liveState/liveState.ts';
import { shownMessage } from '../../../domain/secrets/shownMessage.ts';
import { shownOutput } from '../../../domain/shown/shownOutput.ts';
import { isSourceCode } from './sourceCode.ts';

/** The more specific come first. */
const FORMS: readonly (readonly [Remark['kind'], RegExp])[] = [
  ['probe-kill', /Container \S+ failed (?:liveness|startup) probe/],
  [
    'operator-finds-no-master',
    /no (?:real )?master pods? found|number of redis nodes known as master is different|[Mm]ore than one master, fix manually/,
  ],
  [
    'no-permission',
    /(?:\b(?:cp|mv|sed|grep|mkdir|touch|chown|chmod)|: line \d+): .*: (?:Permission denied|Read-only file system)/,
  ],
  ['crash-loop', /\bCrashLoopBackOff\b/],
  ['no-backend', /backend '?\S+ has no server available/],
  [
    'unknown-error',
    /\w(?:Error|Exception)(?::|$)|\b(?:ERROR|FATAL|ALERT|WARN(?:ING)?)\b|^(?:[Ee]rror|panic|fatal)\b.{0,30}:|level\W{1,3}(?:error|fatal|warn)|^Warning {2}|: Permission denied/,
  ],
];

/** A longer text is a log, and trying each pattern on each of its lines would be slow. */
const MAX_LINES = 5000;
const MAX_LINE_LENGTH = 2000;
const MAX_UNKNOWN_ERRORS = 20;
/** Python prints this between an exception and the one that wraps it. */
const WRAPPED = /^(?:During handling of the above exception|The above exception was the direct cause)/;

export class RemarkReader {
  private readonly found: Remark[] = [];

  read(whole: string, file: string, line: number): void {
    if (isSourceCode(whole)) return;
    const last = this.found.at(-1);
    if (WRAPPED.test(whole) && last?.kind === 'unknown-error' && last.file === file && line - last.line <= 2)
      this.found.pop();
    if (line > MAX_LINES) return;
    const start = whole.slice(0, MAX_LINE_LENGTH);
    const [kind] = FORMS.find(([, each]) => each.test(start)) ?? [];
    if (kind === undefined) return;
    const isError = kind === 'unknown-error';
    if (this.found.filter((each) => each.kind === kind).length >= (isError ? MAX_UNKNOWN_ERRORS : 1)) return;

    const text: string = kind === 'no-permission' ? shownOutput(start) : shownMessage(start);
    this.found.push({ kind, text, file, line });
  }

  /** The more specific first. */
  remarks(): Remark[] {
    return FORMS.flatMap(([kind]) => this.found.filter((each) => each.kind === kind));
  }
}
