/** A cause that the logs refute is not offered, and a Sentinel with a new ID has lost its state. */
import { expect, test } from 'vitest';
import { explainPastes } from '../diagnosis/explainPastes.ts';

const MASTER = 'shop 10.1.0.5 6379';
const logOf = (...lines: [second: number, text: string][]) =>
  lines
    .map(([second, text]) => `1:X 04 May 2026 08:30:${String(second).padStart(2, '0')}.300 # ${text}`)
    .join('\n');
const start = (second: number, digit: string): [number, string][] => [
  [second, `Sentinel ID is ${digit.repeat(40)}`],
  [second, `+monitor master ${MASTER} quorum 2`],
];
const replica = (second: number): [number, string] => [
  second,
  `+slave slave 10.1.0.6:6379 10.1.0.6 6379 @ ${MASTER}`,
];
const peer = (second: number, digit: string): [number, string] => [
  second,
  `+sentinel sentinel ${digit.repeat(40)} 10.1.0.8 26379 @ ${MASTER}`,
];
const down = (second: number): [number, string] => [second, `+sdown master ${MASTER}`];
const findingsOf = (logs) => explainPastes(logs).findings;
const causesOf = (logs) => findingsOf(logs).flatMap(({ causes = [] }) => causes);

test('a restart with a new ID while the master is down is the only cause', () => {
  const log = logOf(...start(0, 'a'), replica(1), peer(2, 'b'), ...start(30, 'c'), down(35));
  expect(causesOf({ 'watch.log': log })).toEqual(['sentinel-state-lost']);
});

test('a new ID is a minor finding if Sentinel finds its group again, and none if the ID stays', () => {
  const restarted = (digit: string) => ({
    'watch.log': logOf(...start(0, 'a'), ...start(30, digit), replica(31)),
  });
  expect(findingsOf(restarted('c'))[0]).toMatchObject({ causes: ['sentinel-state-lost'], isMinor: true });
  expect(causesOf(restarted('a'))).toEqual([]);
});

test('the log of a peer shows the new ID too', () => {
  expect(causesOf({ 'watch.log': logOf(...start(0, 'a'), peer(2, 'b'), peer(40, 'c')) })).toEqual([
    'sentinel-state-lost',
  ]);
});

test('two Sentinels that both mark the master as down refute equal IDs, too few Sentinels and differing views', () => {
  const logs = {
    'a.log': logOf(...start(0, 'a'), replica(1), down(41)),
    'b.log': logOf(...start(0, 'b'), replica(1), down(41)),
  };
  for (const refuted of ['duplicate-id', 'too-few-sentinels', 'sentinel-cut-off']) {
    expect(causesOf({ 'a.log': logs['a.log'] })).toContain(refuted);
    expect(causesOf(logs)).not.toContain(refuted);
  }
});

test('a peer that was never marked as down refutes a rejected login', () => {
  const causes = causesOf({ 'a.log': logOf(...start(0, 'a'), replica(1), peer(2, 'b'), down(41)) });
  expect(causes).toContain('peer-rights');
  expect(causes).not.toContain('peer-password');
});

test('a replica that was found and stayed up leaves only the causes that exclude it from promotion', () => {
  const abort = (second: number): [number, string] => [
    second,
    `-failover-abort-no-good-slave master ${MASTER}`,
  ];
  const log = logOf(...start(0, 'a'), replica(1), down(21), abort(22), abort(44));
  const { causes } = findingsOf({ 'a.log': log }).find(
    ({ diagnosis }) => diagnosis?.symptom === 'no-good-replica',
  )!;
  expect(causes).toEqual(['priority-zero', 'replicas-outdated']);
});
