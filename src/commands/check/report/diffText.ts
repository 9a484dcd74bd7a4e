/** The changes that `check --fix` offers. */

import { structuredPatch } from 'diff';
import { fileText } from '../../../cli/positionText.ts';
import type { Revision } from '../../../diagnosis/remedies/revision.ts';
import type { Redact } from '../../../domain/secrets/redactCommands.ts';
import { storedWordFilter } from '../../../domain/secrets/storedWords.ts';
import { allServicesOf, deploymentOf } from '../../../lint/lintContext.ts';
import { child, toPlain } from '../../../util/parsing/yamlTree.ts';
import { maskKnownPasswords } from '../../../util/text/knownPasswords.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';

export interface ChangedFile {
  readonly file: string;
  readonly before: string;
  readonly after: string;
}

const linesOf = (text: string): string[] => text.trimEnd().split('\n');

/** A file is masked whole, because only the line before may tell that a word is a password. */
function sideOf(text: string): { compared: string; shown: string[] } {
  const [lines, shown] = [linesOf(text), linesOf(maskKnownPasswords(text))];
  // The mask of a password with line breaks moves the later lines.
  return { compared: `${(lines.length === shown.length ? lines : shown).join('\n')}\n`, shown };
}

type DiffSide = Pick<Revision, 'context' | 'prepared'>;

/** The keys of a Compose service that hold only names, paths and numbers. */
const PUBLIC_KEYS = `image container_name hostname networks network_mode ports expose volumes depends_on links
  extra_hosts profiles restart user working_dir env_file configs secrets cap_add cap_drop`.split(/\s+/);

function secretFilterOf(sides: readonly DiffSide[]): Redact {
  const names = sides.flatMap(({ context }) =>
    allServicesOf(context).map(({ name, yaml, build }) => [
      name,
      build?.context,
      PUBLIC_KEYS.flatMap((key) => child(yaml, key) ?? []).map((node) => JSON.stringify(toPlain(node))),
    ]),
  );
  const deployments = sides.map(
    ({ context, prepared }) => prepared()?.scenario.deployment ?? deploymentOf(context),
  );
  return storedWordFilter(deployments, names);
}

function fileDiffLines({ file, before, after }: ChangedFile, filter: Redact, paint: Paint): string[] {
  const [old, now] = [sideOf(before), sideOf(after)];
  const marked = (sign: string, lines: readonly string[], first: number, count: number) =>
    lines.slice(first - 1, first - 1 + count).map((line) => `${sign} ${filter(line)}`.trimEnd());
  // Unchanged lines may hold the secrets of other services, so none is shown.
  const { hunks } = structuredPatch('', '', old.compared, now.compared, '', '', { context: 0 });
  return [
    paint.bold(fileText(file)),
    ...hunks.flatMap(({ oldStart, oldLines, newStart, newLines }) => [
      paint.dim(`  line ${oldStart}`),
      ...marked('-', old.shown, oldStart, oldLines).map((line) => paint.red(line)),
      ...marked('+', now.shown, newStart, newLines).map((line) => paint.green(line)),
    ]),
  ];
}

/** `sides` are the deployment before and after the changes. */
export function diffText(files: readonly ChangedFile[], sides: readonly DiffSide[], paint: Paint): string {
  const filter = secretFilterOf(sides);
  return files.flatMap((file) => fileDiffLines(file, filter, paint)).join('\n');
}
