/**
 * A new required member breaks the programs that build a type, and a lost member of a union those that compare with
 * it. `UPDATE_GOLDEN=1` accepts neither.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { LIBRARY_ENTRY_POINTS } from '../../scripts/build/bundle/entryPoints.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import { exportedMembersOf, gainedMembers, lostMembers } from './requiredMembers.ts';

const REQUIRED = new URL('fixtures/requiredMembers.txt', import.meta.url);
const UNIONS = new URL('fixtures/unionMembers.txt', import.meta.url);

const read = (file) =>
  Object.fromEntries(
    [...readFileSync(file, 'utf8').matchAll(/^(.+?): ?(.*)$/gm)].map(([, type, members]) => [
      type,
      members.split(' '),
    ]),
  );

function write(file, entries) {
  const lines = entries.map(([type, members]) => [`${type}:`, ...members].join(' '));
  writeFileSync(file, `${lines.sort().join('\n')}\n`);
}

test('no exported type has gained a required member, and no union has lost one', () => {
  const { config } = ts.readConfigFile('tsconfig.json', ts.sys.readFile);
  const { required, unions } = exportedMembersOf(
    LIBRARY_ENTRY_POINTS.map((path) => resolve(`${path}.ts`)),
    ts.convertCompilerOptionsFromJson(config.compilerOptions, '.').options,
  );
  expect(required.Host).toContain('outputFlow');
  expect(unions['Diagnostic.code']).toContain('script-not-simulated');
  expect(gainedMembers(read(REQUIRED), required), 'make these members optional').toEqual([]);
  expect(lostMembers(read(UNIONS), unions), 'keep these members').toEqual([]);
  if (process.env.UPDATE_GOLDEN !== '1') return;
  write(REQUIRED, Object.entries(required));
  const isChoice = (members) => members.filter((each) => !/^<(?:undefined|true)>$/.test(each)).length > 1;
  write(
    UNIONS,
    Object.entries(unions).filter(([, members]) => isChoice(members)),
  );
}, 120_000);

function membersIn(source) {
  const file = join(temporaryFolder(), 'index.ts');
  writeFileSync(file, source);
  return exportedMembersOf([file], { strict: true, types: [], lib: ['lib.es5.d.ts'] });
}

test('it finds members of nested types, variants and arguments, and accepts optional ones', () => {
  const withMember = (member) =>
    membersIn(
      `interface Inner { a: 1; ${member} }
       export interface Outer { list?: Inner[] }
       export type Step = { do: 'go'; ${member} } | { do: 'stop' };
       export function run(options: { a?: 1; ${member} }) {}`,
    ).required;
  const before = withMember('');
  expect(gainedMembers(before, withMember('b?: 1'))).toEqual([]);
  expect(gainedMembers(before, withMember('b: 1')).sort()).toEqual([
    'Inner.b',
    'Step|go.b',
    'typeof run(0).b',
  ]);
});

test('it finds a lost literal or variant, and accepts a new one', () => {
  const small = membersIn(`export interface Note { code?: 'a' }; export type Step = { do: 'go' };`).unions;
  const large = membersIn(
    `type Code = 'a' | 'b'; export interface Note { code?: Code }; export type Step = { do: 'go' } | { do: 'stop' };`,
  ).unions;
  expect(lostMembers(small, large)).toEqual([]);
  expect(lostMembers(large, small).sort()).toEqual(['Note.code.b', 'Step.{stop}']);
});
