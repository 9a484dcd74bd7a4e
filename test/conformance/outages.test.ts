/** Compares the outages and lost writes of applications with real client libraries against the simulation. */
import { expect, test } from 'vitest';
import { compareOutages, mediansAgree, seedsFor } from './outages.ts';
import { readRuns, scenarioOf } from './recordings.ts';

/** Long enough for a slow machine. */
const TIMEOUT_MS = 600_000;

test.each(['clients-crash', 'clients-freeze', 'clients-unreachable', 'clients-pools', 'clients-quiet'])(
  '%s: every recorded outage is within the simulated range, and the medians agree',
  (name) => {
    const compared = compareOutages(scenarioOf(name), readRuns(name), seedsFor(name));
    expect(compared.flatMap(({ client, outside }) => outside.map((outage) => ({ client, outage })))).toEqual(
      [],
    );
    expect(compared.filter((outage) => !mediansAgree(outage)).map(({ client }) => client)).toEqual([]);
  },
  TIMEOUT_MS,
);
