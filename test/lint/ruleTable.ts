/**
 * Loads rules.yaml: a correct deployment and, for each lint rule, file changes that do (`yes`) and do not
 * (`no`) trigger it.
 */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

type Files = Readonly<Record<string, string>>;

interface Row {
  readonly yes: readonly string[];
  /** A second set of changes that triggers the rule. */
  readonly also?: readonly string[];
  readonly no: readonly string[];
  /** Expected start of the description of the simulated cost. */
  readonly played?: string;
}

interface Table {
  readonly files: Files;
  readonly rules: Readonly<Record<string, Row>>;
}

export const RULE_TABLE: Table = parse(readFileSync('test/lint/rules.yaml', 'utf8'));

/** Whether a file name matches a glob such as `a/*.conf`. */
function matchesGlob(pattern: string, name: string): boolean {
  return new RegExp(`^${pattern.replace(/\./g, '\\.').replace(/\*/g, '[^/]*').replace(/\?/g, '[^/]')}$`).test(
    name,
  );
}

/**
 * Replaces text in every line. In `after`, `a ¶ b` stands for two lines with the indentation of the original.
 */
function replaceInLines(text: string, before: string, after: string): string {
  return text
    .split('\n')
    .map((line) => {
      const indent = /^[ -]*/.exec(line)![0].replace('-', ' ');
      return line.replaceAll(before, after.replaceAll(' ¶ ', `\n${indent}`));
    })
    .join('\n');
}

function applyChange(text: string, change: string): string {
  if (change.startsWith('+ ')) return `${text}${change.slice(2)}\n`;
  if (change.startsWith('- ')) return text.replace(`${change.slice(2)}\n`, '');
  const [before, after] = change.split(' → ') as [string, string];
  return replaceInLines(text, before, after);
}

/** Returns the deployment's files with the changes applied in order. */
export function withChanges(changes: readonly string[]): Files {
  const files = { ...RULE_TABLE.files };
  for (const line of changes) {
    const at = line.indexOf(': ');
    for (const name of Object.keys(files)) {
      if (matchesGlob(line.slice(0, at), name)) files[name] = applyChange(files[name]!, line.slice(at + 2));
    }
  }
  // Without a service that mounts it, it would be an unread proxy.
  if (!files['compose.yaml'].includes('haproxy.cfg')) delete files['haproxy.cfg'];
  return files;
}
