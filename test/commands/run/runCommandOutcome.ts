/** Executes `sentinelsim run` in this process and collects its output. */
import { expect } from 'vitest';
import type { RunRequest } from '../../../src/commands/run/arguments.ts';
import { runCommand } from '../../../src/commands/run/command.ts';
import { parseArguments } from '../../../src/main.ts';
import { withOutputs } from '../../support/cli.ts';
import { commandHost } from '../../support/commandHost.ts';

export async function outcomeOf(commandLine: string, signal?: AbortSignal, onOut?: () => void) {
  const host = commandHost({ signal, onOut });
  const request = parseArguments(['run', ...commandLine.split(' ')]) as RunRequest;
  return { status: await withOutputs(request, () => runCommand(request, host)), ...host.printed };
}

/** Checks a default screen: its verdict agrees with the exit status, and it fits 30 lines of 100 columns. */
export function expectOneScreen(
  { out, err, status }: Awaited<ReturnType<typeof outcomeOf>>,
  hasChecks = true,
): void {
  const lines = (out + err).trimEnd().split('\n');
  expect(lines.length, out + err).toBeLessThanOrEqual(30);
  // Commands and paths are never broken.
  expect(lines.filter((line) => line.length > 100 && !/sentinelsim |^Accept |^ *\S+$/.test(line))).toEqual(
    [],
  );
  if (hasChecks) expect(out).toMatch(status === 0 ? /^PASS {2}/ : /^(?:WARN|FAIL|INCONCLUSIVE) {2}/);
  expect(out).toMatch(/\nAssumes .*\n( {9}.*\n)*Next .*\n( {9}.*\n)*$/);
  expect(out).not.toMatch(/\b[SR]-[A-Z]+-\d|real time/);
}
