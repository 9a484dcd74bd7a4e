/** The entry points export exactly what the manual lists. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };

const ENTRY_POINTS = Object.entries(manifest.exports)
  .filter(([, target]) => typeof target !== 'string')
  .map(([path, target]) => [manifest.name + path.slice(1), target.default.replace(/dist\/(.*)js/, '$1ts')]);

function exportsOf(file: string): string[] {
  const program = ts.createProgram([resolve(file)], { noResolve: true, noLib: true, types: [] });
  const checker = program.getTypeChecker();
  const module = checker.getSymbolAtLocation(program.getSourceFile(resolve(file)));
  return checker.getExportsOfModule(module).map(({ name }) => name);
}

function listedFor(entryPoint: string): string[] {
  const [, table] = readFileSync('docs/reference/api.md', 'utf8').split('\n## All exports\n');
  const row = table.split('\n').find((line) => line.startsWith(`| \`${entryPoint}\` |`));
  return [...row.matchAll(/`([^`]+)`/g)].slice(1).map(([, name]) => name);
}

test.each(ENTRY_POINTS)('%s exports what api.md lists', (entryPoint, file) => {
  expect(readFileSync(file, 'utf8')).not.toMatch(/^export (type )?\*/m);
  expect(exportsOf(file).sort()).toEqual(listedFor(entryPoint).sort());
});
