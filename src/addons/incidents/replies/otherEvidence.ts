/** Reads what a paste has besides the logs and replies of Redis: client errors, config files and output of the host. */

import type { LiveState } from '../../../domain/liveState/liveState.ts';
import { bareMessageOf } from '../logs/bareMessages.ts';
import { commentLinesOf } from '../logs/comments.ts';
import { type LogFile, rawLines } from '../logs/textLines.ts';
import { ClientErrorReader } from './clientErrors.ts';
import { ConfigReader } from './configExcerpts.ts';
import { HostOutputReader } from './hostOutput.ts';
import { ProbeReader } from './portProbes.ts';
import { RemarkReader } from './remarks.ts';
import { plainLine } from './replyLines.ts';

export type OtherEvidence = Pick<
  LiveState,
  'lookups' | 'kernelLog' | 'clientErrors' | 'configs' | 'failedProbes'
>;

/** The stamp of Redis, or what a collector leaves of it. */
const REDIS_LOG_LINE = /\d:[XMSC] \d|\d\.\d{3} [#*] |\b(?:redis|valkey)(?:-server|-sentinel)?\[\d+\]: |^>>> /;

/** The reader of logs takes these, in whatever format they come, except as a quote in a sentence. */
const LOGGED_EVENT = /(?<![a-z] [`"'])(?<![a-z])[+-][a-z-]{4,40} (?:master|slave|sentinel) \S+ \S+ \d/;

function* numberedLines(file: LogFile): Generator<{ line: number; text: string }> {
  let line = 0;
  for (const raw of rawLines(file))
    yield { line: ++line, text: REDIS_LOG_LINE.test(raw) ? '' : plainLine(raw) };
}

export class OtherEvidenceReader {
  private readonly host = new HostOutputReader();
  private readonly probes = new ProbeReader();
  readonly client = new ClientErrorReader();
  readonly remarks = new RemarkReader();
  private readonly config = new ConfigReader();

  /** Returns the numbers of the lines that it has read. `skipped` are those of replies. */
  read(file: LogFile, skipped: ReadonlySet<number>): number[] {
    const used: number[] = [];
    // Finding them takes a second pass over the file, which most logs do not need.
    let comments: Set<number> | undefined;
    let number = 0;
    for (const raw of rawLines(file)) {
      if (skipped.has(++number) || REDIS_LOG_LINE.test(raw) || raw.trim() === '') continue;
      const text = plainLine(raw);
      if (text.startsWith('#')) comments ??= commentLinesOf(file.path, numberedLines(file));
      // The first line may be the heading of a post.
      const isOtherText = bareMessageOf(text) === null && (number === 1 || !comments?.has(number));
      const isRead =
        this.probes.read(text, file.path, number) ||
        this.config.read(text, file.path, number) ||
        this.host.read(text, file.path, number) ||
        (isOtherText && this.client.read(text, file.path, number));
      if (isRead) used.push(number);
      else if (isOtherText && !LOGGED_EVENT.test(text)) this.remarks.read(text, file.path, number);
    }
    return used;
  }

  /** Has only the kinds that were found. */
  evidence(): OtherEvidence {
    const { lookups, oomKills, isConclusive } = this.host;
    const [clientErrors, configs] = [this.client.namedErrors(), this.config.excerpts()];
    return {
      ...(lookups.length > 0 && { lookups }),
      ...(oomKills !== null && { kernelLog: { oomKills, isConclusive } }),
      ...(clientErrors.length > 0 && { clientErrors }),
      ...(this.probes.failures.length > 0 && { failedProbes: this.probes.failures }),
      ...(configs.length > 0 && { configs }),
    };
  }
}
