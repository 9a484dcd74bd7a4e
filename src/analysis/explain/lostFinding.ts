/** Why acknowledged writes are not on the master at the end, grouped by who took them, when and why. */
import type { LostWrite } from '../../domain/document/lostWrites.ts';
import type { RunClient } from '../../domain/document/runDocument.ts';
import { lossWords } from '../../domain/document/words.ts';
import { between, count, span } from '../../util/text/numbers.ts';
import type { Evidence } from './evidence.ts';
import { type Finding, type Step, step } from './explanation.ts';

/** Losses of a client; empty when it lost nothing. */
export function lostFindings(evidence: Evidence, client: RunClient): Finding[] {
  const { lost } = client;
  if (lost === null || lost.count === 0) return [];
  const each = evidence.run?.clients.find(({ name }) => name === client.name)?.lost ?? null;
  const steps = each === null ? stepsFromCounts(client) : groupsOf(each).map(groupStep);
  const last = each?.at(-1)?.t ?? lost.last;
  const cures = Object.keys(lost.reasons).map((reason) => lossWords(reason).cure);
  return [
    {
      kind: 'lost-writes',
      subject: client.name,
      title: `${client.name}: ${count(lost.count, 'acknowledged write')} ${lost.count === 1 ? 'is' : 'are'} lost`,
      at: lost.first ?? 0,
      until: last,
      steps,
      ahead: null,
      toChange: [...new Set(cures.filter((cure) => cure !== ''))],
      unknown:
        each === null && Object.keys(lost.reasons).length === 0
          ? ['the document does not say why they were lost']
          : [],
    },
  ];
}

interface Group {
  readonly by: string;
  readonly reason: string;
  readonly first: number;
  last: number;
  writes: number;
}

/** Losses in a row on one node for one reason. */
function groupsOf(lost: readonly LostWrite[]): Group[] {
  const groups: Group[] = [];
  for (const { t, by, reason } of lost) {
    const last = groups.at(-1);
    if (last !== undefined && last.by === by && last.reason === reason) {
      last.last = t;
      last.writes++;
    } else groups.push({ by, reason, first: t, last: t, writes: 1 });
  }
  return groups;
}

function groupStep({ by, reason, first, last, writes }: Group): Step {
  const { because, rule } = lossWords(reason);
  const when = writes === 1 ? '' : `, acknowledged within ${span(last - first)} (${between(first, last)})`;
  return step(first, by, `took ${count(writes, 'write')} that ${writes === 1 ? 'is' : 'are'} lost${when}`, {
    because,
    rule,
    numbers: { writes, firstMs: first, lastMs: last },
  });
}

function stepsFromCounts({ lost }: RunClient): Step[] {
  const { count: writes = 0, first = null, last = null, reasons = {} } = lost ?? {};
  const given = Object.entries(reasons);
  if (given.length === 0) {
    const when = first === null || last === null ? '' : `, acknowledged ${between(first, last)}`;
    return [
      step(first, null, `${count(writes, 'write')} that the master does not have at the end${when}`, {
        numbers: { writes },
      }),
    ];
  }
  return given.map(([reason, times]) => {
    const { because, rule } = lossWords(reason);
    const numbers = { writes: times };
    return step(first, null, `${count(times, 'write')} lost`, {
      because,
      rule,
      numbers,
    });
  });
}
