/** Explains a run with its files at hand: with the defect that fits it, and the fixes that a replay has confirmed. */

import { promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { totalsOf } from '../../domain/metrics/runTotals.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { hasTimeline } from '../../domain/scenario/preparedRun.ts';
import { placeSuffix, startFailuresOf } from '../../domain/verdict/notChecked.ts';
import { staleReadsOf, staleReadsText } from '../../experiment/runner/staleReads.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import { lineText } from '../../util/parsing/diagnostic.ts';
import { asLowerBound, formatDowntime, formatList } from '../../util/text/format.ts';
import { lintContextOf } from '../check/loadLintContext.ts';
import { explainRun } from '../explain/explain.ts';
import type { Explanation, Finding, TriedFix } from '../explain/explanation.ts';
import { figuresOf, figuresText, LOSS_FIGURES } from '../explain/fixes/figures.ts';
import type { Reload } from '../explain/fixes/fix.ts';
import { triedFixText } from '../explain/fixes/fixText.ts';
import { outlookAfterDuration } from '../explain/fixes/outlook.ts';
import { type Replay, replay } from '../explain/fixes/replay.ts';
import { rankFindings } from '../explain/ranking.ts';
import { likelyCauseOfRun } from '../verdict/likelyCause.ts';
import { adviseOnRun } from './adviseOnRun.ts';
import { withReplayedFix } from './replayFileFix.ts';

const CAUSE_DEFAULTS = { kind: 'cause', at: 0, until: null, steps: [], ahead: null, unknown: [] } as const;

function likelyCauseFindings(findings: readonly Finding[], original: Replay, reload: Reload): Finding[] {
  const { prepared, document } = original;
  const hasBlocker = findings.some(({ lasting }) => lasting !== undefined);
  const mayHaveFailed =
    prepared.isDeployment ||
    findings.some(({ kind }) => ['lost-writes', 'lost-dataset', 'pod'].includes(kind));
  const cause =
    hasBlocker || !mayHaveFailed ? null : likelyCauseOfRun(prepared, simulate(prepared, document.seed));
  if (cause === null) return [];
  return [
    {
      ...CAUSE_DEFAULTS,
      subject: cause.at.file,
      title: `${cause.symptom}. Likely cause: ${cause.why} (${lineText(cause.at)})`,
      toChange: [withReplayedFix(cause, original, reload).fix.replace(/\.$/, '')],
    },
  ];
}

/** A node that never starts has no events, so only the files tell of it. */
function failedStartFindings({ scenario }: PreparedRun): Finding[] {
  return startFailuresOf(scenario.deployment).map(({ text, at }) => ({
    ...CAUSE_DEFAULTS,
    outcome: 'cannot-start',
    subject: at!.file,
    title: text.slice(0, -1) + placeSuffix(at!),
    toChange: [],
  }));
}

/** An outage that outlasts a failover by more than this is told by the finding about the client. */
const CLIENT_DELAY_MS = 5000;

/** The finding that tells of the figure. `ranked` has the most important first. */
function ownerOf(
  { aim, client }: Pick<TriedFix, 'aim' | 'client'>,
  ranked: readonly Finding[],
  { document }: Replay,
): Finding | undefined {
  const downtime = writeDowntimeOf(document, client);
  const [from, to] = downtime?.gap ?? [0, 0];
  const fitOf = ({ kind, subject, at, until }: Finding): number => {
    if (LOSS_FIGURES.includes(aim)) return ['lost-writes', 'lost-dataset', 'cause'].indexOf(kind);
    if (aim === 'fullResyncs' || aim === 'unsyncedReplicas') return Number(kind === 'replication');
    const overlapMs = Math.max(1, Math.min(to, until ?? to) - Math.max(from, at));
    if (kind === 'failover' || kind === 'no-failover') return client ? 0 : overlapMs + CLIENT_DELAY_MS;
    return kind !== 'lost-writes' && subject === (client ?? downtime?.client.name) ? overlapMs : 0;
  };
  return ranked.toSorted((a, b) => fitOf(b) - fitOf(a))[0];
}

/** The figures of `run` that apply only to some runs. */
function totalsTexts({ prepared, document }: Replay): string[] {
  const { totalDowntimeMs, outages, finalMasters } = totalsOf(document);
  const stale = hasTimeline(prepared) && staleReadsText(staleReadsOf(prepared, document), document);
  return [
    ...(outages! > 1
      ? [`${asLowerBound(formatDowntime(totalDowntimeMs!), writeDowntimeOf(document)?.isOpen)} in total`]
      : []),
    ...(promotionsOf(document).length > 1 ? [`final master ${formatList(finalMasters) || 'none'}`] : []),
    ...(stale ? [`stale reads: ${stale}`] : []),
  ];
}

export function explainWithFixes(prepared: PreparedRun, seed: number, reload: Reload): Explanation {
  const original = replay(prepared, seed);
  const explanation = explainRun(
    prepared.isDeployment ? prepared : original.withActualDuration,
    seed,
    lintContextOf,
  );
  const causes = likelyCauseFindings(explanation.findings, original, reload);
  const findings = [
    ...explanation.findings.map(({ lasting, ...each }) => ({
      ...each,
      ...(lasting && { lasting: withReplayedFix(lasting, original, reload) }),
    })),
    ...causes,
    ...failedStartFindings(prepared),
  ];
  // The edit of a defect comes before any other fix.
  const hasDefect =
    findings.some((each) => 'lasting' in each && (prepared.isDeployment || each.lasting?.isFixConfirmed)) ||
    (prepared.isDeployment && causes.length > 0);
  const { fixes, failedTries, cause } = hasDefect
    ? { fixes: [], failedTries: 0 }
    : adviseOnRun(original, reload, causes.length > 0);
  const ranked = rankFindings(findings, explanation.durationMs);
  const outlook = outlookAfterDuration(prepared, original.document);
  return {
    ...explanation,
    findings: findings.map((each) => {
      const own = cause && ownerOf(cause, ranked, original) === each ? cause : undefined;
      const tried = fixes.filter((fix) => ownerOf(fix, ranked, original) === each).map(triedFixText);
      // The fix of a defect stays first.
      const toChange =
        each.kind === 'cause' ? [...each.toChange, ...tried] : [own?.fix ?? [], tried, each.toChange].flat();
      return { ...each, ...(own && { cause: own.text }), toChange };
    }),
    result: [
      ...figuresText(figuresOf(original), original.document),
      ...totalsTexts(original),
      ...(outlook === null ? [] : [outlook]),
    ],
    fixes,
    failedTries,
  };
}
