/** Applications that write through real client libraries wait as long as in some of their seeds, and lose as many writes. */
import { expect, test } from 'vitest';
import { compareOutages, mediansAgree, seedsFor } from './outages.ts';
import { readRuns, scenarioOf } from './recordings.ts';

/** Long enough for any machine. */
const PATIENCE_MS = 600_000;

test.each(['clients-crash', 'clients-freeze', 'clients-unreachable', 'clients-pools', 'clients-quiet'])(
  '%s: every recorded outage is among the simulated ones, and the medians agree',
  (name) => {
    const compared = compareOutages(scenarioOf(name), readRuns(name), seedsFor(name));
    expect(compared.flatMap(({ client, outside }) => outside.map((outage) => ({ client, outage })))).toEqual(
      [],
    );
    expect(compared.filter((outage) => !mediansAgree(outage)).map(({ client }) => client)).toEqual([]);
  },
  PATIENCE_MS,
);
