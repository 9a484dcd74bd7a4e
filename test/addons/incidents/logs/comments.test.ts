/** A line that begins with `#` is a comment only next to code. */
import { describe, expect, test } from 'vitest';
import { looksLikeLog } from '../../../../src/addons/incidents/logs/looksLikeLog.ts';
import { OtherEvidenceReader } from '../../../../src/addons/incidents/replies/otherEvidence.ts';

function evidenceIn(text, path = 'ticket.txt') {
  const reader = new OtherEvidenceReader();
  reader.read({ path, text }, new Set());
  return [...reader.client.errors, ...reader.remarks.remarks()];
}

const hasEvidence = (text) => evidenceIn(text).length > 0;
const READONLY = "# redis.exceptions.ReadOnlyError: You can't write against a read only replica.";

describe.each([
  ["# Failed to resolve hostname 'cache-2'", looksLikeLog],
  ['# Error condition on socket for SYNC: Connection refused', looksLikeLog],
  [READONLY, hasEvidence],
  ['# WARNING The TCP backlog setting of 511 cannot be enforced', hasEvidence],
])('%s', (line, isRead) => {
  test.each([
    'Since Monday we get this.\nLINE\nWhat can we do?',
    'hi all, we keep getting this:\nLINE\nwhat can we do?',
    'It fails.\n```\nLINE\n```\nOur file:\n```\nport 26379\n```',
    'Our file has this.\n\nport 26379\n\nThe log has this.\n\nLINE',
  ])('is read in %j', (text) => {
    expect(isRead(text.replace('LINE', line))).toBe(true);
  });

  test.each([
    'port 26379\n\nLINE\n# So we need this.\nsentinel resolve-hostnames yes',
    'port 26379\nLINE',
    'Our file.\n\nLINE\nSENTINEL resolve-hostnames yes',
    '#!/bin/sh\n\nLINE\n"$@"',
    'Our service.\n\nLINE\nrestart: always',
    'Our code.\n\nLINE\nRETRIES = 3',
  ])('is a comment in %j', (text) => {
    expect(isRead(text.replace('LINE', line))).toBe(false);
  });
});

test('in a file of code, every such line is a comment', () => {
  expect(evidenceIn(`"""Writes."""\n\n${READONLY}\n`, 'app.py')).toEqual([]);
});
