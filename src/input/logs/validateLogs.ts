/** Errors for logs that cannot be imported, and warnings for logs whose import is uncertain. */
import { type Diagnostic, InputError } from '../../util/parsing/diagnostic.ts';
import { fileStart } from '../../util/parsing/problems.ts';
import type { Identities } from './identifySources.ts';
import type { LogFile, LogSource, ParsedLogs } from './logSources.ts';
import type { LogNodeNames } from './nodeNames.ts';

/**
 * Checks that the logs can be imported.
 * @throws InputError if a file is not a log, there is no Sentinel log, or there are no events.
 */
export function validateLogs(files: readonly LogFile[], { sources }: ParsedLogs): void {
  const logPaths = new Set(sources.filter(({ recognised }) => recognised > 0).map(({ file }) => file));
  const problems = files.filter(({ path }) => !logPaths.has(path)).map(notALogError);
  const at = fileStart(files[0]?.path ?? '');
  if (problems.length === 0 && !sources.some(({ kind }) => kind === 'sentinel')) {
    problems.push({
      severity: 'error',
      at,
      message: 'none of the logs is a Sentinel’s',
      found: 'logs of redis-server only',
      expected: 'the log of at least one Sentinel',
      hint: 'name the logs of the Sentinels too: failovers are told by them',
    });
  }
  if (problems.length === 0 && sources.every(({ events }) => events.length === 0)) {
    problems.push({
      severity: 'error',
      at,
      message: 'nothing happens in the logs',
      found: 'not one event',
      expected: EXAMPLE_LINE,
      hint: 'name logs of the time that you want to see',
    });
  }
  if (problems.length > 0) throw new InputError(problems);
}

const EXAMPLE_LINE = '1:X 23 Nov 2026 21:10:07.352 # +sdown master mymaster 10.0.0.2 6379';

function notALogError({ path, text }: LogFile): Diagnostic {
  const lines = text.split('\n');
  const first = lines.findIndex((line) => line.trim() !== '');
  return {
    severity: 'error',
    at: { file: path, line: Math.max(first, 0) + 1, column: 1 },
    message: 'no line of the file is one that Sentinel or Redis writes',
    found: (lines[first] ?? '').trim().slice(0, 120),
    expected: EXAMPLE_LINE,
    hint: 'name logs of redis-sentinel or redis-server; what docker or kubectl puts before a line may stay',
  };
}

/** Diagnostics for logs that were not identified or only guessed, and for clocks that jumped backwards. */
export function sourceWarnings(
  sources: readonly LogSource[],
  names: LogNodeNames,
  identities: Identities,
): Diagnostic[] {
  return sources.flatMap((source) => {
    const diagnostics: Diagnostic[] = [];
    if (source.events.length > 0 && !identities.keys.has(source))
      diagnostics.push(unidentifiedWarning(source, names.sourceName(source)));
    if (identities.guessed.has(source))
      diagnostics.push(guessedAddressNote(source, names, identities.keys.get(source)![0]!));
    if (source.clockWentBack !== null) diagnostics.push(clockJumpWarning(source, source.clockWentBack));
    return diagnostics;
  });
}

function unidentifiedWarning(source: LogSource, name: string): Diagnostic {
  const isSentinel = source.kind === 'sentinel';
  return {
    severity: 'warning',
    at: fileStart(source.file),
    message: isSentinel
      ? `the id of ${name} is not known: its votes stand under another name`
      : `the address of ${name} is not known: what Sentinels say of it stands under another name`,
    found: '',
    expected: isSentinel ? 'a line "Sentinel ID is ..."' : '',
    hint: isSentinel ? `--name <its id>=${name}` : `--name <its address>=${name}`,
  };
}

function guessedAddressNote(source: LogSource, names: LogNodeNames, key: string): Diagnostic {
  const name = names.sourceName(source);
  return {
    severity: 'note',
    at: fileStart(source.file),
    message: `${name} is taken for ${key}, as no other log or address is left`,
    found: '',
    expected: '',
    hint: `--name ${key}=<node> if this is not so`,
  };
}

function clockJumpWarning(
  source: LogSource,
  { line, byMs }: NonNullable<LogSource['clockWentBack']>,
): Diagnostic {
  return {
    severity: 'warning',
    at: { file: source.file, line, column: 1 },
    message: `the clock went back by ${byMs} ms here`,
    found: '',
    expected: 'times that grow',
    hint: 'events are ordered by their times: cut the file here and import one part',
  };
}
