/**
 * Recordings during which the host stalled for up to seconds, so that their times do not agree (docs/contributing/conformance.md).
 * Their outcomes must.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { RunDocument } from '../../src/domain/runResult/runDocument.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';

const lostWrites = ({ clients }: RunDocument) => clients.map(({ lost }) => lost?.count);

function resyncs({ events }: RunDocument) {
  const count = (name: string) => events.filter(({ event }) => event === name).length;
  return { finished: count('full-resync-done'), linksLost: count('replica-link-lost') };
}

test.each([
  ['valkey9-resync', 'full resyncs', resyncs],
  ['valkey9-resync-dual-channel', 'full resyncs', resyncs],
  ['valkey9-coordinated-failover', 'lost writes', lostWrites],
])('%s: every recording has as many %s as the simulation', (name, _measure, measure) => {
  const text = readFileSync(new URL(`./overloadedHost/${name}.json`, import.meta.url), 'utf8');
  const fixture = JSON.parse(text) as { scenario: object; recordings: RunDocument[] };
  const scenario = parseScenario(JSON.stringify(fixture.scenario), `${name}.yaml`);
  const simulated = measure(simulate({ scenario, isDeployment: false, path: name }, 1).document);
  for (const recording of fixture.recordings) expect(measure(recording)).toEqual(simulated);
});
