/** Checks that the README's examples match the program's current behaviour. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runConsoleBlocks } from '../../scripts/readme/consoleBlocks.ts';
import { parseScenario } from '../../src/input/load/loadScenario.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';

const readme = readFileSync('README.md', 'utf8');

function codeBlocks(language: string): string[] {
  return [...readme.matchAll(new RegExp(`\`\`\`${language}\\n([\\s\\S]*?)\`\`\``, 'g'))].map(
    ([, text]) => text!,
  );
}

test('the README shows the current output of each command', () => {
  const shown = runConsoleBlocks(readme);
  expect(shown.map(({ command }) => command.split(' ')[2])).toEqual(['run', 'rehearse', 'test']);
  for (const { shown: text, printed } of shown) expect(text).toBe(printed);
});

test("the README's scenario runs and its expectation passes", () => {
  const [text] = codeBlocks('yaml');
  const scenario = parseScenario(text!, 'README.md');
  const { document } = simulate({ scenario, isDeployment: false, path: 'README.md' }, 1);
  expect(document.expectations.map(({ held }) => held)).toEqual([true]);
});

test("the README's library example works", () => {
  const code = codeBlocks('ts').find((text) => text.includes('simulate('));
  const local = code!.replace(
    "'sentinelsim'",
    `'${new URL('../../dist/src/index.js', import.meta.url).href}'`,
  );
  const printed = execFileSync('node', ['--input-type=module', '-e', local], { encoding: 'utf8' });
  expect(printed).toMatch(/^redis-replica-[12] [56]\d\d\d/);
});
