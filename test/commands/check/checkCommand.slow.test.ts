/** Tests `sentinelsim check`: output formats, fixes and exit status. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseArguments } from '../../../src/main.ts';
import { withChanges } from '../../lint/ruleTable.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const SLOW = ['s*/sentinel.conf: m 5000 → m 30000'];
const UNRESOLVED = ['s*/sentinel.conf: 10.9.0.11 → r1'];

const check = (...args: string[]) => runCli(['check', ...args]);
const folderWith = (changes: readonly string[]) => writeFiles(withChanges(changes));

describe('text output', () => {
  test('shows the finding and the fix, within 100 columns', async () => {
    const { out, status } = await check(folderWith(UNRESOLVED), '--verbose');
    expect(status).toBe(1);
    expect(out).toContain('1 error');
    expect(out).toContain('s1/sentinel.conf:1:1  error  hostname-not-resolved\n');
    expect(out).toMatch(/Fix: Use fixed IP.*resolve-hostnames.*\(automatic\s+with\s+--fix\)/s);
    expect(Math.max(...out.split('\n').map((line) => line.length))).toBeLessThanOrEqual(100);
  });

  test('prints only the verdict and the footer, and exits 0 if there are no findings', async () => {
    const { out, status } = await check(folderWith([]));
    expect(out).toMatch(/^PASS {2}No errors or warnings in .*\n\nAssumes .*\n(?: .*\n)?Next .*\n$/);
    expect(status).toBe(0);
  });

  test('counts the findings that do not fit, and --verbose shows them all', async () => {
    const folder = folderWith(Array.from({ length: 40 }, (_, n) => `r1/redis.conf: + unknown-${n} yes`));
    const services = Array.from(
      { length: 40 },
      (_, n) =>
        `  m${n}: { image: "redis:7.2", command: redis-server --replicaof m 6379 --replica-announce-port ${n + 1} }`,
    );
    const many = writeFiles({
      'compose.yaml': `services:\n  m: { image: "redis:7.2" }\n${services.join('\n')}\n`,
    });
    for (const target of [folder, many]) {
      const { out, err } = await check(target);
      expect((out + err).trimEnd().split('\n').length).toBeLessThanOrEqual(30);
    }
    expect((await check(many)).out).toMatch(/^Not listed: .*\d+ warnings/m);
    expect((await check(many, '--verbose')).out.match(/ replica-unusable$/gm)).toHaveLength(40);
  });

  test('one-machine names both the one real host and the assumed hosts', async () => {
    const { out } = await check(
      folderWith(['compose.yaml: one-machine: the → memory-limit: the']),
      '--notes',
    );
    expect(out.replace(/\s+/g, ' ')).toMatch(
      /on one host.* assume 3 hosts, unless x-sentinelsim\.hosts.* 3 hosts \(assumed\)/,
    );
  });
});

describe('exit status', () => {
  test.each([
    ['error', 0],
    ['warning', 1],
    ['never', 0],
  ])('a warning with --fail-on %s exits %i', async (severity, expected) => {
    expect((await check(folderWith(SLOW), '--fail-on', severity)).status).toBe(expected);
  });
});

describe('machine-readable output', () => {
  test('--json gives file paths relative to the deployment folder', async () => {
    const { findings } = JSON.parse((await check(folderWith(SLOW), '--json')).out);
    expect(findings).toEqual([
      expect.objectContaining({
        rule: 'slow-detection',
        severity: 'warning',
        file: 's1/sentinel.conf',
        line: 2,
      }),
    ]);
  });

  test('SARIF links each result to its rule', async () => {
    const [run] = JSON.parse((await check(folderWith(SLOW), '--format', 'sarif')).out).runs;
    expect(
      run.results.map(({ ruleIndex }: { ruleIndex: number }) => run.tool.driver.rules[ruleIndex].id),
    ).toEqual(['slow-detection']);
  });

  test('GitHub annotations point at the offending line', async () => {
    const { out } = await check(folderWith(SLOW), '--format', 'github');
    expect(out).toMatch(/^::warning file=.*sentinel\.conf,line=2,col=1,title=slow-detection::/);
  });

  test('JUnit reports one failure for one warning', async () => {
    const { out } = await check(folderWith(SLOW), '--format', 'junit');
    expect(out.match(/<failure/g)).toHaveLength(1);
  });
});

