/**
 * Checks an explanation's predictions for the time after a run against a longer simulation of the same run.
 */

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseInstance } from '../../src/domain/runResult/eventPayloads.ts';
import type { RunDocument, RunEvent } from '../../src/domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../src/domain/scenario/preparedRun.ts';
import { explainRun } from '../../src/explain/explain.ts';
import type { Explanation, Finding, Step } from '../../src/explain/explanation.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { shortClusterOf, shortRunOf } from '../support/shortRuns.ts';

const LONGER_MS = 90_000;
const LATEST_CUT_MS = 45_000;
/** Times are rounded to a hundredth of a millisecond. */
const ROUNDING_MS = 0.02;

/** The wordings by which claims are recognized. The last test fails if one of them no longer occurs. */
const ENDS_DURING_ATTEMPT = /ends during the attempts? by ([\w-]+)/;
const ENDS_TOO_EARLY = /ends before a failover can start/;
const delayOf = (sentinel: string) => `${sentinel} until `;

/** Returns a run that lasts until `endMs` and has only the timeline entries up to `cutMs`. */
function truncateRun({ scenario, ...rest }: PreparedRun, cutMs: number, endMs: number): PreparedRun {
  const timeline = scenario.timeline.filter(({ atUs }) => atUs <= cutMs * 1000);
  return { ...rest, scenario: { ...scenario, timeline, durationUs: endMs * 1000 } };
}

type PredictedEvent = keyof NonNullable<Finding['ahead']>['moments'];

const EVENTS: Readonly<Record<Exclude<PredictedEvent, 'write'>, string>> = {
  sdown: '+sdown',
  attempt: '+try-failover',
  master: '+promoted-slave',
};

function isAbout({ message }: RunEvent, master: string, type?: string): boolean {
  const instance = parseInstance(message);
  return instance.master === master && (type === undefined || instance.type === type);
}

/** Returns the predictions that did not come true at the predicted time. */
function wrongPredictions({ subject, ahead }: Finding, later: RunDocument, cutMs: number): string[] {
  if (ahead === null) return [];
  const until = Math.min(ahead.until, later.durationMs);
  return Object.entries(ahead.moments).flatMap(([predictedEvent, predicted]) => {
    if (predictedEvent === 'write') {
      const gaps = later.clients.find(({ name }) => name === subject)?.gaps ?? [];
      const end = gaps.find(([from, to]) => from <= cutMs && to > cutMs)?.[1] ?? predicted;
      const isRight =
        predicted === null ? end === null || end >= until : end === predicted || predicted > until;
      return isRight ? [] : [`${subject} writes at ${end}, not ${predicted}: ${ahead.text}`];
    }
    const kind = predictedEvent as Exclude<PredictedEvent, 'write'>;
    const first = later.events.find(
      (event) =>
        event.t > cutMs &&
        event.event === EVENTS[kind] &&
        isAbout(event, subject, kind === 'sdown' ? 'master' : undefined),
    );
    const actual = first === undefined || first.t > until ? null : first.t;
    const expected = predicted !== null && predicted > until ? null : predicted;
    return actual === expected
      ? []
      : [`${subject}: ${predictedEvent} at ${actual}, not ${expected}: ${ahead.text}`];
  });
}

/** Events that reset a Sentinel or its record of the master, and so allow an earlier attempt. */
const RESET_EVENTS = new Set([
  '+switch-master',
  '+reset-master',
  '-monitor',
  '+monitor',
  'ready',
  'user-failover',
]);

/** Returns the attempts that started before the earliest time that a step gives. */
function prematureAttempts(
  { subject }: Finding,
  { at, node, what, numbers }: Step,
  later: RunDocument,
): string[] {
  const notBefore = numbers.notBeforeMs;
  if (notBefore === undefined || at === null) return [];
  const clocks = later.actions.some((action) => action.do === 'clock');
  if (clocks) return [];
  const isInWindow = (event: RunEvent) =>
    event.t > at + ROUNDING_MS &&
    event.t < notBefore - ROUNDING_MS &&
    (event.node === node || (node === null && what.includes(delayOf(event.node))));
  return later.events.filter(isInWindow).flatMap((event, index, events) => {
    if (event.event !== '+try-failover' || !isAbout(event, subject)) return [];
    const isReset = events
      .slice(0, index)
      .some((other) => other.node === event.node && RESET_EVENTS.has(other.event));
    return isReset ? [] : [`${event.node} tries at ${event.t}: ${what}, not before ${notBefore}`];
  });
}

