/** The line that accepts one harm accepts that kind at any size, and never a harm of another kind. */
import { join } from 'node:path';
import { groupBy, memoize, uniq } from 'es-toolkit';
import { describe, expect, test } from 'vitest';
import { reasonsOfIds } from '../../src/cli/acceptedReasons.ts';
import { outcomeOfFinding } from '../../src/lint/findingOutcome.ts';
import { RULE_SUMMARIES } from '../../src/lint/ruleSummaries.ts';
import { allowIdOf } from '../../src/lint/runRules.ts';
import { readOrError } from '../../src/util/parsing/diagnostic.ts';
import { LINT_RULES } from '../../src/verdict/check/checkRules.ts';
import { lintDeployment } from '../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { DEFECTS, HARMLESS_CHANGES } from '../mutations/mutations.ts';
import { composeProject } from '../platforms/runtime/clusters.ts';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { shareOf } from '../support/share.ts';
import { WARNINGS, writeDeployment } from './laws.ts';

const squeezed = (text) => text.replace(/\s+/g, ' ');

/** The ids of the row `Accept`, each of which the screen must explain. */
async function printedIds(args, cwd = '.') {
  const { status, out, err } = await runCli(args, { cwd });
  expect(status, out + err).toBe(1);
  const ids = /^Accept {3}--set allow=(\S+)$/m.exec(out)?.[1].split(',');
  expect(ids, out).toBeDefined();
  if (ids.length > 1) for (const reason of reasonsOfIds(ids)) expect(squeezed(out)).toContain(reason);
  return ids;
}

const statusWith = async (ids, args, cwd = '.') =>
  (await runCli([...args, '--set', `allow=${ids}`, '--quiet'], { cwd })).status;

describe('harmful actions', () => {
  const onSentinels = (setting) => `command @sentinels SENTINEL SET mymaster ${setting}`;
  const onServers = (setting) =>
    ['@master', '@replicas'].map((each) => `command ${each} CONFIG SET ${setting}`);

  /** By the kind of their harm, model-labelled. The actions of one kind differ in its size or its cause. */
  const ACTIONS = {
    'a late failover': [60_000, 100_000, 86_400_000].map((ms) => [
      onSentinels(`down-after-milliseconds ${ms}`),
    ]),
    'no failover': [['command @replicas CONFIG SET replica-priority 0'], [onSentinels('quorum 5')]],
    'a failover without writes': [onServers('min-replicas-to-write 2')],
    'a false failover': [[onSentinels('down-after-milliseconds 200')]],
    'lost keys': [[...onServers('appendonly no'), ...onServers('save ""')]],
    'lost writes': [onServers('min-replicas-to-write 0')],
  };
  /** Writes do not resume in either. */
  const INCLUDED = { 'no failover': 'a failover without writes' };

  const all = Object.entries(ACTIONS).flatMap(([kind, sizes]) => sizes.map((faults) => ({ kind, faults })));
  const argsOf = (faults) => ['run', 'example:basic', ...faults.flatMap((fault) => ['--fault', fault])];
  const idsOf = memoize((action) => printedIds(argsOf(action.faults)));

  test.for(all)('its own line accepts $faults', async (action) => {
    const ids = await idsOf(action);
    expect(ids.filter((id) => !id.includes('/'))).toEqual([]);
    expect(await statusWith(ids, argsOf(action.faults))).toBe(0);
    const broad = uniq(ids.map((id) => id.split('/')[0]));
    expect(await statusWith(broad, argsOf(action.faults))).toBe(0);
  });

  const pairs = all.flatMap((seen) => all.flatMap((later) => (later === seen ? [] : { seen, later })));

  test.for(shareOf(pairs, 5))('the line for $seen.faults and $later.faults', async ({ seen, later }) => {
    const ids = await idsOf(seen);
    if (INCLUDED[seen.kind] === later.kind) return expect(ids).toContain('survives-next-crash/writes-stop');
    expect(await statusWith(ids, argsOf(later.faults))).toBe(seen.kind === later.kind ? 0 : 1);
  });

  test.for(all.filter(({ kind }) => !['a late failover', 'a false failover'].includes(kind)))(
    'an accepted late failover does not hide $faults beside it',
    async ({ faults }) => {
      for (const late of [all[0], all[2]])
        expect(await statusWith(await idsOf(late), argsOf([...late.faults, ...faults]))).toBe(1);
    },
  );
});

