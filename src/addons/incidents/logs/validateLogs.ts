/** Errors for logs that cannot be imported, and warnings for logs whose import is uncertain. */

import { type Diagnostic, InputError } from '../../../util/parsing/diagnostic.ts';
import { fileStart } from '../../../util/parsing/problems.ts';
import { BY_LOG_NAME, type Identities, type Identity } from './identifySources.ts';
import type { LogSource, ParsedLogs, UnrecognisedLine } from './logSources.ts';
import type { LogNodeNames } from './nodeNames.ts';

/** @throws InputError if a file is not a log. */
export function validateLogs({ notLogs }: ParsedLogs): void {
  if (notLogs.length > 0) throw new InputError(notLogs.map(notALogError));
}

const EXAMPLE_LINE = '1:X 23 Nov 2026 21:10:07.352 # +sdown master mymaster 10.0.0.2 6379';

function notALogError({ at }: UnrecognisedLine): Diagnostic {
  return {
    severity: 'error',
    at,
    message: 'this is not a Redis or Sentinel log',
    found: '',
    expected: EXAMPLE_LINE,
    hint: 'pass redis-sentinel or redis-server logs; prefixes, tables, CSV and JSON around the lines are fine',
  };
}

/** Diagnostics for logs that were not identified or only guessed, and for clocks that jumped backwards. */
export function sourceWarnings(
  sources: readonly LogSource[],
  names: LogNodeNames,
  identities: Identities,
): Diagnostic[] {
  const sentinelCount = sources.filter(({ kind }) => kind === 'sentinel').length;
  return sources.flatMap((source) => {
    const diagnostics: Diagnostic[] = [];
    const identity = identities.get(source);
    if (identity === undefined) {
      // An identity matters only if another log can mention the node.
      if (
        source.events.length > 0 &&
        (source.kind === 'server' ? sources.length : sentinelCount) > 1 &&
        !source.isMixed
      )
        diagnostics.push(unidentifiedWarning(source, names.sourceName(source)));
    } else if (identity.assumption !== '' && identity.assumption !== BY_LOG_NAME)
      diagnostics.push(assumedIdentityNote(source, names, identity));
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
      ? `the Sentinel ID of ${name} is unknown, so votes for it appear under another name`
      : `the address of ${name} is unknown, so other logs call it by another name`,
    found: '',
    expected: isSentinel ? 'a line "Sentinel ID is ..."' : '',
    hint: isSentinel ? `--name <its id>=${name}` : `--name <its address>=${name}`,
    code: 'needs-option',
  };
}

function assumedIdentityNote(
  source: LogSource,
  names: LogNodeNames,
  { keys: [key], assumption }: Identity,
): Diagnostic {
  const name = names.sourceName(source);
  return {
    severity: 'note',
    at: fileStart(source.file),
    message: `${name} is assumed to be ${key}: ${assumption}`,
    found: '',
    expected: '',
    hint: `--name ${key}=<node> if that is wrong`,
    code: 'needs-option',
  };
}

function clockJumpWarning(
  source: LogSource,
  { line, byMs }: NonNullable<LogSource['clockWentBack']>,
): Diagnostic {
  return {
    severity: 'warning',
    at: { file: source.file, line, column: 1 },
    message: `the clock jumped back by ${byMs} ms here`,
    found: '',
    expected: 'increasing timestamps',
    hint: 'split the file at this line and import one part, because events are sorted by time',
  };
}
