/** The first paragraph of a run report: the verdict, what happened, and what qualifies that result. */

import { harmText } from '../../diagnosis/harmText.ts';
import { allowsDataLoss, howToAllowDataLoss } from '../../domain/deployment/allowedRules.ts';
import type { ProxyFrontend } from '../../domain/deployment/platforms/proxy.ts';
import { GROWING_LOSS, isLossGrowing } from '../../domain/metrics/growingLoss.ts';
import { failoverTimeMs, noPromotionText, promotionsOf } from '../../domain/metrics/runMetrics.ts';
import {
  applicationClientsOf,
  gapsEndingAfter,
  isWriter,
  longestOutageMs,
  writeDowntimeOf,
} from '../../domain/metrics/writeOutage.ts';
import type { AfterRun } from '../../domain/runResult/followUp.ts';
import { worseningText } from '../../domain/runResult/followUpText.ts';
import type { RunClient, RunDocument } from '../../domain/runResult/runDocument.ts';
import { type BadOutcome, OUTCOME_TEXTS } from '../../domain/verdict/outcomes.ts';
import { type CheckStatus, isAccepted, type Verdict, verdictFields } from '../../domain/verdict/verdict.ts';
import type { NoFailover } from '../../explain/explanation.ts';
import { proxyClientName } from '../../simulation/run/failoverTest.ts';
import type { MasterVerdict } from '../../simulation/run/failoverTestVerdicts.ts';
import { type RunCheck, runChecksOf } from '../../simulation/run/runChecks.ts';
import { worstOutcomeOf } from '../../simulation/run/runOutcome.ts';
import { isSameLine } from '../../util/parsing/diagnostic.ts';
import type { Sentence } from '../../util/text/clauses.ts';
import { asLowerBound, capitalize, formatDowntime, formatList, pluralize } from '../../util/text/format.ts';
import type { Paint } from '../../util/text/terminalColours.ts';
import { BROKEN_CLUSTER } from '../../verdict/brokenCluster.ts';
import type { ExhaustedResource } from '../../verdict/exhaustedResources.ts';
import { isFollowUpFailure } from '../../verdict/followUpFailures.ts';
import { overallVerdictOf, type VerdictContext } from '../../verdict/runVerdict.ts';
import { asSentence } from '../causeAndFix.ts';
import { headlineOf, knownFailureTexts } from '../screen.ts';
import { podFailureText } from './cornerTexts.ts';
import { fixText, hasFailed, type MasterOutcome, testOutcomeOf } from './masterOutcome.ts';
import type { ReportContext } from './reportContext.ts';
import { hangingLines, moreLineFor, RANK, type ScreenSection } from './screenLayout.ts';
import { cautionsOf, withCautions } from './warnings.ts';

interface VerdictHeadline {
  readonly verdict: Verdict | null;
  readonly sentences: readonly Sentence[];
  readonly details: readonly string[];
  /** The bad outcome that `sentences` tell. */
  readonly outcome: BadOutcome | undefined;
  /** Set if the caller prints what follows the first known failure elsewhere. */
  readonly omitsFurtherFailures?: boolean;
}

/** The verdict, and a paragraph with the details that do not fit in it. */
export function verdictSection(
  { verdict, sentences, details, outcome, omitsFurtherFailures = false }: VerdictHeadline,
  { knownFailures: all = [], cautions = [] }: VerdictContext,
  paint: Paint,
): ScreenSection {
  const knownFailures = all.filter(({ code }) => code !== outcome);
  const named = verdict === 'WARN' ? knownFailures : [];
  const unstated = cautions
    .filter(({ text }) => text !== named[0]?.text)
    .map(({ text }) => `Caution: ${text}`);
  const notes = [...details, ...unstated];
  const uncautioned = knownFailures.filter(
    ({ text }, index) => index === 0 || !cautions.some((each) => each.text === text),
  );
  const result = sentences.filter((text) => text !== named[0]?.text);
  const { lines, rest } = headlineOf(
    { verdict, result, knownFailures: uncautioned, notes, omitsFurtherFailures },
    paint,
  );
  const rankOf = (paragraph: string, index: number) => {
    const namesUnreadFile = all.some(({ isUnreadFile, text }) => isUnreadFile && paragraph.includes(text));
    if (index === 0 || namesUnreadFile) return RANK.always;
    return index === 1 ? RANK.failure : RANK.high;
  };
  return {
    entries: [
      { lines, rank: RANK.always },
      ...rest.map((text, index) => ({
        lines: [...(index === 0 ? [''] : []), ...hangingLines('  ', text)],
        rank: rankOf(text, index),
      })),
    ],
    moreLine: moreLineFor('detail'),
  };
}

