import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { importLogs } from '../../../../src/addons/incidents/logs/importLogs.ts';
import type { RunDocument, RunEvent } from '../../../../src/domain/runResult/runDocument.ts';

const FOLDER = 'test/addons/incidents/logs/fixtures/three-hosts/';
const files = readdirSync(FOLDER).map((path) => ({ path, text: readFileSync(FOLDER + path, 'utf8') }));

/**
 * Imports the three-host logs with one log's clock moved forward by `aheadMs`. `offsets` are the user's
 * `--offset` corrections.
 */
function importWithSkew(log: string, aheadMs: number, offsets: Readonly<Record<string, number>> = {}) {
  const window = () => ({ zeroMs: null, from: null, to: null, failover: null });
  const shifted = files.map(({ path, text }) => ({
    path,
    text:
      path !== log
        ? text
        : text.replace(/ (\d\d):(\d\d):(\d\d)\.(\d{3}) /g, (...parts) => shiftTimestamp(parts, aheadMs)),
  }));
  return importLogs(shifted, {
    userNames: new Map(),
    zoneMin: null,
    offsetsMs: new Map(Object.entries(offsets)),
    window,
  });
}

function shiftTimestamp(parts: readonly unknown[], byMs: number): string {
  const [hours, minutes, seconds, ms] = parts.slice(1, 5).map(Number);
  const at = Date.UTC(2026, 10, 23, hours, minutes, seconds, ms! + byMs);
  return ` ${new Date(at).toISOString().slice(11, 23)} `;
}

/** The events except the failover delay, which is logged in whole seconds only. */
function comparableEvents({ events }: RunDocument): RunEvent[] {
  return events.filter(({ event }) => event !== 'next-failover-delay');
}

test('3 Sentinels with synchronised clocks: no warning', () => {
  expect(importWithSkew('', 0).warnings).toEqual([]);
});

test.each([
  ['sentinel-3.log', 500, 'sentinel-3', 'ahead of'],
  ['sentinel-3.log', -500, 'sentinel-3', 'behind'],
  ['redis-2.log', 3000, 'redis-2', 'ahead of'],
])(
  '3 Sentinels, %s is %i ms off: votes and promotions reveal the skew, and --offset fixes it',
  (log, aheadMs, name, direction) => {
    const { warnings } = importWithSkew(log, aheadMs);
    const messages = warnings.map(({ message }) => message);
    expect(
      messages.some((message) => message.includes(`the clock of ${name} is`) && message.includes(direction)),
    ).toBe(true);
    const suggested = warnings
      .map(({ hint }) => /--offset (\S+)=([+-]\d+)ms/.exec(hint))
      .find((match) => match?.[1] === log);
    expect(warnings.find(({ hint }) => hint === suggested?.input)?.code).toBe('needs-option');
    const offsetMs = Number(suggested?.[2]);
    expect(Math.abs(offsetMs + aheadMs)).toBeLessThan(500);
    expect(importWithSkew(log, aheadMs, { [log]: offsetMs }).warnings).toEqual([]);
    expect(comparableEvents(importWithSkew(log, aheadMs, { [name]: -aheadMs }).document)).toEqual(
      comparableEvents(importWithSkew('', 0).document),
    );
  },
);

test('warns about a log whose clock jumps backwards', () => {
  const log = files.find(({ path }) => path === 'sentinel-1.log')!;
  const lines = log.text.split('\n');
  const mixed = [...lines.slice(20), ...lines.slice(0, 20)].join('\n');
  const window = () => ({ zeroMs: null, from: null, to: null, failover: null });
  const { warnings } = importLogs([{ path: log.path, text: mixed }], {
    userNames: new Map(),
    zoneMin: null,
    offsetsMs: new Map(),
    window,
  });
  expect(warnings.map(({ message }) => message).join()).toMatch(/the clock jumped back by \d+ ms here/);
});
