/** A script has the output and status that it has in the real shell, or is refused. */
import { describe, expect, test } from 'vitest';
import { compareShells, generatedSamples } from '../../../scripts/verify/shell/compareShells.ts';
import { SHELLS, SNIPPETS } from '../../../scripts/verify/shell/generateScript.ts';
import { hasProgram } from '../../support/programs.ts';
import { shareOf } from '../../support/share.ts';

describe.skipIf(!hasProgram('busybox', 'v1.35', '--help'))('bash, dash and ash of Debian 12', () => {
  // The least shares keep refusing from being a way to pass. The snippets seek out rare forms.
  test.each([
    ['generated scripts', generatedSamples(1, 300), 0.9],
    ['snippets', SNIPPETS.flatMap((script) => SHELLS.map((shell) => ({ script, shell }))), 0.7],
  ])('%s', async (_, samples, leastEqualShare) => {
    const comparisons = await compareShells(shareOf(samples, 10));
    expect(comparisons.filter(({ verdict }) => verdict === 'different')).toEqual([]);
    // A share gets a looser limit, because the refusals are not spread evenly.
    const limit = comparisons.length === samples.length ? leastEqualShare : leastEqualShare - 0.2;
    const equal = comparisons.filter(({ verdict }) => verdict === 'equal');
    expect(equal.length / comparisons.length).toBeGreaterThan(limit);
  });
});