/** Says what would exercise the expectations that had nothing to measure. */
export function unexercisedTexts(checks: readonly RunCheck[]): string[] {
  return [...new Set(checks.flatMap(({ needs }) => needs ?? []))].map(
    (needs) => `The measurement needs ${needs}.`,
  );
}

/** Says how to allow the loss of earlier data, if that fails a run of the user's faults, or one whose failover works. */
export function dataLossAdvice({
  deployment,
  tests,
  podRestarts = [],
  knownFailures = [],
}: Pick<ReportContext, 'deployment' | 'tests' | 'podRestarts' | 'knownFailures'>): string[] {
  const isLost =
    knownFailures.some(({ code }) => code === 'data-lost') ||
    tests.some(({ missing, heir }) => missing > 0 && heir !== null) ||
    podRestarts.some(({ runs }) => runs.some(({ hasLostData }) => hasLostData));
  return isLost && deployment !== undefined && !allowsDataLoss(deployment)
    ? [howToAllowDataLoss(deployment)]
    : [];
}

/** A deployment that passes so few faults may still fail `test`. */
export function scopeTexts(
  verdict: Verdict | null,
  { tests, podRestarts = [] }: Pick<ReportContext, 'tests' | 'podRestarts'>,
): string[] {
  if (tests.length === 0 || !isAccepted(verdict)) return [];
  const faults = pluralize(tests.length + podRestarts.length, 'fault was', 'faults were');
  return [`Only ${faults} tried. sentinelsim test tries each fault on each node.`];
}

/** Describes what the built-in failover test costs a client that connects through HAProxy. */
function proxyTexts(
  run: RunDocument,
  tests: readonly MasterVerdict[],
  proxies: readonly ProxyFrontend[],
): string[] {
  return proxies.flatMap(({ name, server }) => {
    const test = tests.find(({ servers }) => servers.includes(server));
    const client = run.clients.find((each) => each.name === proxyClientName(name));
    if (test === undefined || client === undefined) return [];
    const subject = `Through HAProxy (${name})`;
    if (client.acked === 0) return [`${subject} no write succeeds, even before the crash.`];
    const gaps = gapsEndingAfter(client.gaps, test.crashAt).filter(([from]) => from < test.endAt);
    const downtime = asLowerBound(formatDowntime(longestOutageMs.wholeGap(gaps)), client.hasOpenOutage);
    const lost = client.lost === null ? '' : `, ${pluralize(client.lost.count, 'lost write')}`;
    return [`${subject}: ${downtime} of write downtime${lost}.`];
  });
}

/** The other connections of a client hide this from its downtime. */
function hangingText({ name, connections, hasOpenOutage, refusedAt }: RunClient): string | null {
  if (!connections?.hanging || hasOpenOutage) return null;
  const [error] = Object.entries(refusedAt).sort((a, b) => b[1][1] - a[1][1])[0] ?? [];
  return `${connections.hanging} of ${connections.count} connections of ${name} do not recover${error ? ` (last error: ${error})` : ''}`;
}