/** Returns an error if writes that were reported as lost exist later. */
function falselyLostWrites({ kind, title, subject, steps }: Finding, later: RunDocument): string[] {
  if (kind !== 'lost-writes') return [];
  const lost = steps.reduce((sum, { numbers }) => sum + (numbers.writes ?? 0), 0);
  const still = later.clients.find(({ name }) => name === subject)?.lost?.count ?? lost;
  return still >= lost ? [] : [`${title}, of which ${lost - still} are there later`];
}

function falseClaims({ findings }: Explanation, later: RunDocument, cutMs: number): string[] {
  return findings.flatMap((finding) => [
    ...wrongPredictions(finding, later, cutMs),
    ...finding.steps.flatMap((step) => prematureAttempts(finding, step, later)),
    ...wrongTitleClaims(finding, later, cutMs),
    ...falselyLostWrites(finding, later),
  ]);
}

/** Returns the claims about failover attempts in a finding's title that the longer run contradicts. */
function wrongTitleClaims(
  { kind, title, subject, at, until }: Finding,
  later: RunDocument,
  cutMs: number,
): string[] {
  if (kind !== 'no-failover') return [];
  const attempts = later.failovers.filter(({ master, tryAt }) => master === subject && tryAt <= cutMs);
  const wrong: string[] = [];
  const during = title.match(ENDS_DURING_ATTEMPT)?.[1];
  if (during !== undefined) {
    const attempt = attempts.findLast(({ leader }) => leader === during);
    const endedAt = attempt?.abortedAt ?? attempt?.promotedAt ?? Number.POSITIVE_INFINITY;
    if (attempt === undefined || endedAt <= cutMs) wrong.push(`over at ${endedAt}: ${title}`);
  }
  const end = until ?? cutMs;
  const promoted = attempts.find(
    ({ promotedAt, odownAt, tryAt }) =>
      odownAt !== null && promotedAt !== null && tryAt >= at && promotedAt <= end,
  );
  if (promoted !== undefined) wrong.push(`${promoted.to} was promoted: ${title}`);
  if (ENDS_TOO_EARLY.test(title) && !later.failovers.some(({ tryAt }) => tryAt > cutMs)) {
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
  ['any cluster', shortClusterOf()],
  ['the examples', examples],
  ['examples/redis-ha', shortRunOf('examples/redis-ha')],
])(
  '%s, truncated at any time: the predictions match a longer run',
  (_, runs) => {
    fc.assert(
      fc.property(runs, fc.integer({ min: 200, max: LATEST_CUT_MS }), ({ prepared, seed }, cutMs) => {
        const explanation = explainRun(truncateRun(prepared, cutMs, cutMs), seed);
        const { document } = simulate(truncateRun(prepared, cutMs, cutMs + LONGER_MS), seed);
        expect(falseClaims(explanation, document, cutMs)).toEqual([]);
      }),
      { numRuns: 20 },
    );
  },
  600_000,
);

it.each<[string, string, number, RegExp]>([
  ['ends too early', 'scenarios/master-kill', 3000, ENDS_TOO_EARLY],
  ['ends during an attempt', 'surprises/quorum-1', 8000, ENDS_DURING_ATTEMPT],
  ['delays an attempt', 'surprises/sentinels-start-late', 70_000, new RegExp(delayOf('s\\d'))],
])(
  'a run that %s has the wording that the property looks for, and its claims are true',
  (_, name, cutMs, wording) => {
    const prepared = prepare(`examples/${name}.yaml`);
    const explanation = explainRun(truncateRun(prepared, cutMs, cutMs), 1);
    const claims = explanation.findings.flatMap(({ title, steps }) => [
      title,
      ...steps.flatMap(({ what, numbers }) => (numbers.notBeforeMs === undefined ? [] : [what])),
    ]);
    expect(claims).toContainEqual(expect.stringMatching(wording));
    const { document } = simulate(truncateRun(prepared, cutMs, cutMs + LONGER_MS), 1);
    expect(falseClaims(explanation, document, cutMs)).toEqual([]);
  },
);
