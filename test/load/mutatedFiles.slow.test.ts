/** `scripts/verify/mutatedFiles.ts` runs the same property on a million inputs. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { mutatedFile } from '../input/mutatedFiles/mutations.ts';
import { createReaders, feed } from '../input/mutatedFiles/readers.ts';
import { runShareOfTests } from '../support/share.ts';

runShareOfTests(6);

const folder = mkdtempSync(join(tmpdir(), 'mutated-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.for(createReaders(folder))(
  '$name: the samples are accepted, and their mutations are accepted or refused with a position',
  { timeout: 120_000 },
  (reader) => {
    for (const sample of reader.samples) expect(feed(reader, Buffer.from(sample))).toBe(true);
    fc.assert(
      fc.property(mutatedFile(reader.samples), (bytes) => void feed(reader, bytes)),
      { numRuns: Math.ceil(Math.sqrt(reader.share) / 2) },
    );
  },
);
