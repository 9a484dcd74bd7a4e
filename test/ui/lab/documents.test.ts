import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepare } from '../../../src/input/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { documentExhibit } from '../../../src/ui/lab/documentExhibit.ts';
import { linkText, readLink } from '../../../src/ui/lab/link.ts';
import { documentText, playedText } from '../../../src/ui/lab/played.ts';
import { openingOf, toldShowing } from '../../../src/ui/lab/showing.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

function saved(text: string): string {
  const file = join(temporaryFolder(), 'run.json');
  writeFileSync(file, text);
  return file;
}

test('a run document holds what was played, without its passwords, and plays to the same bytes', () => {
  const prepared = prepare('examples/redis-ha');
  const text = documentText(simulate(prepared, 3).document, playedText(prepared));
  expect(text).not.toContain('redis_ha_pass');
  const exhibit = documentExhibit(saved(text), null);
  expect(exhibit.seed).toBe(3);
  const again = exhibit.prepared!;
  expect(documentText(simulate(again, 3).document, playedText(again))).toBe(text);
});

test('what another version has played is shown as it is told', () => {
  const prepared = prepare('examples/redis-ha');
  const text = documentText(simulate(prepared, 1).document, playedText(prepared));
  const old = text.replace(/"source":"sentinelsim [^"]+"/, '"source":"sentinelsim 0.0.1"');
  expect(documentExhibit(saved(old), null).prepared).toBeNull();
});

test('a recording tells its story, and no message that nobody has heard', () => {
  const exhibit = documentExhibit('test/conformance/fixtures/master-kill.json', null);
  if (exhibit.prepared !== null) throw new Error('a recording cannot be played');
  const showing = toldShowing(exhibit.told);
  expect(showing.film.messages.sentAt).toHaveLength(0);
  expect(showing.beats.length).toBeGreaterThan(10);
  expect(openingOf(showing)).toBe(-500);
});

test('a link holds a whole exhibit', async () => {
  const exhibit = documentExhibit('test/conformance/fixtures/master-kill.json', null);
  expect(await readLink(await linkText(exhibit))).toEqual(exhibit);
});
