import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { splitCommandLine } from '../../src/input/compose/parser/commandLine.ts';
import { parseArguments } from '../../src/main.ts';

const readme = readFileSync('README.md', 'utf8');
const guides = readdirSync('docs')
  .filter((name) => name.endsWith('.md'))
  .map((name) => readFileSync(`docs/${name}`, 'utf8'))
  .join('\n');

const commands = new Set((readme + guides).match(/(?<=npx sentinelsim )[a-z][^#`\n]*/g));

test.each([...commands])('the documented command "%s" has valid arguments', (line) => {
  const { words } = splitCommandLine(line);
  expect(parseArguments(words).command).toBe(words[0]);
});
