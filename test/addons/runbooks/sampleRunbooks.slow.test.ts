/**
 * Rehearses sample runbooks in various styles and compares each step's verdict with the runbook's `.truth`
 * file.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { StepReport } from '../../../src/addons/runbooks/rehearse.ts';
import { rehearse } from '../../../src/addons/runbooks/rehearse.ts';

const FOLDER = fileURLToPath(new URL('./samples', import.meta.url));

interface ExpectedVerdict {
  readonly from: number;
  /** Last line of the range. Null if `from` is a step number instead of a line number. */
  readonly to: number | null;
  readonly verdict: string;
}

function parseTruthFile(text: string): ExpectedVerdict[] {
  return [...text.matchAll(/^(\d+)(?:-(\d+))? (ok|wrong|skip)\b/gm)].map(([, from, to, verdict]) => ({
    from: Number(from),
    to: to === undefined ? null : Number(to),
    verdict: verdict!,
  }));
}

/** Returns the verdict for a step or line range. A range is `wrong` if any step in it is. */
function actualVerdict(steps: readonly StepReport[], { from, to }: ExpectedVerdict): string | undefined {
  const matching = steps.filter(({ n, line }) => (to === null ? n === from : line >= from && line <= to));
  return ['wrong', 'ok', 'skip'].find((verdict) => matching.some((step) => step.verdict === verdict));
}

const documents = readdirSync(FOLDER).flatMap((deployment) =>
  readdirSync(`${FOLDER}/${deployment}`)
    .filter((name) => name.endsWith('.truth'))
    .map((name) => ({
      deployment,
      truth: name,
      file: name.replace('.truth', name.startsWith('chaos') ? '.sh' : '.md'),
    })),
);

describe('each step gets the verdict listed in its .truth file', () => {
  test.each(documents)('$deployment/$file', async ({ deployment, truth, file }) => {
    const folder = `${FOLDER}/${deployment}`;
    const { steps } = await rehearse(`${folder}/${file}`, folder, {}, 1);
    const expected = parseTruthFile(readFileSync(`${folder}/${truth}`, 'utf8'));
    expect(expected.map((each) => ({ ...each, verdict: actualVerdict(steps, each) }))).toEqual(expected);
  });
});
