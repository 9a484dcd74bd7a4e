/** Measures the share of random runs that reach each situation, and writes it beside the generators. Usage: `npm run situations`. */
import { readFileSync, writeFileSync } from 'node:fs';
import fc from 'fast-check';
import { SITUATION_NAMES, SITUATIONS, situationsOf } from '../../src/domain/metrics/situations.ts';
import { defineCluster } from '../../src/library/defineCluster.ts';
import { runOf } from '../../src/library/properties/arbitraries.ts';
import { simulateLazily } from '../../src/simulation/run/simulate.ts';
import { formatNumber } from '../../src/util/text/format.ts';

const PAGE = 'src/experiment/arbitraries/README.md';
const DEFAULT = { constraints: {}, numRuns: 200 };
const SEVERAL_FAULTS = { constraints: { minFaults: 2, maxFaults: 4 }, numRuns: 200 };

const columns = [DEFAULT, SEVERAL_FAULTS].flatMap(({ constraints, numRuns }) =>
  [5000, 30_000].map((downAfter) =>
    fc
      .sample(runOf(defineCluster({ downAfter }), constraints), { seed: 1, numRuns })
      .map(({ prepared, seed }) => situationsOf(simulateLazily(prepared, seed).document)),
  ),
);
const rows = SITUATION_NAMES.map((name) => {
  const shares = columns.map(
    (runs) =>
      `${((100 * runs.filter((reached) => reached.includes(name)).length) / runs.length).toFixed(1)} %`,
  );
  return `| \`${name}\` | ${SITUATIONS[name].meaning} | ${shares.join(' | ')} |`;
});
const table = `\`npm run situations\` measures these shares on \`runOf(defineCluster({ downAfter }))\` from seed 1: ${DEFAULT.numRuns} default runs, and ${formatNumber(SEVERAL_FAULTS.numRuns)} with 2 to 4 faults.

| Situation | Meaning | default, down-after 5 s | default, 30 s | 2 to 4 faults, 5 s | 2 to 4 faults, 30 s |
|---|---|---|---|---|---|
${rows.join('\n')}
`;
writeFileSync(
  PAGE,
  readFileSync(PAGE, 'utf8').replace(/(?<=<!-- situations -->\n).*?(?=<!-- end -->)/s, table),
);
process.stdout.write(table);
