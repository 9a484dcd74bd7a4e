/** What an explanation says of the time after a run is so when the same run is played longer. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { explainRun } from '../../../src/analysis/explain/explain.ts';
import type { Explanation, Finding, Step } from '../../../src/analysis/explain/explanation.ts';
import { parseInstance } from '../../../src/domain/document/payload.ts';
import type { RunDocument, RunEvent } from '../../../src/domain/document/runDocument.ts';
import type { PreparedRun } from '../../../src/domain/scenario/preparedRun.ts';
import { clusterOf, runOf } from '../../../src/experiment/arbitraries/clusters.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';

const LONGER_MS = 90_000;
const LATEST_CUT_MS = 45_000;
/** Times are rounded to a hundredth of a millisecond. */
const ROUNDED_MS = 0.02;

/** The run to `cutMs`, and what was begun by then to `endMs`. */
function cutAt({ scenario, ...rest }: PreparedRun, cutMs: number, endMs: number): PreparedRun {
  const timeline = scenario.timeline.filter(({ atUs }) => atUs <= cutMs * 1000);
  return { ...rest, scenario: { ...scenario, timeline, durationUs: endMs * 1000 } };
}

type Moment = keyof NonNullable<Finding['ahead']>['moments'];

const EVENTS: Readonly<Record<Exclude<Moment, 'write'>, string>> = {
  sdown: '+sdown',
  attempt: '+try-failover',
  master: '+promoted-slave',
};

function isAbout({ message }: RunEvent, master: string, type?: string): boolean {
  const about = parseInstance(message);
  return about.master === master && (type === undefined || about.type === type);
}

/** What was said to come after the end and did not, or did not come then. */
function wronglyForetold({ subject, ahead }: Finding, later: RunDocument, cutMs: number): string[] {
  if (ahead === null) return [];
  const until = Math.min(ahead.until, later.durationMs);
  return Object.entries(ahead.moments).flatMap(([moment, said]) => {
    if (moment === 'write') {
      const gaps = later.clients.find(({ name }) => name === subject)?.gaps ?? [];
      const end = gaps.find(([from, to]) => from <= cutMs && to > cutMs)?.[1] ?? said;
      const isRight = said === null ? end === null || end >= until : end === said || said > until;
      return isRight ? [] : [`${subject} writes at ${end}, not ${said}: ${ahead.text}`];
    }
    const kind = moment as Exclude<Moment, 'write'>;
    const first = later.events.find(
      (event) =>
        event.t > cutMs &&
        event.event === EVENTS[kind] &&
        isAbout(event, subject, kind === 'sdown' ? 'master' : undefined),
    );
    const came = first === undefined || first.t > until ? null : first.t;
    const expected = said !== null && said > until ? null : said;
    return came === expected ? [] : [`${subject}: ${moment} at ${came}, not ${expected}: ${ahead.text}`];
  });
}

/** What lets a Sentinel try again early: it, or what it knows of the master, begins anew. */
const FRESH = new Set(['+switch-master', '+reset-master', '-monitor', '+monitor', 'ready', 'user-failover']);

/** Attempts before the time that was given for them. */
function tooEarly({ subject }: Finding, { at, node, what, numbers }: Step, later: RunDocument): string[] {
  const notBefore = numbers.notBeforeMs;
  if (notBefore === undefined || at === null) return [];
  const clocks = later.actions.some((action) => action.do === 'clock');
  if (clocks) return [];
  const about = (event: RunEvent) =>
    event.t > at + ROUNDED_MS &&
    event.t < notBefore - ROUNDED_MS &&
    (event.node === node || (node === null && what.includes(`${event.node} `)));
  return later.events.filter(about).flatMap((event, index, events) => {
    if (event.event !== '+try-failover' || !isAbout(event, subject)) return [];
    const isFresh = events
      .slice(0, index)
      .some((other) => other.node === event.node && FRESH.has(other.event));
    return isFresh ? [] : [`${event.node} tries at ${event.t}: ${what}, not before ${notBefore}`];
  });
}

/** What is called lost never turns up again. */
function foundAgain({ kind, title, subject, steps }: Finding, later: RunDocument): string[] {
  if (kind !== 'lost-writes') return [];
  const lost = steps.reduce((sum, { numbers }) => sum + (numbers.writes ?? 0), 0);
  const still = later.clients.find(({ name }) => name === subject)?.lost?.count ?? lost;
  return still >= lost ? [] : [`${title}, of which ${lost - still} are there later`];
}

function untruths({ findings }: Explanation, later: RunDocument, cutMs: number): string[] {
  return findings.flatMap((finding) => [
    ...wronglyForetold(finding, later, cutMs),
    ...finding.steps.flatMap((step) => tooEarly(finding, step, later)),
    ...wrongTitle(finding, later, cutMs),
    ...foundAgain(finding, later),
  ]);
}

/** What titles say of attempts must be what became of them. */
function wrongTitle(
  { kind, title, subject, at, until }: Finding,
  later: RunDocument,
  cutMs: number,
): string[] {
  if (kind !== 'no-failover') return [];
  const attempts = later.failovers.filter(({ master, tryAt }) => master === subject && tryAt <= cutMs);
  const wrong: string[] = [];
  const during = title.match(/ends during the attempts? of ([\w-]+)/)?.[1];
  if (during !== undefined) {
    const attempt = attempts.findLast(({ leader }) => leader === during);
    const over = attempt?.abortedAt ?? attempt?.promotedAt ?? Number.POSITIVE_INFINITY;
    if (attempt === undefined || over <= cutMs) wrong.push(`over at ${over}: ${title}`);
  }
  const end = until ?? cutMs;
  const promoted = attempts.find(
    ({ promotedAt, odownAt, tryAt }) =>
      odownAt !== null && promotedAt !== null && tryAt >= at && promotedAt <= end,
  );
  if (promoted !== undefined) wrong.push(`${promoted.to} was promoted: ${title}`);
  if (title.includes('before one could start') && !later.failovers.some(({ tryAt }) => tryAt > cutMs)) {
    wrong.push(`none comes: ${title}`);
  }
  return wrong;
}

const FILES = ['examples/scenarios', 'examples/surprises'].flatMap((folder) =>
  readdirSync(folder).map((file) => join(folder, file)),
);
const examples = fc
  .record({ file: fc.constantFrom(...FILES), seed: fc.nat(1_000_000) })
  .map(({ file, seed }) => ({ prepared: prepare(file), seed }));

it.each([
  ['any cluster', clusterOf()],
  ['the examples', examples],
  ['examples/redis-ha', runOf('examples/redis-ha')],
])(
  '%s, a run cut short anywhere: what is said to come comes then, and nothing else does',
  (_, runs) => {
    fc.assert(
      fc.property(runs, fc.integer({ min: 200, max: LATEST_CUT_MS }), ({ prepared, seed }, cutMs) => {
        const explanation = explainRun(cutAt(prepared, cutMs, cutMs), seed);
        const { document } = simulate(cutAt(prepared, cutMs, cutMs + LONGER_MS), seed);
        expect(untruths(explanation, document, cutMs)).toEqual([]);
      }),
      { numRuns: 20 },
    );
  },
  600_000,
);
