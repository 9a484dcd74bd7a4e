import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { AlertsRequest } from '../../../src/ui/cli/arguments/alertsArguments.ts';
import { readArguments } from '../../../src/ui/cli/arguments/arguments.ts';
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

async function alerts(words: readonly string[], files: Record<string, string> = {}) {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries({ 'rules.yml': RULES, ...files })) {
    writeFileSync(join(folder, name), text);
  }
  const said = { out: '', err: '' };
  const stream = (name: keyof typeof said) => ({
    write: (text: string) => {
      said[name] += text;
      return true;
    },
    once: () => {},
  });
  const named = words.map((word) => (word === 'rules.yml' || word in files ? join(folder, word) : word));
  const request = readArguments(['alerts', ...named]) as AlertsRequest;
  const output = { out: stream('out'), err: stream('err'), colour: false };
  const status = await alertsCommand(request, new URL('file:///none'), output, new AbortController().signal);
  return { status, ...said };
}

function playing(verb: string) {
  const files = { 'play.yaml': SCENARIO.replace('VERB', verb) };
  return alerts(['play.yaml', 'rules.yml', '--runs', '4', '--json'], files);
}

describe('sentinelsim alerts', () => {
  it('a server that crashes for 50 s: redis_up is 0, and one minute is too long to wait', async () => {
    const { status, out, err } = await playing('kill: r1 }, { at: 50s, start: r1');
    const { alerts: fired, silent, unjudged } = JSON.parse(out);
    expect(fired).toEqual([expect.objectContaining({ alert: 'Down', node: 'r1', runs: 1 })]);
    expect(fired[0].firstS[2]).toBeLessThanOrEqual(30);
    expect(silent).toEqual(['DownFor1m', 'ScrapeFails']);
    expect(unjudged).toEqual([{ name: 'Hot', why: 'node_load1 is not simulated' }]);
    expect(err).toMatch(/rules.yml:7:\d+: warning: node_load1 is not simulated/);
    expect(status).toBe(0);
  });

  it('a server that hangs is never down: its scrapes fail', async () => {
    const { out } = await playing('pause: r1, for: 50s');
    expect(JSON.parse(out).alerts).toEqual([expect.objectContaining({ alert: 'ScrapeFails', node: 'r1' })]);
  });

  it('a fault of which nobody is told makes it fail, unless it is excepted', async () => {
    const { status, out } = await alerts(['rules.yml', 'examples/redis-ha', '--runs', '1']);
    expect(status).toBe(1);
    expect(out).toMatch(/^Four of 11 faults may go unalerted\.\n\nfault .*\nsplit /);
    expect(Math.max(...out.split('\n').map((line) => line.length))).toBeLessThanOrEqual(100);
    const others = ['split', 'disk', 'memory', 'slow'].flatMap((name) => ['--except', name]);
    const rest = await alerts(['rules.yml', 'examples/redis-ha', '--runs', '1', ...others]);
    expect(rest).toMatchObject({ status: 0, out: expect.stringMatching(/^Each of the seven faults/) });
  });

  it('what Prometheus would refuse is refused, at its place', async () => {
    const broken = `groups:\n  - name: a\n    rules:\n      - alert: Down\n        expr: |\n          up ==\n            and up\n`;
    await expect(alerts(['b.yml', 'examples/redis-ha'], { 'b.yml': broken })).rejects.toThrow(
      /b\.yml:7:17: error/,
    );
  });
});
