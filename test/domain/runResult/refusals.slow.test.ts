import { expect, it } from 'vitest';
import { refusalsByKind } from '../../../src/domain/runResult/refusals.ts';

it('groups recorded error texts and socket errors by kind, and merges their time spans', () => {
  const errors = {
    NOREPLICAS_Not: 2,
    'NOREPLICAS Not enough': 1,
    ECONNRESET: 3,
    'closed by peer': 1,
    EPIPE: 1,
  };
  const errorSpanMs = {
    NOREPLICAS_Not: [100, 200] as [number, number],
    'NOREPLICAS Not enough': [50, 150] as [number, number],
    ECONNRESET: [7, 8] as [number, number],
  };
  expect([...refusalsByKind({ errors, errorSpanMs })]).toEqual([
    ['NOREPLICAS', { count: 3, at: [50, 200] }],
    ['CLOSED', { count: 5, at: [7, 8] }],
  ]);
});

it('gives null times for a kind without any, and prefers `refused` to `errors`', () => {
  expect([...refusalsByKind({ refused: { ETIMEDOUT: 1 }, errors: { READONLY: 1 } })]).toEqual([
    ['TIMEOUT', { count: 1, at: null }],
  ]);
});
