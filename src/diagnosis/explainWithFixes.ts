/** Adds the defects of a run, and the fixes that replays have confirmed, to its explanation. */

import { totalsOf } from '../domain/metrics/runTotals.ts';
import { writeDowntimeOf } from '../domain/metrics/writeOutage.ts';
import { costText } from '../domain/runResult/followUpText.ts';
import { SURVIVES_NEXT_CRASH } from '../domain/runResult/nextCrash.ts';
import { crashResultText } from '../domain/runResult/nextCrashText.ts';
import { hasTimeline, type PreparedRun } from '../domain/scenario/preparedRun.ts';
import { placeSuffix, startFailuresOf } from '../domain/verdict/notChecked.ts';
import { staleReadsOf, staleReadsText } from '../experiment/runner/staleReads.ts';
import type { Explanation, Finding, TriedFix } from '../explain/explanation.ts';
import { figuresOf, figuresText, LOSS_FIGURES, NEXT_CRASH_FIGURES } from '../explain/figures.ts';
import { triedFixText, withCostText } from '../explain/fixText.ts';
import { rankFindings } from '../explain/ranking.ts';
import { isSameLine } from '../util/parsing/diagnostic.ts';
import {
  asLowerBound,
  capitalize,
  capitalizeWord,
  formatDowntime,
  withoutFullStop,
} from '../util/text/format.ts';
import type { RunAdvice } from './adviseOnRun.ts';
import { causeText } from './causeText.ts';
import { defectsText } from './defects/defect.ts';
import type { RunDiagnosis } from './diagnoseRun.ts';
import type { ReplayedRun } from './replay.ts';

const CAUSE_DEFAULTS = { kind: 'cause', at: 0, until: null, steps: [], ahead: null, unknown: [] } as const;

/** Findings for the nodes that cannot start. They come from the files, since such a node has no events. */
function failedStartFindings({ scenario }: PreparedRun): Finding[] {
  return startFailuresOf(scenario.deployment).map(({ text, at }) => ({
    ...CAUSE_DEFAULTS,
    outcome: 'cannot-start',
    subject: at!.file,
    title: withoutFullStop(text) + placeSuffix(at!),
    toChange: [],
  }));
}

/** A finding for a next crash that the cluster would not cope with. No event of the run shows that. */
function nextCrashFindings({ nextCrash, cause }: RunDiagnosis): Finding[] {
  const figure = cause().harm?.figure;
  if (!nextCrash?.isSpoilt && figure !== 'failedNextCrash') return [];
  const title = capitalize(crashResultText(nextCrash!));
  return [{ ...CAUSE_DEFAULTS, subject: SURVIVES_NEXT_CRASH, title, toChange: [] }];
}

/** An outage that outlasts a failover by more than this belongs to the finding about the client. */
const CLIENT_DELAY_MS = 5000;

/**
 * The finding that best describes the figure `aim`. `ranked` has the most important first, which breaks ties.
 */
function findingAbout(
  { aim, client }: Pick<TriedFix, 'aim' | 'client'>,
  ranked: readonly Finding[],
  { document }: ReplayedRun,
): Finding | undefined {
  const downtime = writeDowntimeOf(document, client);
  const [from, to] = downtime?.gap ?? [0, 0];
  const fitOf = ({ kind, subject, at, until }: Finding): number => {
    if (NEXT_CRASH_FIGURES.includes(aim)) return Number(subject === SURVIVES_NEXT_CRASH);
    if (LOSS_FIGURES.includes(aim)) return ['lost-writes', 'lost-dataset', 'cause'].indexOf(kind);
    if (aim === 'fullResyncs' || aim === 'unsyncedReplicas') return Number(kind === 'replication');
    if (aim === 'failoverMs') return Number(kind === 'failover');
    const overlapMs = Math.max(1, Math.min(to, until ?? to) - Math.max(from, at));
    if (kind === 'failover' || kind === 'no-failover') return client ? 0 : overlapMs + CLIENT_DELAY_MS;
    return kind !== 'lost-writes' && subject === (client ?? downtime?.client.name) ? overlapMs : 0;
  };
  return ranked.toSorted((a, b) => fitOf(b) - fitOf(a))[0];
}

