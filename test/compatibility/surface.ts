/** Lists the names that users' scripts and files can depend on. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { Command } from 'commander';
import { parse } from 'yaml';
import { SETTINGS } from '../../src/domain/deployment/changes/settingTable.ts';
import { FAULT_BY_WORD } from '../../src/domain/scenario/faultTable.ts';
import { ALL_KINDS } from '../../src/experiment/arbitraries/faultKinds.ts';
import { COMMANDS } from '../../src/main.ts';
import { catalogue } from '../../src/properties.ts';
import { LINT_RULES } from '../../src/verdict/check/checkRules.ts';
import { runCli } from '../support/cli.ts';
import { onlyFaultsArgs } from '../support/fewFaults.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

function flagLines() {
  const program = new Command();
  for (const command of COMMANDS) command.register(program, () => {}, []);
  return program.commands.flatMap((command) => [
    ['commands', command.name()],
    ...command.options.flatMap(({ short, long }) =>
      [short, long].flatMap((flag) => (flag ? [[`flags of ${command.name()}`, flag]] : [])),
    ),
  ]);
}

function keysOfSchema(file) {
  const keys = [];
  JSON.parse(readFileSync(file, 'utf8'), (key, value) => {
    if (key === 'properties') keys.push(...Object.keys(value));
    return value;
  });
  return keys;
}

function nameLines() {
  const action = parse(readFileSync('action.yml', 'utf8'));
  return Object.entries({
    'inputs of the action': Object.keys(action.inputs),
    'keys of a scenario': keysOfSchema('scenario.schema.json'),
    'keys of a study': keysOfSchema('study.schema.json'),
    properties: catalogue.map(({ name }) => name),
    rules: LINT_RULES.map(({ id }) => id),
    settings: Object.keys(SETTINGS),
    'words for faults': [...FAULT_BY_WORD.keys()],
    'kinds of faults': ALL_KINDS,
  }).flatMap(([group, names]) => names.map((name) => [group, name]));
}

const FEW_RUNS = ['--runs', '1', '--workers', '1'];
const STORED = resolve('test/compatibility/fixtures/9d72ddfb');

/** One small call for each kind of JSON output. */
const jsonCalls = () => ({
  run: ['run', 'example:basic'],
  'run with a missed threshold': [
    'run',
    resolve('test/compatibility/fixtures/507a323/counterexample-no-failover.yaml'),
  ],
  check: ['check', 'example:redis-ha'],
  test: ['test', 'example:basic', '--faults', 'crash', ...FEW_RUNS],
  'test with a baseline': [
    'test',
    'example:basic',
    '--baseline',
    'example:basic',
    '--faults',
    'crash',
    ...FEW_RUNS,
  ],
  explain: ['explain', `${STORED}/run.json`],
  'explain of logs': ['explain', `${STORED}/incident.json`],
  compare: ['compare', `${STORED}/run.json`, `${STORED}/scenario.yaml`, '--runs', '2'],
  survive: ['survive', `${STORED}/deployment`, '--runs', '1'],
  'explore of a year': [
    'explore',
    'example:basic',
    '--vary',
    'quorum=1,2',
    ...onlyFaultsArgs('crash'),
    ...FEW_RUNS,
  ],
  'explore of a range': [
    'explore',
    'example:basic',
    '--fault',
    'pause @master for 1s..2s',
    '--require',
    'no failover',
    ...FEW_RUNS,
  ],
});

const isObject = (value) => typeof value === 'object' && value !== null;

/** The exit status, the schema, and the keys of the first two levels. Deeper ones depend on what the run does. */
async function jsonLines() {
  const lines = [];
  for (const [call, args] of Object.entries(jsonCalls())) {
    const { status, out } = await runCli([...args, '--json'], { cwd: temporaryFolder() });
    const result = JSON.parse(out);
    const inner = Object.entries(result).flatMap(([key, value]) =>
      [value]
        .flat()
        .filter(isObject)
        .flatMap((item) => Object.keys(item).map((name) => `${key}.${name}`)),
    );
    lines.push(
      [`result of ${call}`, `exit=${status}`],
      [`result of ${call}`, `schema=${result.schema}`],
      ...[...Object.keys(result), ...inner].map((key) => [`JSON of ${call}`, key]),
    );
  }
  return lines;
}

/** Returns pairs of a group, such as `flags of run`, and a name in it. */
export async function currentSurface() {
  return [...flagLines(), ...nameLines(), ...(await jsonLines())];
}
