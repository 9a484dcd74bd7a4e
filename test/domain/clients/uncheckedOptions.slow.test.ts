import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findLibrary, LIBRARIES } from '../../../models/client/libraries/index.ts';
import { isOption } from '../../../models/client/libraries/options.ts';
import { parseApplication, withClientLibraries } from '../../../src/experiment/runner/applications.ts';
import { defineCluster, prepare } from '../../../src/index.ts';
import { EVIDENCE, gatherEvidence } from '../../../src/verdict/evidence.ts';
import { runCli } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const leavesOf = (table, groups = []) =>
  Object.entries(table).flatMap(([name, option]) =>
    isOption(option) ? { name, path: [...groups, name], option } : leavesOf(option, [...groups, name]),
  );

/** Valid for every option that is left out, and the default of none. */
const VALUE = 'replica';
const nested = (path) => path.reduceRight((value, name) => ({ [name]: value }), VALUE);

const WAYS = {
  '--client': (like, path) =>
    withClientLibraries(defineCluster().prepared, [
      parseApplication(`${like} ${JSON.stringify(nested(path))}`, 'file'),
    ]),
  settings: (like, path) => defineCluster({ settings: { client: like, [path.join('.')]: VALUE } }).prepared,
  scenario(like, path) {
    const file = join(temporaryFolder(), 'scenario.yaml');
    const topology = {
      redis: { db: [] },
      sentinels: { watcher: ['sentinel resolve-hostnames yes', 'sentinel monitor main db 6379 1'] },
    };
    writeFileSync(
      file,
      JSON.stringify({ topology, clients: [{ name: 'shop', write: '1s', like, options: nested(path) }] }),
    );
    return prepare(file);
  },
};

function sourceOf(library) {
  const folder = 'models/client/libraries';
  return readdirSync(folder, { recursive: true })
    .filter((file) => file.endsWith('.ts') && file.toLowerCase().startsWith(library.replace('-', '')))
    .map((file) => readFileSync(join(folder, file), 'utf8').replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, ''))
    .join('\n');
}

describe.each(Object.keys(LIBRARIES))('%s', (library) => {
  test('each option is read by the model, irrelevant for a reason, or not checked', () => {
    const source = sourceOf(library);
    const dropped = Object.values(LIBRARIES[library].versions)
      .flatMap((table) => leavesOf(table))
      .filter(({ option }) => !option.irrelevance && !option.riskOf)
      .filter(({ name }) => !new RegExp(`\\.${name}\\b|const \\{[^}]*\\b${name}\\b`).test(source));
    expect(dropped.map(({ name }) => name)).toEqual([]);
  });

  test.each(Object.keys(WAYS))('given by %s, each option that is not checked is reported once', (way) => {
    const like = `${library}@${findLibrary(library).versions.at(-1)}`;
    for (const { name, path, option } of leavesOf(findLibrary(like).options)) {
      if (!option.irrelevance && !option.riskOf) continue;
      const failures = gatherEvidence('run', { prepared: WAYS[way](like, path) }, [EVIDENCE.uncheckedInput]);
      expect(
        failures.map(({ code }) => code),
        name,
      ).toEqual(option.riskOf ? [`not-checked/${name}`] : []);
    }
  });
});

test('a value with which the library acts as the model does is not reported', () => {
  const client = 'ioredis { family: 4, reconnectOnError: null }';
  expect(defineCluster({ settings: { client } }).start().knownFailures).toEqual([]);
});

const CLIENT = 'ioredis { reconnectOnError: "() => true" }';
const FAILING = ['--require', 'downtime within 1s', '--runs', '1'];

test.each([
  ['run', '--client', CLIENT],
  ['explain', '--change', `client=${CLIENT}`],
  ['test', '--client', CLIENT, '--runs', '1'],
  ['test', '--client', CLIENT, ...FAILING],
  ['explore', '--client', CLIENT, '--vary', 'quorum=1,2', ...FAILING],
])('%s names the option, whatever its verdict (%#)', async (command, ...flags) => {
  const args = [command, 'example:recommended', '--fault', 'crash @master', ...flags];
  const { out, err } = await runCli(args, { cwd: temporaryFolder() });
  expect((out + err).replace(/\s+/g, ' ')).toContain('reconnectOnError is not simulated');
});
