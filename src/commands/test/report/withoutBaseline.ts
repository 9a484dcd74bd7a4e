/** Tests the target alone, if the baseline has no deployment or does not load, and says so in the report. */

import type { CommandHost } from '../../../cli/command.ts';
import { printText } from '../../../cli/printing.ts';
import { labelledText } from '../../../cli/screen.ts';
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { escapeMarkdown } from '../../../util/text/escapes.ts';
import type { TestRequest } from '../arguments.ts';

export type TestAlone = (host: CommandHost, warning?: KnownFailure) => Promise<number>;

/** `reason` is a clause about the baseline. `acceptance` is null for a first deployment, which is no warning. */
export async function withoutBaseline(
  { json, md }: TestRequest,
  path: string,
  reason: string,
  acceptance: { readonly id: string; readonly isAccepted: boolean } | null,
  host: CommandHost,
  testAlone: TestAlone,
): Promise<number> {
  const { output } = host;
  const why = `${path} is no baseline, because ${reason}.`;
  const warning: KnownFailure | undefined =
    acceptance?.isAccepted === false
      ? { source: 'run', code: 'no-baseline', text: `The change was not compared: ${why}` }
      : undefined;
  const note = `The target was tested alone. ${why}${warning ? ` To accept that for this version, pass --accept ${acceptance!.id}.` : ''}`;
  if (!json && !md) {
    const status = await testAlone(host, warning);
    printText(output, labelledText('Baseline', note).join('\n'));
    return status;
  }
  let report = '';
  const write = (text: string): boolean => {
    report += text;
    return true;
  };
  const status = await testAlone(
    {
      ...host,
      output: { ...output, colour: false, out: Object.create(output.out, { write: { value: write } }) },
    },
    warning,
  );
  const baseline = {
    path,
    runs: 0,
    notCompared: note,
    changeId: acceptance?.id ?? null,
    differences: [],
    changedLines: [],
  };
  // An indented block keeps any text of the report from being read as Markdown.
  printText(
    output,
    json
      ? JSON.stringify({ ...JSON.parse(report), baseline })
      : `${escapeMarkdown(note)}\n\n${report.trimEnd().replace(/^/gm, '    ')}`,
  );
  return status;
}
