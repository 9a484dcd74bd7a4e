import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { AlertsRequest } from '../../../src/addons/alerts/arguments.ts';
import { alertsCommand } from '../../../src/addons/alerts/command.ts';
import { writeDowntimeOf } from '../../../src/domain/metrics/writeOutage.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { parseArguments } from '../../../src/main.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { lazy } from '../../../src/util/memoize.ts';
import { withOutputs } from '../../support/cli.ts';
import { commandHost } from '../../support/commandHost.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { runInFormats } from '../../support/stages.ts';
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
  const host = commandHost();
  const resolvedArgs = args.map((arg) => (arg === 'rules.yml' || arg in files ? join(folder, arg) : arg));
  const request = parseArguments(['alerts', ...resolvedArgs]) as AlertsRequest;
  return { status: await withOutputs(request, () => alertsCommand(request, host)), ...host.printed };
}

const onExample = lazy(() =>
  runInFormats(['alerts', 'rules.yml', 'example:redis-ha', '--runs', '1'], [[], ['--json']], {
    cwd: writeFiles({ 'rules.yml': RULES }),
  }),
);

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
    expect(unjudged).toEqual([{ name: 'Hot', why: 'node_load1 is not modelled' }]);
    expect(err).toMatch(/rules.yml:7:\d+: warning: rule Hot is skipped: node_load1 is not modelled/);
    expect(status).toBe(0);
  });

  it('names the assumed exporter, and warns of series that it leaves out', async () => {
    const files = {
      'play.yaml': SCENARIO.replace('VERB', 'kill: r2').replace(
        'topology:',
        'topology:\n  server: valkey:9.1',
      ),
      'own.yml': `groups: [{ name: a, rules: [
        { alert: Memory, expr: 'redis_total_system_memory_bytes > 0' },
        { alert: Mode, expr: 'redis_instance_info{redis_mode="standalone"}' } ] }]`,
    };
    const { out, err } = await alerts(['play.yaml', 'own.yml', '--runs', '1', '--verbose'], files);
    expect(out).toContain('Never fires         Memory, Mode');
    expect(out).toContain('redis_exporter 1.88, default flags');
    expect(err).toContain('the exporter is assumed to lack --include-system-metrics');
    expect(err).toContain('rule Mode filters on redis_mode, which is empty on Valkey 8');
  });

  it('reports a paused server as a failed scrape, not as redis_up == 0', async () => {
    const { out } = await runScenario('pause: r1, for: 50s');
    expect(JSON.parse(out).alerts).toEqual([expect.objectContaining({ alert: 'ScrapeFails', node: 'r1' })]);
  });

  it('exits with 1 if a fault raises no alert, unless --except lists it', async () => {
    const [{ status, out }] = await onExample();
    expect(status).toBe(1);
    expect(out).toMatch(
      /^FAIL {2}4 of 11 faults can occur without an evaluated alert firing \(1 rule skipped\)\.\n +Undetected: split, disk, memory and slow\.\n\nFault .*\nsplit /,
    );
    expect(Math.max(...out.split('\n').map((line) => line.length))).toBeLessThanOrEqual(100);
    const others = ['split', 'disk', 'memory', 'slow'].flatMap((name) => ['--except', name]);
    const allowed = ['--set', 'allow=roles-not-kept,saved-addresses,name-vanishes'];
    const rest = await alerts(['rules.yml', 'examples/redis-ha', '--runs', '1', ...others, ...allowed]);
    expect(rest).toMatchObject({
      status: 0,
      out: expect.stringMatching(/^PASS {2}An alert fires for 7 of 7 faults, after \d+ s/),
    });
  });

  it.each(['pause', 'hang'])('--except %s skips the paused master', async (name) => {
    const { out } = await alerts([
      'rules.yml',
      'examples/redis-ha',
      '--runs',
      '1',
      '--json',
      '--except',
      name,
    ]);
    const names = JSON.parse(out).faults.map(({ fault }) => fault.name);
    expect(names).toHaveLength(10);
    expect(names).not.toContain('hang');
  });

  it('measures the write downtime of the failover test, and partitions a whole host', async () => {
    const [, { out }] = await onExample();
    const verdictOf = (name: string) => JSON.parse(out).faults.find(({ fault }) => fault.name === name);
    const { document } = simulate(prepare('examples/redis-ha'), 1);
    // Prometheus starts earlier, which shifts the fault against the timers of the Sentinels.
    expect(Math.abs(verdictOf('crash').waitMs - writeDowntimeOf(document).ms)).toBeLessThan(300);
    expect(verdictOf('unreachable').fault.nodes).toEqual(['redis-master', 'redis-sentinel-1']);
  });

  describe.each([
    ['a deployment', 'example:redis-ha'],
    ['a scenario', 'crash.yaml'],
  ])('with many long alert names and warnings, for %s', (_, target) => {
    const stem = 'RedisInstanceIsUnreachableFromThePrimaryDatacentreOfTheCheckoutTeam';
    const rules = Array.from({ length: 40 }, (_, index) => [
      `      - { alert: ${stem}${index}End, expr: 'redis_up == 0' }`,
      `      - { alert: ${stem}Quiet${index}End, expr: 'redis_up == 7' }`,
      `      - { alert: ${stem}Skipped${index}End, expr: 'node_load1 > 5' }`,
    ]);
    const files = {
      'many.yml': `groups:\n  - name: redis\n    rules:\n${rules.flat().join('\n')}\n`,
      'crash.yaml': SCENARIO.replace('VERB', 'kill: r1'),
    };

    it('fits one screen, cuts no name, and names every alert with --verbose', async () => {
      const args = ['alerts', 'many.yml', target, '--runs', '1'];
      const [{ out, err }, verbose] = await runInFormats(args, [[], ['--verbose']], {
        cwd: writeFiles(files),
      });
      expect(new Set(verbose.out.match(/RedisInstance\w*End/g)).size).toBe(120);
      const lines = (err + out).trimEnd().split('\n');
      expect(lines.length).toBeLessThanOrEqual(30);
      expect(lines.filter((line) => line.length > 100 && !line.includes('sentinelsim '))).toEqual([]);
      expect(out).toContain(stem);
      expect(out.match(/RedisInstance\w*/g)!.filter((name) => !name.endsWith('End'))).toEqual([]);
      expect(out).toMatch(/\nAssumes .*\nNext /s);
    });
  });

  it('rejects invalid PromQL with its position', async () => {
    const broken = `groups:\n  - name: a\n    rules:\n      - alert: Down\n        expr: |\n          up ==\n            and up\n`;
    await expect(alerts(['b.yml', 'examples/redis-ha'], { 'b.yml': broken })).rejects.toThrow(
      /b\.yml:7:17: error/,
    );
  });
});