/** What is worse than any figure. */
function leadingTexts(
  document: RunDocument,
  { deployment, datasetKeys, noFailover, problemWithoutFaults, outlook }: ReportContext,
): string[] {
  // The reason for a missing failover follows, and is more exact.
  const isExplained = noFailover.some(({ lasting }) => lasting !== null);
  const worst = deployment && worstOutcomeOf(document, deployment, datasetKeys);
  const writers = applicationClientsOf(document).filter(isWriter);
  const stopped = writers.flatMap(({ name, hasOpenOutage }) => (hasOpenOutage ? name : []));
  const isPartial =
    worst?.text === OUTCOME_TEXTS['writes-stop'] && stopped.length > 0 && stopped.length < writers.length;
  const worstText = isPartial
    ? `${worst.text} for the client${stopped.length > 1 ? 's' : ''} ${formatList(stopped)}`
    : worst?.text;
  const clauses = [
    worst?.outcome === 'writes-stop' && outlook ? null : worstText,
    outlook,
    ...writers.map(hangingText),
  ];
  const texts = clauses.flatMap((clause) => (clause ? `${capitalize(clause)}.` : []));
  if (!problemWithoutFaults) return texts;
  return [
    ...(worst?.outcome === 'data-lost' ? texts : []),
    `${capitalize(BROKEN_CLUSTER)}${isExplained ? '' : `: ${problemWithoutFaults}`}.`,
  ];
}

/** What the actions have made worse. Undefined if the headline has the same as the reason of its WARN. */
export function spoiltClauseOf(
  context: AfterRun & Pick<ReportContext, 'knownFailures'> & { readonly verdict: Verdict | null },
): string | undefined {
  const [first] = context.knownFailures ?? [];
  if (context.verdict === 'WARN' && first && isFollowUpFailure(first)) return undefined;
  return worseningText(context);
}

/** True for a WARN that is only about the files, and not about this run. */
function isWarningAside(
  verdict: Verdict | null,
  { knownFailures = [], cautions = [] }: VerdictContext,
): boolean {
  return (
    verdict === 'WARN' && cautions.length === 0 && knownFailures.every(({ source }) => source === 'check')
  );
}

/** The paragraphs of such a WARN that a brief screen has at its end. */
export function asideTexts(document: RunDocument, context: ReportContext): string[] {
  const verdict = overallVerdictOf(runChecksOf(document, context.tests), context);
  if (!isWarningAside(verdict, context)) return [];
  return [...knownFailureTexts(context.knownFailures ?? []).slice(1), ...scopeTexts(verdict, context)];
}

/** Leaves out those that the headline, a caution or the Cause has. */
function exhaustedResourceTexts(context: ReportContext, isVerbose: boolean): string[] {
  const { exhaustedResources = [], knownFailures: [first] = [], deployment, tests, advice } = context;
  const defects = isVerbose ? [] : (advice?.().defects ?? []).filter(({ cause }) => cause !== undefined);
  const told = [...defects, ...cautionsOf(deployment, tests)];
  const isTold = ({ text, finding }: ExhaustedResource): boolean => {
    if (text === first?.text) return true;
    if (finding === undefined) return false;
    return told.some(
      ({ rule, at }) => rule === finding.rule && (!at || !finding.at || isSameLine(at, finding.at)),
    );
  };
  return exhaustedResources.filter((each) => !isTold(each)).map(({ text }) => text);
}

/** What the run has cost, and what became of the master. */
function resultTexts(
  document: RunDocument,
  context: ReportContext,
  outcome: MasterOutcome,
  spoilt: string | undefined,
): string[] {
  const [test, another] = context.tests;
  const advice = context.advice?.();
  const harm = harmText(document, context.datasetKeys ?? 0, advice?.harm, advice?.evictedKeys);
  const after = spoilt === undefined ? [] : [asSentence(spoilt)];
  if (harm === null || another !== undefined) return [...after, outcome.text];
  if (test === undefined) {
    const isCalm = spoilt !== undefined && promotionsOf(document).length === 0;
    return isCalm ? [asSentence(`${harm}, but ${spoilt}`)] : [...after, asSentence(harm), outcome.text];
  }
  if (hasFailed(test) || test.tookMs === null) return [outcome.text, ...after, asSentence(harm)];
  return [...after, `Failover in ${formatDowntime(test.tookMs)}: ${harm}.`];
}

