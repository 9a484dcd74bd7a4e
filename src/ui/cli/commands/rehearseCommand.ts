/** The stage of `sentinelsim rehearse`: have the document rehearsed, and print what came of it. */
import { writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { rehearseInThread } from '../../../analysis/rehearse/inThread.ts';
import { createPaint } from '../../../util/text/paint.ts';
import { rehearsedPage } from '../../report/rehearse/html.ts';
import { rehearsedJson } from '../../report/rehearse/json.ts';
import { rehearsedMarkdown } from '../../report/rehearse/markdown.ts';
import { rehearsedText } from '../../report/rehearse/text.ts';
import type { RehearseRequest } from '../arguments/rehearseArguments.ts';
import { openFile } from '../outFiles.ts';
import { type Output, printText } from '../printing.ts';

/** Carries the request out and gives the exit status. */
export async function rehearseCommand(request: RehearseRequest, output: Output): Promise<number> {
  const {
    target: file,
    given,
    deployment = request.file?.[0] ?? dirname(file),
    seed,
    json,
    md,
    quiet = false,
  } = request;
  const { file: files = [], set = [], hosts, change = [] } = request;
  const reading = {
    file: request.deployment === undefined ? files.slice(1) : files,
    set,
    change,
    ...(hosts === undefined ? {} : { hosts }),
  };
  const page = openFile('--html', request.html);
  const rehearsed = await rehearseInThread({ file, deployment, reading, seed, given });
  if (page !== null) writeFileSync(page, rehearsedPage(rehearsed));
  if (json) printText(output, rehearsedJson(rehearsed));
  else if (md) printText(output, rehearsedMarkdown(rehearsed));
  else printText(output, rehearsedText(rehearsed, quiet, createPaint(output.colour)));
  return rehearsed.blocks.some(({ verdict }) => verdict === 'wrong') ? 1 : 0;
}
