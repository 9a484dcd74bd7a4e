/** All printing of the command line: the account to stdout, diagnostics and progress to stderr. */
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { formatDiagnostic } from '../../util/parsing/diagnostic.ts';
import { STAND_IN } from '../../util/parsing/problems.ts';
import { list, span, thousands } from '../../util/text/numbers.ts';
import { quoted } from '../../util/text/shellCommand.ts';

export interface Stream {
  write(text: string): boolean;
  once(event: 'drain', listener: () => void): unknown;
  readonly isTTY?: boolean;
}

export interface Output {
  readonly out: Stream;
  readonly err: Stream;
  readonly colour: boolean;
}

/** Colour only where a person looks at it, unless they say otherwise. */
export function wantsColour(
  stream: Stream,
  asked: boolean,
  environment: Readonly<Record<string, string | undefined>>,
): boolean {
  if (!asked || (environment.NO_COLOR ?? '') !== '') return false;
  const forced = environment.FORCE_COLOR ?? '';
  if (forced !== '') return forced !== '0';
  return stream.isTTY === true && environment.TERM !== 'dumb';
}

export function printText(output: Output, text: string): void {
  output.out.write(text.endsWith('\n') ? text : `${text}\n`);
}

/** Writes a piece to stdout and waits while the reader is slower than we are. */
export async function printPiece(output: Output, text: string): Promise<void> {
  if (output.out.write(text)) return;
  await new Promise<void>((resolve) => {
    output.out.once('drain', resolve);
  });
}

export function printDiagnostics(output: Output, diagnostics: readonly Diagnostic[]): void {
  for (const diagnostic of diagnostics) output.err.write(`${formatDiagnostic(diagnostic)}\n`);
}

/** What is wrong with the files, beside an answer: what `check` tells is named in one line. */
export function printRemarks(output: Output, notes: readonly Diagnostic[], target: string): void {
  const isOwn = ({ rule }: Diagnostic) => rule === undefined || rule === STAND_IN;
  const rules = [...new Set(notes.flatMap((note) => (isOwn(note) ? [] : note.rule!)))];
  printDiagnostics(output, notes.filter(isOwn));
  if (rules.length === 0) return;
  printComplaint(output, `in the files: ${list(rules)}; sentinelsim check ${quoted(target)} tells more`);
}

export function printComplaint(output: Output, text: string): void {
  output.err.write(`${text}\n`);
}

/** Says each text once, beside a bar that may be there. */
export function complainOnce({ err }: Output): (text: string) => void {
  const said = new Set<string>();
  return (text) => {
    if (said.has(text)) return;
    said.add(text);
    err.write(`${err.isTTY === true ? '\r\x1b[K' : ''}${text}\n`);
  };
}

/** `60 s simulated in 2.1 ms (median of 9), 28,000 × real time`. */
export function speedText(simulatedMs: number, wallMs: number, note: string): string {
  const times = Math.round(simulatedMs / Math.max(wallMs, 0.001));
  const digits = Math.max(0, String(times).length - 2);
  const rounded = Math.round(times / 10 ** digits) * 10 ** digits;
  const wall = wallMs < 10 ? `${wallMs.toFixed(1)} ms` : span(wallMs);
  return `${thousands(Math.round(simulatedMs / 1000))} s simulated in ${wall}${note}, ${thousands(rounded)} × real time`;
}

const BAR_WIDTH = 30;
const REDRAW_MS = 100;

/** A rough span, as an estimate deserves: `12 s`, `3 min`. */
function estimate(ms: number): string {
  const seconds = Math.ceil(ms / 1000);
  return seconds < 100 ? `${seconds} s` : `${Math.ceil(seconds / 60)} min`;
}

/** A bar with an estimate on a terminal; nothing elsewhere. */
export interface Progress {
  /** `done` runs; `note` is added, or stands in place of the estimate when all runs are done. */
  update(done: number, note?: string): void;
  clear(): void;
}

/** For so many runs, or for as many as begin in `timeMs`. */
export function startProgress(output: Output, runs: number, timeMs: number | null = null): Progress {
  if (output.err.isTTY !== true) return { update: () => {}, clear: () => {} };
  const startedAt = performance.now();
  let drawnAt = startedAt;
  const textOf = (done: number, share: number, spentMs: number, note: string) => {
    const of = timeMs === null ? `of ${thousands(Math.max(done, runs))} runs` : 'runs';
    const left = share < 1 ? `${estimate((spentMs / share) * (1 - share))} left` : '';
    return [`${thousands(done)} ${of}`, left, note].filter((part) => part !== '').join(', ');
  };
  return {
    update(done, note = '') {
      const now = performance.now();
      if (now - drawnAt < REDRAW_MS) return;
      drawnAt = now;
      const spentMs = now - startedAt;
      const share = Math.min(1, Math.max(done / runs, timeMs === null ? 0 : spentMs / timeMs));
      const full = Math.floor(share * BAR_WIDTH);
      const bar = '█'.repeat(full) + '░'.repeat(BAR_WIDTH - full);
      output.err.write(`\r\x1b[K${bar} ${textOf(done, share, spentMs, note)}`);
    },
    clear() {
      if (drawnAt !== startedAt) output.err.write('\r\x1b[K');
    },
  };
}
