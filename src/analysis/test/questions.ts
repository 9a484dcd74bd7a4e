/** What people ask of their deployment, each answered from what one run tells. */
import { greatest } from '../../domain/deployment/deployment.ts';
import type { FinalView, RunDocument } from '../../domain/document/runDocument.ts';
import { lostWritesOf } from '../../domain/metrics/figures.ts';
import { twoMastersMs } from '../../domain/metrics/twoMasters.ts';
import type { Scenario, TimelineEntry } from '../../domain/scenario/scenario.ts';
import type { PropertyVerdict } from '../../experiment/requirements/propertyVerdict.ts';
import { mastersOf } from '../../simulation/run/groups.ts';
import { count, list, span } from '../../util/text/numbers.ts';

/** A run and what was done to it. */
interface Told {
  readonly run: RunDocument;
  readonly scenario: Scenario;
  /** When its faults are over, in ms after time zero; the end of the run for what stays down. */
  readonly overAt: number;
  /** Spans without an acknowledged write of an application that no fault hits itself; the longest first. */
  readonly gaps: readonly (readonly [number, number])[];
}

export interface Question {
  readonly name: string;
  /** What people hope for. */
  readonly promise: string;
  /** It can be broken; otherwise there is only a figure. */
  readonly isPromise: boolean;
  judge(told: Told): PropertyVerdict;
}

const NOT_ASKED: PropertyVerdict = { violation: null, witnessed: false };

function overAt({ timeline, durationUs }: Scenario): number {
  const started = new Set(timeline.flatMap(({ verb }) => (verb.do === 'start' ? verb.target : [])));
  const endOf = ({ atUs, verb }: TimelineEntry) => {
    const isDown = verb.do === 'kill' || verb.do === 'stop' || verb.do === 'power-off';
    if (isDown && started.size === 0) return durationUs;
    return atUs + ('forUs' in verb ? (verb.forUs ?? durationUs) : 0);
  };
  return Math.min(durationUs, Math.max(0, ...timeline.map(endOf))) / 1000;
}

function told(run: RunDocument, scenario: Scenario): Told {
  const apart = new Set(scenario.clients.filter(({ at }) => at === null).map(({ name }) => name));
  const gaps = run.clients
    .filter(({ name }) => apart.size === 0 || apart.has(name))
    .flatMap((each) => each.gaps);
  gaps.sort((a, b) => b[1] - b[0] - (a[1] - a[0]));
  return { run, scenario, overAt: overAt(scenario), gaps };
}

/** The span without writes that outlasts the faults, if it is too long for a failover on its way. */
function blocked({ gaps, overAt: endMs, scenario }: Told) {
  const waitMs = 2 * greatest(scenario.deployment, 'downAfterMs');
  return gaps.find(([from, to]) => endMs - from > waitMs && to > endMs) ?? null;
}

function untilText([from, to]: readonly [number, number], { run, overAt: endMs }: Told): string {
  if (to < run.durationMs - 1000) return `no write is taken for ${span(to - from)}, until the fault is over`;
  return `no write is taken any more, not even ${span(run.durationMs - endMs)} after the fault is over`;
}

/** A fault hits a server that was a master to begin with. */
function isMasterHit({ deployment, timeline }: Scenario): boolean {
  const masters = mastersOf(deployment);
  const hit = timeline.flatMap(({ verb }) => ('target' in verb ? verb.target : []));
  return hit.flatMap((name) => deployment.boxes.get(name) ?? [name]).some((name) => masters.includes(name));
}

function takesOver(all: Told): PropertyVerdict {
  const { run, gaps } = all;
  const [longest] = gaps;
  if (longest === undefined) return NOT_ASKED;
  const gap = blocked(all);
  const isPromoted = run.failovers.some(({ promotedAt }) => promotedAt !== null && promotedAt < all.overAt);
  const isLeft = gap !== null && !isPromoted && isMasterHit(all.scenario);
  const violation = isLeft ? `nobody takes over: ${untilText(gap, all)}` : null;
  return { violation, witnessed: true, value: longest[1] - longest[0] };
}

