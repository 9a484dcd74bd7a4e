/**
 * What a new user gets from the README's install command. The majors are pinned, so that a release of another
 * project cannot block a merge. `NEW_USER_NODE=latest`, or any other release of Node, installs without pins and runs
 * all examples.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { CI, EDITS, GUIDE, programsOf, START } from '../docs/manualPrograms.ts';
import { packedProduct, USER_ENV } from '../support/installedPackage.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const unpinnedNode = process.env.NEW_USER_NODE;
const PINS = { node: 26, vitest: 5, 'fast-check': 5, typescript: 7 };
const pinned = (text) =>
  unpinnedNode ? text : text.replace(/vitest|fast-check|typescript/g, (name) => `${name}@${PINS[name]}`);

const [project, nodeFolder] = [temporaryFolder(), temporaryFolder()];
const nodePackage = `node-${process.platform}-${process.arch}`;
const PATH = `${join(nodeFolder, 'node_modules', nodePackage, 'bin')}${delimiter}${process.env.PATH}`;

function run(command, { cwd = project, status = 0 } = {}) {
  const result = spawnSync('bash', ['-ec', command], { cwd, encoding: 'utf8', env: { ...USER_ENV, PATH } });
  expect(result.status, `${command}\n${result.stdout}${result.stderr}`).toBe(status);
  return result.stdout + result.stderr;
}

const write = (name, code) => writeFileSync(join(project, name), code);
const readmeText = readFileSync('README.md', 'utf8');
const [readme] = programsOf('README.md');
const guides = [START, GUIDE].flatMap(programsOf);
const interop = readFileSync('test/package/fixtures/interop.txt', 'utf8');

beforeAll(async () => {
  run(`npm install --no-save --prefix . ${nodePackage}@${unpinnedNode ?? PINS.node}`, { cwd: nodeFolder });
  cpSync(await packedProduct(), join(project, 'sentinelsim-0.tgz'));
  const [install] = readmeText.match(/^npm install .*/m);
  const [copy] = readFileSync(START, 'utf8').match(/^cp .*/m);
  run(`npm init -y\n${pinned(install)}\n${copy}`);
}, 600_000);

test("the README's property passes, and fails if it is made false", () => {
  const [, file] = readmeText.match(/Save this as `(.*?)`/);
  const [command] = readmeText.match(/^npx vitest .*/m);
  write(file, readme);
  expect(run(command)).toContain('1 passed');
  const [, , from, to, error] = EDITS.find(([page]) => page === 'README.md');
  write(file, readme.replace(from, to));
  expect(run(command, { status: 1 })).toMatch(error);
});

test('the programs of the manual compile in strict mode', () => {
  run(`npm install --save-dev ${pinned('typescript')} @types/node ioredis`);
  for (const [index, code] of [readme, ...guides, ...programsOf(CI), interop].entries())
    for (const extension of ['ts', 'mts']) write(`typed-${index}.${extension}`, code);
  run('npx --no-install tsc --strict --noEmit --skipLibCheck --module nodenext --types node typed-*');
});

test("the user's fast-check and that of the package work together", () => {
  write('interop.test.ts', interop);
  expect(run('npx --no-install vitest run interop')).toContain('4 passed');
});

test.runIf(unpinnedNode)('each test of the guides passes as printed', () => {
  for (const [index, code] of guides.entries()) write(`guide-${index}.test.ts`, code);
  expect(run('npx --no-install vitest run guide-')).toContain(`${guides.length} passed`);
});

test.runIf(unpinnedNode).each(EDITS.filter(([file]) => [START, GUIDE].includes(file)))(
  '%s %s: fails its own test if %s becomes %s',
  (file, _, from, to, error) => {
    const code = programsOf(file).find((each) => each.replace(from, to) !== each);
    write('false.test.ts', code.replace(from, to));
    const output = run('npx --no-install vitest run false.test', { status: 1 });
    expect(output).toMatch(error);
    expect(output).toMatch(/Tests +\d+ failed/);
  },
);

test.runIf(unpinnedNode).each(['ci', 'app-tests'])('examples/%s passes with the newest packages', (name) => {
  const cwd = temporaryFolder();
  cpSync(`examples/${name}`, cwd, { recursive: true });
  const { dependencies, devDependencies } = JSON.parse(readFileSync(join(cwd, 'package.json'), 'utf8'));
  const packages = Object.keys({ ...dependencies, ...devDependencies }).filter(
    (each) => each !== 'sentinelsim',
  );
  writeFileSync(join(cwd, 'package.json'), '{"type":"module"}');
  run(`npm install ${join(project, 'sentinelsim-0.tgz')} ${packages.join(' ')}`, { cwd });
  expect(run('npx --no-install vitest run', { cwd })).toContain('passed');
});
