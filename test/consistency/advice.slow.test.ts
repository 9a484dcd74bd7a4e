/** Runs every advising command on the examples and the sample deployments, and compares their advice. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { prepare } from '../../src/load/prepare.ts';
import { InputError } from '../../src/util/parsing/diagnostic.ts';
import { savedOutput } from '../cli/savedOutput.ts';
import { runCli } from '../support/cli.ts';
import { onlyFaultsArgs } from '../support/fewFaults.ts';
import { shareOf } from '../support/share.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import { contradictionsOf, pushesInJson, pushesInText } from './advice.ts';

const EXAMPLES = ['examples/redis-ha', 'examples/recommended', 'examples/ci'];
const SAMPLES = readdirSync('test/deployments').map((name) => {
  const folder = join('test/deployments', name);
  return join(folder, parse(readFileSync(join(folder, 'expected.yaml'), 'utf8')).folder ?? '');
});

/** `settings` are what the advice on trade-offs depends on. Null if the deployment does not start, so that only `check` runs. */
function sampleOf(path: string) {
  try {
    const { redis, sentinels, containerSetup } = prepare(path).scenario.deployment;
    const masters = sentinels.flatMap(({ config }) => config.masters);
    const settings = JSON.stringify({
      hasSeveralReplicas: redis.length > 2,
      hasMinReplicas: redis.some(({ config }) => config.minReplicasToWrite > 0),
      hasSpareSentinel: sentinels.length > 2,
      hasLongDownAfter: masters.some(({ downAfterMs }) => downAfterMs > 10_000),
    });
    return { path, settings, isSlow: containerSetup !== undefined || redis.length + sentinels.length > 8 };
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}

// Most samples differ only in how they are written. A study takes seconds, so one of each kind stands for the rest:
// if possible a small one without start scripts, which is several times faster.
const samples = [...EXAMPLES, ...SAMPLES].reverse().flatMap((path) => sampleOf(path) ?? []);
const bySettings = new Map(
  [...samples, ...samples.filter(({ isSlow }) => !isSlow)].map(({ settings, path }) => [settings, path]),
);
const [mainExample, ...kinds] = new Set([...EXAMPLES, ...bySettings.values()]);
const TARGETS = [mainExample, ...shareOf(kinds, kinds.length)];

/** The saved outputs of examples/redis-ha. */
const SAVED = { run: 'run', check: 'check-json', test: 'test', survive: 'survive-json' };

function studyPushes({ advice, variants }) {
  const recommended = variants.find(({ isRecommended }) => isRecommended);
  const current = variants.find(({ isCurrent }) => isCurrent);
  const isNoWorse = () =>
    ['withoutWrites', 'lost', 'needless'].every(
      (name) => recommended.year[name].low <= current.year[name].high,
    );
  return advice.map((move) => ({ command: 'explore', ...move, namesTradeOff: isNoWorse() }));
}

async function pushesOf(target: string) {
  const out = ['--out', temporaryFolder()];
  const textOf = async (command: string, ...flags: string[]) => {
    const isSaved = target === 'examples/redis-ha' && command in SAVED && !flags.includes('--fault');
    const result = isSaved ? savedOutput(SAVED[command]) : await runCli([command, target, ...flags]);
    expect(result.status, result.err).toBeLessThanOrEqual(2);
    if (!flags.includes('--json'))
      expect((result.out + result.err).trimEnd().split('\n').length, command).toBeLessThanOrEqual(30);
    return result.out;
  };
  // A command that refuses a deployment prints no JSON.
  const jsonOf = async (command: string, ...flags: string[]) =>
    JSON.parse((await textOf(command, '--json', ...flags)) || 'null');
  const survival = await jsonOf('survive', '--runs', '1');
  // A crash and a pause pull down-after-milliseconds in opposite directions.
  const faults = onlyFaultsArgs('crash', 'stall');
  const study = await jsonOf('explore', '--runs', '1', ...faults, ...out);
  return [
    ...pushesInText('run', await textOf('run')),
    // The failover test alone needs no fix.
    ...pushesInText('run', await textOf('run', '--fault', 'crash @replicas')),
    ...pushesInText('explain', await textOf('explain')),
    ...pushesInText('test', await textOf('test', '--runs', '25', ...out)),
    ...pushesInJson('check', (await jsonOf('check')).findings),
    ...pushesInJson('survive', survival?.masters.flatMap(({ change }) => change ?? []) ?? []),
    ...(study === null ? [] : studyPushes(study)),
  ];
}

test.each(TARGETS)('no two commands contradict each other on %s', { tags: 'long' }, async (target) => {
  const pushes = await pushesOf(target);
  expect(contradictionsOf(pushes)).toEqual([]);
  if (target !== 'examples/redis-ha') return;
  // Without their trade-offs, two commands would contradict each other, so the comparison is exercised.
  const bare = pushes.map((push) => ({ ...push, namesTradeOff: false }));
  expect(contradictionsOf(bare)).toContain('run: lower min-replicas-to-write; check: raise it');
  // `test` fails the example with any down-after-milliseconds.
  expect(pushes.map(({ command }) => command)).not.toContain('explore');
});

test('opposite advice without a trade-off is a contradiction', () => {
  const pushes = [
    ...pushesInText('run', 'Warnings\n  - Lower down-after-milliseconds.\n  - Trade-off: of something else'),
    ...pushesInText('explain', '  Fix: raise down-after-milliseconds.\n       Trade-off: slower failovers'),
  ];
  expect(contradictionsOf(pushes)).toEqual(['run: lower down-after-milliseconds; explain: raise it']);
});
