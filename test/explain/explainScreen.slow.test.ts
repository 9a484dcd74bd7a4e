/** Tests the default and verbose screens of explain, and the look-up of rule IDs. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseRuleCatalogue } from '../../scripts/rules/catalogue.ts';
import { explainScreen } from '../../src/commands/explain/report/explainScreen.ts';
import { explainRun } from '../../src/explain/explain.ts';
import { type Explanation, stepSentence } from '../../src/explain/explanation.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { capitalize } from '../../src/util/text/format.ts';
import { createPaint } from '../../src/util/text/terminalColours.ts';
import { readRecordings } from '../conformance/recordings.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import { runExplain } from './runExplain.ts';

const paint = createPaint(false);
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ');

function expectOneScreen(text: string): void {
  const lines = text.trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(30);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
  expect(text).toMatch(/\n\n(Sites {4}.+(\n {9}.+)*\n)?Assumes {2}.+(\n {9}.+)*\nNext {5}.+(\n {9}.+)*\n?$/);
}

const EXAMPLES = ['examples/scenarios', 'examples/surprises'].flatMap((folder) =>
  readdirSync(folder).map((file) => join(folder, file)),
);

it.each(EXAMPLES)(
  '%s: the default fits one screen, --verbose has everything, and advice names its cost',
  (file) => {
    const prepared = prepare(file);
    const explanation = explainRun(prepared, 1);
    const screen = (isVerbose: boolean) => explainScreen(explanation, { runCount: 1 }, { isVerbose, paint });
    expectOneScreen(screen(false));
    const verbose = oneLine(screen(true));
    for (const { title, steps, toChange } of explanation.findings) {
      const texts = [
        title,
        ...toChange.map(capitalize),
        ...steps.flatMap((step) => [stepSentence(step), step.because]),
      ];
      for (const text of texts) expect(verbose).toContain(oneLine(text));
    }
    for (const fix of explanation.findings.flatMap(({ toChange }) => toChange)) {
      if (fix.includes('down-after-milliseconds')) expect(fix).toContain('false failovers');
      if (fix.includes('set min-replicas-to-write')) expect(fix).toMatch(/refuses writes|write downtime/);
    }
  },
);

it('hundreds of findings with very long titles still fit one screen, which counts the rest', () => {
  const explanation = explainRun(prepare('examples/surprises/overtaken-failover.yaml'), 1);
  const findings = Array.from({ length: 50 }, () =>
    explanation.findings.map((finding) => ({ ...finding, title: `${finding.title} `.repeat(40) })),
  ).flat();
  const huge: Explanation = { ...explanation, findings };
  const text = explainScreen(huge, { runCount: 1 }, { isVerbose: false, paint });
  expectOneScreen(text);
  expect(text).toMatch(/--verbose shows \d{3} more findings/);
});

it('a failover: the harm comes first, and the steps follow their part; only --verbose has rule IDs', () => {
  const { out, err } = runExplain('examples/redis-ha', '--change', 'down-after-milliseconds=8s');
  expectOneScreen(out + err);
  expect(oneLine(out)).toMatch(
    /^Failover in 9\.\d s: writes stopped .* Downtime 8\.\d s [^-]*\(down-after-milliseconds 8000, --change\) - at 8\.\d s, \S+ marks/,
  );
  expect(out).not.toContain('S-SDOWN-5');
  expect(runExplain('examples/redis-ha', '--verbose').out).toMatch(/sentinelsim explain --glossary S-/);
});

it('a configuration that prevents every failover comes first, with its location and only its fix', () => {
  const { out } = runExplain('test/deployments/sentinels-that-share-a-file');
  expect(oneLine(out)).toMatch(
    /Cause watch-1, watch-2 and watch-3 share one .*compose\.yaml:\d+\)\. main is down .* Fix Give each Sentinel/,
  );
  expect(out.match(/^Fix/gm)).toHaveLength(1);
});

it('a file of runs: the footer claims no version, client or hosts, and says which run it shows', () => {
  const prepared = prepare('examples/scenarios/master-kill.yaml');
  const file = join(temporaryFolder(), 'runs.jsonl');
  writeFileSync(
    file,
    [3, 4].map((seed) => `${JSON.stringify(simulate(prepared, seed).document)}\n`).join(''),
  );
  const { out, err } = runExplain(file);
  expectOneScreen(out + err);
  const footer = out.slice(out.indexOf('Assumes'));
  expect(footer).toContain('nothing was simulated');
  expect(footer).toContain('first of 2 runs');
  expect(footer).not.toMatch(/Redis \d|client|host/);
  expect(runExplain(file, '--seed', '4').out).not.toContain('first of');
});

it('a recording: the footer names its own source and no seed', () => {
  const file = join(temporaryFolder(), 'real.json');
  writeFileSync(file, JSON.stringify(readRecordings('partition-master-with-client')[0]));
  const { out } = runExplain(file);
  expectOneScreen(out);
  const footer = out.slice(out.indexOf('Assumes'));
  expect(footer).toContain('source: ');
  expect(footer).not.toMatch(/client|host|seed/);
});

const { rules } = parseRuleCatalogue(readFileSync('docs/reference/protocol-rules.md', 'utf8'));
const lookUp = (word: string) => Object.keys(JSON.parse(runExplain('--glossary', word, '--json').out));

it.each(['S-SDOWN-2', 's-sdown-2', '[S-SDOWN-2]'])(
  '--glossary %s prints the rule of docs/reference/protocol-rules.md',
  (word) => {
    const { title } = rules.find(({ id }) => id === 'S-SDOWN-2')!;
    expect(oneLine(runExplain('--glossary', word).out)).toContain(`S-SDOWN-2 ${title}`);
  },
);

it('--glossary takes an ID exactly, else a group, else any prefix', () => {
  const idsFrom = (prefix: string) => rules.flatMap(({ id }) => (id.startsWith(prefix) ? [id] : []));
  expect(lookUp('S-TIMER-1')).toEqual(['S-TIMER-1']);
  expect(lookUp('s-time')).toEqual(idsFrom('S-TIME-'));
  expect(lookUp('S-SDO')).toEqual(idsFrom('S-SDOWN-'));
  expect([...lookUp('S-'), ...lookUp('R-')]).toHaveLength(rules.length);
});

it('--glossary suggests the nearest rule ID or group', () => {
  expect(() => lookUp('S-SDWN-2')).toThrow('unknown rule ID S-SDWN-2; did you mean S-SDOWN-2?');
  expect(() => lookUp('S-SDWON')).toThrow('did you mean S-SDOWN?');
});
