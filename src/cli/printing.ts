/**
 * All console output of the CLI: reports go to stdout, diagnostics and progress to stderr. Everything is
 * escaped here, whatever the report did.
 */
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import type { Diagnostic } from '../util/parsing/diagnostic.ts';
import { formatDiagnostic } from '../util/parsing/diagnostic.ts';
import { isAboutReading } from '../util/parsing/problems.ts';
import { escapeControls, escapeLine, escapeTerminal } from '../util/text/escapes.ts';
import { withExampleNames } from '../util/text/exampleNames.ts';
import { formatMs, formatNumber } from '../util/text/format.ts';
import { mapBetweenStyles } from '../util/text/terminalColours.ts';
import { briefDiagnosticLines } from './briefDiagnostics.ts';
import { MAX_WARNING_LINES } from './reportLength.ts';
import { suggestedCommand } from './suggestedCommand.ts';

export interface OutputStream {
  write(text: string): boolean;
  once(event: 'drain', listener: () => void): unknown;
  readonly isTTY?: boolean;
}

export interface Output {
  readonly out: OutputStream;
  readonly err: OutputStream;
  readonly colour: boolean;
}

/** Whether to use colour: on a terminal only, unless `--no-color`, NO_COLOR or FORCE_COLOR overrides that. */
export function wantsColour(
  stream: OutputStream,
  isAllowed: boolean,
  environment: Readonly<Record<string, string | undefined>>,
): boolean {
  if (!isAllowed || (environment.NO_COLOR ?? '') !== '') return false;
  const forced = environment.FORCE_COLOR ?? '';
  if (forced !== '') return forced !== '0';
  return stream.isTTY === true && environment.TERM !== 'dumb';
}

/** The text without control characters other than the report's own colours. */
function printable({ colour }: Output, report: string): string {
  const text = withExampleNames(report);
  return colour ? mapBetweenStyles(text, escapeTerminal) : escapeTerminal(text);
}

const withNewline = (text: string) => (text.endsWith('\n') ? text : `${text}\n`);

/** Prints a report, in text or JSON. */
export function printText(output: Output, text: string): void {
  output.out.write(withNewline(printable(output, text)));
}

/** Prints lines of `formatGitHubAnnotation`, which are the only commands for a CI runner that get through. */
export function printAnnotations(stream: OutputStream, lines: readonly string[]): void {
  for (const line of lines) stream.write(`${line}\n`);
}

/** Writes to stdout without adding a newline, and waits for the stream to drain if its buffer is full. */
export function printChunk(output: Output, text: string): Promise<void> {
  return write(output.out, printable(output, text));
}

/** For the text of `runResultJson`. Masking it again would change the settings and scripts of its scenario. */
export function printRunResult({ out }: Output, json: string): Promise<void> {
  return write(out, escapeControls(json));
}

async function write(stream: OutputStream, text: string): Promise<void> {
  if (stream.write(text)) return;
  await new Promise<void>((resolve) => {
    stream.once('drain', resolve);
  });
}

export function printDiagnostics(output: Output, diagnostics: readonly Diagnostic[]): void {
  for (const diagnostic of diagnostics) printToStderr(output, formatDiagnostic(diagnostic));
}

/** Leaves one line for the count of omitted diagnostics and one for the rule ids. */
const MAX_NOTE_LINES = MAX_WARNING_LINES - 2;

/** Prints the texts to stderr and returns them, to be counted by `linesLeftAfter`. */
export function printWarnings(output: Output, texts: readonly string[]): readonly string[] {
  for (const text of texts) printToStderr(output, text);
  return texts;
}

/** Prints three lines of diagnostics and a count of the rest. `isVerbose` prints all of them in full. */
export function printBriefDiagnostics(
  output: Output,
  diagnostics: readonly Diagnostic[],
  isVerbose: boolean,
): readonly string[] {
  return printWarnings(
    output,
    isVerbose ? diagnostics.map(formatDiagnostic) : briefDiagnosticLines(diagnostics, MAX_NOTE_LINES),
  );
}

/**
 * Prints a deployment's diagnostics to stderr, in at most five lines unless `isVerbose` is set. Those that
 * `sentinelsim check` also reports are reduced to one line that suggests it. Returns what it printed.
 */
