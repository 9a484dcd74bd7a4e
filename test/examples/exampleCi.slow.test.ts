/**
 * Tests the project in examples/ci as far as possible without installing it. A long test runs the installed
 * project.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { splitCommandLine } from '../../src/input/compose/parser/commandLine.ts';
import { prepare } from '../../src/load/prepare.ts';
import { parseArguments } from '../../src/main.ts';

const FOLDER = 'examples/ci';
const workflow = parse(readFileSync(`${FOLDER}/.github/workflows/failover.yml`, 'utf8'));
const manifest = JSON.parse(readFileSync(`${FOLDER}/package.json`, 'utf8'));

interface Job {
  readonly steps: readonly { readonly run?: string }[];
}

const commands = Object.values(workflow.jobs as Record<string, Job>)
  .flatMap(({ steps }) => steps.map(({ run = '' }) => run))
  .concat(Object.values(manifest.scripts as Record<string, string>))
  .filter((command) => command.includes('sentinelsim test'));

describe('the project in examples/ci', () => {
  it('1 master, 2 replicas, 3 sentinels: its deployment loads without diagnostics', () => {
    const { deployment } = prepare(FOLDER).scenario;
    expect(deployment.redis).toHaveLength(3);
    expect(deployment.sentinels).toHaveLength(3);
    expect(deployment.notes).toEqual([]);
  });

  it('calls sentinelsim in both its workflow and its npm scripts', () => {
    expect(commands).toHaveLength(2);
  });

  it.each(commands)('%s is a valid command line', (command) => {
    const expanded = command.replace(/\$\{\{ github\.run_id \}\}/, '15838347532');
    const { words } = splitCommandLine(expanded)!;
    const start = words.indexOf('sentinelsim');
    expect(parseArguments(words.slice(start + 1))).toMatchObject({ command: 'test', target: '.' });
  });
});
