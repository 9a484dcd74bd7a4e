import { expect, it } from 'vitest';
import { decideVerdict, isAccepted, verdictOfFindings } from '../../../src/domain/verdict/verdict.ts';

const passed = { status: 'passed' } as const;
const failed = { status: 'failed' } as const;
const unexercised = { status: 'unexercised' } as const;
const requested = { status: 'unexercised', isRequested: true } as const;
const known = { source: 'check', code: 'a-rule', text: 'A failure.' } as const;

it.each([
  ['every check holds', [passed], [], 'PASS', true],
  ['a built-in check had nothing to measure', [passed, unexercised], [], 'PASS', true],
  ['another failure is known', [passed], [known], 'WARN', true],
  ['one check fails', [passed, requested, failed], [known], 'FAIL', false],
  ['a threshold was never measured', [passed, requested], [known], 'INCONCLUSIVE', false],
  ['nothing was measured', [unexercised], [], 'INCONCLUSIVE', false],
  ['there is no check', [], [], 'INCONCLUSIVE', false],
])('decides the verdict when %s', (_, checks, knownFailures, expected, accepted) => {
  const verdict = decideVerdict(checks, knownFailures);
  expect([verdict, isAccepted(verdict)]).toEqual([expected, accepted]);
});

it('follows the most severe finding', () => {
  expect(verdictOfFindings([{ severity: 'note' }])).toBe('PASS');
  expect(verdictOfFindings([{ severity: 'note' }, { severity: 'warning' }])).toBe('WARN');
  expect(verdictOfFindings([{ severity: 'warning' }, { severity: 'error' }])).toBe('FAIL');
});
