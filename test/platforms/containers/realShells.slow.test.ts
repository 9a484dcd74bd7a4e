/** A script has the output and status that it has in the real shell, or is refused. */
import { describe, expect, test } from 'vitest';
import { compareShells, generatedSamples } from '../../../scripts/verify/shell/compareShells.ts';
import { SHELLS, SNIPPETS } from '../../../scripts/verify/shell/generateScript.ts';
import { hasProgram } from '../../support/programs.ts';

describe.skipIf(!hasProgram('busybox', 'v1.35', '--help'))('bash, dash and ash of Debian 12', () => {
  // The least shares keep refusing from being a way to pass. The snippets seek out rare forms.
  test.each([
    ['generated scripts', generatedSamples(1, 300), 0.9],
    ['snippets', SNIPPETS.flatMap((script) => SHELLS.map((shell) => ({ script, shell }))), 0.7],
  ])('%s', async (_, samples, leastEqualShare) => {
    const comparisons = await compareShells(samples);
    expect(comparisons.filter(({ verdict }) => verdict === 'different')).toEqual([]);
    expect(comparisons.filter(({ verdict }) => verdict === 'equal').length / samples.length).toBeGreaterThan(
      leastEqualShare,
    );
  });
});
