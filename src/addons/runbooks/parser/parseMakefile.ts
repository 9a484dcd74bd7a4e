/** Parses a Makefile as a runbook. Each target is a step. */
import { basename } from 'node:path';
import { scriptCommand } from '../../../util/text/shellCommand.ts';
import { RULE_LINE } from '../host/commands/makefile.ts';
import type { Runbook, RunbookStep } from './runbook.ts';

export function isMakefile(file: string): boolean {
  return /^(?:GNU)?makefile(?:\.(?!md$)\w+)?$|\.mk$/i.test(basename(file));
}

export function parseMakefileRunbook(file: string, source: string): Runbook {
  const lines = source.split('\n');
  const steps: RunbookStep[] = [];
  let isInDefinition = false;
  for (const [index, text] of lines.entries()) {
    if (/^(?:define|endef)\b/.test(text)) isInDefinition = text.startsWith('define');
    const isContinued = lines[index - 1]?.endsWith('\\') === true;
    const targets =
      isInDefinition || isContinued ? undefined : RULE_LINE.exec(text.replace(/\s*#.*$/, ''))?.[1];
    const [target = ''] = targets?.split(/\s+/) ?? [];
    if (!/^\w[\w./-]*$/.test(target) || steps.some(({ title }) => title === target)) continue;
    steps.push({
      n: steps.length + 1,
      line: index + 1,
      lines: [{ text: scriptCommand(['make', '-f', basename(file), target]), line: index + 1 }],
      before: [],
      after: [],
      sampleOutput: [],
      skipReason: null,
      title: target,
    });
  }
  return { file, kind: 'makefile', text: source, steps, checklist: [], prose: [], stepFunctions: new Set() };
}
