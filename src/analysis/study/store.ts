/** Results on disk, as JSON lines: a study that was stopped, even by a kill, goes on where it was. */
import { appendFileSync, existsSync, readFileSync, truncateSync } from 'node:fs';
import { addError, type Problems, startOf, throwErrors } from '../../util/parsing/problems.ts';
import type { Job, JobExecutor, JobResult } from './jobs.ts';

/** Key → the line that has its result. */
export type Results = ReadonlyMap<string, string>;

/** A kill can tear the last line: it is cut off, so that the next one stands alone. */
function mend(file: string): void {
  const bytes = readFileSync(file);
  const end = bytes.lastIndexOf('\n') + 1;
  if (end < bytes.length) truncateSync(file, end);
}

const RESULT = /^\{"key":"[0-9a-f]+","outcomes":\[.*\]\}$/;

/** Of files that other machines may have written; a torn last line is left out. */
export function readResults(files: readonly string[]): Results {
  const results = new Map<string, string>();
  const problems: Problems = [];
  for (const file of files) {
    const lines = readLines(file, problems);
    const wrong = lines.findIndex((line) => !RESULT.test(line));
    if (wrong >= 0)
      addError(
        problems,
        { file, line: wrong + 1, column: 1 },
        'this is no result of a study',
        told(lines[wrong]!),
      );
    else for (const line of lines) results.set(keyOf(line), line);
  }
  throwErrors(problems);
  return results;
}

const told = (found: string) => ({ found, expected: 'a file that sentinelsim explore --shard has written' });

/** Those that end. */
function readLines(file: string, problems: Problems): string[] {
  try {
    return readFileSync(file, 'utf8').split('\n').slice(0, -1);
  } catch (error) {
    addError(problems, startOf(file), `cannot be read: ${(error as Error).message}`, told(''));
    return [];
  }
}

/** A result is written with its key first. */
function keyOf(line: string): string {
  return line.slice('{"key":"'.length, line.indexOf('",'));
}

function lineOf({ key, outcomes }: JobResult): string {
  return `${JSON.stringify({ key, outcomes })}\n`;
}

/** Has jobs played that no result in the file or among `others` stands for, and adds theirs to the file. */
export function remembering(player: JobExecutor, file: string, others: Results = new Map()): JobExecutor {
  const isThere = existsSync(file);
  if (isThere) mend(file);
  const own = readResults(isThere ? [file] : []);
  async function* play(jobs: readonly Job[], stop: AbortSignal): AsyncGenerator<JobResult> {
    const unknown: Job[] = [];
    for (const job of jobs) {
      const line = own.get(job.key) ?? others.get(job.key);
      if (line === undefined) unknown.push(job);
      else yield JSON.parse(line) as JobResult;
    }
    for await (const result of player.play(unknown, stop)) {
      appendFileSync(file, lineOf(result));
      yield result;
    }
  }
  return { play, close: () => player.close() };
}
