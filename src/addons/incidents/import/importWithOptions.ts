/** Imports logs with the command-line options that `import` and `explain` share. */

import { briefDiagnosticLines } from '../../../cli/briefDiagnostics.ts';
import { MAX_WARNING_LINES } from '../../../cli/reportLength.ts';
import { UsageError } from '../../../cli/usageError.ts';
import type { LogOptions, TimeBoundOption } from '../../../commands/explain/logOptions.ts';
import { type Diagnostic, formatDiagnostic } from '../../../util/parsing/diagnostic.ts';
import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import type { Instant } from '../../../util/text/calendar.ts';
import { type ImportResult, importLogs } from '../logs/importLogs.ts';
import { type NameEntry, readNamesFile } from '../logs/readFiles.ts';
import type { LogFile } from '../logs/textLines.ts';
import type { WindowBoundary, WindowRequest } from '../logs/timeWindow.ts';

/** More than in other commands, because each warning comes with its fix. */
const MAX_LINES_WITH_FIXES = MAX_WARNING_LINES + 1;

export function importWithOptions(
  files: readonly LogFile[],
  options: LogOptions,
): { readonly imported: ImportResult; readonly warnings: readonly Diagnostic[] } {
  const nameEntries = options.names === undefined ? [] : readNamesFile(options.names);
  const imported = importLogs(files, {
    userNames: new Map([
      ...nameEntries.map(({ key, name }) => [key, name] as const),
      ...(options.name ?? []),
    ]),
    zoneMin: options.zone ?? null,
    offsetsMs: options.offset ?? new Map(),
    window: (zoneMin) => timeWindowOf(options, zoneMin),
  });
  rejectUnknownOffsets(imported);
  return {
    imported,
    warnings: [...unusedNameWarnings(imported, options, nameEntries), ...imported.warnings],
  };
}

export function importWarningLines(
  warnings: readonly Diagnostic[],
  { json, verbose }: { readonly json?: true; readonly verbose?: true },
): readonly string[] {
  return json || verbose
    ? warnings.map(formatDiagnostic)
    : briefDiagnosticLines(warnings, MAX_LINES_WITH_FIXES, { withHints: true });
}

function timeWindowOf(request: LogOptions, zoneMin: number): WindowRequest {
  const atMs = (instant: Instant) => instant.localMs - (instant.zoneMin ?? zoneMin) * 60_000;
  const boundOf = (option: TimeBoundOption | null = null): WindowBoundary | null =>
    option === null || 'afterZeroMs' in option ? option : { atMs: atMs(option.instant) };
  return {
    zeroMs: request.zero === undefined ? null : atMs(request.zero),
    from: boundOf(request.from),
    to: boundOf(request.to),
    failover: request.failover ?? null,
  };
}

function rejectUnknownOffsets({ unusedOffsets, names }: ImportResult): void {
  const key = unusedOffsets[0];
  if (key === undefined) return;
  const hint = typoSuggestion(key, names.logs);
  throw new UsageError(`error: --offset ${key}: no log has this name${hint === '' ? '' : `; ${hint}`}`);
}

function unusedNameWarnings(
  { names }: ImportResult,
  { names: namesFile }: LogOptions,
  nameEntries: readonly NameEntry[],
): Diagnostic[] {
  return names.unused().map((key) => {
    const entry = nameEntries.find((each) => each.key === key);
    return {
      severity: 'warning',
      at: entry?.at ?? { file: namesFile ?? '--name', line: 1, column: 1 },
      message: `${key} matches nothing in the logs`,
      found: key,
      expected: 'an address, host, Sentinel ID or log file',
      hint: typoSuggestion(key, names.validKeys),
    };
  });
}