function writesGoOn(all: Told): PropertyVerdict {
  if (all.run.clients.length === 0 || all.overAt === 0) return NOT_ASKED;
  const gap = blocked(all);
  if (gap === null) return { violation: null, witnessed: true };
  const refusals = all.run.clients.flatMap(({ refusedAt }) =>
    Object.entries(refusedAt).flatMap(([kind, [, last]]) => (last > gap[0] ? [kind] : [])),
  );
  const answers = refusals.includes('NOREPLICAS') ? 'too few replicas are left (NOREPLICAS), ' : '';
  return { violation: `writes stop: ${answers}${untilText(gap, all)}`, witnessed: true };
}

function lostWrites({ run }: Told): PropertyVerdict {
  const value = lostWritesOf(run.clients);
  return value === null ? NOT_ASKED : { violation: null, witnessed: true, value };
}

type ServerView = Extract<FinalView, { readonly link: unknown }>;

/** What is missing of one master for each group, all other servers in sync and all Sentinels agreed; null when nothing is. */
function brokenState({ run, scenario }: Told): string | null {
  const servers = run.final.filter((view): view is ServerView => 'link' in view);
  const masters = servers.filter(({ role }) => role === 'master').map(({ node }) => node);
  const { sentinels } = scenario.deployment;
  if (masters.length !== mastersOf(scenario.deployment).length)
    return masters.length === 0 ? 'no master' : `${count(masters.length, 'master')}: ${list(masters)}`;
  const apart = servers
    .filter(({ role, link }) => role === 'replica' && link !== 'up')
    .map(({ node }) => node);
  if (apart.length > 0) return `${list(apart)} not in sync with a master`;
  const astray = run.final.flatMap((view) =>
    'configEpoch' in view && !masters.includes(view.master ?? '') ? [view.node] : [],
  );
  return astray.length === 0 || sentinels.length === 0 ? null : `${list(astray)} with another master in mind`;
}

const RETURNS: ReadonlySet<string> = new Set([
  'role-changed',
  'full-resync-done',
  'partial-resync',
  '+switch-master',
]);

function comesBack(all: Told): PropertyVerdict {
  const { run, overAt: endMs } = all;
  if (endMs >= run.durationMs) return NOT_ASKED;
  const broken = brokenState(all);
  if (broken !== null) {
    return {
      violation: `the cluster stays broken: ${broken}, ${span(run.durationMs - endMs)} after the fault is over`,
      witnessed: true,
    };
  }
  const last = run.events.findLast(({ t, event }) => t > endMs && RETURNS.has(event));
  return { violation: null, witnessed: true, ...(last === undefined ? {} : { value: last.t - endMs }) };
}

export const QUESTIONS: readonly Question[] = [
  {
    name: 'takes-over',
    promise: 'another server takes over, or it heals',
    isPromise: true,
    judge: takesOver,
  },
  {
    name: 'writes-go-on',
    promise: 'writes go on with any one node down',
    isPromise: true,
    judge: writesGoOn,
  },
  {
    name: 'comes-back',
    promise: 'one master has all replicas again, by itself',
    isPromise: true,
    judge: comesBack,
  },
  { name: 'lost-writes', promise: 'acknowledged writes are kept', isPromise: false, judge: lostWrites },
  {
    name: 'second-master',
    promise: 'never do two masters take writes',
    isPromise: false,
    judge: ({ run }) => ({ violation: null, witnessed: true, value: twoMastersMs(run) }),
  },
];

/** Answers these questions, in their order, from a run of this scenario. */
export function answers(run: RunDocument, scenario: Scenario, names: readonly string[]): PropertyVerdict[] {
  const all = told(run, scenario);
  return QUESTIONS.filter(({ name }) => names.includes(name)).map(({ judge }) => judge(all));
}
