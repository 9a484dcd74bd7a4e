/** The laws of a diagnosis, over the small incidents. `.ci/run laws` checks all, and compares the entry points on each. */
import { expect, test } from 'vitest';
import { FORMS } from '../mutations/forms.ts';
import { soundLayout, targetsOf } from '../mutations/layout.ts';
import { DEFECTS } from '../mutations/mutations.ts';
import { shardOf, shareOf } from '../support/share.ts';
import { LAWS, observe } from './laws.ts';
import { argsOf, SMALL_INCIDENTS } from './smallIncidents.ts';

const share = shareOf(SMALL_INCIDENTS, 59);
const incidents = shardOf(share);
const compared = shareOf(incidents, 8);
/** For each law, the number of incidents that have met its precondition. */
const exercised = Object.fromEntries(Object.keys(LAWS).map((name) => [name, 0]));

async function violationsOf(incident, comparesEntryPoints) {
  const observed = observe(argsOf(incident), { comparesEntryPoints });
  const results = {};
  for (const [name, law] of Object.entries(LAWS)) results[name] = await law(observed);
  return results;
}

test.each(incidents.map((each) => [each.name, each]))('%s', async (_, incident) => {
  const results = await violationsOf(incident, compared.includes(incident));
  for (const name of Object.keys(LAWS)) if (results[name] !== null) exercised[name]++;
  expect(Object.values(results).flatMap((each) => each ?? [])).toEqual([]);
});

test.runIf(share.length === SMALL_INCIDENTS.length)('a fifth of the incidents exercise each law', () => {
  process.stdout.write(`Of ${incidents.length} incidents: ${JSON.stringify(exercised)}\n`);
  // Two laws can apply only to some incidents: those with a Fix or a Now, and those with several faults.
  const eligible = {
    namesItsEdit: exercised.meetsTheStandard,
    omissionsAreTrue: incidents.filter(({ faults }) => faults.length > 1).length,
  };
  const isRare = ([name, count]): boolean => count < (eligible[name] ?? incidents.length) / 5;
  expect(Object.entries(exercised).filter(isRare)).toEqual([]);
});

// To simulate a down-after-milliseconds of a day takes too long.
const planted = Object.entries(DEFECTS).filter(
  ([name, { refusals }]) => !refusals && !name.includes('of a day'),
);

test.each(shardOf(shareOf(planted, 12)))(
  'the Fix of a planted defect is its replayed edit: %s',
  (_, { size, plant }) => {
    const layout = soundLayout(size);
    plant?.(targetsOf(layout, 0));
    const path = FORMS['config folder'](layout) ?? FORMS.Compose(layout) ?? FORMS.manifests(layout);
    const args = [path, '--fault', 'crash @master for 40s', '--fault', 'pause sentinel-0 at 50s for 1s'];
    const observed = observe(args, { comparesEntryPoints: false });
    const laws = [LAWS.meetsTheStandard, LAWS.namesItsEdit, LAWS.omissionsAreTrue];
    expect(laws.flatMap((law) => law(observed) ?? [])).toEqual([]);
  },
);

test('a replica that misses the failover exercises every law', async () => {
  const incident = { config: 'min-replicas', faults: ['crash r3 for 14s', 'crash r1 at 2s'] };
  const results = await violationsOf(incident, true);
  expect(Object.values(results)).toEqual(Object.keys(LAWS).map(() => []));
});
