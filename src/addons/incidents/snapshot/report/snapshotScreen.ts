/** The screen of `snapshot`: what was saved, then what `explain` says about it. */

import { cappedRow, labelledRow, nextRow } from '../../../../cli/footer.ts';
import { SCREEN_LINES } from '../../../../cli/screen.ts';
import { explainScreen, type ScreenOptions } from '../../../../commands/explain/report/explainScreen.ts';
import type { MeasuredWorkload } from '../../../../domain/liveState/liveState.ts';
import { type LiveSnapshot, refusedLogin } from '../../../../domain/liveState/snapshot.ts';
import type { Explanation } from '../../../../explain/explanation.ts';
import { formatBytes, pluralize } from '../../../../util/text/format.ts';
import { sentinelsimCommand } from '../../../../util/text/shellCommand.ts';
import { PAGE_WIDTH, wrap } from '../../../../util/text/wrap.ts';

function workloadText({ dataBytes, loadBytesPerSecond: load }: MeasuredWorkload): string {
  const dataText = dataBytes ? `${formatBytes(dataBytes)} of data` : 'no data';
  if (load === undefined) return `Simulations use ${dataText}. The load could not be measured.`;
  return `Simulations use what was measured: ${dataText} and ${load > 0 ? `a load of ${formatBytes(load)}/s` : 'no load'}.`;
}

export function snapshotScreen(
  { nodes, files, workload = {} }: LiveSnapshot,
  explanation: Explanation,
  folder: string,
  options: ScreenOptions,
): string {
  const answered = nodes.filter(({ failure }) => failure === undefined);
  const count = (kind: string) => answered.filter((node) => node.kind === kind).length;
  const isPartial = nodes.some(({ failure, errors }) => failure !== undefined || errors.length > 0);
  const silent =
    answered.length === nodes.length
      ? ''
      : `, and ${pluralize(nodes.length - answered.length, 'node')} did not`;
  const verdict = `Saved a ${isPartial ? 'partial ' : ''}snapshot in ${folder}: ${pluralize(count('server'), 'server')} and ${pluralize(count('sentinel'), 'Sentinel')} answered${silent}.`;
  const refused = nodes.filter(refusedLogin).length;
  const lead =
    refused === 0
      ? []
      : [
          `${pluralize(refused, 'node')} refused the login. Set REDISCLI_AUTH to the password, and run this command again.`,
        ];
  const head = [...[...lead, verdict, workloadText(workload)].flatMap((text) => wrap(text, PAGE_WIDTH)), ''];
  const names = files.map(({ name, node }) => `${name} is ${node}`);
  const foot = [
    ...(options.isVerbose ? labelledRow('Files', names) : cappedRow('Files', names)),
    ...nextRow(refused > 0 ? [] : ['check', 'run'].map((command) => sentinelsimCommand(command, [folder]))),
  ];
  const maxLines = SCREEN_LINES - head.length - foot.length;
  return [...head, explainScreen(explanation, { runCount: 1 }, { ...options, maxLines }), ...foot].join('\n');
}
