import { expect, test } from 'vitest';
import { runCli } from '../support/cli.ts';

test('explain --json says in nextAttemptAt when the next failover starts', async () => {
  const { out } = await runCli(['explain', 'test/compatibility/fixtures/no-majority.yaml', '--json']);
  const { findings, durationMs } = JSON.parse(out);
  const { nextAttemptAt } = findings.find(({ kind }) => kind === 'no-failover');
  expect(nextAttemptAt).toBeGreaterThan(durationMs);
  expect(findings.find(({ kind }) => kind === 'refused-writes').nextAttemptAt).toBeNull();
});
