/** Limits what is concluded from a log whose sources cannot be told apart. */

import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import { changesRole } from '../../../../explain/replies/diagnosis/advice.ts';
import { shortList } from '../../../../explain/replies/diagnosis/notes.ts';
import type { DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import type { ExplainableRun } from '../../../../input/runResults/explainableRun.ts';
import type { LogView } from './logView.ts';

const ERROR =
  /error|\bfail(?:ed|ure)|unable to (?!PSYNC)|can't (?!SYNC)|cannot|could not|denied|crashed|out of memory|buffer limits/i;

/** The order of lines of several servers means nothing. Only their errors stand on their own. */
export function withoutMixedHistory(run: ExplainableRun): ExplainableRun {
  const { logs, events } = run;
  const mixed = new Set(
    logs?.nodes.flatMap(({ name, kind, log }) => (kind === 'server' && log?.isMixed ? name : [])),
  );
  if (logs === undefined || mixed.size === 0) return run;
  const lines = logs.lines.flatMap((line): ImportedLine[] => {
    if (!mixed.has(line.node) || !line.isStamped) return [line];
    return line.isUnknownWarning || ERROR.test(line.text) ? [{ ...line, role: '?' }] : [];
  });
  return { ...run, events: events.filter(({ node }) => !mixed.has(node)), logs: { ...logs, lines } };
}

/** Adds a finding for the mixed logs, and removes all advice that changes a role. */
export function withMixedLogs(findings: readonly DraftFinding[], { logs }: LogView): readonly DraftFinding[] {
  const mixed = logs.nodes.filter(({ log }) => log?.isMixed);
  if (mixed[0] === undefined) return findings;
  const hasServers = mixed.some(({ kind }) => kind === 'server');
  return [
    ...findings.map((each) => ({
      ...each,
      toChange: each.toChange.filter((fix) => !changesRole(fix)),
    })),
    {
      // The events of Sentinels name their subject, so they still tell the incident.
      kind: hasServers ? 'cause' : 'observation',
      subject: mixed[0].name,
      title: `The sources of the lines in ${shortList([...new Set(mixed.map(({ log }) => log!.file))])} cannot be told apart`,
      at: mixed[0].log!.fromT,
      until: null,
      steps: [],
      ahead: null,
      follows: [
        `The lines of ${shortList(mixed.map(({ name }) => name))} contradict each other, as when several processes write at once, or a filter has removed lines`,
      ],
      toChange: [],
      unknown: [
        'which node wrote each line. Pass the whole log of each node, or put the node’s name before each line',
      ],
    },
  ];
}
