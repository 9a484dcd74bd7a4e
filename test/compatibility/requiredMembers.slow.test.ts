/** A new required member breaks the programs that build the type. `UPDATE_GOLDEN=1` only adds new types. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { LIBRARY_ENTRY_POINTS } from '../../scripts/bundle/entryPoints.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import { gainedMembers, requiredMembersOf } from './requiredMembers.ts';

const RELEASED = new URL('fixtures/requiredMembers.txt', import.meta.url);

test('no exported type has gained a required member', () => {
  const { config } = ts.readConfigFile('tsconfig.json', ts.sys.readFile);
  const current = requiredMembersOf(
    LIBRARY_ENTRY_POINTS.map((path) => resolve(`${path}.ts`)),
    ts.convertCompilerOptionsFromJson(config.compilerOptions, '.').options,
  );
  const released = Object.fromEntries(
    [...readFileSync(RELEASED, 'utf8').matchAll(/^(.+?): ?(.*)$/gm)].map(([, type, members]) => [
      type,
      members!.split(' '),
    ]),
  );
  expect(current.Host).toContain('outputFlow');
  expect(gainedMembers(released, current), 'make these members optional').toEqual([]);
  if (process.env.UPDATE_GOLDEN !== '1') return;
  const lines = Object.entries(current).map(([type, members]) => [`${type}:`, ...members].join(' '));
  writeFileSync(RELEASED, `${lines.sort().join('\n')}\n`);
}, 120_000);

test('it finds members of nested types, variants and arguments, and accepts optional ones', () => {
  const withMember = (member) => {
    const file = join(temporaryFolder(), 'index.ts');
    writeFileSync(
      file,
      `interface Inner { a: 1; ${member} }
       export interface Outer { list?: Inner[] }
       export type Step = { do: 'go'; ${member} } | { do: 'stop' };
       export function run(options: { a?: 1; ${member} }) {}`,
    );
    return requiredMembersOf([file], { strict: true, types: [], lib: ['lib.es5.d.ts'] });
  };
  const before = withMember('');
  expect(gainedMembers(before, withMember('b?: 1'))).toEqual([]);
  expect(gainedMembers(before, withMember('b: 1')).sort()).toEqual([
    'Inner.b',
    'Step|go.b',
    'typeof run(0).b',
  ]);
});
