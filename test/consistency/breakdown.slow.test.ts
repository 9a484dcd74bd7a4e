/** The laws of the breakdown of downtime, and of the fixes that come from it. namedCauses has one more. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { replay } from '../../src/diagnosis/replay.ts';
import { writeDowntimeOf } from '../../src/domain/metrics/writeOutage.ts';
import { figuresOf, LOSS_FIGURES, sizeOf } from '../../src/explain/figures.ts';
import { prepare } from '../../src/load/prepare.ts';
import { breakDownGap, breakdownOf } from '../../src/simulation/conditions/breakdown.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { Simulation } from '../../src/simulation/run/simulation.ts';
import { lostMsOf } from '../../src/verdict/search/runEnding.ts';
import { FORMS } from '../mutations/forms.ts';
import { soundLayout, targetsOf } from '../mutations/layout.ts';
import { DEFECTS } from '../mutations/mutations.ts';
import { diagnosisOf, preparedRunOf } from '../support/diagnosis.ts';
import { shareOf } from '../support/share.ts';
import { argsOf, drawIncident } from './incidents.ts';

const partsOf = (prepared) => breakdownOf(prepared, simulate(prepared, 1).document)?.parts ?? [];
const sum = (parts) => parts.reduce((total, { ms }) => total + ms, 0);
const basic = (fault, ...changes) => [
  'examples/basic',
  ...[fault].flat().flatMap((each) => ['--fault', each]),
  ...changes.flatMap((each) => ['--change', each]),
];

function expectExplained(paths) {
  const parts = paths.flatMap((path) => partsOf(prepare(path, { sentinelsOptional: true })));
  const otherMs = sum(parts.filter(({ condition }) => condition === 'other'));

  expect(otherMs / sum(parts)).toBeLessThan(0.05);
}

test('under 5 % of the downtime of examples/causes is unexplained', () => {
  expectExplained(readdirSync('examples/causes').map((name) => `examples/causes/${name}`));
});

test('under 5 % of the downtime of the planted defects is unexplained', () => {
  const inputs = Object.entries(DEFECTS)
    // Its run simulates the whole day.
    .filter(([name]) => !name.startsWith('down-after of a day'))
    .flatMap(([, defect], row) => Object.keys(FORMS).map((form) => ({ ...defect, form, row })))
    .filter(({ refusals, form }) => refusals?.[form] === undefined);
  const paths = shareOf(inputs, 12).flatMap(({ size, plant, form, row }) => {
    const layout = soundLayout(size);
    plant?.(targetsOf(layout, row));
    return FORMS[form](layout) ?? [];
  });
  expectExplained(paths);
});

test.each([
  ['client-password', 'no-sentinel-answer'],
  ['duplicate-id', 'unknown-sentinels'],
  ['master-is-replica', 'master-is-replica'],
  ['no-replica-known', 'no-replica'],
  ['peer-rights', 'silent-sentinels'],
  ['priority-zero', 'no-eligible-replica'],
  ['renamed-command', 'refused-promotion'],
  ['sentinel-rights', 'refused-promotion'],
  ['sentinel-password', 'master-never-heard'],
  ['slow-dns', 'tilt'],
  ['stale-sentinels', 'too-few-sentinels'],
  ['wrong-master-address', 'wrong-address'],
])('the largest part of the cause %s is %s', (name, condition) => {
  expect(partsOf(prepare(`examples/causes/${name}.yaml`))[0].condition).toBe(condition);
});

test.each(['examples/basic', 'examples/redis-ha', 'examples/kubernetes'])(
  'the observer changes neither an event nor the state of %s',
  (target) => {
    const prepared = prepare(target, { fault: ['crash @master for 2s'] });
    const [plain, observed] = [new Simulation(prepared, 1), new Simulation(prepared, 1)];
    plain.runTo();
    const document = plain.document();
    const { client } = writeDowntimeOf(document);
    expect(
      breakDownGap(observed, document, client, [0, document.durationMs / 2]).parts.length,
    ).toBeGreaterThan(1);
    observed.runTo();
    expect(observed.document()).toEqual(document);
    expect(observed.cluster.world.handled).toBe(plain.cluster.world.handled);
    expect(observed.cluster.world.state.podNetwork).toEqual(plain.cluster.world.state.podNetwork);
  },
);

test.each([
  ['detection', 'crash @master', 'down-after-milliseconds', 8000, 4000, 4000],
  ['sync-delay', 'restart redis-1', 'repl-diskless-sync-delay', 9, 3, 6000],
  ['retry', ['crash redis-1', 'pause redis-2,redis-3 for 9s'], 'failover-timeout', 30_000, 20_000, 20_000],
])('a shorter timer shortens the part %s by as much', (condition, fault, name, long, short, savedMs) => {
  const [before, after] = [long, short].map((value) =>
    partsOf(preparedRunOf(basic(fault, `${name}=${value}`))).find((each) => each.condition === condition),
  );
  expect(before.setting).toEqual({ name, value: long, origin: 'change' });
  // Each of these timers is checked about once a second.
  expect(Math.abs(before.ms - after.ms - savedMs)).toBeLessThan(1000);
});

test('the first Fix lowers the harm of the headline, and raises no graver one', () => {
  const drawn = shareOf(
    Array.from({ length: 60 }, (_, index) => index + 1),
    15,
  ).map((index) => argsOf(drawIncident(index)));
  const fixed = [basic('restart redis-1'), ...drawn].filter((args) => {
    const { advice, original } = diagnosisOf(args);
    const fix = advice().bestFix('lasting');
    if (!fix?.options.length) return false;
    const runs = [original(), replay(preparedRunOf([...args, ...fix.options]), original().document.seed)];
    const [before, after] = runs.map((run) => figuresOf(run));
    expect(sizeOf(after[fix.aim]), args.join(' ')).toBeLessThan(sizeOf(before[fix.aim]));
    expect(sizeOf(after.lostKeys), args.join(' ')).toBeLessThanOrEqual(sizeOf(before.lostKeys));
    if (!LOSS_FIGURES.includes(fix.aim))
      expect(lostMsOf(runs[1]), args.join(' ')).toBeLessThanOrEqual(
        lostMsOf(runs[0]) + sizeOf(before.downtimeMs),
      );
    return true;
  });
  expect(fixed).not.toEqual([]);
});
