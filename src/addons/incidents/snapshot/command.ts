/** `sentinelsim snapshot`: saves a running cluster as a folder, and reports what its nodes show. */

import type { CommandHost } from '../../../cli/command.ts';
import { printText, printToStderr } from '../../../cli/printing.ts';
import { snapshotNameOf, takeSnapshot } from '../../../cli/takeSnapshot.ts';
import { explanationJson } from '../../../commands/explain/report/explanationJson.ts';
import { assertSnapshotDestination, writeSnapshotFolder } from '../../../input/snapshot/snapshotFolder.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import { diagnoseIncident } from '../analysis/diagnose.ts';
import type { SnapshotRequest } from './arguments.ts';
import { snapshotScreen } from './report/snapshotScreen.ts';

export async function snapshotCommand(request: SnapshotRequest, { output }: CommandHost): Promise<number> {
  const { url, out = snapshotNameOf(url), json, verbose } = request;
  assertSnapshotDestination(out, '--out');
  const taken = await takeSnapshot(url, request);
  writeSnapshotFolder(out, taken, '--out');
  if (json && request.out === undefined) printToStderr(output, `Saved the snapshot in ${out}`);
  const explanation = diagnoseIncident({ states: [taken.snapshot] });
  const options = { isVerbose: verbose === true, paint: createPaint(output.colour) };
  printText(
    output,
    json ? explanationJson(explanation) : snapshotScreen(taken.snapshot, explanation, out, options),
  );
  return 0;
}
