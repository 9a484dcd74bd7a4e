/**
 * Applies each fix that `explain` prints for a random incident as a user would, and compares the headlines of `run`
 * and `explain` with the final state. `INCIDENTS=200` draws more of them, and `FIRST_INCIDENT` others.
 */

import { expect, test } from 'vitest';
import { compareFigure } from '../../src/domain/metrics/pairedComparison.ts';
import { asLowerBound, formatDowntime, formatNumber } from '../../src/util/text/format.ts';
import { runCli } from '../support/cli.ts';
import { argsOf, drawIncident, type Incident, withEditedClient } from './incidents.ts';

const FIRST = Number(process.env.FIRST_INCIDENT ?? 1);
const INDEXES = Array.from({ length: Number(process.env.INCIDENTS ?? 4) }, (_, index) => FIRST + index);

async function outputOf(...args: string[]): Promise<string> {
  const { status, out, err } = await runCli(args);
  expect(status, `${args.join(' ')}\n${err}`).toBe(0);
  return out;
}

const resultOf = async (args: readonly string[]) => JSON.parse(await outputOf('run', ...args, '--json'));
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ');

/** The figures as a screen words them, computed from a run result. */
function figuresOf({ clients }) {
  const { gaps, hasOpenOutage = false } = clients.find(({ name }) => name === 'app');
  const downtimeMs = Math.max(0, ...gaps.map(([from, to]) => to - from));
  const isCounted = clients.every(({ lost, acked }) => lost !== null || acked === 0);
  const lostCount = isCounted ? clients.reduce((sum, { lost }) => sum + (lost?.count ?? 0), 0) : 0;
  return {
    lostCount,
    downtimeMs: hasOpenOutage ? Infinity : downtimeMs,
    lost: isCounted ? formatNumber(lostCount) : 'unknown',
    downtime: downtimeMs === 0 ? 'none' : asLowerBound(formatDowntime(downtimeMs), hasOpenOutage),
    isOpen: hasOpenOutage,
  };
}

const secondsOf = (text: string) => Number.parseFloat(text) * (text.endsWith('min') ? 60 : 1);

