/** Replies with names and values in turn, as Sentinels send them and as they come from a socket. */
import { describe, expect, test } from 'vitest';
import type { Reply } from '../../../models/commands.ts';
import { wordBehind } from '../../../models/replyMap.ts';

const fields = ['name', 'port', 'port', 6379];
const fromSocket = fields.map((field): Reply => ({ kind: 'bulk', text: String(field) }));

describe.each<[string, Reply]>([
  ['of a Sentinel', { kind: 'map', fields }],
  ['from a socket', { kind: 'array', items: fromSocket }],
])('a map %s', (_, reply) => {
  test('has its values behind their names, whatever else is called so', () => {
    expect(wordBehind(reply, 'name')).toBe('port');
    expect(wordBehind(reply, 'port')).toBe('6379');
    expect(wordBehind(reply, 'flags')).toBe('');
  });
});

test('a reply that is none has nothing behind any name', () => {
  expect(wordBehind({ kind: 'array', items: null }, 'name')).toBe('');
  expect(wordBehind({ kind: 'error', text: 'ERR No such master with that name' }, 'name')).toBe('');
});
