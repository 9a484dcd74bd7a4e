/** Checks docs/reference/json.md against the saved JSON output of every command. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const FOLDER = 'test/cli/savedOutputs';
const sections = readFileSync('docs/reference/json.md', 'utf8').split(/^## /m);
const sectionOf = (heading) => sections.find((each) => each.startsWith(`${heading}\n`)) ?? '';

test.each(readdirSync(FOLDER).filter((file) => file.endsWith('-json.txt')))(
  'the section of its command names the schema and every top-level key of %s',
  (file) => {
    const command = file.split('-')[0];
    const heading = command === 'run' || command === 'import' ? 'Run result' : command;
    const section = sectionOf(heading) + sectionOf('Verdict');
    const lines = readFileSync(`${FOLDER}/${file}`, 'utf8').split('\n');
    const result = JSON.parse(lines.find((line) => line.startsWith('{'))!);
    const names = Object.keys(result).map((key) => (key === 'schema' ? result.schema : key));
    expect(names.filter((name) => !section.includes(`\`${name}\``))).toEqual([]);
  },
);
