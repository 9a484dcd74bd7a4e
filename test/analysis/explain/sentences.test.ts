/** Every sentence that explain can say is said somewhere: what no scenario reaches, nobody has read. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { explainDocument, explainRun, whyNoFailover } from '../../../src/analysis/explain/explain.ts';
import type { Explanation } from '../../../src/analysis/explain/explanation.ts';
import type { PreparedRun } from '../../../src/domain/scenario/preparedRun.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { explainableRun, runDocumentSchema } from '../../../src/input/recordings/dialects.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { explanationText } from '../../../src/ui/report/explain/text.ts';
import { createPaint } from '../../../src/util/text/paint.ts';
import { RECORDED_CLUSTERS, readRecordings } from '../../conformance/recordings.ts';
import { fragmentsOf } from './fragments.ts';
import { HOPELESS, OBSTACLES, scenario, WAITS } from './scenarios.ts';

const ROOM = 'src/analysis/explain';

/** As a person reads it, in one line, with what `run` says of it. */
function textOf(explanation: Explanation): string {
  const text = explanationText(explanation, createPaint(false));
  return [
    JSON.stringify(explanation),
    ...whyNoFailover(explanation).map((each) => each.text),
    text.replaceAll(/\s+/g, ' '),
  ].join(' ');
}

const SETTINGS = { quorum: null, downAfterMs: null, failoverTimeoutMs: null };

/** Refusals that take a client, or a library, of its own. */
const REFUSED = {
  NOREPLICA: 1,
  NOAUTH: 1,
  WRONGPASS: 1,
  NOPERM: 1,
  UNREACHABLE: 1,
  MASTERDOWN: 1,
  READONLY: 1,
  OOM: 1,
  OTHER: 1,
};

/** What is told of a document alone, with and without its configuration, as a recording or as imported logs. */
function* fromDocuments(prepared: PreparedRun): Generator<Explanation> {
  const run = { ...simulate(prepared, 1).document, settings: SETTINGS };
  const clients = run.clients.map((client) => ({ ...client, refused: REFUSED, refusedAt: {} }));
  yield explainDocument(run, prepared.scenario.deployment);
  yield explainDocument({ ...run, clients, actions: [] });
}

function* explanations(): Generator<Explanation> {
  for (const [setting] of Object.values(HOPELESS))
    yield explainRun(scenario([{ at: '0s', kill: '@master' }], setting), 1);
  for (const obstacle of Object.values(OBSTACLES)) {
    yield explainRun(obstacle(), 1);
    yield* fromDocuments(obstacle());
  }
  for (const waiting of Object.values(WAITS)) yield explainRun(waiting(), 1);
  yield explainRun(prepare('test/deployments/sentinels-that-share-a-file'), 1);
  for (const folder of ['examples/scenarios', 'examples/surprises']) {
    for (const file of readdirSync(folder)) yield explainRun(prepare(join(folder, file)), 1);
  }
  for (const name of RECORDED_CLUSTERS) {
    const [recording] = readRecordings(name);
    yield explainDocument(explainableRun(runDocumentSchema.parse(recording)));
  }
}

it('every sentence of src/analysis/explain is said of some scenario or recording', () => {
  const unsaid = new Set(readdirSync(ROOM).flatMap((file) => fragmentsOf(join(ROOM, file))));
  for (const explanation of explanations()) {
    if (unsaid.size === 0) break;
    const text = textOf(explanation);
    for (const fragment of unsaid) if (text.includes(fragment)) unsaid.delete(fragment);
  }
  expect([...unsaid]).toEqual([]);
});
