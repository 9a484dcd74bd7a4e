/** The table of rules.yaml: a deployment that is right, and changes of its files. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

type Files = Readonly<Record<string, string>>;

interface Row {
  readonly yes: readonly string[];
  /** Another case of it. */
  readonly also?: readonly string[];
  readonly no: readonly string[];
  /** How the text begins that has the figure. */
  readonly played?: string;
}

interface Table {
  readonly files: Files;
  readonly rules: Readonly<Record<string, Row>>;
}

export const TABLE: Table = parse(readFileSync('test/analysis/check/rules.yaml', 'utf8'));

/** `a/*.conf` */
function fits(pattern: string, name: string): boolean {
  return new RegExp(`^${pattern.replace(/\./g, '\\.').replace(/\*/g, '[^/]*').replace(/\?/g, '[^/]')}$`).test(
    name,
  );
}

/** `a ¶ b`: two lines, as far in as the one that they replace. */
function inLines(text: string, before: string, after: string): string {
  return text
    .split('\n')
    .map((line) => {
      const indent = /^[ -]*/.exec(line)![0].replace('-', ' ');
      return line.replaceAll(before, after.replaceAll(' ¶ ', `\n${indent}`));
    })
    .join('\n');
}

function changed(text: string, change: string): string {
  if (change.startsWith('+ ')) return `${text}${change.slice(2)}\n`;
  if (change.startsWith('- ')) return text.replace(`${change.slice(2)}\n`, '');
  const [before, after] = change.split(' → ') as [string, string];
  return inLines(text, before, after);
}

/** The files with the changes made, in their order. */
export function withChanges(changes: readonly string[]): Files {
  const files = { ...TABLE.files };
  for (const line of changes) {
    const at = line.indexOf(': ');
    for (const name of Object.keys(files)) {
      if (fits(line.slice(0, at), name)) files[name] = changed(files[name]!, line.slice(at + 2));
    }
  }
  return files;
}