describe('trade-offs', () => {
  test.each([
    ['down-after-milliseconds=30000', 'down-after-milliseconds', 'lower', '5000,30000'],
    ['down-after-milliseconds=500', 'down-after-milliseconds', 'raise', '500,5000'],
    ['failover-timeout=180000', 'failover-timeout', 'lower', '20000,180000'],
    ['min-replicas-to-write=0', 'min-replicas-to-write', 'raise', '0,1'],
    ['min-replicas-to-write=2', 'min-replicas-to-write', 'lower', '1,2'],
    ['min-replicas-max-lag=10', 'min-replicas-max-lag', 'lower', '3,10'],
    ['quorum=1', 'quorum', 'raise', '1,2'],
    ['quorum=3', 'quorum', 'lower', '2,3'],
    ['appendonly=no', 'appendonly', 'raise', 'no,yes'],
  ])('with --change %s, the fix names its trade-off', async (change, setting, direction, values) => {
    const { findings } = JSON.parse((await check(folderWith([]), '--change', change, '--json')).out);
    expect(findings).toMatchObject([{ advice: [{ setting, direction }] }]);
    expect(findings[0].tradeOff).toMatch(/ reduces .*, but can increase .* sentinelsim explore /);
    expect(findings[0].tradeOff).toContain(`--vary ${setting}=${values}`);
  });

  test('a fix that is no trade-off has no advice', async () => {
    const { findings } = JSON.parse((await check(folderWith(UNRESOLVED), '--json')).out);
    expect(findings[0]).toMatchObject({ advice: [], tradeOff: null });
  });

  test('explore is not suggested for a deployment that it cannot load', async () => {
    const { out } = await check(folderWith([...UNRESOLVED, ...SLOW]), '--notes');
    expect(out).toContain('Trade-off:');
    expect(out).not.toContain('sentinelsim explore');
  });
});

describe('--fix', () => {
  test('shows the diff and writes nothing without confirmation', async () => {
    const folder = folderWith(SLOW);
    const { out } = await check(join(folder, 's1/sentinel.conf'), '--fix');
    expect(out).toContain('+ sentinel down-after-milliseconds m 5000');
    expect(readFileSync(join(folder, 's1/sentinel.conf'), 'utf8')).toContain('m 30000');
  });

  test('--yes writes the fix, keeps the other lines and resolves the finding', { tags: 'long' }, async () => {
    const folder = folderWith([
      ...UNRESOLVED,
      's1/sentinel.conf: sentinel monitor → # who is master\n  sentinel monitor',
    ]);
    await check(folder, '--fix', '--yes');
    expect(readFileSync(join(folder, 's1/sentinel.conf'), 'utf8')).toBe(
      '# who is master\n  sentinel resolve-hostnames yes\n  sentinel announce-hostnames yes\n  sentinel monitor m r1 6379 2\nsentinel down-after-milliseconds m 5000\nsentinel failover-timeout m 20000\n',
    );
    const { findings } = JSON.parse((await check(folder, '--json')).out);
    expect(findings.map(({ rule }: { rule: string }) => rule)).not.toContain('hostname-not-resolved');
  });
});

describe('suppressing findings', () => {
  test('an allow comment with a reason on the line above suppresses the finding', async () => {
    const comment =
      's1/sentinel.conf: sentinel down → # sentinelsim: allow slow-detection, nobody minds\nsentinel down';
    expect((await check(folderWith([...SLOW, comment]))).out).toContain('2 allowed');
  });

  test('allowing an unknown rule is an input error', async () => {
    const folder = folderWith(['compose.yaml: one-machine: the → one-machin: the']);
    expect(await check(folder)).toMatchObject({
      status: 2,
      err: expect.stringContaining('did you mean one-machine?'),
    });
  });
});

test('the pre-commit hook runs whichever file changes, since a Compose file can mount any', () => {
  const [hook] = parse(readFileSync('.pre-commit-hooks.yaml', 'utf8'));
  expect(hook).toMatchObject({ always_run: true, pass_filenames: false });
  for (const file of ['values.yaml', 'sentinel.conf.template', 'secrets/password', 'app/main.py', 'go.mod']) {
    expect(file).toMatch(new RegExp(hook.files ?? ''));
  }
});

test('the pre-commit hook and the GitHub action pass only valid options', () => {
  const [hook] = parse(readFileSync('.pre-commit-hooks.yaml', 'utf8'));
  const [, ...args] = hook.entry.split(' ');
  expect(parseArguments([...args, ...hook.args])).toMatchObject({ command: 'check', failOn: 'error' });
  const { runs } = parse(readFileSync('action.yml', 'utf8'));
  const command: string = runs.steps.at(-1).run;
  const requests = [...command.matchAll(/"\$CLI" (check [^>)\n]+)/g)].map(([, args]) =>
    parseArguments(
      args!
        .trim()
        .replace(/"\$TARGET" \S+/, '.')
        .replace('"$FAIL_ON"', 'warning')
        .split(' '),
    ),
  );
  expect(requests).toMatchObject([
    { format: 'sarif', failOn: 'never' },
    { format: 'text', failOn: 'warning' },
  ]);
});
