import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { AlertsRequest } from '../../../src/ui/cli/arguments/alertsArguments.ts';
import { parseArguments } from '../../../src/ui/cli/arguments/parseArguments.ts';
import { alertsCommand } from '../../../src/ui/cli/commands/alertsCommand.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const RULES = `groups:
  - name: redis
    rules:
      - { alert: Down, expr: 'redis_up == 0' }
      - { alert: DownFor1m, expr: 'redis_up == 0', for: 1m }
      - { alert: ScrapeFails, expr: 'up == 0' }
      - { alert: Hot, expr: 'node_load1 > 5' }
`;
const SCENARIO = `topology:
  redis: { r1: [], r2: ["replicaof r1 6379"] }
  sentinels: { s1: ["sentinel resolve-hostnames yes", "sentinel monitor m r1 6379 1"] }
timeline: [{ at: 0s, VERB }]
`;

async function alerts(args: readonly string[], files: Record<string, string> = {}) {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries({ 'rules.yml': RULES, ...files })) {
    writeFileSync(join(folder, name), text);
  }
  const captured = { out: '', err: '' };
  const stream = (name: keyof typeof captured) => ({
    write: (text: string) => {
      captured[name] += text;
      return true;
    },
    once: () => {},
  });
  const resolvedArgs = args.map((arg) => (arg === 'rules.yml' || arg in files ? join(folder, arg) : arg));
  const request = parseArguments(['alerts', ...resolvedArgs]) as AlertsRequest;
  const output = { out: stream('out'), err: stream('err'), colour: false };
  const status = await alertsCommand(request, new URL('file:///none'), output, new AbortController().signal);
  return { status, ...captured };
}

function runScenario(action: string) {
  const files = { 'play.yaml': SCENARIO.replace('VERB', action) };
  return alerts(['play.yaml', 'rules.yml', '--runs', '4', '--json'], files);
}

describe('sentinelsim alerts', () => {
  it('fires on redis_up == 0 for a 50 s crash, but not with for: 1m', async () => {
    const { status, out, err } = await runScenario('kill: r1 }, { at: 50s, start: r1');
    const { alerts: fired, silent, unjudged } = JSON.parse(out);
    expect(fired).toEqual([expect.objectContaining({ alert: 'Down', node: 'r1', runs: 1 })]);
    expect(fired[0].firstS[2]).toBeLessThanOrEqual(30);
    expect(silent).toEqual(['DownFor1m', 'ScrapeFails']);
    expect(unjudged).toEqual([{ name: 'Hot', why: 'node_load1 is not simulated' }]);
    expect(err).toMatch(/rules.yml:7:\d+: warning: node_load1 is not simulated/);
    expect(status).toBe(0);
  });

  it('reports a paused server as a failed scrape, not as redis_up == 0', async () => {
    const { out } = await runScenario('pause: r1, for: 50s');
    expect(JSON.parse(out).alerts).toEqual([expect.objectContaining({ alert: 'ScrapeFails', node: 'r1' })]);
  });

  it('exits with 1 if a fault raises no alert, unless --except lists it', async () => {
    const { status, out } = await alerts(['rules.yml', 'examples/redis-ha', '--runs', '1']);
    expect(status).toBe(1);
    expect(out).toMatch(/^Four of 11 faults may go unalerted\.\n\nfault .*\nsplit /);
    expect(Math.max(...out.split('\n').map((line) => line.length))).toBeLessThanOrEqual(100);
    const others = ['split', 'disk', 'memory', 'slow'].flatMap((name) => ['--except', name]);
    const rest = await alerts(['rules.yml', 'examples/redis-ha', '--runs', '1', ...others]);
    expect(rest).toMatchObject({ status: 0, out: expect.stringMatching(/^Each of the seven faults/) });
  });

  it('rejects invalid PromQL with its position', async () => {
    const broken = `groups:\n  - name: a\n    rules:\n      - alert: Down\n        expr: |\n          up ==\n            and up\n`;
    await expect(alerts(['b.yml', 'examples/redis-ha'], { 'b.yml': broken })).rejects.toThrow(
      /b\.yml:7:17: error/,
    );
  });
});
