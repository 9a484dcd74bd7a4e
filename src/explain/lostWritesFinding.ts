/** Explains why acknowledged writes are missing on the final master, and which event discarded their last copy. */
import { shownNameOf } from '../domain/metrics/countedLoss.ts';
import type { LostWrite, WriteCopy, WriteTrace } from '../domain/runResult/lostWrites.ts';
import { lossTextsOf } from '../domain/runResult/outcomeTexts.ts';
import type { RunClient } from '../domain/runResult/runDocument.ts';
import { groupBy } from '../util/sorted.ts';
import { formatList, formatMs, formatRoughTime, formatTimeRange, pluralize } from '../util/text/format.ts';
import type { RunEvidence } from './evidence.ts';
import { type Finding, type Step, sortSteps, step, withImportance } from './explanation.ts';

/** Returns the finding for a client's lost writes, or an empty list if it lost none. */
export function lostWritesFindings(evidence: RunEvidence, client: RunClient): Finding[] {
  const { lost } = client;
  if (lost === null || lost.count === 0) return [];
  const lostWrites = evidence.run?.clients.find(({ name }) => name === client.name)?.lost ?? null;
  const steps =
    lostWrites === null
      ? stepsFromCounts(client)
      : sortSteps(groupLosses(lostWrites).flatMap((group) => [groupStep(group), ...copySteps(group)]));
  return [
    {
      kind: 'lost-writes',
      subject: client.name,
      title: `${shownNameOf(client.name, [client])} lost ${pluralize(lost.count, 'acknowledged write')}`,
      at: lost.first ?? 0,
      until: lostWrites?.at(-1)?.t ?? lost.last,
      steps: withImportance('high', steps),
      ahead: null,
      toChange: [],
      unknown:
        lostWrites === null && Object.keys(lost.reasons).length === 0
          ? ['the run result does not record why the writes were lost']
          : [],
    },
  ];
}

/** Writes of one server that were lost in the same way, in order. */
type LossGroup = readonly LostWrite[];

const discardTimeOf = ({ discard }: WriteCopy): number => discard?.t ?? -Infinity;

/** Undefined if no server has discarded the write. */
export function lastDiscardOf({ copies }: WriteTrace): WriteCopy | undefined {
  return copies
    .filter(({ discard }) => discard !== null)
    .sort((a, b) => discardTimeOf(b) - discardTimeOf(a))[0];
}

function groupLosses(lost: readonly LostWrite[]): LossGroup[] {
  const keyOf = ({ by, reason, trace }: LostWrite) => {
    const ownCopy = trace?.copies.find(({ node }) => node === by);
    return `${by} ${reason} ${trace?.node} ${ownCopy?.discard?.t}`;
  };
  return [...groupBy(lost, keyOf).values()];
}

function reasonOf({ reason, trace, by }: LostWrite): string {
  if (trace === undefined) return lossTextsOf(reason).because;
  const { node, gap, at } = trace;
  if (gap === 'down') return `${node} was down then, and became the master without them`;
  if (gap === 'restart') {
    const role = reason === 'restarted-with-older-data' ? 'as the master' : 'and became the master';
    const disk = reason === 'power-loss' ? 'after a power loss ' : '';
    return `${node} restarted ${disk}without them at ${formatRoughTime(at)} ${role}`;
  }
  if (reason === 'isolated-master') return `${by} was partitioned from ${node}, which became the master`;
  return reason === 'not-replicated'
    ? `they had not reached ${node}, which became the master`
    : lossTextsOf(reason).because;
}

function groupStep(group: LossGroup): Step {
  const [write] = group as [LostWrite];
  const [first, last, writes] = [write.t, group.at(-1)!.t, group.length];
  const when = writes === 1 ? '' : ` over ${formatMs(last - first)} (${formatTimeRange(first, last)})`;
  return step(
    first,
    write.by,
    `acknowledges ${pluralize(writes, 'write')}${when} that ${writes === 1 ? 'is' : 'are'} later lost`,
    {
      because: reasonOf(write),
      rule: lossTextsOf(write.reason).rule,
      numbers: { writes, firstMs: first, lastMs: last },
    },
  );
}

/** What became of the copies of the group's first write, which the most servers had. */
function copySteps([write]: LossGroup): Step[] {
  const { trace } = write!;
  if (trace === undefined || trace.gap === 'deletion') return [];
  const holders = trace.copies.filter(({ discard }) => discard === null).map(({ node }) => node);
  const last = lastDiscardOf(trace);
  const steps: Step[] = [];
  // The reason names this restart already.
  if (last?.discard && !(trace.gap === 'restart' && last.discard.t === trace.at)) {
    const { t, cause, from } = last.discard;
    const how =
      cause === 'full resync' ? `a full resync${from === null ? '' : ` from ${from}`}` : `a ${cause}`;
    const which = holders.length === 0 ? 'the last copy of them' : 'its copy';
    steps.push(step(t, last.node, `discards ${which} in ${how}`));
  }
  if (holders.length > 0)
    steps.push(
      step(null, null, `${formatList(holders)} had them, and did not sync again before the run ended`),
    );
  return steps;
}

function stepsFromCounts({ lost }: RunClient): Step[] {
  const { count: writes = 0, first = null, last = null, reasons = {} } = lost ?? {};
  const reasonCounts = Object.entries(reasons);
  if (reasonCounts.length === 0) {
    const when =
      first === null || last === null ? '' : ` (acknowledged from ${formatTimeRange(first, last)})`;
    return [
      step(first, null, `the final master is missing ${pluralize(writes, 'write')}${when}`, {
        numbers: { writes },
      }),
    ];
  }
  return reasonCounts.map(([reason, times]) => {
    const { because, rule } = lossTextsOf(reason);
    const numbers = { writes: times };
    return step(first, null, `${pluralize(times, 'write')} ${times === 1 ? 'is' : 'are'} lost`, {
      because,
      rule,
      numbers,
    });
  });
}