/** Follows the printed words alone. */
function argsWithFix(incident: Incident, printed: string): string[] {
  const options = / Try (--.*)$/.exec(printed)?.[1];
  if (options !== undefined)
    return [...argsOf(incident), ...options.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", ''))];
  if (printed.startsWith('Let app subscribe')) return argsOf(withEditedClient(incident, { subscribe: true }));
  if (printed.startsWith('Let app use a 1 s reply timeout'))
    return argsOf(withEditedClient(incident, { timeout: '1s' }));
  const postponed = /^Stop (.*) at (.*?) instead of (.*?), once/.exec(printed);
  if (postponed !== null) {
    const [to, from] = postponed.slice(2).map(secondsOf);
    const move = (each) => ({ ...each, at: to, ...(each.until && { until: each.until + to - from }) });
    const isMoved = ({ kind, at, targets }) =>
      kind === 'shutdown' && at === from && targets.every((each) => postponed[1].includes(each));
    return argsOf({
      ...incident,
      faults: incident.faults.map((each) => (isMoved(each) ? move(each) : each)),
    });
  }
  const [, nodes, later, earlier] = /^Start (.*) at (.*?) instead of (.*?), so that/.exec(printed)!;

  const delayed = incident.faults.find(
    ({ kind, targets, until }) =>
      !['pause', 'partition'].includes(kind) &&
      until === secondsOf(earlier!) &&
      targets.every((each) => nodes!.includes(each)),
  );
  const faults = incident.faults.map((each) =>
    each === delayed ? { ...each, until: secondsOf(later!) } : each,
  );
  return argsOf({ ...incident, faults });
}

const fixesOn = (screen: string): string[] =>
  (screen.match(/^(?:Fix|Now) {6}.*(?:\n {9}[^ …].*)*/gm) ?? [])
    .map((each) => oneLine(each).trim().slice(4))
    // An edit of the files has no options to follow.
    .filter((each) => each.includes('→') && !each.includes('Replayed:'));

/** A figure that the Fix does not give has not clearly changed. */
function expectEffect(printed: string, before, after): void {
  const compared = printed
    .replace(/stays? at ([\d.,]*\d)/g, '$1 → $1')
    .replace(/downtime ([^;→]*?), as before/, 'downtime $1 → $1')
    .replace(/lost writes (\S+) afterwards/, 'lost writes unknown → $1')
    .replace('lost writes cannot be counted afterwards', `lost writes ${before.lost} → unknown`);
  const lost = /lost writes (\S+) → ([\w,]+)/.exec(compared)?.slice(1);
  if (lost) expect(lost, printed).toEqual([before.lost, after.lost]);
  else expect(compareFigure(before.lostCount, after.lostCount, 'count'), printed).toBe('undecided');
  const [, old, now] = /write downtime (.*?) → (none|.*? (?:s|min))(?:;|\.(?: |$))/.exec(compared) ?? [];
  if (old) expect([old.replace(/\d$/, '$& s'), now], printed).toEqual([before.downtime, after.downtime]);
  else expect(compareFigure(before.downtimeMs, after.downtimeMs, 'ms'), printed).toBe('undecided');
}

async function expectTrueHeadline(args: readonly string[], screen: string, result): Promise<void> {
  const headline = oneLine(screen.split(/\n +-?[\d.]+ s {2}/)[0]!);
  const { lost, downtime, isOpen } = figuresOf(result);
  const promotions = result.failovers.filter(({ promotedAt }) => promotedAt !== null);
  const masters = result.final.filter(({ role }) => role === 'master');
  const loss = {
    0: '(none|no write|keys? w.*|load) (was )?lost|not measured',
    unknown: 'the loss is unknown',
  }[lost];
  expect(headline).toMatch(new RegExp(loss ?? `${lost} acknowledged write`, 'i'));
  expect(headline).toContain(downtime === 'none' ? 'no downtime' : downtime);
  expect(/No failover/.test(headline), headline).toBe(promotions.length === 0);
  if (/data set is lost/.test(headline)) {
    const [{ lost: loss }] = result.clients;
    // All keys of time zero are gone, or the client's first write is.
    expect(masters[0].keys <= result.clients.reduce((sum, { acked }) => sum + acked, 0), headline).toBe(true);
    expect(loss.first, headline).toBeLessThan(0);
  } else expect(/Writes (do not resume|have not resumed)/.test(headline), headline).toBe(isOpen);
  if (/are masters/.test(headline)) expect(masters.length, headline).toBeGreaterThan(1);
  if (!/Writes do not resume/.test(headline)) return;
  // A command that changes nothing makes the run ten minutes long.
  const longer = await resultOf([...args, '--fault', 'at: 10m, command: [sentinel-1, PING]']);
  expect(figuresOf(longer).isOpen, headline).toBe(true);
}

test.each(INDEXES)(
  'incident %i: each fix has its printed effect, and the headlines agree with the run',
  async (index) => {
    const incident = drawIncident(index);
    const args = argsOf(incident);
    const result = await resultOf(args);
    const before = figuresOf(result);
    const [ran, explained] = [await outputOf('run', ...args), await outputOf('explain', ...args)];
    await expectTrueHeadline(args, ran, result);
    expect(oneLine(explained)).not.toContain('the run does not show');
    expect(explained.split('\n')[0]).toBe(ran.split('\n')[0]);
    const fixes = fixesOn(explained);
    expect(fixes).toEqual(fixesOn(ran));
    for (const printed of fixes) {
      const fixed = argsWithFix(incident, printed);
      expectEffect(printed, before, figuresOf(await resultOf(fixed)));
      const stranded = /only on the old master \S+ → ([\d,]+)/.exec(printed)?.[1];
      if (stranded === undefined) continue;
      const note = /The old master has (\S+) acknowledged/.exec(await outputOf('run', ...fixed, '--verbose'));
      expect(note?.[1] ?? '0', printed).toBe(stranded);
    }
  },
  120_000,
);
