import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { explainRun } from '../../src/explain/explain.ts';
import { narrationOf } from '../../src/lab/narration.ts';
import { prepare } from '../../src/load/prepare.ts';

test.each([
  ['master-kill', 'r1 crashes (SIGKILL)'],
  ['master-kill', 's1 marks r1 as down (SDOWN)'],
  ['master-kill', 'app finds no master (NOMASTER) for '],
  ['master-kill', ' reaches the quorum (ODOWN) with '],
  ['partition', 'r1 is partitioned from all other nodes'],
])('the narration of %s contains "%s"', (name, sentence) => {
  const narration = narrationOf(explainRun(prepare(`examples/scenarios/${name}.yaml`), 1), 0);
  expect(narration.flatMap(({ sentences }) => sentences.map(({ text }) => text)).join('\n')).toContain(
    sentence,
  );
});

test('the narration keeps every number and Redis term of the explanation', () => {
  const folder = 'examples/surprises';
  for (const file of readdirSync(folder)) {
    const explanation = explainRun(prepare(join(folder, file)), 1);
    const narrationText = narrationOf(explanation, Number.NEGATIVE_INFINITY)
      .flatMap(({ sentences }) => sentences)
      .map(({ text, because }) => `${text} ${because}`)
      .join('\n');
    const steps = explanation.findings.flatMap(({ steps: findingSteps }) =>
      findingSteps.filter(({ at }) => at !== null),
    );
    for (const { what, because } of steps)
      for (const [figure] of `${what} ${because}`.matchAll(/\d[\d.,]*\d|\b[A-Z]{4,}\b/g))
        expect(narrationText).toContain(figure);
  }
});