/** The figures of `run` that apply only to some runs. */
function totalsTexts({ prepared, document }: ReplayedRun): string[] {
  const { totalDowntimeMs, outages } = totalsOf(document);
  const stale = hasTimeline(prepared) && staleReadsText(staleReadsOf(prepared, document), document);
  return [
    ...(outages! > 1
      ? [`${asLowerBound(formatDowntime(totalDowntimeMs!), writeDowntimeOf(document)?.isOpen)} in total`]
      : []),
    ...(stale ? [`stale reads: ${stale}`] : []),
  ];
}

function defectFixTexts(advice: RunAdvice): string[] {
  const fix = advice.defectFix();
  return fix === undefined ? [] : [withCostText(fix.text, fix.cost && costText(fix.cost))];
}

/**
 * A finding for the defects of the files, unless the reason for a missing failover already names that line.
 */
function defectFindings({ cause, noFailover, advice }: RunDiagnosis): Finding[] {
  const own = cause().defects.find((each) => each.rule !== undefined && each.cause !== undefined);
  if (own === undefined || noFailover.some(({ lasting }) => lasting && isSameLine(lasting.at, own.at!)))
    return [];
  const title = capitalizeWord(defectsText(cause()));
  return [{ ...CAUSE_DEFAULTS, subject: own.at!.file, title, toChange: defectFixTexts(advice()) }];
}

/** The findings of the run, and the defects of the files with their replayed fixes. */
export function explainWithDefects(diagnosis: RunDiagnosis): Explanation {
  const { explanation, noFailover, original } = diagnosis;
  const findings = explanation().findings.map((finding) => {
    const lasting = noFailover.find((each) => each.lasting?.why === finding.lasting?.why)?.lasting;
    return lasting ? { ...finding, lasting } : finding;
  });
  return {
    ...explanation(),
    findings: [
      ...findings,
      ...defectFindings(diagnosis),
      ...nextCrashFindings(diagnosis),
      ...failedStartFindings(original().prepared),
    ],
  };
}

/** Attaches the Cause and each fix to the finding that describes its harm. */
function withAdvice(
  { findings, durationMs }: Explanation,
  advice: RunAdvice,
  original: ReplayedRun,
): Finding[] {
  const [harm, fixes] = [advice.harm, advice.fixes()];
  const existingFixes = findings.flatMap(({ toChange, lasting }) => [
    ...toChange,
    lasting && withoutFullStop(lasting.fix),
  ]);
  const ranked = rankFindings(findings, durationMs);
  const explained = harm && findingAbout({ aim: harm.figure }, ranked, original);
  return findings.map((finding) => {
    const own =
      finding === explained ? defectFixTexts(advice).filter((each) => !existingFixes.includes(each)) : [];
    const tried = fixes.filter((fix) => findingAbout(fix, ranked, original) === finding).map(triedFixText);
    // The fix of a defect stays first.
    const toChange = finding.kind === 'cause' ? [finding.toChange, tried] : [own, tried, finding.toChange];
    const text = finding === explained ? causeText(advice) : '';
    return { ...finding, ...(text && { cause: text }), toChange: toChange.flat() };
  });
}

export function resultTexts({ original, outlook }: RunDiagnosis): string[] {
  return [
    ...figuresText(figuresOf(original()), original().document),
    ...totalsTexts(original()),
    ...(outlook === null ? [] : [outlook]),
  ];
}

export function explainWithFixes(diagnosis: RunDiagnosis): Explanation {
  const explanation = explainWithDefects(diagnosis);
  const advice = diagnosis.advice();
  const { breakdown } = advice;

  return {
    ...explanation,
    findings: withAdvice(explanation, advice, diagnosis.original()),
    result: resultTexts(diagnosis),
    fixes: advice.fixes(),
    failedTries: advice.failedTries(),
    ...(breakdown && { breakdown }),
  };
}
