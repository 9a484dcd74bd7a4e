/**
 * Field lookup in replies of alternating names and values, both as the Sentinel model sends them and as
 * parsed from a socket.
 */
import { describe, expect, test } from 'vitest';
import type { Reply } from '../../models/commands.ts';
import { wordBehind } from '../../models/replyMap.ts';

const fields = ['name', 'port', 'port', 6379];
const fromSocket = fields.map((field): Reply => ({ kind: 'bulk', text: String(field) }));

describe.each<[string, Reply]>([
  ['from the Sentinel model', { kind: 'map', fields }],
  ['from a socket', { kind: 'array', items: fromSocket }],
])('a map reply %s', (_, reply) => {
  test('returns the value of a field, even if a value equals a field name', () => {
    expect(wordBehind(reply, 'name')).toBe('port');
    expect(wordBehind(reply, 'port')).toBe('6379');
    expect(wordBehind(reply, 'flags')).toBe('');
  });
});

test('a null or error reply has no fields', () => {
  expect(wordBehind({ kind: 'array', items: null }, 'name')).toBe('');
  expect(wordBehind({ kind: 'error', text: 'ERR No such master with that name' }, 'name')).toBe('');
});
