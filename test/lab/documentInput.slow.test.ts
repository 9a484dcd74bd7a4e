import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { embedScenario, runResultJson } from '../../src/lab/embeddedScenario.ts';
import { loadDocumentInput } from '../../src/lab/runResultInput.ts';
import { initialTimeOf, recordedRunView } from '../../src/lab/runView.ts';
import { decodeShareLink, encodeShareLink } from '../../src/lab/shareLink.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

function writeRunFile(text: string): string {
  const file = join(temporaryFolder(), 'run.json');
  writeFileSync(file, text);
  return file;
}

test('a run result embeds its scenario without passwords, and reruns to identical bytes', () => {
  const prepared = prepare('examples/redis-ha');
  // The notes of loading are not stored.
  const resultOf = (run) =>
    runResultJson({ ...simulate(run, 3).document, unmodelled: [] }, embedScenario(run));
  const text = resultOf(prepared);
  expect(text).not.toContain(prepared.scenario.deployment.redis[0].config.requirepass);
  const input = loadDocumentInput(writeRunFile(text), null);
  expect(input.seed).toBe(3);
  expect(resultOf(input.prepared)).toBe(text);
});

test('a run result from another version is shown as recorded, not simulated again', () => {
  const prepared = prepare('examples/redis-ha');
  const text = runResultJson(simulate(prepared, 1).document, embedScenario(prepared));
  const old = text.replace(/"source":"sentinelsim [^"]+"/, '"source":"sentinelsim 0.0.1"');
  expect(loadDocumentInput(writeRunFile(old), null).prepared).toBeNull();
});

test('a recording has a narration but no messages', () => {
  const input = loadDocumentInput('test/conformance/fixtures/master-kill.json', null);
  if (input.prepared !== null) throw new Error('a recording cannot be played');
  const runView = recordedRunView(input.told);
  expect(runView.trace.messages.sentAt).toHaveLength(0);
  expect(runView.narration.length).toBeGreaterThan(10);
  expect(initialTimeOf(runView)).toBe(-500);
});

test('a lab input survives a round trip through a share link', async () => {
  const input = loadDocumentInput('test/conformance/fixtures/master-kill.json', null);
  expect(await decodeShareLink(await encodeShareLink(input))).toEqual(input);
});
