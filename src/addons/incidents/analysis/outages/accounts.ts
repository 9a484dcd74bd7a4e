/** Tells each outage as one account: the Sentinels' story, with what the servers' logs and the periods add to it. */
import { backlogTooSmall } from '../../../../domain/causes/replicationCauses.ts';
import { type Step, sortSteps, step } from '../../../../explain/explanation.ts';
import { sentence } from '../../../../explain/replies/diagnosis/notes.ts';
import { asReported, type DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { formatMs, pluralize } from '../../../../util/text/format.ts';
import { hasGap, type NodeLog } from '../causes/nodeLogs.ts';
import { PROMOTED, spansOf } from '../history/history.ts';
import { PARTIAL_SERVED, SERVED } from '../history/resyncs.ts';
import { eventsOfIncident, type LogIncident } from '../logs/episodes.ts';
import type { LogView } from '../logs/logView.ts';
import { MIN_PERIOD_MS } from '../periods/periods.ts';
import { failedAttemptSteps } from './attemptSteps.ts';
import { failoverDelayOf } from './failoverDelay.ts';
import { failoverLossOf } from './failoverLoss.ts';
import { type LoggedServer, lastSyncOf, type Promotion } from './lastSync.ts';
import { withLateSwitch } from './lateSwitch.ts';
import { type Resync, resyncReason, resyncStep, resyncsOf } from './resyncSteps.ts';
import { settingSteps } from './settingSteps.ts';

const MAX_RESYNC_STEPS = 10;
/** The leader redirects the first replica within this time after a promotion. */
const RECONFIGURATION_MS = 5000;

/** The step of a resync tells these. */
const RESYNC_EVENTS = ['partial-resync-refused', 'full-resync-done'];

/** An event that repeats has its count in the text. */
const isSame = (a: Step, b: Step): boolean =>
  a.at === b.at && a.node === b.node && (a.what === b.what || (a.event !== undefined && a.event === b.event));

/** A step that tells an event more fully takes the place of the plain one. */
function withSteps(steps: readonly Step[], added: readonly Step[]): Step[] {
  const hasResync = added.some(({ rule }) => rule === 'R-PSYNC-1');
  const kept = steps
    .filter(({ event = '' }) => !(hasResync && RESYNC_EVENTS.includes(event)))
    // The confirmation of a promotion is routine, and would displace what went wrong.
    .map((each): Step => (each.rule === 'S-PERIOD-3' ? { ...each, importance: 'medium' } : each))
    .map((each) => ({ ...each, ...added.find((other) => isSame(each, other)), what: each.what }));
  return sortSteps([...kept, ...added.filter((other) => !steps.some((each) => isSame(each, other)))]);
}

function periodStep({ at, until, title, isMinor }: DraftFinding): Step {
  return step(at, null, title, {
    numbers: until === null ? {} : { lengthMs: until - at },
    importance: isMinor ? 'medium' : 'high',
  });
}

/** Each period and each resync goes into at most one account. `rest` tells the others. */
export class OutageAccounts {
  readonly #view: LogView;
  readonly #logs: readonly NodeLog[];
  readonly #incidents: readonly LogIncident[];
  readonly #periods: Set<DraftFinding>;
  readonly #resyncs: Set<Resync>;

  constructor(
    view: LogView,
    logs: readonly NodeLog[],
    incidents: readonly LogIncident[],
    periods: readonly DraftFinding[],
  ) {
    this.#view = view;
    this.#logs = logs;
    this.#incidents = incidents;
    this.#periods = new Set(periods);
    this.#resyncs = new Set(view.isTimed ? resyncsOf(view, logs) : []);
  }

  /** `untilT` is the start of the next failover of this master. */
  accountOf(finding: DraftFinding, incident: LogIncident, untilT: number): DraftFinding {
    if (!this.#view.isTimed) return finding;
    const { master, host, to, startT, endT } = incident;
    const periods = this.#takePeriods(incident, untilT);
    const resyncs = this.#takeResyncs(incident, untilT);
    const main = periods.filter(({ isMinor }) => !isMinor);
    // A period says more than the bare fact of an SDOWN.
    const headline = finding.kind === 'master-down' ? main[0] : undefined;
    const notesOf = (told: readonly DraftFinding[]): string[] =>
      [...told, finding].flatMap((each) => each.follows ?? []);
    const follows = notesOf(main.map(asReported));
    const steps = [
      ...settingSteps(this.#logs, master, startT, to === null && finding.until === null ? untilT : endT),
      ...periods.filter((each) => each !== headline).map(periodStep),
      ...failedAttemptSteps(this.#view, this.#logs, incident),
      ...resyncs.slice(0, MAX_RESYNC_STEPS).map((each) => resyncStep(each, to === null ? undefined : host)),
    ];
    if (to === null || to === host) {
      return {
        ...finding,
        steps: withSteps(finding.steps, steps),
        follows,
        ...(main.length > 0 && { harm: { downMs: (finding.until ?? this.#view.run.durationMs) - startT } }),
        ...(headline && { title: headline.title }),
      };
    }
    const promotion = this.#promotionOf(incident);
    const lastSync = lastSyncOf(this.#logs, promotion);
    const isForced = promotion.downT === undefined && this.#isForced(incident);
    const loss = failoverLossOf(promotion, lastSync, resyncs, isForced);
    const delay = failoverDelayOf(this.#view, incident, this.#incidents);
    return {
      ...finding,
      steps: withSteps(withLateSwitch(finding.steps, this.#view, incident), [
        ...(lastSync ? [lastSync.step] : []),
        ...steps,
      ]),
      harm: {
        downMs: promotion.promotedT - (promotion.downT ?? promotion.promotedT),
        ...(loss && { lostMs: loss.ms }),
      },
      follows: [
        ...(delay?.follows ?? []),
        // A period knows less about lost writes than the title does.
        ...(loss ? [...notesOf(main), sentence(loss.cause.meaning)] : follows),
        ...withoutReplicaNotes(promotion, resyncs),
      ],
      ...(loss && {
        title: `${finding.title}. ${loss.text}`,
        causes: [loss.cause.id],
      }),
      toChange: [...(loss ? [sentence(loss.cause.fix)] : []), ...(delay?.fixes ?? []), ...finding.toChange],
    };
  }

  /** The periods and the full resyncs that are part of no outage of a master. */
  rest(): { periods: DraftFinding[]; resyncs: DraftFinding[] } {
    const resyncs = [...this.#resyncs].filter(({ isFirst }) => !isFirst);
    return {
      periods: [...this.#periods].map(asReported),
      resyncs: [...groupBy(resyncs, ({ master }) => master).values()].map(resyncFinding),
    };
  }

  #isForced({ master, startT, endT }: LogIncident): boolean {
    return this.#view.run.failovers.some(
      (each) => each.master === master && each.requested && each.tryAt >= startT && each.tryAt <= endT,
    );
  }

  #takePeriods({ master, host, to, startT, endT }: LogIncident, untilT: number): DraftFinding[] {
    const periods = [...this.#periods].filter(({ kind, subject, at, until, masters }) => {
      // A period that outlasts a failover is still a problem, and keeps its finding.
      if (kind !== 'period' || (to !== null && until === null) || (until ?? Infinity) < startT) return false;
      const isOfBothMasters = masters?.every((node) => [host, to].includes(node));
      return isOfBothMasters ? at < untilT : subject === master && at <= endT;
    });
    for (const each of periods) this.#periods.delete(each);
    return periods;
  }

  /** The first resync of each replica after the outage, with its retries. */
  #takeResyncs({ host, to, startT, endT }: LogIncident, untilT: number): Resync[] {
    const synced = new Set<string>();
    return [...this.#resyncs].filter((each) => {
      const { master, replica, t, doneT } = each;
      if (master !== (to ?? host) || t < startT || t > (to === null ? endT + MIN_PERIOD_MS : untilT))
        return false;
      const links = spansOf(this.#serverOf(replica).log?.history ?? [], 'link');
      if (synced.has(replica) || links.some(({ line }) => line.t > startT && line.t < t)) return false;
      if (doneT !== undefined) synced.add(replica);
      return this.#resyncs.delete(each);
    });
  }

  #serverOf(name: string): LoggedServer {
    const addresses = this.#view.logs.nodes.find((node) => node.name === name)?.addresses ?? [];
    return { name, addresses, log: this.#logs.find(({ node, isSentinel }) => node === name && !isSentinel) };
  }

  #promotionTimeOf(incident: LogIncident): number {
    const { t } = eventsOfIncident(incident).find(({ event }) =>
      /^\+(?:promoted-slave|switch-master)$/.test(event),
    )!;
    const own = spansOf(this.#serverOf(incident.to!).log?.history ?? [], 'role', 'master').findLast(
      ({ line, toT }) =>
        PROMOTED.test(line.text) &&
        line.t <= t &&
        toT >= incident.startT - MIN_PERIOD_MS &&
        line.t >= incident.startT - MIN_PERIOD_MS,
    );
    return own?.line.t ?? t;
  }

  #promotionOf(incident: LogIncident): Promotion {
    const { master, host, to, startT, episodes } = incident;
    const promotedT = this.#promotionTimeOf(incident);
    const previous = this.#incidents.findLast(
      (each) => each.master === master && each.to !== null && each.startT < startT,
    );
    const downTimes = episodes
      .filter(({ end }) => end !== 'recovered')
      .flatMap(
        ({ events }) => events.findLast(({ event, t }) => event === '+sdown' && t <= promotedT)?.t ?? [],
      );
    return {
      from: this.#serverOf(host),
      to: this.#serverOf(to!),
      masterSinceT: previous?.to === host ? this.#promotionTimeOf(previous) : -Infinity,
      // One Sentinel alone may have been cut off long before.
      downT: downTimes.length === 0 ? undefined : Math.max(...downTimes),
      promotedT,
    };
  }
}

/** Says so if the first replica of the new master needed a full resync right after the promotion. */
function withoutReplicaNotes({ to, promotedT }: Promotion, resyncs: readonly Resync[]): string[] {
  const first = to.log?.lines.find(
    ({ t, text }) => t >= promotedT && (SERVED.test(text) || PARTIAL_SERVED.test(text)),
  );
  if (!first || !SERVED.test(first.text) || hasGap(to.log!, promotedT, first.t)) return [];
  const ms = first.t - promotedT;
  const isWaiting = resyncs.some(({ t }) => t - promotedT < RECONFIGURATION_MS);
  return ms < MIN_PERIOD_MS || !isWaiting
    ? []
    : [
        `${to.name} had no replica for ${formatMs(ms)}. If min-replicas-to-write is set, it refused writes for that long`,
      ];
}

function resyncFinding(resyncs: readonly Resync[]): DraftFinding {
  const last = resyncs.at(-1)!;
  const more = resyncs.length > 1 ? ` (the last of ${pluralize(resyncs.length, 'full resync')})` : '';
  return {
    kind: 'replication',
    subject: last.replica,
    title: `${last.replica} needed a full resync from ${last.master}${more}: ${resyncReason(last)}`,
    at: resyncs[0]!.t,
    until: last.doneT ?? null,
    steps: resyncs.slice(-MAX_RESYNC_STEPS).map((each) => resyncStep(each)),
    ahead: null,
    harm: { downMs: 0 },
    toChange: last.cause === 'outside-backlog' ? [sentence(backlogTooSmall.fix)] : [],
    follows: [],
    unknown: [],
  };
}