/** The outcome without what the rows Cause and Fix say. */
function briefOutcomeOf(document: RunDocument, { tests, noFailover, advice }: ReportContext): MasterOutcome {
  const { harm, defects = [] } = advice?.() ?? {};
  const hasCause = noFailover.some(({ lasting }) => lasting) ? defects.length > 0 : harm?.needsFix === true;
  if (tests.length === 1) return testOutcomeOf(document, tests[0]!, noFailover, hasCause);
  if (tests.length > 1) return outcomeOf(document, tests, noFailover);
  const outcome = scenarioOutcome(document, hasCause ? [] : noFailover);
  const [only, another] = promotionsOf(document);
  if (only === undefined || another !== undefined) return outcome;
  const kind = harm?.figure === 'falseFailovers' ? 'False failover' : 'Failover';
  return { ...outcome, text: `${kind} in ${formatDowntime(failoverTimeMs(only, document))}.` };
}

function toldOutcomeOf(
  document: RunDocument,
  { deployment, datasetKeys, advice }: ReportContext,
): BadOutcome | undefined {
  if (advice?.().evictedKeys) return 'data-lost';
  return deployment && worstOutcomeOf(document, deployment, datasetKeys)?.outcome;
}

export function runVerdictSection(
  document: RunDocument,
  context: ReportContext,
  paint: Paint,
  isVerbose: boolean,
): ScreenSection {
  const { tests, noFailover, deployment, steps } = context;
  const checks = steps ? [] : runChecksOf(document, tests);
  const verdict = steps ? null : overallVerdictOf(checks, context);
  const outcome = isVerbose ? outcomeOf(document, tests, noFailover) : briefOutcomeOf(document, context);
  const hasAsides = !isVerbose && isWarningAside(verdict, context);
  const podFailure = podFailureText(context);
  const spoilt = spoiltClauseOf({ ...context, verdict });
  const sentences = [
    ...(verdict === null ? [] : expectationsText(document)),
    ...(podFailure === null ? [] : [capitalize(podFailure)]),
    // The verbose report of a failover test has the figures in its next paragraph.
    ...(isVerbose && tests.length > 0 ? [outcome.text] : resultTexts(document, context, outcome, spoilt)),
  ];
  const notes = [
    ...separateRunTexts(checks, context),
    ...exhaustedResourceTexts(context, isVerbose),
    ...(steps || hasAsides ? [] : scopeTexts(verdict, context)),
    ...unexercisedTexts(checks),
    ...outcome.details,
    ...(deployment !== undefined && isLossGrowing(document, deployment) ? [GROWING_LOSS] : []),
    ...dataLossAdvice(context),
  ];
  const details = [
    ...withCautions(
      notes,
      deployment,
      tests,
      verdictFields(verdict, context.knownFailures ?? []).knownFailures[0],
    ),
    ...proxyTexts(document, tests, deployment?.proxies ?? []),
  ];
  return verdictSection(
    {
      verdict,
      sentences: [...leadingTexts(document, context), ...sentences],
      details,
      outcome: toldOutcomeOf(document, context),
      omitsFurtherFailures: hasAsides,
    },
    context,
    paint,
  );
}

/** The other figures of the report do not belong to these thresholds. */
function separateRunTexts(checks: readonly RunCheck[], { separateThresholds = [] }: ReportContext): string[] {
  const figures = checks
    .filter(({ text, status }) => status !== 'unexercised' && separateThresholds.includes(text))
    .map(({ text, observed }) => `${observed} for "${text}"`);
  if (figures.length === 0) return [];
  const subject = figures.length === 1 ? 'A separate run' : 'Separate runs';
  return [`${subject} measured ${formatList(figures)}. The other figures here are from the main run.`];
}

