/** What the report of a test adds if the baseline has no deployment or does not load. */

import { labelledText } from '../../../cli/screen.ts';
import { escapeMarkdown } from '../../../util/text/escapes.ts';
import { COMMAND_EVIDENCE } from '../../../verdict/evidence.ts';
import type { JudgedTest } from '../../../verdict/testDeployment.ts';

export interface MissingBaseline {
  readonly path: string;
  /** A clause about the baseline. */
  readonly reason: string;
  /** Null for a first deployment, which is no warning. */
  readonly acceptance: { readonly id: string; readonly isAccepted: boolean } | null;
}

const reasonText = ({ path, reason }: MissingBaseline): string =>
  `${path} is no baseline, because ${reason}.`;

function noteOf(missing: MissingBaseline): string {
  const note = `The target was tested alone. ${reasonText(missing)}`;
  if (missing.acceptance?.isAccepted !== false) return note;
  return `${note} To accept that for this version, pass --accept ${missing.acceptance.id}.`;
}

export function withBaselineWarning<Test extends JudgedTest>(test: Test, missing: MissingBaseline): Test {
  if (missing.acceptance?.isAccepted !== false) return test;
  const knownFailures = [
    COMMAND_EVIDENCE.noBaseline.warn(reasonText(missing), missing.acceptance.id),
    ...test.knownFailures,
  ];
  return { ...test, verdict: test.verdict === 'PASS' ? 'WARN' : test.verdict, knownFailures };
}

export function missingBaselineJson(missing: MissingBaseline): object {
  const changeId = missing.acceptance?.id ?? null;
  return {
    path: missing.path,
    runs: 0,
    notCompared: noteOf(missing),
    changeId,
    differences: [],
    changedLines: [],
  };
}

export const baselineNoteLines = (missing: MissingBaseline | undefined): string[] =>
  missing ? labelledText('Baseline', noteOf(missing)) : [];

/** An indented block keeps any text of the report from being read as Markdown. */
export const markdownWithBaselineNote = (report: readonly string[], missing: MissingBaseline): string =>
  `${escapeMarkdown(noteOf(missing))}\n\n${report.join('\n').trimEnd().replace(/^/gm, '    ')}`;
