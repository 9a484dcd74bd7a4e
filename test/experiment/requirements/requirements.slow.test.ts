import { expect, it } from 'vitest';
import { readRequirements } from '../../../src/experiment/requirements/requirements.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { InputError } from '../../../src/util/parsing/diagnostic.ts';

const { deployment } = prepare('examples/redis-ha').scenario;
const read = (text: string) => readRequirements([text], deployment, ['app'])[0]!;

it.each([
  ['failover within 10s', { kind: 'failover', withinUs: 10_000_000, happens: true }, null],
  ['no failover', { kind: 'failovers', atMost: 0 }, null],
  ['p99 downtime within 15s', { kind: 'downtime', atMostUs: 15_000_000 }, 99],
  ['lostWrites atMost 0 of app', { kind: 'lostWrites', atMost: 0, client: 'app' }, null],
  ['lost writes at most 3', { kind: 'lostWrites', atMost: 3 }, null],
  ['failovers atLeast 1', { kind: 'failovers', atLeast: 1, atMost: null }, null],
  ['{ event: { name: +tilt, happens: false } }', { kind: 'event', event: '+tilt', happens: false }, null],
])('parses %s', (text, expectation, percentile) => {
  const requirement = read(text);
  expect(requirement.expectation).toMatchObject(expectation);
  expect(requirement.percentile).toBe(percentile);
});

it.each([
  ['failover in 5s', 10, /failover needs a comparison/, ''],
  ['failover withn 5s', 10, /failover needs a comparison/, 'did you mean within?'],
  ['downtim within 5s', 1, /unknown metric/, 'did you mean downtime?'],
  ['', 1, /unknown metric/, ''],
  ['downtime within', 16, /the threshold is missing/, ''],
  ['downtime within 5', 17, /5 has no unit/, ''],
  ['  downtime  within 5', 20, /5 has no unit/, ''],
  ['lost writes at most x', 21, /expected a whole number/, ''],
  ['downtime within 5s of ap', 23, /unknown client ap/, 'did you mean app?'],
  ['downtime within 5s of', 22, /the client name is missing/, ''],
  ['downtime within 5s for app', 20, /unexpected word/, ''],
  ['failover within 5s of app', 20, /unexpected word/, ''],
  ['p99 failover', 1, /a percentile needs a metric with an upper threshold/, ''],
  ['p0 downtime within 5s', 1, /above 0 and at most 100/, ''],
  ['p101 downtime within 5s', 1, /above 0 and at most 100/, ''],
  ['{ failover: { within: 5 } }', 23, /5 has no unit/, ''],
  ['{ event: +tilt', 1, /invalid YAML/, 'add the closing }, or indent the lines that continue the value'],
])('rejects %j at column %i', (text, column, message, hint) => {
  const attempt = () => read(text);
  expect(attempt).toThrow(InputError);
  try {
    attempt();
  } catch (error) {
    const [first] = (error as InputError).diagnostics;
    expect(first!.at).toEqual({ file: `--require "${text}"`, line: 1, column });
    expect(first!.message).toMatch(message);
    expect(first!.hint).toBe(hint);
  }
});