function expectationsText(document: RunDocument): string[] {
  const checks = runChecksOf(document, []);
  const total = pluralize(checks.length, 'expectation');
  const count = (wanted: CheckStatus) => checks.filter(({ status }) => status === wanted).length;
  const [failed] = checks.filter(({ status }) => status === 'failed');
  if (count('failed') === 1) return [`"${failed!.text}" is not met.`];
  if (count('failed') > 0) return [`${count('failed')} of ${total} failed.`];
  if (count('unexercised') > 0) return [`${count('unexercised')} of ${total} could not be measured.`];
  if (checks.length === 0) return [];
  return [checks.length === 1 ? `"${checks[0]!.text}" is met.` : `The run meets its ${total}.`];
}

function outcomeOf(
  document: RunDocument,
  tests: readonly MasterVerdict[],
  noFailover: readonly NoFailover[],
): MasterOutcome {
  if (tests.length === 0) return scenarioOutcome(document, noFailover);
  if (tests.length === 1) return testOutcomeOf(document, tests[0]!, noFailover);
  const severity = (test: MasterVerdict) => Number(test.heir === null) + Number(hasFailed(test));
  const details = tests
    .toSorted((a, b) => severity(b) - severity(a))
    .map((test) => {
      const { text, details: fixes } = testOutcomeOf(document, test, noFailover);
      return [`${test.name}: ${text}`, ...fixes].join(' ');
    });
  const failed = tests.filter(hasFailed).length;
  const slowest = formatDowntime(Math.max(...tests.map(({ tookMs }) => tookMs ?? 0)));
  const text =
    failed > 0
      ? `${failed} of ${tests.length} masters failed the failover test.`
      : `${tests.length} of ${tests.length} masters passed the failover test. The slowest failover took ${slowest}.`;
  return { text, details };
}

/** The reason without the times of the outage, which the story and the verbose report have. */
function noFailoverText(
  { master, text, because, isTitle }: NoFailover,
  showMaster: boolean,
  isHarmless: boolean,
  isFurther: boolean,
): string {
  const lead = isFurther ? 'No further failover' : 'No failover';
  if (because === '') return isFurther ? `${lead}.` : text;
  if (isTitle) return `${lead}. ${text}`;
  return `${lead}${showMaster ? ` of ${master}` : ''}${isHarmless ? ' was needed' : ''}: ${because}.`;
}

function scenarioOutcome(document: RunDocument, noFailover: readonly NoFailover[]): MasterOutcome {
  const promotions = promotionsOf(document);
  // Of several attempts for one master, the last one tells how the run ended.
  const reasons = [...new Map(noFailover.map((reason) => [reason.master, reason])).values()];
  const texts = reasons.flatMap((reason) => [
    noFailoverText(
      reason,
      reasons.length > 1,
      writeDowntimeOf(document)?.ms === 0 && !reason.lasting,
      promotions.length > 0,
    ),
    ...(reason.lasting ? [fixText(reason.lasting)] : []),
  ]);
  const [first] = promotions;
  const hasEarlyFailover = document.startUp.some(({ event }) => event === '+switch-master');
  if (first === undefined && hasEarlyFailover && reasons.some(({ because }) => because === ''))
    return { text: 'No failover after time zero, but one before it.', details: [] };
  if (first === undefined)
    return { text: texts[0] ?? `${noPromotionText(document)}.`, details: texts.slice(1) };
  const slowest = formatDowntime(Math.max(...promotions.map((each) => failoverTimeMs(each, document))));
  const text =
    promotions.length === 1
      ? `Failover in ${slowest}: ${first.to} replaced ${first.from}.`
      : `${promotions.length} failovers, the slowest in ${slowest}.`;
  return { text, details: texts };
}
