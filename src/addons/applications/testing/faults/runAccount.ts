/**
 * What happened in a failed run: to the code's connections, to its writes, and in the cluster. It has no fixes, because
 * only the test knows which of these its assertion depends on.
 */

import { summaryLines } from '../../../../cli/explanation/explanationText.ts';
import { lossTextsOf } from '../../../../domain/runResult/outcomeTexts.ts';
import type { RunDocument } from '../../../../domain/runResult/runDocument.ts';
import { explainDocument } from '../../../../explain/explain.ts';
import type { Explanation, Finding } from '../../../../explain/explanation.ts';
import { formatList, formatMs, formatNumber, pluralize } from '../../../../util/text/format.ts';
import { createPaint } from '../../../../util/text/terminalColours.ts';
import type { ConnectionLog } from '../runtime/connectionLog.ts';
import type { RunningTest } from '../runtime/context.ts';
import { lostWritesByHost, type TestResult } from '../testResult.ts';

const EXPLANATION_LINES = 14;
const CONNECTION_LINES = 6;
/** A command that has waited less is just on its way. */
const LONG_WAIT_MS = 100;

interface TimedObservation {
  readonly atMs: number;
  readonly text: string;
}

function observationsOf(
  { record, unanswered, errorReplies }: ConnectionLog,
  endMs: number,
): TimedObservation[] {
  const { host, node, openedAt, connectedAt, closedAt } = record;
  const refusals = [...errorReplies].map(([code, { name, sentUs }]) => ({
    atMs: sentUs / 1000,
    text: `${node} answered ${name} of host ${host} with ${code}`,
  }));
  const [oldest] = unanswered;
  if (connectedAt === null) {
    const hasFailed = closedAt !== null || endMs - openedAt >= LONG_WAIT_MS;
    return hasFailed ? [{ atMs: openedAt, text: `host ${host} could not connect to ${node}` }] : [];
  }
  if (oldest === undefined) {
    const text = `the connection of host ${host} to ${node} closed`;
    return closedAt === null ? refusals : [...refusals, { atMs: closedAt, text }];
  }
  const atMs = oldest.sentUs / 1000;
  if (closedAt === null && endMs - atMs < LONG_WAIT_MS) return refusals;
  const more = unanswered.length > 1 ? ` and ${unanswered.length - 1} more` : '';
  const end = closedAt === null ? 'the test failed' : `the connection closed at ${formatMs(closedAt)}`;
  return [
    ...refusals,
    { atMs, text: `host ${host} sent ${oldest.name}${more} to ${node}, and had no reply when ${end}` },
  ];
}

/** From the first fault on, without repetitions. */
function connectionLines({ simulation, connections }: RunningTest, result: TestResult): string[] {
  const servers = new Set(simulation.cluster.scenario.deployment.redis.map(({ name }) => name));
  const fromMs = result.actions[0]?.t ?? 0;
  const observations = connections
    .filter(({ record }) => servers.has(record.node ?? '') && (record.closedAt ?? fromMs) >= fromMs)
    .flatMap((log) => observationsOf(log, result.durationMs))
    .sort((a, b) => a.atMs - b.atMs);
  const firstMsByText = new Map<string, number>();
  for (const { atMs, text } of observations) if (!firstMsByText.has(text)) firstMsByText.set(text, atMs);
  const lines = [...firstMsByText].map(([text, atMs]) => `At ${formatMs(atMs)}, ${text}.`);
  return lines.length > CONNECTION_LINES ? [...lines.slice(0, CONNECTION_LINES - 1), '…'] : lines;
}

function lostWriteLines(run: RunningTest, result: TestResult): string[] {
  const losses = [...lostWritesByHost(run, result)].flatMap(([name, lost]) =>
    lost?.length ? [{ name, lost }] : [],
  );
  const counts = losses.map(({ name, lost }) => {
    const acked = pluralize(run.writes.acknowledged.get(name)!.length, 'acknowledged write');
    const servers = formatList([...new Set(lost.map(({ by }) => by))]);
    const [first, last] = [lost[0]!.t, lost.at(-1)!.t].map(formatMs);
    const when = first === last ? `at ${first}` : `from ${first} to ${last}`;
    return `Host ${name} lost ${formatNumber(lost.length)} of ${acked} (sent to ${servers}, acknowledged ${when}).`;
  });
  const reasons = new Set(losses.flatMap(({ lost }) => lost.map(({ reason }) => reason)));
  return [...counts, ...[...reasons].map((reason) => `  Why: ${lossTextsOf(reason).because}.`)];
}

/** The open questions go too: they are about what a log lacks, and the test has no other to offer. */
function withoutFixes({ lasting, ...finding }: Finding): Finding {
  return {
    ...finding,
    toChange: [],
    unknown: [],
    ...(lasting === undefined ? {} : { follows: [lasting.why] }),
  };
}

export function explainCluster({ simulation }: RunningTest, result: RunDocument): Explanation {
  const settings = { quorum: null, downAfterMs: null, failoverTimeoutMs: null };
  // A scenario's own clients are not the code under test.
  const document = { ...result, settings, clients: [] };
  return explainDocument(document, simulation.cluster.scenario.deployment);
}

function clusterLines(run: RunningTest, result: TestResult): string[] {
  const explanation = explainCluster(run, result);
  if (explanation.findings.length === 0)
    return ['No master was replaced or marked as down before the test ended.'];
  const findings = explanation.findings.map(withoutFixes);
  return summaryLines({ ...explanation, findings }, EXPLANATION_LINES, createPaint(false), {
    hasCommandLine: false,
  });
}

export function runAccountLines(run: RunningTest, result: TestResult): string[] {
  const application = [...connectionLines(run, result), ...lostWriteLines(run, result)];
  return [
    'What happened until then (the failure need not depend on all of it):',
    ...(application.length === 0 ? [] : [...application, '']),
    ...clusterLines(run, result),
  ];
}
