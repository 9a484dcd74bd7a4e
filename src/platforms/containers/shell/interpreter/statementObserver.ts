import type { Streams } from '../common/streams.ts';
import type { ParsedScript, Statement } from './syntax.ts';

/** Sees each statement of a script, and decides whether it runs. */
export interface StatementObserver {
  begin(script: ParsedScript): void;
  /** Returns the exit status of the statement. */
  observe(
    statement: Statement,
    variables: ReadonlyMap<string, string>,
    streams: Streams,
    run: () => Promise<number>,
  ): Promise<number>;
  end(): void;
}
