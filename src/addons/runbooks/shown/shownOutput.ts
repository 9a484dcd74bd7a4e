/** What a report may show of a step's output, and of the output that a document expects. */

import { canonicalDirective } from '../../../../models/redis/config/directives.ts';
import { ENTRY_FIELDS, isInfoKey } from '../../../domain/liveState/replyFields.ts';
import { ERROR_CODE } from '../../../domain/shown/shownError.ts';
import { NUMBER, shownSetting } from '../../../domain/shown/shownSetting.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';

/** A word that Redis or Docker answers with, or a count. A longer number may be a stored value. */
const KNOWN_REPLY =
  /^(?:OK|PONG|QUEUED|nil|null|nothing|empty|\(nil\)|\(empty (?:array|list or set)\)|(?:\(integer\) )?-?\d{1,2}|yes|no|master|slave|replica|sentinel|up|down|ok|err|running|healthy|unhealthy|exited|paused|true|false)$/i;
const QUORUM_REPLY = /^(?:OK|NOQUORUM) \d{1,2} usable Sentinels/;
const ADDRESS = /^\d{1,3}(?:\.\d{1,3}){3}(?::\d{1,5})?$/;

const WORD_FIELD = /role|status|state|mode|flags|policy/;

const isField = (name: string): boolean => isInfoKey(name) || ENTRY_FIELDS.has(name);

/** The value of a field of a reply, or of a setting. Null if we do not know the field. */
export function shownFieldValue(name: string, value: string): string | null {
  if (canonicalDirective(name) !== null) return shownSetting(name, value);
  if (!isField(name)) return null;
  if (NUMBER.test(value)) return WORD_FIELD.test(name) ? OMITTED : value;
  return KNOWN_REPLY.test(value) || ADDRESS.test(value) ? value : OMITTED;
}

/** One line, if it is a known reply or field. Of an error, only the code. */
export function shownOutput(line: string): string | null {
  const text: string = line.trim();
  const bare: string = text.replace(/^\d{1,2}\) /, '').replace(/^(["'])(.*)\1$/, '$2');
  if (bare === '') return 'empty';
  if (KNOWN_REPLY.test(bare) || ADDRESS.test(bare) || isField(bare)) return text;
  const [, name = '', value = ''] = /^([\w-]+):(\S*)$/.exec(bare) ?? [];
  if (isField(name)) return `${name}:${value && shownFieldValue(name, value)}`;
  return (QUORUM_REPLY.exec(bare) ?? ERROR_CODE.exec(`${bare.replace(/^\(error\) /, '')} `))?.[0] ?? null;
}

/** Says that the output is none of the expected ones, and names what may be shown of them. */
export function mismatchText(actual: string, expected: readonly string[]): string {
  const shownActual: string | null = shownOutput(actual);
  const shownExpected: (string | null)[] = expected.map(shownOutput);
  const wanted: string = shownExpected.includes(null)
    ? 'what the document expects'
    : shownExpected.join(' or ');
  return shownActual === null ? `the output is not ${wanted}` : `the output is ${shownActual}, not ${wanted}`;
}