describe('planted defects', () => {
  const planted = (change, form = 'Compose') => writeDeployment({ change, form, turn: 1, downAfterMs: 2000 });

  test('no id of check stands for two kinds of harm', { timeout: 0 }, () => {
    const names = Object.keys({ ...DEFECTS, ...HARMLESS_CHANGES, ...WARNINGS });
    const findings = names
      .flatMap((name) => ['Compose', 'config folder'].map((form) => planted(name, form)))
      .flatMap((path) => readOrError(() => lintDeployment(loadLintContext(path, {}))).findings ?? []);
    // A cause carries the outcome of its consequences, which have ids of their own.
    const own = findings.filter(({ rule }) => !findings.some(({ causedBy }) => causedBy === rule));
    const kinds = Object.entries(groupBy(own, allowIdOf)).map(([id, alike]) => [
      id,
      uniq(alike.map(outcomeOfFinding)),
    ]);
    expect(kinds.length).toBeGreaterThan(20);
    expect(kinds.filter(([, outcomes]) => outcomes.length > 1)).toEqual([]);
  });

  const FATAL = Object.keys(DEFECTS).filter((name) => !name.includes('of a day'));
  const idsOf = memoize((name) => printedIds(['survive', planted(name), '--runs', '1']));
  const pairs = Object.keys(WARNINGS).flatMap((seen) => FATAL.map((later) => ({ seen, later })));

  test.for(shareOf(pairs, 97))('the line for $seen does not accept $later', async ({ seen, later }) => {
    const args = ['survive', planted([later, seen]), '--runs', '1', '--set', `allow=${await idsOf(seen)}`];
    expect((await runCli(args)).status).not.toBe(0);
  });

  test('a long failover-timeout does not accept one that allows no failover', async () => {
    const check = (ms) => ['check', 'example:basic', '--change', `failover-timeout=${ms}`];
    const allow = ['--set', `allow=${await printedIds(check(500))}`];
    expect((await runCli([...check(500), ...allow])).status).toBe(0);
    expect((await runCli([...check(10), ...allow])).out).toMatch(/^FAIL.*error {2}failover-timeout/s);
  });

  test('a narrow id in a comment accepts only the finding on its line', async () => {
    const comment = '# sentinelsim: allow failover-timeout/warning';
    const lines = ['sentinel monitor main 10.0.0.1 6379 2', 'sentinel failover-timeout main 500'];
    const rulesWith = async (index) => {
      const cwd = writeFiles({ 'sentinel.conf': `${lines.toSpliced(index, 0, comment).join('\n')}\n` });
      const { out } = await runCli(['check', 'sentinel.conf', '--json'], { cwd });
      return JSON.parse(out).findings.map(({ rule }) => rule);
    };
    expect(await rulesWith(0)).toContain('failover-timeout');
    expect(await rulesWith(1)).not.toContain('failover-timeout');
  });

  test('the id of an operation accepts only its own outcome', async () => {
    const path = planted('no restart policy');
    const ids = await printedIds(['survive', path, '--runs', '1']);
    expect(ids).toContain('survives-restarts/rolling-reboot/writes-stop');
    const openIdsWith = async (allowed) => {
      const { out } = await runCli(['survive', path, '--runs', '1', '--json', '--set', `allow=${allowed}`]);
      return JSON.parse(out).knownFailures.flatMap(({ allow }) => allow.split(','));
    };
    expect(await openIdsWith(ids)).toEqual([]);
    expect(await openIdsWith(ids.map((id) => id.replace('writes-stop', 'two-masters')))).toEqual([ids[0]]);
  });
});

describe('programs', () => {
  const rehearse = (...lines) => [
    'rehearse',
    join(
      writeFiles({
        'a.md': `\`\`\`sh\ndocker compose ps\n\`\`\`\n\n\`\`\`sh\n${lines.join('\n')}\n\`\`\`\n`,
      }),
      'a.md',
    ),
    composeProject({}),
  ];
  const FIREWALL = 'iptables -A INPUT -p tcp --dport 80 -j DROP';

  test('a skipped program of a runbook accepts no other, and no harm beside it', async () => {
    const ids = await printedIds(rehearse(FIREWALL));
    expect(ids).toEqual(['not-checked/runbook-step/iptables']);
    expect(await statusWith(ids, rehearse('echo first', 'iptables -F'))).toBe(0);
    expect(await statusWith(['not-checked/runbook-step'], rehearse(FIREWALL, './wipe.sh'))).toBe(0);
    expect(await statusWith(ids, rehearse(FIREWALL, './wipe.sh'))).toBe(1);
    const quorum = [1, 2, 3].map(
      (n) => `docker compose exec s${n} redis-cli -p 26379 SENTINEL SET main quorum 5`,
    );
    const harmed = await printedIds([...rehearse(FIREWALL, ...quorum), '--set', `allow=${ids}`]);
    expect(harmed).toContain('survives-next-crash/no-master');
  });

  test('a skipped command is named by what it is, and not by its line', async () => {
    const ids = await printedIds(rehearse('make wipe'));
    expect(await statusWith(ids, rehearse('echo first', 'make wipe'))).toBe(0);
    expect(await statusWith(ids, rehearse('docker compose exec s1 redis-cli SENTINEL FAILOVER <name>'))).toBe(
      1,
    );
  });

  const script = (calls) => ({
    r1: { build: '.', command: ['sh', '-c', `${calls}; exec redis-server --appendonly yes`] },
  });
  const scriptIdsOf = async (calls, ...options) => {
    const { out } = await runCli([
      'check',
      composeProject(script(calls), {
        Dockerfile: 'FROM redis:7.0\nRUN apt-get install -y vault wipectl\n',
      }),
      '--json',
      ...options,
    ]);
    return uniq(out.match(/(?<=then allow )not-checked\/script[\w/-]*/g));
  };

  test('a program of a start script accepts no other', async () => {
    const allow = ['--set', 'allow=not-checked/script/vault'];
    expect(await scriptIdsOf('vault login')).toEqual(['not-checked/script/vault']);
    expect(await scriptIdsOf('vault login; wipectl -F', ...allow)).toEqual(['not-checked/script/wipectl']);
    expect(await scriptIdsOf('vault login', '--set', 'allow=not-checked/script')).toEqual([]);
  });
});

test('each rule has a summary for the row Reasons', () => {
  expect(Object.keys(RULE_SUMMARIES).sort()).toEqual(LINT_RULES.map(({ id }) => id).sort());
});
