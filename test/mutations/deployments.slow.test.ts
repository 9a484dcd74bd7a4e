/** Mutation testing of deployments. */
import { expect, test } from 'vitest';
import { prepare } from '../../src/load/prepare.ts';
import { shareOf } from '../support/share.ts';
import { FORMS } from './forms.ts';
import { soundLayout, targetsOf } from './layout.ts';
import { DEFECTS, HARMLESS_CHANGES, type Mutation } from './mutations.ts';
import {
  adviceOf,
  errorOfProperties,
  errorsOfCheck,
  otherVerdictsOf,
  verdictAfterFix,
  verdictOfTest,
} from './verdicts.ts';

function layoutOf({ size, plant }: Mutation, turn: number) {
  const layout = soundLayout(size);
  plant?.(targetsOf(layout, turn));
  return layout;
}

/** Each form gets the mutation on another node. */
function matrixOf(mutations: Record<string, Mutation>) {
  return Object.entries(mutations).flatMap(([name, mutation], row) =>
    Object.entries(FORMS).flatMap(([form, write], column) => {
      const path = write(layoutOf(mutation, row + column));
      return path === null ? [] : [[name, form, path]];
    }),
  );
}

const defects = matrixOf(DEFECTS);

test.for(shareOf(matrixOf(HARMLESS_CHANGES), 55))('harmless: %s, as %s', async ([, , path]) => {
  expect(await verdictOfTest(path)).toMatchObject({ verdict: 'PASS', violation: undefined });
  expect(errorOfProperties(path)).toBeNull();
});

test.for(shareOf(defects, 22))('fatal: %s, as %s', async ([name, form, path]) => {
  const refusal = DEFECTS[name].refusals?.[form];
  if (refusal !== undefined) {
    await expect(verdictOfTest(path)).rejects.toThrow(refusal);
    expect(() => errorOfProperties(path)).toThrow(refusal);
    return;
  }
  const { verdict, check } = await verdictOfTest(path);
  expect(verdict).toBe('FAIL');
  expect(errorOfProperties(path, check)).toMatch(/^[\w-]+: (?!INCONCLUSIVE)/);
});

const isSimulated = ([name, form]) => DEFECTS[name].refusals?.[form] === undefined;

test.for(shareOf(defects.filter(isSimulated), 120))(
  'test, check, run and explain name the same line and fix: %s, as %s',
  { tags: 'long' },
  async ([, , path], { skip }) => {
    const { findings, ...reports } = await adviceOf(path);
    const fatal = findings.filter(({ isFatal }) => isFatal);
    skip(fatal.length === 0, 'check has no rule for this defect');
    for (const [command, { places, text }] of Object.entries(reports)) {
      // These try one fault, which need not show the defect. likelyCause.slow.test.ts has those that it must show.
      if (command !== 'test' && places.length === 0) continue;
      // Where `check` has only general advice, an edit of that line which has passed the whole test is as good.
      const isTried = text.includes('tried:nocheckfails');
      const same = fatal.filter(
        ({ place, alternatives, edits }) =>
          places.includes(place) &&
          ([...alternatives, ...edits].some((fix) => text.includes(fix)) || (isTried && edits.length === 0)),
      );
      expect(same, `${command}: ${text} / ${JSON.stringify(fatal)}`).not.toEqual([]);
    }
    // The reason from the state cites its own setting, which need not be wrong.
    const { places, settingPlaces, text } = reports.test;
    const known = [...findings.map(({ place }) => place), ...settingPlaces];
    expect(known, text).toEqual(expect.arrayContaining(places));
  },
);

// The runs that explain a result simulate all of down-after, so a day takes too long for a test.
const suitsSurvive = ([name, form]) => isSimulated([name, form]) && !name.startsWith('down-after of a day');

test.for(shareOf(defects.filter(suitsSurvive), 120))(
  'survive and explore do not pass: %s, as %s',
  { tags: 'long' },
  async ([, , path]) => {
    expect(await otherVerdictsOf(path)).not.toContain('PASS');
  },
);

test.each(shareOf([['failover-timeout given in seconds', 'Compose']], 12))(
  'test passes once check --fix has repaired: %s, as %s',
  async (name, form) => {
    const path = FORMS[form](layoutOf(DEFECTS[name], 0));
    expect(await verdictAfterFix(path)).toBe('PASS');
    expect(await verdictOfTest(path)).toMatchObject({ verdict: 'PASS' });
  },
);

test.each([
  ['only hourly snapshots on one server', 'manifests', 'data-loss-on-restart'],
  ['maxmemory without its unit on one server', 'topology', 'memory-limit'],
])('check reports %s, if that is a replica', (name, form, rule) => {
  expect(errorsOfCheck(FORMS[form](layoutOf(DEFECTS[name], 1)))).toEqual([rule]);
});

test('a config folder assumes that an announced address works, says so, and fails with --hosts', async () => {
  const layout = layoutOf(DEFECTS['replicas that announce an unreachable address'], 0);
  const path = FORMS['config folder']({ ...layout, hasUnroutedAddresses: false });
  const warning = prepare(path).scenario.deployment.notes.find(({ message }) => message.includes('NAT'));
  expect(warning.hint).toContain('--hosts redis-1=172.28.0.11,redis-2=172.28.0.12');
  expect(await verdictOfTest(path, warning.hint.split(' ').slice(-2))).toMatchObject({ verdict: 'FAIL' });
});
