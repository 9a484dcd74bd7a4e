/** The changes that `check --fix` offers: the place of each, and the settings that it removes and adds. */

import { structuredPatch } from 'diff';
import { fileText } from '../../../cli/positionText.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { type FileSetting, settingsInFile } from '../fileSettings.ts';

export interface ChangedFile {
  readonly file: string;
  readonly before: string;
  readonly after: string;
}

const within = (settings: readonly FileSetting[], first: number, count: number): FileSetting[] =>
  settings.filter(({ lines }) => lines.some((line) => line >= first && line < first + count));

/** Each of `others` cancels one equal setting. */
function without(settings: readonly FileSetting[], others: readonly FileSetting[]): string[] {
  const left = [...settings];
  for (const other of others) {
    const index = left.findIndex(({ written }) => written === other.written);
    if (index >= 0) left.splice(index, 1);
  }
  return left.map(({ shown }) => shown);
}

function fileDiffLines(
  { file, before, after }: ChangedFile,
  masters: readonly string[],
  paint: Paint,
): string[] {
  const [old, now] = [settingsInFile(file, before, masters), settingsInFile(file, after, masters)];
  const [oldText, newText] = [`${before.trimEnd()}\n`, `${after.trimEnd()}\n`];
  const { hunks } = structuredPatch('', '', oldText, newText, '', '', { context: 0 });
  const lines = hunks.flatMap(({ oldStart, oldLines, newStart, newLines }) => {
    const [removed, added] = [within(old, oldStart, oldLines), within(now, newStart, newLines)];
    const changes = [
      ...without(removed, added).map((text) => paint.red(`- ${text}`)),
      ...without(added, removed).map((text) => paint.green(`+ ${text}`)),
    ];
    return [paint.dim(`  line ${oldStart}${changes.length === 0 ? ' is edited' : ''}`), ...changes];
  });
  return [paint.bold(fileText(file)), ...lines];
}

/** `masters` are the names that the Sentinels monitor. */
export function diffText(files: readonly ChangedFile[], masters: readonly string[], paint: Paint): string {
  return files.flatMap((file) => fileDiffLines(file, masters, paint)).join('\n');
}