export function printConfigWarnings(
  output: Output,
  notes: readonly Diagnostic[],
  target: string,
  isVerbose = false,
  options: LoadOptions = {},
): readonly string[] {
  const ruleLines = notes.every(isAboutReading)
    ? []
    : [`The configuration has warnings. See: ${suggestedCommand('check', { ...options, target })}`];
  return [
    ...printBriefDiagnostics(output, notes.filter(isAboutReading), isVerbose),
    ...printWarnings(output, ruleLines),
  ];
}

export function printToStderr(output: Output, text: string): void {
  output.err.write(`${printable(output, text)}\n`);
}

/** Returns a function that prints each distinct text once to stderr, clearing any progress bar first. */
export function createWarnOnce({ err }: Output): (text: string) => void {
  const printed = new Set<string>();
  return (text) => {
    if (printed.has(text)) return;
    printed.add(text);
    err.write(`${err.isTTY === true ? '\r\x1b[K' : ''}${escapeTerminal(text)}\n`);
  };
}

/** Formats the simulation speed: `60 s simulated in 2.1 ms, 28,000 × real time`. */
export function speedText(simulatedMs: number, wallMs: number): string {
  const times = Math.round(simulatedMs / Math.max(wallMs, 0.001));
  const digits = Math.max(0, String(times).length - 2);
  const rounded = Math.round(times / 10 ** digits) * 10 ** digits;
  const wall = wallMs < 10 ? `${wallMs.toFixed(1)} ms` : formatMs(wallMs);
  return `${formatNumber(Math.round(simulatedMs / 1000))} s simulated in ${wall}, ${formatNumber(rounded)} × real time`;
}

const BAR_WIDTH = 30;
const REDRAW_MS = 100;
/** Until then, starting the workers dominates, and would inflate an upper limit many times over. */
const WARM_UP_MS = 5000;

/** Formats the remaining time coarsely: `12 s`, `3 min`. */
function formatEstimate(ms: number): string {
  const seconds = Math.ceil(ms / 1000);
  return seconds < 100 ? `${seconds} s` : `${Math.ceil(seconds / 60)} min`;
}

/** A progress bar with the estimated remaining time. Prints nothing unless stderr is a terminal. */
export interface Progress {
  /**
   * Sets the number of finished runs. `note` is appended, and replaces the estimate once all runs are done.
   */
  update(done: number, note?: string): void;
  /** Prints an early result, which stays when the bar goes. Like the bar, it shows only in a terminal. */
  printAbove(lines: readonly string[]): void;
  clear(): void;
}

/**
 * Starts a progress bar that is full after `runs` runs or after `timeMs`, whichever comes first.
 * @param bound `up to ` if the command may need fewer runs, `about ` if it may also add some
 */
export function startProgress(
  output: Output,
  runs: number,
  timeMs: number | null = null,
  bound: '' | 'up to ' | 'about ' = '',
): Progress {
  if (output.err.isTTY !== true) return { update: () => {}, printAbove: () => {}, clear: () => {} };
  const startedAt = performance.now();
  let drawnAt = startedAt;
  const textOf = (done: number, fraction: number, elapsedMs: number, note: string) => {
    const of = timeMs === null ? `of ${bound}${formatNumber(Math.max(done, runs))} runs` : 'runs';
    const left =
      fraction > 0 && fraction < 1 && (bound === '' || elapsedMs >= WARM_UP_MS)
        ? `${bound}${formatEstimate((elapsedMs / fraction) * (1 - fraction))} left`
        : '';
    return [`${formatNumber(done)} ${of}`, left, note].filter((part) => part !== '').join(', ');
  };
  return {
    update(done, note = '') {
      const now = performance.now();
      if (now - drawnAt < REDRAW_MS) return;
      drawnAt = now;
      const elapsedMs = now - startedAt;
      const fraction = Math.min(1, Math.max(done / runs, timeMs === null ? 0 : elapsedMs / timeMs));
      const full = Math.floor(fraction * BAR_WIDTH);
      const bar = '█'.repeat(full) + '░'.repeat(BAR_WIDTH - full);
      output.err.write(`\r\x1b[K${bar} ${textOf(done, fraction, elapsedMs, escapeLine(note))}`);
    },
    printAbove(lines) {
      this.clear();
      printToStderr(output, lines.join('\n'));
    },
    clear() {
      if (drawnAt !== startedAt) output.err.write('\r\x1b[K');
    },
  };
}
