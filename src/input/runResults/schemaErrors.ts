/** Validates the JSON records of a file against a schema and reports violations with their positions. */
import type * as z from 'zod';
import type { JsonPath } from '../../util/parsing/jsonOffsets.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import { EXPECTED_RUN_FILE, type JsonRecord, RUN_FILE_HINT } from './jsonRecords.ts';

const ISSUES_MAX = 5;

/** A validated document and the JSON record it came from. */
export interface ParsedRecord<T> {
  readonly document: T;
  readonly record: JsonRecord;
}

/**
 * Validates the records of one file and returns the valid ones. At most five violations per file are added to
 * `problems`.
 * @param scenarioHint the hint to show if a scenario was given instead of a run result.
 */
export function validateRecords<T>(
  records: readonly JsonRecord[],
  schema: z.ZodType<T>,
  scenarioHint: string,
  problems: Problems,
): ParsedRecord<T>[] {
  let issuesLeft = ISSUES_MAX;
  return records.flatMap((record) => {
    const result = schema.safeParse(record.value);
    if (result.success) return [{ document: result.data, record }];
    const issues = result.error.issues.slice(0, issuesLeft);
    issuesLeft -= issues.length;
    for (const issue of issues) addSchemaError(record, issue, scenarioHint, problems);
    return [];
  });
}

function addSchemaError(
  record: JsonRecord,
  issue: z.core.$ZodIssue,
  scenarioHint: string,
  problems: Problems,
): void {
  const found = valueAt(record.value, issue.path);
  const isRoot = issue.path.length === 0;
  const concernsKind = isRoot || issue.path[0] === 'schema';
  const detail = isRoot ? '' : `: ${pathText(issue.path)} is ${found === undefined ? 'missing' : 'invalid'}`;
  addError(problems, record.at(issue.path), `not a run result${detail}`, {
    found: found === undefined ? '' : JSON.stringify(found),
    expected: concernsKind ? EXPECTED_RUN_FILE : expectedText(issue),
    hint: isScenario(record.value) ? scenarioHint : concernsKind ? RUN_FILE_HINT : '',
  });
}

function isScenario(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'topology' in value && !('events' in value);
}

function valueAt(value: unknown, path: JsonPath): unknown {
  let found = value;
  for (const key of path) {
    if (typeof found !== 'object' || found === null || !Object.hasOwn(found, key)) return undefined;
    found = (found as Record<PropertyKey, unknown>)[key];
  }
  return found;
}

/** Formats a path such as `events[3].t`. */
function pathText(path: JsonPath): string {
  return path
    .map((key, index) => (typeof key === 'number' ? `[${key}]` : `${index === 0 ? '' : '.'}${String(key)}`))
    .join('');
}

function expectedText(issue: z.core.$ZodIssue): string {
  return issue.code === 'invalid_type' ? `a value of type ${issue.expected}` : issue.message;
}
