/** What the first lines of a process show. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeLogsOf } from '../../../../../src/addons/incidents/analysis/causes/nodeLogs.ts';
import { spansOf } from '../../../../../src/addons/incidents/analysis/history/history.ts';
import { runCli } from '../../../../support/cli.ts';
import { writeFiles } from '../../../../support/inputFiles.ts';

const line = (process, seconds, text) =>
  `${process} 05 Mar 2026 09:00:${seconds.toFixed(3).padStart(6, '0')} ${text}\n`;

async function explained(files) {
  const folder = writeFiles(files);
  const { out } = await runCli(['explain', ...Object.keys(files).map((name) => join(folder, name))]);
  return out.replace(/\s+/g, ' ');
}

const monitoring = (hosts) =>
  Object.fromEntries(
    hosts.map((host, index) => [
      `s${index + 1}.log`,
      line(`${700 + index}:X`, index, `# Sentinel ID is ${String(index + 1).repeat(40)}`) +
        line(`${700 + index}:X`, index, `# +monitor master cart ${host} 6379 quorum 2`),
    ]),
  );

test('Sentinels that monitor different addresses under one name are told apart', async () => {
  const text = await explained(monitoring(['10.1.0.1', '10.1.0.1', '10.1.0.3']));
  expect(text).toMatch(/different masters as cart: 10.1.0.1:6379 \(s1 and s2\) and 10.1.0.3:6379 \(s3\)/);
  expect(text).toMatch(/SENTINEL REMOVE cart .* auth-pass/);
});

test.each([['10.1.0.1'], ['127.0.0.1'], ['cart-1']])(
  '%s may be the master that the others monitor',
  async (host) => {
    expect(await explained(monitoring(['10.1.0.1', '10.1.0.1', host]))).not.toContain('different masters');
  },
);

test('a warning before the banner is no sign that the killed process has run until then', () => {
  const lines = [
    [0, 'Ready to accept connections tcp'],
    [19_999, 'WARNING Memory overcommit must be enabled!'],
    [20_000, 'oO0OoO0OoO0Oo Valkey is starting oO0OoO0OoO0Oo'],
    [20_100, 'Ready to accept connections tcp'],
  ].map(([t, text]) => ({ node: 'a', role: 'M', isStamped: true, t, text }));
  const [{ history }] = nodeLogsOf({ nodes: [], lines });
  expect(spansOf(history, 'role').map(({ line, toT }) => [line.t, toT])).toEqual([
    [0, 0],
    [20_000, 20_100],
  ]);
});
