/** Documents in the styles that people use, each with the truth about its steps. */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { Block } from '../../../src/analysis/rehearse/rehearse.ts';
import { rehearse } from '../../../src/analysis/rehearse/rehearse.ts';

const FOLDER = fileURLToPath(new URL('./documents', import.meta.url));

interface Truth {
  readonly from: number;
  /** Null: `from` is the number of a step, not a line. */
  readonly to: number | null;
  readonly verdict: string;
}

function truthIn(text: string): Truth[] {
  return [...text.matchAll(/^(\d+)(?:-(\d+))? (ok|wrong|skip)\b/gm)].map(([, from, to, verdict]) => ({
    from: Number(from),
    to: to === undefined ? null : Number(to),
    verdict: verdict!,
  }));
}

/** A stretch of a script is wrong if anything in it is. */
function saidOf(blocks: readonly Block[], { from, to }: Truth): string | undefined {
  const own = blocks.filter(({ n, line }) => (to === null ? n === from : line >= from && line <= to));
  return ['wrong', 'ok', 'skip'].find((verdict) => own.some((block) => block.verdict === verdict));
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

describe('each step is judged as the truth about it says', () => {
  test.each(documents)('$deployment/$file', async ({ deployment, truth, file }) => {
    const folder = `${FOLDER}/${deployment}`;
    const { blocks } = await rehearse(`${folder}/${file}`, folder, {}, 1);
    const truths = truthIn(readFileSync(`${folder}/${truth}`, 'utf8'));
    expect(truths.map((each) => ({ ...each, verdict: saidOf(blocks, each) }))).toEqual(truths);
  });
});
